"""`make clients` builds two packages. Each is installed outside the checkout, without a network, and runs the program
of its README and the example. The examples' files of release 0.3.0 still work. test_examples.py has the faults."""
import contextlib
import datetime
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile
import zipfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
import developer  # noqa: E402
from npm import skip_without_package  # noqa: E402
from paired import Count  # noqa: E402

ROOT = pathlib.Path(__file__).resolve().parents[2]
EXAMPLES = ROOT / "docs/api/examples"
BUILD = pathlib.Path(os.environ["ZHURNAL_BUILD"])
NPM_INSTALL = "npm install --offline --no-audit --no-fund --cache ../npm-cache"

OLD_PYTHON = """
import frontend
from frontend import (AGAIN, FRESH, KEEP_DAYS, MAX_AGE_MS, PATIENCE_S, REQUEST_MAX, SILENCE_S, Failure, Frontend,
                      details, encode, kind, save, sentence)
from receipt import COMMAND, GROUP, check_receipt, draft_of, get_receipt, is_signed, leaf_data, root_of, sha256
from zhurnal.v1 import journal_pb2
import lesson, os, pathlib
class Own(Frontend):
    add = closed = finish = status = stop = store = stream = lambda self: "own"
lesson.Frontend = Own
other = Own(["127.0.0.1:1", "127.0.0.1:2"], pathlib.Path(os.environ["ZHURNAL_TLS"]), pathlib.Path("other"), 77, {})
other.seen = 7
other.turn("a loop of its own", 0)
assert (other.seen, other.cluster, other.addresses[0]) == (7, "", "127.0.0.1:2")
assert other.stop() == other.store() == other.closed() == "own"
assert lesson.Failure is Failure and lesson.main("show") == 0
frontend.PATIENCE_S = 0
assert lesson.main("show") == 1
"""
OLD_NODE = """
import {Failure, Frontend, decode, encode} from './frontend.js';
import {checkReceipt, getReceipt, leafData} from './receipt.js';
class Own extends Frontend { stop() { return 'own'; } store() { return 'own'; } }
const other = new Own(['127.0.0.1:1', '127.0.0.1:2'], process.env.ZHURNAL_TLS, 'other', '77', {});
if (other.stop() !== 'own' || other.store() !== 'own') process.exit(1);
other.seen = 5;
await other.turn('a loop of its own', 0);
if (other.cluster !== '' || other.addresses[0] !== '127.0.0.1:2') process.exit(1);
console.log(encode('Mark', {number: other.seen}).toString('hex'));
"""
OTHER_SERVICE = """
import {decode, encode} from 'zhurnal-client';
console.log(decode('RunReportRequest', encode('RunReportRequest', {school: 77})).school);
"""

# These lines follow the README's program. Each line that says `wrong` must get an error, and no other line may.
TYPED_PYTHON = """
from zhurnal.client import Refused, position_of
from zhurnal.client.aio import AsyncFrontend
from zhurnal.v1 import watch_pb2
frontend.read("GetAcess")  # wrong
frontend.read("Append")  # wrong
frontend.read("GetPage", pupli=3)  # wrong
frontend.read("GetPage", page="3")  # wrong
frontend.read("GetAccess").tomorrow  # wrong
frontend.read("GetPage").lessons[0].marks[0].mark.numbr  # wrong
len(frontend.read("GetAccess").today)  # wrong
frontend.record([entry_pb2.Event(lesson_hold=held)])  # wrong
frontend.record([held])  # wrong
frontend.record([{"day": 20270111, "lesson_held": held}])
frontend.answer(entry).verdikt  # wrong
frontend.answer(entry).HasField("verdict")
Refused().rule + Refused().russian  # wrong
for news in frontend.follow(frontend.answer(entry).index):
    news.index  # wrong
    if news:
        print(position_of(news), news.changes[0].pupil)
        news.changes[0].pupli  # wrong
async def main(later: AsyncFrontend) -> int:
    await later.read("GetAcess")  # wrong
    await later.read("GetPage", pupli=3)  # wrong
    await later.read("GetPage", page="3")  # wrong
    (await later.read("GetAccess")).tomorrow  # wrong
    later.read("GetAccess").today  # wrong
    await later.record([held])  # wrong
    later.answer(await later.record([entry_pb2.Event(lesson_held=held)])).verdikt  # wrong
    async for change in later.follow(await later.position()):
        change and change.chagnes  # wrong
    async for heard in later.follow_school(await later.position(), [watch_pb2.Listener(actor=teacher)]):
        for listener, changes in heard.heard if heard else []:
            print(listener.actor.person, changes[0].pupil)
            listener.aktor  # wrong
            changes[0].pupli  # wrong
    return (await later.read("GetPage", page=page)).lessons[0].slot
"""
TYPED_NODE = """
import {decode as decoded} from 'zhurnal-client';
import {Role} from 'zhurnal-client/types/Role';
import type {ListChangesRequest} from 'zhurnal-client/types/ListChangesRequest';
import type {ReplayResponse__Output} from 'zhurnal-client/types/ReplayResponse';
frontend.read('GetAcess'); // wrong
frontend.read('GetPage', {from_day: today}); // wrong
frontend.read('GetPage', {fromDay: 'today'}); // wrong
(await frontend.read('GetAccess')).tomorrow; // wrong
(await frontend.read('GetPage')).lessons[0].marks[0].mark?.numbr; // wrong
frontend.record([{lessonHold: {}}]); // wrong
frontend.record([{attendanceTaken: {exception: []}}]); // wrong
frontend.answer(entry).verdikt; // wrong
const asked: ListChangesRequest = {listeners: [{actor: {role: Role.ROLE_GUARDIAN}}]};
const misspelt: ListChangesRequest = {listeners: [{actor: {role: 'ROLE_GARDIAN'}}]}; // wrong
const replayed: ReplayResponse__Output = decoded('ReplayResponse', Buffer.of());
replayed.indx; // wrong
for await (const news of frontend.follow(frontend.answer(entry).index)) {
  news?.changes[0].pupil.length;
  news?.changes[0].pupli; // wrong
}
frontend.followSchool('1@1', [{actor: {}, pupls: []}]); // wrong
for await (const news of frontend.followSchool(await frontend.position(), [{actor: {person: 1}}])) {
  news?.heard[0].listener.actor?.person;
  news?.heard[0].changes[0].pupli; // wrong
}
"""
# It compiles against the tarball of release 0.4.0.
OLD_TYPESCRIPT = """
import {Failure, Frontend, decode, encode} from 'zhurnal-client';
import type {Actor, Calls, Event, Message, Request, Response} from 'zhurnal-client';
import {checkReceipt, getReceipt, leafData} from 'zhurnal-client/receipt';
import type {Mark__Output} from 'zhurnal-client/types/Mark';
import type {Role} from 'zhurnal-client/types/Role';
export async function run(role: Role, method: string, loose: Message, request: Request<'GetPage'>, events: Event[]) {
  const actor: Actor = {person: '1', role};
  const frontend = new Frontend(['127.0.0.1:1'], 'tls', 'outbox', '1', actor);
  const page: Response<'GetPage'> = await frontend.read('GetPage', request);
  const ask = <M extends keyof Calls>(name: M, fields: Request<M>): Promise<Response<M>> => frontend.read(name, fields);
  console.log((await ask('GetAccess', {})).today, (await frontend.read(method, loose)).index);
  const mark: Mark__Output | null = page.lessons[0].marks[0].mark;
  const entry: string = await frontend.record([...events, loose], [Buffer.of()], [{}]);
  const bytes = await frontend.retry(() => frontend.call(`JournalService/${method}`, encode(method, loose)));
  const rule: number = decode('AppendResponse', bytes).verdict.rule;
  checkReceipt(await getReceipt(frontend, entry, ''), leafData(bytes, bytes, frontend.answer(entry)), '1', '');
  await frontend.send();
  for await (const news of frontend.follow(Number(page.index))) if (news === null || news.changes[0].day) break;
  frontend.close();
  throw new Failure(`${mark?.number} ${rule} ${frontend.entries('answer')[0]} ${frontend.seen + 1} ${frontend.outbox}`);
}
"""


class Folder(developer.Folder):
    def take_programs(self, readme, ending):
        """Returns the program of the README."""
        program = re.search(r"```\w+\n(.*?)```", readme, re.DOTALL)[1]
        self.write(f"first.{ending}", program)
        shutil.copy(EXAMPLES / f"lesson.{ending}", self.path)
        return program

    def check_types(self, checker, name, text):
        self.write(name, text)
        said = subprocess.run(f"{checker} {name}", shell=True, cwd=self.path, env=self.env, text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT).stdout
        found = {(file, int(line)) for file, line in re.findall(r"^(\S+?)[:(](\d+)\S* error", said, re.MULTILINE)}
        wrong = {(name, number) for number, line in enumerate(text.split("\n"), 1) if line.endswith(" wrong")}
        self.count.expect(f"{self.path.name}: the check of types finds each wrong line, and no other", found == wrong,
                          sorted(found ^ wrong), said)

    def take_modules(self):
        """They stand in for the registry. `npm install` deletes those that no package asks for."""
        shutil.copytree(os.environ["NODE_PATH"], self.path / "node_modules", symlinks=True,
                        ignore=shutil.ignore_patterns(".package-lock.json", "@bufbuild", "*-core", "typescript"))


def make_clients():
    said = subprocess.check_output(["make", "-s", "clients", "DEPS=none", f"O={BUILD.parent}"], cwd=ROOT, text=True,
                                   env={**os.environ, "MAKEFLAGS": ""})
    return [ROOT / line for line in said.splitlines()[-2:]]


@contextlib.contextmanager
def trial_school(here):
    """Yields the variables of a front end. It is noon at the school, so its day stays."""
    hours = 12 - datetime.datetime.now(datetime.timezone.utc).hour
    with subprocess.Popen(["sh", EXAMPLES / "trial.sh"], cwd=here, text=True, stdout=subprocess.PIPE,
                          env={**os.environ, "TZ": f"ZZZ{-hours:+}"}) as school:
        try:
            assert "trial/env" in school.stdout.readline()
            settings = subprocess.check_output(["sh", "-c", ". trial/env && env"], cwd=here, text=True)
            yield dict(re.findall(r"^(ZHURNAL_\w+)=(.*)", settings, re.MULTILINE))
        finally:
            school.terminate()


def try_wheel(folder, wheel):
    with zipfile.ZipFile(wheel) as packed:
        names = packed.namelist()
        about = packed.read(next(name for name in names if name.endswith("/METADATA"))).decode()
    folder.count.expect("the wheel has no licence, may not be published, and has no file of another package",
                        not re.search("^(Classifier: )?License", about, re.MULTILINE) and "Do Not Upload" in about
                        and all(name.startswith("zhurnal") for name in names))
    program = folder.take_programs(about, "py")
    folder.run("pip installs it", f"{developer.VENV}\n{developer.PIP_INSTALL} '{wheel}'")
    folder.run("the README's program gets a receipt", "venv/bin/python first.py", "tlog-proof")
    folder.run("the example needs only the package", "venv/bin/python lesson.py show", "1. Дроби")
    folder.write("twice.py", program.replace(".lessons) + 1", ".lessons)"))
    folder.run("it reads the details of a refusal", "venv/bin/python twice.py", "уже внесено", fails=True)
    folder.run("it has stubs", "venv/bin/python -c 'from zhurnal.v1.report_pb2_grpc import ReportServiceStub'")
    folder.check_types("/usr/bin/python3 -m mypy --strict --python-executable venv/bin/python lesson.py", "typed.py",
                       program + TYPED_PYTHON)


def try_tarball(folder, tarball):
    with tarfile.open(tarball) as packed:
        about = json.load(packed.extractfile("package/package.json"))
        program = folder.take_programs(packed.extractfile("package/README.md").read().decode(), "js")
    folder.count.expect("the tarball has no licence, and may not be published",
                        "license" not in about and about.get("private"))
    folder.take_modules()
    folder.write("package.json", '{"type": "module"}')
    folder.run("npm installs it", f"{NPM_INSTALL} '{tarball}'")
    folder.run("the README's program gets a receipt", "node first.js", "tlog-proof")
    folder.run("the example needs only the package", "node lesson.js show", "2. Дроби")
    folder.write("other.js", OTHER_SERVICE)
    folder.run("it knows the other services", "node other.js", "77")
    folder.write("enum.js", "import {Role} from 'zhurnal-client/types/Role';\nconsole.log(Role.ROLE_SYSTEM);")
    folder.run("an enum is also a value", "node enum.js", "11")
    folder.write("old.ts", OLD_TYPESCRIPT)
    folder.check_types(f"'{os.environ['NODE_PATH']}/.bin/tsc' --strict --noEmit --module nodenext --lib es2023 "
                       "--allowJs --checkJs lesson.js old.ts", "typed.ts", program + TYPED_NODE)


def try_old_files(folder):
    """With the commands of the tutorial of release 0.3.0."""
    folder.run("they need no wheel", f"cp -r '{EXAMPLES}'/* '{ROOT}/proto' .\n"
               "protoc -Iproto --python_out=. proto/zhurnal/v1/*.proto proto/google/rpc/*.proto")
    folder.write("old.py", OLD_PYTHON)
    folder.run("Python has the old names, and obeys a changed constant", "/usr/bin/python3 old.py", "2. Дроби")
    folder.take_modules()
    folder.write("old.js", OLD_NODE)
    folder.run("Node.js has the old names, without a new `npm install`", "node old.js", "1005")
    folder.run("the example needs no tarball", f"{NPM_INSTALL}\nnode lesson.js show", "2. Дроби")


def main():
    skip_without_package("typescript")
    count = Count()
    wheel, tarball = make_clients()
    release = re.search(r'zhurnal_version\[\] = "(.*?)"', (ROOT / "base/version.c").read_text())[1]
    count.expect("pyproject.toml and package.json have the version of base/version.c",
                 f"-{release}-" in wheel.name and tarball.name.endswith(f"-{release}.tgz"), wheel, tarball)
    with tempfile.TemporaryDirectory() as here, trial_school(here := pathlib.Path(here)) as settings:
        try_wheel(Folder(here / "wheel", count, settings), wheel)
        try_tarball(Folder(here / "tarball", count, settings), tarball)
        try_old_files(Folder(here / "old files", count, settings))
    return count.end()


sys.exit(main())
