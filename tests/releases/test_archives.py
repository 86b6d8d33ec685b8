"""Today's zhurnalctl compares the tables of the sample archives in archives/, whatever its own papers look like.
documents/archive/README.md says what to do if this fails."""
import hashlib
import pathlib
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import Count  # noqa: E402
from auditing import run  # noqa: E402

SAMPLES = sorted((pathlib.Path(__file__).resolve().parent / "archives").glob("*.tar.xz"))


def forge(archive, old, new):
    page = next(path for path in sorted((archive / "journal").iterdir()) if old in path.read_bytes())
    before = hashlib.sha256(page.read_bytes()).hexdigest()
    page.write_bytes(page.read_bytes().replace(old, new, 1))
    sums = archive / "SHA256SUMS"
    sums.write_text(sums.read_text().replace(before, hashlib.sha256(page.read_bytes()).hexdigest()))


def main():
    count = Count()
    count.expect("there is a sample", SAMPLES)
    for sample in SAMPLES:
        with tempfile.TemporaryDirectory() as directory:
            subprocess.run(["tar", "-xf", sample, "-C", directory], check=True)
            code, said, errors = run("archive", "verify", directory)
            count.expect(f"{sample.name}: its tables agree", code == 0 and "Tables agree" in said, said, errors)
            forge(pathlib.Path(directory), b">4</td>", b">5</td>")
            code, said, _ = run("archive", "verify", directory)
            count.expect("  and archive verify notices one changed cell",
                         code == 1 and said.count("journal/") == said.count("shown «5», true «4»") == 1, said)
    return count.end()


sys.exit(main())
