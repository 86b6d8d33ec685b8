"""Holds the list of calls and the examples of docs/api/ against the contract, and the tutorial's quotations against
the programs. test_examples.py runs these."""
import importlib
import pathlib
import re
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import ROOT, Count, journal_pb2  # noqa: E402
from google.protobuf import json_format, symbol_database  # noqa: E402

PAGES = ROOT / "docs" / "api"


def check_quotations(count):
    """The indentation may differ."""
    tutorial = (PAGES / "tutorial.md").read_text(encoding="utf-8")
    quotations = re.findall(r"```(js|py)\w*\n(.*?)\n```", tutorial, re.DOTALL)
    count.expect("the tutorial quotes both programs", {ending for ending, _ in quotations} == {"js", "py"})
    for ending, text in quotations:
        program = "".join(path.read_text(encoding="utf-8") for path in PAGES.glob(f"examples/**/*.{ending}"))
        count.expect(f"the program has: {text.splitlines()[0]}", " ".join(text.split()) in " ".join(program.split()))


def check_calls(count):
    listed = set(re.findall(r"^\| \[?`(\w+Service\.\w+)`", (PAGES / "README.md").read_text(encoding="utf-8"), re.M))
    contract = "".join(path.read_text(encoding="utf-8") for path in ROOT.glob("proto/zhurnal/v1/*.proto"))
    offered = {f"{service}.{method}" for service, body in re.findall(r"^service (\w+) {(.*?)^}", contract, re.M | re.S)
               for method in re.findall(r"rpc (\w+)\(", body)}
    count.expect("README.md lists the calls of the contract", offered and listed == offered, *(listed ^ offered))


def check_examples(count):
    """Each call that reads has an example, and its request has only fields of the contract."""
    text = "".join(path.read_text(encoding="utf-8") for path in PAGES.glob("*.md"))
    examples = re.findall(r"zhurnalctl call (\w+) '(.*?)'", text, re.DOTALL)
    without = set(journal_pb2.DESCRIPTOR.services_by_name["JournalService"].methods_by_name) - dict(examples).keys()
    count.expect("only Append has no example of a call", without == {"Append"}, *without)
    for path in ROOT.glob("proto/zhurnal/v1/*.proto"):
        importlib.import_module(f"zhurnal.v1.{path.stem}_pb2")
    for method, request in examples:
        kind = symbol_database.Default().GetSymbol(f"zhurnal.v1.{method}Request")
        json_format.Parse(request.replace("…", "AAAA"), kind())


def main():
    count = Count()
    check_calls(count)
    check_examples(count)
    check_quotations(count)
    return count.end()


sys.exit(main())
