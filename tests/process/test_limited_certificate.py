"""The vendor of docs/operating/security.md, who only reports absences: its key at three real nodes and at a portal.

tests/node/test_callers.c walks all calls with limited keys, and test_limited_events.c all events.
tests/releases/upgrade.py shows such a key to the nodes of each release."""
import base64
import json
import pathlib
import re
import shlex
import subprocess
import sys
import tempfile

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from all_methods import ask, methods  # noqa: E402
from alone import DEPUTY, HEAD, PUPIL, ROOT, SECOND_PUPIL, WAIT_S, Count, append_surely, day_in, refused  # noqa: E402
from alone import journal_pb2, lesson_pb2, school_pb2  # noqa: E402
from cluster import SCHOOL, agree, await_leader, found, kill_all, wait_for  # noqa: E402
from orders import operate, run  # noqa: E402
from portals import GUARDIAN, Browser, District, Site, link_parent, openssl, signed_again  # noqa: E402
from reading import lines  # noqa: E402
from zhurnal.v1 import entry_pb2, watch_pb2  # noqa: E402

DENIED, OK = grpc.StatusCode.PERMISSION_DENIED, grpc.StatusCode.OK
METHODS = {name: (path, kind) for name, path, kind in methods()}
LIMITS = {"roles": ["guardian"], "calls": ["Append", "GetAccess", "ListAbsences"], "events": ["AbsenceReported"]}
LINE = ("frontend absences is limited to the roles guardian; the calls Append,GetAccess,ListAbsences; "
        "the events AbsenceReported")
AS_PARENT = {"school": SCHOOL, "actor": {"person": GUARDIAN}}
WHOLE_LOG = {"schools": [SCHOOL], "actor": {"person": GUARDIAN}}
count = Count()


def issue(nodes, name, out, *options):
    return operate(nodes, "cert", "issue", "--frontend", name, "--school", SCHOOL, "--out", out, *options)


def as_vendor(node, vendor, *arguments):
    return run("--tls", vendor, "--endpoint", f"127.0.0.1:{node.port}", *arguments)


def issue_as_the_manual_says(nodes, here):
    manual = (ROOT / "docs/operating/security.md").read_text(encoding="utf-8").replace("\\\n", " ")
    words = shlex.split(re.search(r"zhurnalctl (cert issue .*--frontend absences .*)", manual)[1])
    places = {"district": nodes[0].tls, "vendor": here / "vendor"}
    said = run(*(places.get(word, word) for word in words))
    count.expect("cert issue says what the key may do", said.code == 0 and LINE in said, said)


def wrong_use_is_explained(nodes, here):
    many = [f"--event={name}" for name in re.findall(r"(?m)^(\w+) +x ", (ROOT / "tests/journal/rights.txt").read_text())
            if not re.search("Credential|Disowned|Protection|Card|Subscription", name)]
    for options, words in (
        (["--role", "system"], "not 'system'"),
        (["--call", "Replay"], "  GetDiary"),
        (["--call", "GetCredential"], "cannot name"),
        (["--event", "CredentialSet"], "about accounts"),
        (["--event", "Absence"], "no event"),
        (["--role", "pupil", "--event", "MarkSet"], "no role"),
        (many, "name fewer"),
    ):
        said = issue(nodes, "wrong", here / "wrong", *options)
        count.expect(f"{options[:4]} is refused", said.code == 2 and words in said and not (here / "wrong").exists())
    said = operate(nodes, "cert", "issue", "--auditor", "wrong", "--role", "head", "--out", here / "wrong")
    count.expect("an auditor has no roles", said.code == 2 and "only for --frontend" in said, said)


def report(node, person, role):
    request = node.request(person, role)
    absence = request.draft.events.add(day=day_in(0)).absence_reported
    absence.pupil, absence.from_day, absence.to_day = PUPIL, day_in(1), day_in(2)
    absence.absence_reason = lesson_pb2.ABSENCE_REASON_ILLNESS
    return request


def read(channel, name, **fields):
    path, kind = METHODS[name]
    return ask(channel, path, kind(**fields))


def it_only_reports_absences(nodes, vendor):
    leader = await_leader(nodes)
    follower = next(node for node in nodes if node is not leader)
    channel = follower.channel("frontend", vendor)
    index = append_surely(channel, report(follower, GUARDIAN, school_pb2.ROLE_GUARDIAN)).index
    code, answer = read(channel, "ListAbsences", **AS_PARENT, pupil=PUPIL, min_index=index)
    count.expect("a follower takes its report, and lists it", code == OK and len(answer) > 20, code)
    signed = follower.request(GUARDIAN, school_pb2.ROLE_GUARDIAN)
    signed.draft.events.add(day=day_in(0)).diary_acknowledged.pupil = PUPIL
    password = follower.request(GUARDIAN, school_pb2.ROLE_GUARDIAN)
    password.draft.events.add(day=day_in(0)).credential_set.person = GUARDIAN
    forbidden = {"Its roles are guardian": follower.mark(5), "Its events are AbsenceReported": signed,
                 "no limited certificate allows CredentialSet": password}
    for node in (leader, follower):
        for words, request in forbidden.items():
            count.expect_refused(f"{node.id} refuses", DENIED, words,
                                 refused(append_surely, node.channel("frontend", vendor), request))
    logged = b"".join(part.SerializeToString() for part in leader.replay(schools=[SCHOOL]))
    count.expect("  no log has those entries", not any(each.draft.entry_id in logged for each in forbidden.values()))
    count.expect("  the node's log names the caller", follower.said("name=absences"))
    for name, fields in (("Replay", WHOLE_LOG), ("SampleCredentials", {"school": SCHOOL}),
                         ("GetDiary", {**AS_PARENT, "pupil": PUPIL})):
        codes = [read(follower.channel("frontend", tls), name, **fields)[0] for tls in (vendor, None)]
        count.expect(f"{name} is closed to it, and open to a certificate without limits", codes == [DENIED, OK], codes)
    said = as_vendor(follower, vendor, "backup", "save", vendor / "backup")
    count.expect("no front end saves a backup, so no other certificate of one is advised",
                 "allows SaveBackup" in said and "without limits" not in said, said)


def the_example_of_the_manual_works(nodes, vendor):
    manual = (ROOT / "docs/api/README.md").read_text(encoding="utf-8")
    example = json.loads(re.search(r"(?s)zhurnalctl --tls vendor append <<END\n(.*?)END", manual)[1])
    example["draft"]["actor"]["person"] = GUARDIAN
    event = example["draft"]["events"][0]
    event["day"] = day_in(0)
    event["absenceReported"].update(pupil=PUPIL, fromDay=day_in(3), toDay=day_in(3))
    for reason in lesson_pb2.AbsenceReason.keys():
        event["absenceReported"]["absenceReason"] = reason
        (vendor / "request").write_text(json.dumps(example))
        said = as_vendor(nodes[0], vendor, "append", "--check-only", vendor / "request")
        count.expect(f"{reason} is taken if the manual names it, and else refused",
                     said.code == 0 if reason in manual else "rule 60" in said, said)


def each_role_has_one_word(nodes, here):
    """The command line writes the word into the certificate, and the node reads it there."""
    roles = {name: role for name, role in school_pb2.Role.items() if 0 < role <= school_pb2.ROLE_GUARDIAN}
    for name, role in roles.items():
        word = name.removeprefix("ROLE_").lower()
        issue(nodes, f"role-{role}", here / word, "--role", word)
        channel = nodes[0].channel("frontend", here / word)
        allowed = [other for other in school_pb2.Role.values()
                   if read(channel, "GetAccess", school=SCHOOL, actor={"person": HEAD, "role": other})[0] != DENIED]
        count.expect(f"{word} opens that role alone", allowed == [school_pb2.ROLE_UNSPECIFIED, role], allowed)


def no_role_means_its_roles(nodes, here):
    """The head is the parent of one pupil."""
    node = nodes[0]
    append_surely(node.channel("frontend"), node.persons([HEAD]))
    link_parent(node, HEAD)
    issue(nodes, "diary", here / "diary", "--role", "guardian")
    limited, whole = node.channel("frontend", here / "diary"), node.channel("frontend")
    index = append_surely(whole, node.mark(4)).index
    asked = {"school": SCHOOL, "actor": {"person": HEAD}, "min_index": index}
    codes = [read(channel, "GetDiary", pupil=pupil, **asked)[0]
             for channel in (limited, whole) for pupil in (PUPIL, SECOND_PUPIL)]
    count.expect("without a role the head reads only her own child", codes == [OK, DENIED, OK, OK], codes)

    def logged():
        return [line.role for line in lines(node.data / "reads") if line.certificate == "frontend/diary"]
    count.expect("  and the access log names the key's role, also for the refusal",
                 wait_for(lambda: logged() == ["guardian"] * 2), logged())
    grants = journal_pb2.GetAccessResponse.FromString(read(limited, "GetAccess", **asked)[1]).grants
    count.expect("  and has only that grant", [grant.role for grant in grants] == [school_pb2.ROLE_GUARDIAN])
    listeners = [{"actor": {"person": GUARDIAN}}, {"actor": {"person": HEAD, "role": school_pb2.ROLE_HEAD}}]
    code = read(limited, "ListChanges", school=SCHOOL, listeners=listeners)[0]
    count.expect("a listener has no other role", code == DENIED, code)
    told = [read(channel, "ListChanges", school=SCHOOL, listeners=[{"actor": {"person": DEPUTY}}], after_index=1,
                 min_index=index)[1] for channel in (limited, whole)]
    heard = [len(watch_pb2.ListChangesResponse.FromString(each).heard) for each in told]
    count.expect("  and without a role hears less", heard[0] < heard[1], heard)
    own = append_surely(limited, report(node, HEAD, school_pb2.ROLE_GUARDIAN)).index
    as_head = append_surely(whole, grant_deputy(node)).index
    codes = [read(limited, "GetProof", receipt_of=each, with_added=True, **{**asked, "min_index": as_head})[0]
             for each in (own, as_head)]
    count.expect("a receipt shows no entry of another role", codes == [OK, DENIED], codes)


def a_hidden_letter_stays_out_of_reach(nodes, here):
    """The key of no_role_means_its_roles() acts for the head as a parent. A follower must pass its roles on."""
    leader = await_leader(nodes)
    letter = leader.request(HEAD, school_pb2.ROLE_HEAD)
    letter.draft.events.add(day=day_in(0), message_sent={"pupils": [SECOND_PUPIL], "text_part": 1})
    letter.personal.add(subject=SECOND_PUPIL, basis=entry_pb2.BASIS_LAW, text="Собрание")
    append_surely(leader.channel("frontend"), letter)

    def withdraw(node, tls):
        request = node.request(HEAD, school_pb2.ROLE_GUARDIAN)
        ref = request.draft.events.add(day=day_in(0)).message_withdrawn.ref
        ref.entry_id, ref.event = letter.draft.entry_id, 1
        return refused(append_surely, node.channel("frontend", tls), request)

    for node in nodes:
        count.expect_refused(f"{node.id} does not let it withdraw the head's letter", DENIED, "only its author",
                             withdraw(node, here / "diary"))
    count.expect("  a key without limits withdraws it", withdraw(leader, None)[0] == OK)


def grant_deputy(node):
    request = node.request(HEAD, school_pb2.ROLE_HEAD)
    node.grant(request, GUARDIAN + 1, school_pb2.ROLE_DEPUTY)
    return request


def a_name_keeps_its_limits(nodes, here):
    said = issue(nodes, "absences", here / "next")
    count.expect("a renewal without the options has them", said.code == 0 and LINE in said, said)
    code = read(nodes[0].channel("frontend", here / "next"), "Replay", **WHOLE_LOG)[0]
    count.expect("  also at a node", code == DENIED, code)
    said = issue(nodes, "absences", here / "same", "--event=AbsenceReported", "--call=ListAbsences", "--call=GetAccess",
                 "--role=guardian")
    count.expect("the same options may be given again", said.code == 0 and LINE in said, said)
    for name in ("absences", "f"):
        said = issue(nodes, name, here / "other", "--role", "head")
        count.expect(f"{name} gets no other rights", said.code == 1 and "another name" in said, said)
    for schools in ([SCHOOL, SCHOOL + 1], [SCHOOL + 1]):
        said = operate(nodes, "cert", "issue", "--frontend", "absences", "--out", here / "other",
                       *(f"--school={school}" for school in schools))
        count.expect(f"nor does it get the schools {schools}",
                     said.code == 1 and f"for the schools {SCHOOL}," in said and not (here / "other").exists(), said)
    said = operate(nodes, "cert", "list")
    count.expect("cert list prints them once", said.out.count(LINE) == 1 and "f is limited" not in said, said)
    (nodes[0].tls / "orders").unlink()
    objects = operate(nodes, "cert", "list", "-o", "json").objects()
    listed = [(each["name"], each["limits"]) for each in objects if "limits" in each]
    count.expect("a directory learns them from the nodes",
                 listed.count(("absences", LIMITS)) == 3 and ("f", None) in listed)


def no_portal_trusts_it(district, here):
    vendor = here / "vendor"
    site = Site(district, "absences", {"school": SCHOOL, "certificate": vendor / "frontend.pem"}, "")
    site.signing_key = vendor / "frontend.key"
    site.configure()
    for options in ([], ["--check"]):
        done = subprocess.run(["zhurnal-portal", "--config", site.config, *options], capture_output=True, text=True,
                              timeout=WAIT_S, check=False)
        count.expect(f"a portal refuses the key {options}",
                     done.returncode != 0 and "is limited" in done.stderr, done.stderr)
    with district.own_portal("school", SCHOOL) as site:
        ticket = site.give_password(SCHOOL, HEAD, "director").ticket
        der = openssl("x509", "-in", vendor / "frontend.pem", "-outform", "DER")
        wait_for(lambda: any(der in base64.b64decode(word + "==") for word in
                             re.findall(r"[\w+/]{400,}", (site.directory / "orders").read_text())))
        for key, status in ((district.tls / "frontend.key", 200), (vendor / "frontend.key", 401)):
            got = Browser(site, SCHOOL, signed_again(ticket, key, issuer=key)).status()
            count.expect(f"a cookie that {key.parent.name} has signed gets {status}", got == status, got)


def it_can_be_revoked(nodes, vendor):
    said = operate(nodes, "cert", "revoke", "frontend", "absences")
    code = read(nodes[0].channel("frontend", vendor), "GetAccess", **AS_PARENT)[0]
    manual = (ROOT / "docs/api/README.md").read_text(encoding="utf-8")
    count.expect("a revocation ends it, with the status that the manual names",
                 said.code == 0 and code.name in re.search(r"(?s)\*\*A revoked.*?\n\n", manual)[0], said, code)
    said = as_vendor(nodes[0], vendor, "status")
    count.expect("  status says why", "it is revoked" in said, said)


def main():
    with tempfile.TemporaryDirectory() as directory:
        here = pathlib.Path(directory)
        nodes = found(here)
        await_leader(nodes)
        district = District(here, nodes)
        district.found_school(SCHOOL, "Школа")
        wait_for(lambda: agree(nodes))
        issue_as_the_manual_says(nodes, here)
        wrong_use_is_explained(nodes, here)
        it_only_reports_absences(nodes, here / "vendor")
        the_example_of_the_manual_works(nodes, here / "vendor")
        each_role_has_one_word(nodes, here)
        no_role_means_its_roles(nodes, here)
        a_hidden_letter_stays_out_of_reach(nodes, here)
        a_name_keeps_its_limits(nodes, here)
        no_portal_trusts_it(district, here)
        it_can_be_revoked(nodes, here / "vendor")
        kill_all(nodes)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
