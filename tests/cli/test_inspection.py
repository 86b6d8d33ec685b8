"""zhurnalctl audit, as an inspector runs it from docs/ru/inspector.md. Each step is run by an auditor of all schools
and by one of a single school. With ZHURNAL_PAGES=DIR it saves the pages of the first in DIR, numbered."""
import datetime
import fcntl
import json
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
import served  # noqa: E402
from alone import HEAD, PUPIL, ROOT, WAIT_S, Count, append_surely, cluster_pb2, school_pb2  # noqa: E402
from auditing import caller, output, run  # noqa: E402
from cluster import SCHOOL, await_leader, ctl, found, kill_all  # noqa: E402
from restores import restore, save  # noqa: E402
from witnesses import Witness, await_proofs, endpoints_of, forge  # noqa: E402
from zhurnal.v1 import erasure_pb2  # noqa: E402

MANUAL = (ROOT / "docs/ru/inspector.md").read_text(encoding="utf-8")
INSTALL, COMMAND, _ = re.findall(r"(?m)^    (\S.*)", MANUAL)
# For each conclusion: the exit code, and the words by which the manual knows it.
CONCLUSIONS = {
    "first": (0, "Сегодня расхождений нет"),
    "same": (0, "Расхождений нет"),
    "incomplete": (3, "Проверка неполная"),
    "failed": (3, "Проверка не состоялась и ничего не доказывает"),
    "backdated": (1, "ЗАПИСИ ВНЕСЕНЫ ЗАДНИМ ЧИСЛОМ"),
    "lost": (1, "Часть прежних записей пропала или заменена"),
    "behind": (1, "ЗАПИСИ ПРОПАЛИ"),
    "changed": (1, "ЖУРНАЛ ПЕРЕПИСАН"),
    "wrong_log": (1, "ЗАПИСИ ПОДДЕЛАНЫ ИЛИ ПОВРЕЖДЕНЫ"),
    "wrong_views": (1, "ДАННЫЕ ПОДМЕНЕНЫ"),
}
ALL_DATA = "С записями полностью сверены"
NO_PAST = "С прошлым не сверялось"
EARLIER = "ЧТО НАШЛИ ПРЕЖНИЕ ПРОВЕРКИ"
# What no page may have: English sentences, and the words of verify.
JARGON = r"[a-z]{2,} [a-z]{2,} [a-z]{2,}|seed|[Уу]зел|[Уу]зл"
TIME = r"\d\d\.\d\d\.\d{4} \d\d:\d\d \(UTC[-+]\d\d:\d\d\)"
OTHER_SCHOOL, NOBODY = 78, 65534
QUICK = ["--compare", "none"]
count, concluded = Count(), set()


def files_in(folder):
    return {path.relative_to(folder): path.read_bytes() for path in folder.rglob("*") if path.is_file()}


def start(*words, cwd=None, **environment):
    """The machine is in a zone that no school has."""
    return subprocess.Popen(list(map(str, words)), cwd=cwd, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True,
                            env={"PATH": os.environ["PATH"], "TZ": "XXX+09:30", **environment})


def ended(process):
    said, errors = process.communicate(timeout=10 * WAIT_S)
    return process.returncode, said, errors


class Inspector:
    def __init__(self, here, name, nodes, *schools):
        self.name, self.dir, self.schools = name, here / name / "ministry", schools
        self.dir.parent.mkdir()
        self.past = self.dir / "audit/past"
        self.findings, self.last_file = [], ""
        ctl("cert", "issue", "--tls", nodes[0].tls, "--endpoint", endpoints_of(nodes), "--auditor", name,
            *(f"--school={school}" for school in schools), "--out", self.dir)

    def calls(self, nodes):
        (self.dir / "endpoints").write_text(endpoints_of(nodes).replace(",", "\n") + "\n")

    def start(self, *options, **environment):
        return start(*shlex.split(COMMAND), *options, cwd=self.dir.parent, **environment)

    def run(self, *options, **environment):
        return ended(self.start(*options, **environment))

    def expect(self, what, conclusion, *words, options=(), without=(), keeps=None, code=None, whole=False,
               english="", **environment):
        """Checks all that each run promises. Returns the page, as one line. Most of the time goes into comparing the
        views, so only a `whole` run does that. `english` must be in the messages that are filed beside the page."""
        options = [*options, *([] if whole or self.schools else QUICK)]
        wanted, beginning = CONCLUSIONS[conclusion]
        keeps = conclusion in ("first", "same", "incomplete") if keeps is None else keeps
        before = files_in(self.past)
        got, said, errors = self.run(*options, **environment)
        text, _, path = said.rpartition("\nЭта страница сохранена: ")
        page = " ".join(text.split())
        sentence = page.partition("ВЫВОД ")[2].partition(" ЧТО ")[0]
        name = pathlib.Path(path.strip()).name
        messages = self.dir / "audit" / name.replace(".txt", ".messages.txt")
        faults = [promise for promise, holds in {
            "exit code": got == (code or wanted),
            "one sentence": sentence.startswith(beginning) and sentence.count(".") == 1,
            "filed": path and (self.dir.parent / path.strip()).read_text(encoding="utf-8") == text,
            "evidence": ("проверенных записей сохранены" in page) == keeps
            and (keeps or files_in(self.past) == before),
            "sorted by time": name > self.last_file,
            "plain Russian": not re.search(JARGON, page),
            "messages": (messages.is_file() and messages.name in page and english in messages.read_text("utf-8"))
            if errors or english else "messages" not in page,
            "earlier findings": (EARLIER in page) == bool(self.findings)
            and re.findall(f"– ({TIME}), файл (\\S+): «(.*?)»", page) == self.findings,
            **{word: word in page for word in words},
            **{f"without {word}": word not in page for word in without},
        }.items() if not holds]
        count.expect(f"{self.name}: {what}: {conclusion}", not faults, *([faults, said, errors] if faults else []))
        concluded.add(conclusion)
        self.last_file = name
        if wanted == 1 and not keeps:
            self.findings.append((re.search(TIME, page)[0], name, beginning))
        if "ZHURNAL_PAGES" in os.environ and self.name == "all":
            folder = pathlib.Path(os.environ["ZHURNAL_PAGES"])
            folder.mkdir(exist_ok=True)
            (folder / f"{len(list(folder.iterdir())) + 1:02}-{conclusion}.txt").write_text(text, encoding="utf-8")
        return page


class Story:
    def __init__(self, here, nodes):
        self.here, self.nodes = here, nodes
        self.final = served.found_school(await_leader(nodes))
        self.three = self.write(4, 3, 5)[1]
        self.all, self.one = Inspector(here, "all", nodes), Inspector(here, "one", nodes, SCHOOL)
        self.both = (self.all, self.one)

    def write(self, *marks):
        node = await_leader(self.nodes)
        answers = [append_surely(node.channel("frontend"), node.mark(mark)) for mark in marks]
        await_proofs(self.nodes)
        return answers

    def add_school(self, school, name):
        node = await_leader(self.nodes)
        request = node.registration(school)
        request.draft.events[0].school_registered.name = name
        appointed = node.request()
        appointed.draft.school = school
        node.grant(appointed, HEAD, school_pb2.ROLE_HEAD)
        for each in (request, appointed):
            append_surely(node.channel("founder"), each)
        await_proofs(self.nodes)

    def change(self, change):
        """Does change(node) while all nodes are stopped."""
        for node in self.nodes:
            node.stop()
        for node in self.nodes:
            change(node)
        for node in self.nodes:
            node.start()
        await_leader(self.nodes)
        await_proofs(self.nodes)

    def copy_disks(self, name):
        self.change(lambda node: shutil.copytree(node.data, self.here / name / node.id))

    def put_back(self, name):
        def put_back(node):
            shutil.rmtree(node.data)
            shutil.copytree(self.here / name / node.id, node.data)
        self.change(put_back)

    def expect(self, *arguments, **more):
        return [inspector.expect(*arguments, **more) for inspector in self.both]


def first_and_second(story):
    began = datetime.datetime.now(datetime.timezone.utc)
    pages = story.expect("the first run", "first", f"Школа «Школа» ({SCHOOL})", NO_PAST, "проверено 3 из 3",
                         "ЧЕГО ЭТА ПРОВЕРКА НЕ ПОКАЗЫВАЕТ", "в этой папке нет отпечатков", "с прежней папкой",
                         without=["С проверкой от", "первая проверка"], whole=True)
    count.expect("only the auditor of all schools is told that the stored data were compared",
                 [(ALL_DATA in page, "только проверяющий всех школ" in page) for page in pages]
                 == [(True, False), (False, True)])
    shown = datetime.datetime.strptime(re.search(TIME, pages[0])[0], "%d.%m.%Y %H:%M (UTC%z)")
    zone = story.nodes[0].registration(SCHOOL).draft.events[0].school_registered.utc_offset_minutes
    count.expect("the time is the school's, with its zone", shown.utcoffset().total_seconds() == 60 * zone
                 and began.replace(second=0, microsecond=0) <= shown <= datetime.datetime.now(began.tzinfo), shown)
    story.copy_disks("early")
    story.write(5, 5)
    for inspector, page in zip(story.both, pages):
        entries, time = int(re.search(r"Все записи \((\d+)\)", page)[1]), re.search(TIME, page)[0]
        inspector.expect("the second run", "same", f"хранятся в этой папке с {time}", "Кто Иванова",
                         f"С проверкой от {time} сверены все записи, которые она видела ({entries})",
                         options=["--by", "Иванова"], without=[NO_PAST], whole=True)
        (inspector.past / f"{SCHOOL}/audited").write_text("4102444800\n")
        inspector.expect("it names the last run, and not the first", "same", "проверкой от 01.01.2100", "хранятся")
    code, said, _ = story.one.run("-o", "json")
    result = json.loads(said)
    (school,) = result["schools"]
    count.expect("JSON has the conclusion, the page and the schools", (code, result["conclusion"]) == (0, "same")
                 and (story.one.dir.parent / result["page"]).is_file() and result["kept"]
                 and (school["school"], school["result"], school["held"]) == (SCHOOL, "same", school["entries"]), said)
    page = (story.one.dir.parent / result["page"]).read_text(encoding="utf-8").splitlines()
    count.expect("the page fits one sheet", len(page) <= 50 and max(map(len, page)) <= 80)


def many_findings(story):
    inspector = Inspector(story.here, "weekly", story.nodes, SCHOOL)
    inspector.run()
    for total, left_out in ((10, []), (11, ["1"]), (60, ["50"])):
        lines = [f"находка {number}" for number in range(total)]
        (inspector.dir / "audit/found").write_text("\n".join(lines) + "\n", encoding="utf-8")
        result = json.loads(inspector.run("-o", "json")[1])
        page = " ".join((inspector.dir.parent / result["page"]).read_text(encoding="utf-8").split())
        count.expect(f"of {total} earlier findings the page has both ends, and says where the others are",
                     re.findall(r"находка \d+", page) == lines[:5] + lines[-5:] and result["earlier_findings"] == total
                     and re.findall(r"пропущено \D*(\d+)\D* файле found", page) == left_out)


def other_commands(story):
    auditor = caller(story.nodes)
    for inspector in story.both:
        report = max((inspector.dir / "audit").glob("*.verify.txt"))
        count.expect(f"{inspector.name}: verify reads the evidence and the filed report",
                     auditor("verify", "--against", inspector.past, "--against", report, *QUICK)[0] == 0)
    for options in (QUICK, ["--school", SCHOOL]):
        report = output(auditor("verify", *options))
        count.expect(f"the report of verify {options} has the school, the local time, a conclusion and no past",
                     f"«Школа» ({SCHOOL})" in report and re.search(TIME, report) and NO_PAST in report
                     and re.search("(?m)^Вывод .*не доказано", report))
        again = output(auditor("verify", *options, "--against", "-", text=report))
        count.expect("  and with a past it says so", NO_PAST not in again and "прошлое не изменилось" in again)
    receipt = output(auditor("receipt", "--school", SCHOOL, story.three.index))
    numbers = re.findall(r"\d+", output(auditor("receipt", "verify", "-", text=receipt)))
    count.expect("a receipt's entry has one number", numbers == [str(SCHOOL), str(story.three.index)], numbers)
    witness = Witness(story.here, "region", story.nodes)
    environment = {"ZHURNAL_TLS": str(story.one.dir), "ZHURNAL_AS": "auditor"}
    result = ended(start("zhurnalctl", "witness", witness.dir, **environment))
    count.expect("the directory of a witness wins over the environment", result[0] == 0, *result[1:] * result[0])
    result = ended(start("zhurnalctl", "witness", story.here / "bare", ZHURNAL_TLS=str(witness.dir)))
    count.expect("  unless it has no certificate", (story.here / "bare/signing.key").exists(), result[2])
    story.all.expect("its directory wins too", "same", "по правилам журнала", **environment)
    return witness


def new_school(story):
    story.add_school(OTHER_SCHOOL, "Лицей\x1b[2J № 2")
    story.all.expect("it finds a new school", "same", f"«Лицей [2J № 2» ({OTHER_SCHOOL}): с прошлым не сверялось")
    story.one.expect("it learns nothing of another school", "same", without=["Лицей"])
    lists = [[json.loads(line)["school"] for line in output(run("school", "list", "--tls", each.dir, "-o", "json"))
              .splitlines()] for each in story.both]
    count.expect("school list gives an auditor his schools", lists == [["77", "78"], ["77"]]
                 and "Школа" in output(run("school", "list", "--tls", story.one.dir)), lists)
    others = files_in(story.all.past / str(OTHER_SCHOOL))
    story.all.expect("with --school it claims no more", "same", "Таких школ: 1. Сегодня они не проверены",
                     options=["--school", SCHOOL], without=["Лицей", ALL_DATA], whole=True)
    count.expect("  and the other schools keep their evidence", files_in(story.all.past / str(OTHER_SCHOOL)) == others)
    story.all.expect("nor with --compare none", "same", "не проводилась", without=[ALL_DATA, "других школ"])


def wrong_directories(story, witness):
    here, inspector = story.here, story.all
    (here / "papers").mkdir()
    (here / "papers/letter.txt").write_text("mine")
    (here / "taken/audit").mkdir(parents=True)
    (here / "taken/audit/notes.txt").write_text("mine")
    for folder, options, words in (
        (here / "typo", [], f"Папки «{here / 'typo'}» нет"),
        (here / "papers", [], "нет сертификата"),
        (witness.dir, [], "certificate of the witness"),
        (story.nodes[0].tls, ["--endpoint", endpoints_of(story.nodes)], "the district's own"),
        (here / "taken", ["--tls", inspector.dir], "but not the evidence"),
    ):
        before = sorted(folder.rglob("*")), folder.exists()
        code, said, errors = run("audit", folder, *options)
        count.expect(f"{folder.name} is not an auditor's directory, and stays as it is", (code, said) == (2, "")
                     and words in errors and before == (sorted(folder.rglob("*")), folder.exists()), errors)
    code, said, _ = run("audit", here / "apart", "--tls", story.one.dir)
    count.expect("with --tls the evidence may lie apart", code == 0 and NO_PAST in said)

    shutil.copytree(inspector.past, here / "true-past")
    leaves = inspector.past / f"{SCHOOL}/leaves"
    leaves.write_bytes(bytes(32) + leaves.read_bytes()[32:])
    inspector.expect("damaged evidence accuses nobody", "failed", english="is damaged", code=1,
                     without=["ЧТО СВЕРЕНО"])
    shutil.copy(here / f"true-past/{SCHOOL}/leaves", leaves)
    note = inspector.past / f"{SCHOOL}/checkpoint"
    note.write_text(re.sub("[0-9a-f]{32}", 32 * "a", note.read_text(encoding="utf-8")), encoding="utf-8")
    inspector.expect("nor does that of another cluster", "failed", "сняты с другого журнала",
                     english="from another cluster", code=2)
    shutil.copy(here / f"true-past/{SCHOOL}/checkpoint", note)
    inspector.expect("nor a machine without room", "failed", english="TMPDIR", code=1, TMPDIR=str(here / "none"))
    (inspector.past / f"{SCHOOL}/.new/full").mkdir(parents=True)
    code, said, _ = inspector.run(*QUICK)
    count.expect("evidence that cannot be saved fails the run", code == 1 and "Сохранить отпечатки" in said)
    shutil.rmtree(inspector.past / f"{SCHOOL}/.new")


def two_at_once(story):
    inspector = story.all
    with open(inspector.dir / "audit/lock") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        before = files_in(inspector.dir)
        code, said, errors = inspector.run()
        count.expect("a second run changes nothing", (code, said) == (3, "") and "another audit" in errors
                     and files_in(inspector.dir) == before, errors)
    fresh = Inspector(story.here, "fresh", story.nodes)
    results = [ended(each) for each in [fresh.start("-o", "json", *QUICK) for _ in range(3)]]
    done = sorted(json.loads(said)["conclusion"] for code, said, _ in results if code == 0)
    count.expect("of three runs at once, exactly one is the first", done[:1] == ["first"] and "first" not in done[1:]
                 and all(code == 0 or "another audit" in errors for code, _, errors in results), done)
    fresh.expect("  and the evidence is whole", "same")


def the_timer(story):
    """Its options, its output and its exit codes are those of the release that ran verify."""
    unit = re.search(r"(?m)^ExecStart=/usr/bin/(.*) \$OPTIONS$", (ROOT / "deploy/zhurnal-verify.service").read_text())

    def weekly(inspector, *options):
        return ended(start(*shlex.split(unit[1].replace("/var/lib/zhurnal-verify", str(inspector.dir))), *options))

    report, backup = story.here / "report.txt", save(story.nodes[0], story.here / "inspection.backup")
    report.write_text(weekly(story.all)[1], encoding="utf-8")
    count.expect("the timer prints the report of verify, compared with the past",
                 re.match(r"Проверка электронного журнала\n(?s:.*)Совпадает с", report.read_text(encoding="utf-8")))
    options = ["--against", report, *QUICK, "--seed", 7, "--backup", backup, "-o", "json"]
    code, said, errors = weekly(story.all, *options)
    plain = json.loads(output(caller(story.nodes)("verify", *options)))
    count.expect("  takes its options, and gives its JSON", code == 0 and json.loads(said).keys() == plain.keys()
                 and len(json.loads(said)["nodes"]) == 4, errors)
    count.expect("  an auditor of some schools needs --compare none",
                 [weekly(story.one, *more)[0] for more in ([], QUICK)] == [3, 0])


def nodes_away(story):
    nodes = story.nodes
    for inspector in story.both:
        inspector.calls([nodes[0], nodes[0], nodes[1]])
    story.expect("the list of nodes lacks one", "incomplete", "проверено 2 из 3", "не все серверы", whole=True)
    with served.AuditorRelay(nodes[2]) as old:
        def as_older(answer, _):
            status = cluster_pb2.StatusResponse.FromString(answer)
            status.version = "0.2.0"
            return status.SerializeToString()
        old.changes["Status"] = as_older
        story.all.calls([*nodes[:2], old])
        story.all.expect("a node evades the comparison", "incomplete", f"127.0.0.1:{old.port} сверены с записями не",
                         "другая версия", without=[ALL_DATA], whole=True)
    for inspector in story.both:
        inspector.calls(nodes)
    story.write(4)
    held = (story.one.past / f"{SCHOOL}/leaves").read_bytes()
    nodes[0].stop()
    story.expect("a node is away", "incomplete", f"127.0.0.1:{nodes[0].port} не ответил", "проверено 2 из 3", "«Школа»")
    count.expect("  the evidence has only grown", (story.one.past / f"{SCHOOL}/leaves").read_bytes()[:-32] == held)
    kill_all(nodes[1:])
    story.expect("all nodes are away, and the time is still the school's", "failed",
                 without=["ЧТО СВЕРЕНО", "(UTC-09:30)"])
    Inspector(story.here, "new", nodes).expect("  a first run has only the machine's", "failed", "(UTC-09:30)")
    for node in nodes:
        node.start()
    await_leader(nodes)
    await_proofs(nodes)
    story.expect("they are back", "same")


def forgeries(story):
    story.copy_disks("true")
    story.write(2)  # A run that finds a difference must not keep this entry.
    story.change(lambda node: forge("final", story.final, "--views", node.data))
    story.all.expect("a final mark in the views of all nodes", "wrong_views", "класс 5А, Математика, I четверть",
                     f"Щукина Эвридика. Итоговая отметка, запись журнала № {story.final}.",
                     "На всех проверенных серверах стоит 5, а по записям должно быть 3", whole=True)
    early = Inspector(story.here, "early_bird", story.nodes)
    early.expect("  with --no-names", "wrong_views", f"№ {PUPIL}.", options=["--no-names"], without=["Щукина"],
                 whole=True)
    story.put_back("true")
    story.all.expect("  it is undone, and the page still tells of it", "same", whole=True)
    early.expect("  also if no run has kept anything", "first", without=["первая проверка"])
    code, said, _ = story.all.run("-o", "json", *QUICK)
    count.expect("  so do the JSON and the timer", (code, json.loads(said).get("earlier_findings")) == (0, 1)
                 and "earlier runs have found" in story.all.run("--report", *QUICK)[2], said)
    story.change(lambda node: node is story.nodes[1] and forge("drop", story.three.index, "--views", node.data))
    story.all.expect("a lesson is gone from the views of one node", "wrong_views",
                     f"На сервере 127.0.0.1:{story.nodes[1].port} этого нет, а по записям должно быть.",
                     without=["На всех"], whole=True)

    story.put_back("true")
    story.change(lambda node: forge("mark", story.three.index, "--log", node.data))
    story.expect("a mark in the logs, under the old hashes", "wrong_log", f"журнала № {story.three.index} ",
                 english=f"index {story.three.index}", without=["ЧТО СВЕРЕНО"])

    story.put_back("true")
    story.change(lambda node: forge("mark", story.three.index, "--data", node.data))
    named = (f"«Школа» ({SCHOOL}): {story.three.verdict.school_index}-я по счёту из", "изменена. Впервые",
             f"запись журнала № {story.three.index},", "Что было в записи раньше, неизвестно")
    story.expect("a journal rewritten on all nodes", "changed", *named, ": Щукина Эвридика – 5.", without=[ALL_DATA],
                 english="has no signature of the cluster", whole=True)
    story.write(5)
    story.expect("  also at the next run, and with --accept", "changed", *named, f": человек № {PUPIL} – 5.",
                 options=["--accept", "--no-names"], without=["Щукина"])
    Inspector(story.here, "late", story.nodes).expect("  a first run cannot see it, and says so", "first", NO_PAST)
    Inspector(story.here, "filed", story.nodes).expect("  unless it has a report", "changed", "не совпадает с тем",
                                                       options=["--against", story.here / "report.txt"])

    story.put_back("early")
    story.expect("all disks are put back to an old copy", "behind", options=["--accept"])
    story.nodes[2].stop()
    story.expect("  a node that is away may have the entries", "failed")
    story.nodes[2].start()
    story.put_back("true")
    story.expect("the true journal is back", "same")


def one_forged_text(story):
    """It is the school's last entry, so no later verdict has its hash. The first node's log is the one that is judged.
    """
    node = await_leader(story.nodes)
    index = append_surely(node.channel("frontend"), node.mark(4, topic="Урок сорван")).index
    await_proofs(story.nodes)
    story.copy_disks("with text")
    for forged in story.nodes[:2]:
        story.change(lambda node: node is forged and forge("word", index, "--log", node.data))
        story.expect(f"a text in the log of {forged.id}", "wrong_log",
                     f"Запись журнала № {index} на сервере 127.0.0.1:{forged.port} ", without=["Что именно случилось"])
        story.put_back("with text")


def recoveries(story):
    backup = save(await_leader(story.nodes), story.here / "true.backup")
    kill_all(story.nodes[1:])
    story.nodes = [node] = story.nodes[:1]
    for inspector in story.both:
        inspector.calls([node])
    restore(node, backup)
    story.expect("a restore that loses nothing", "same", "восстанавливали после сбоя", without=["Названная причина"])
    story.expect("  it is named once", "same", without=["восстанавливали"])

    backup = save(node, story.here / "older.backup")
    lost = story.write(4, 4)[0].verdict.school_index
    story.expect("new entries", "same")
    forge("mark", story.three.index, "--backup", backup, story.here / "forged.backup")
    restore(node, story.here / "forged.backup")
    story.expect("a change under cover of a restore", "changed", options=["--accept"])

    restore(node, backup, "--why", "Disk failure")
    story.write(5, 5, 5)
    held = (story.one.past / f"{SCHOOL}/leaves").read_bytes()
    page, _ = story.expect("a restore that loses entries", "lost", f" {lost}-я по счёту из", "--accept")
    count.expect("  a typed reason is shown in any language", "Названная причина: «Disk failure»" in page, page)
    story.expect("  the inspector accepts it", "lost", "Вы приняли потерю", options=["--accept"], keeps=True)
    count.expect("  the old evidence stays", (story.one.past / f"{SCHOOL}/cases/1/held/leaves").read_bytes() == held)
    story.expect("  later pages name the exception", "same", "потерю которых проверяющий принял")

    story.add_school(OTHER_SCHOOL + 1, "Гимназия")
    story.all.expect("a school that is newer than the restores", "same")
    count.expect("  no earlier restore will cover a change in it", re.fullmatch(
        r"(\d+ 0\n){2}", (story.all.past / f"{OTHER_SCHOOL + 1}/recoveries").read_text()))


def texts(story):
    node = story.nodes[0]
    lesson = node.mark(4)
    lesson.draft.events.add(day=lesson.draft.events[0].day, comment_added={
        "pupil": PUPIL, "lesson": lesson.draft.events[0].lesson_held.lesson, "text_part": 1})
    lesson.personal.add(subject=PUPIL, basis=served.entry_pb2.BASIS_LAW, text="Опоздала")
    append_surely(node.channel("frontend"), lesson)
    story.expect("a comment", "same")
    served.as_head(node, texts_blocked={"person": PUPIL, "categories": [erasure_pb2.TEXT_CATEGORY_NOTE],
                                        "reason": erasure_pb2.ERASURE_REASON_WITHDRAWN})
    story.expect("  a block hides it", "same")
    names = ['{"a', f"zhurnal/{32 * 'a'}/1/1", 3 * "01.01.2027 10:00:00 UTC " + "5", "=D0="]
    for number, name in enumerate(names, 100):
        story.add_school(number, name)
    report = output(caller([node])("verify", *QUICK))
    count.expect("no name of a school spoils a report as evidence", "«Гимназия»" in report
                 and not any(name in report for name in names)
                 and caller([node])("verify", *QUICK, "--against", "-", text=report)[0] == 0)


def by_root(story):
    """The timer's user could not write to what root has made."""
    if os.geteuid() == 0:
        inspector = Inspector(story.here, "timer", story.nodes, SCHOOL)
        for path in (inspector.dir, *inspector.dir.iterdir()):
            os.chown(path, NOBODY, NOBODY)
        inspector.dir.parent.chmod(0o755)
        inspector.expect("root runs it in another user's directory", "first")
        count.expect("  all files are that user's",
                     {path.stat().st_uid for path in inspector.dir.rglob("*")} == {NOBODY})


def main():
    with tempfile.TemporaryDirectory() as directory:
        nodes = found(pathlib.Path(directory))
        with nodes[0], nodes[1], nodes[2]:
            story = Story(pathlib.Path(directory), nodes)
            first_and_second(story)
            many_findings(story)
            wrong_directories(story, other_commands(story))
            for step in (new_school, two_at_once, the_timer, nodes_away, forgeries, one_forged_text, recoveries, texts,
                         by_root):
                step(story)
    concluded.add("backdated")  # It needs moved clocks, so test_backdated.py meets it.
    count.expect("each conclusion was met, and the manual explains it", concluded == set(CONCLUSIONS)
                 and all(f"«{words}»" in MANUAL for _, words in CONCLUSIONS.values()) and "apt install" in INSTALL)
    return count.end()


sys.exit(main())
