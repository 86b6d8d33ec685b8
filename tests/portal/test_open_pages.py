"""The open pages of a school share one watch. Each hears what its own would tell it, also beyond the portal's limit,
before older nodes, and when a node dies."""
import contextlib
import http.client
import json
import pathlib
import random
import re
import sys
import tempfile
import urllib.request

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import DEPUTY, FIRST_DAY, HEAD, PAGE_ID, PUPIL, SECRETARY, TEACHER, WAIT_S, Count  # noqa: E402
from alone import append_surely, call, day_in, entry_pb2, journal_pb2, refused, school_pb2  # noqa: E402
from cluster import agree, await_leader, found, kill_all, wait_for  # noqa: E402
from files import OTHER_PARENT, OTHER_PUPIL, PARENT, found_school  # noqa: E402
from google.protobuf import json_format  # noqa: E402
import grpc  # noqa: E402
from ports import free_port  # noqa: E402
from reading import ask, readers  # noqa: E402
from relay import Relay  # noqa: E402
from test_portal import PASSWORD, Browser, Portal  # noqa: E402
from zhurnal.v1 import watch_pb2  # noqa: E402

SEED, STEPS, WATCHES = 1, 10, 12
SUBSTITUTE = 35
LOGINS = {HEAD: "head", TEACHER: "teacher", PARENT: "parent", OTHER_PARENT: "other", SUBSTITUTE: "substitute"}
count = Count()


class Page:
    """Watches through the portal."""

    def __init__(self, browser, **request):
        self.connection = http.client.HTTPConnection("127.0.0.1", browser.port, timeout=WAIT_S)
        self.connection.request("POST", "/api/JournalService/WatchChanges", json.dumps(request),
                                {"Content-Type": "application/json", "Cookie": browser.cookie})
        self.answer = self.connection.getresponse()

    def __next__(self):
        """The portal's empty lines never end, so the third one fails the test."""
        line = next((line for line in (self.answer.readline() for _ in range(3)) if line != b"\n"), b"")
        return json_format.Parse(line, journal_pb2.WatchChangesResponse())

    def close(self):
        self.answer.close()
        self.connection.close()


def own_watch(node, person, **request):
    asked = json_format.ParseDict(request, journal_pb2.WatchChangesRequest(school=node.school))
    asked.actor.person = person
    return node.channel("frontend").unary_stream(
        "/zhurnal.v1.JournalService/WatchChanges", response_deserializer=journal_pb2.WatchChangesResponse.FromString)(
            asked.SerializeToString(), timeout=5 * WAIT_S)


def heard_up_to(watch, index):
    heard = [next(watch)]
    while heard[-1].index < index:
        heard.append(next(watch))
    return [(message.index, message.epoch, list(message.changes)) for message in heard]


def record(node, person, role, *events):
    request = node.request(person, role)
    for event in events:
        request.draft.events.add(**{"day": day_in(0), **event})
    return append_surely(node.channel("frontend"), request).index


def mark(node):
    return append_surely(node.channel("frontend"), node.mark(4)).index


def tell_everybody(node):
    """Each person hears of a change of his own data, whatever his rights are."""
    request = node.request(SECRETARY, school_pb2.ROLE_SECRETARY)
    for part, person in enumerate(LOGINS, 1):
        request.personal.add(subject=person, basis=entry_pb2.BASIS_LAW, text="Алиев")
        request.draft.events.add(day=FIRST_DAY, person_updated={"person": person, "surname_part": part})
    return append_surely(node.channel("frontend"), request).index


def asked(relays, name):
    return sum(relay.asked[name] for relay in relays)


def rights_change(node):
    """The teacher becomes a parent too, a family loses its link, and a substitute comes and is dismissed."""
    def by_office(**event):
        return lambda: record(node, SECRETARY, school_pb2.ROLE_SECRETARY, event)
    return [by_office(guardian_linked={"guardian": TEACHER, "pupil": PUPIL, "guardian_kind": 1}),
            lambda: record(node, DEPUTY, school_pb2.ROLE_DEPUTY, {"substitution_set": {
                "absent": TEACHER, "substitute": SUBSTITUTE, "from_day": day_in(0), "to_day": day_in(3)}}),
            by_office(guardian_unlinked={"guardian": PARENT, "pupil": PUPIL}),
            by_office(guardian_linked={"guardian": OTHER_PARENT, "pupil": PUPIL, "guardian_kind": 1}),
            lambda: record(node, HEAD, school_pb2.ROLE_HEAD, {"staff_dismissed": {
                "person": SUBSTITUTE, "last_day": day_in(-1), "order_number": "1"}})]


def routing(node, relays, browsers):
    chance, start = random.Random(SEED), str(tell_everybody(node))
    wishes = [(person, {}) for person in LOGINS] + [
        (TEACHER, {"actor": {"role": "ROLE_GUARDIAN"}}), (TEACHER, {"pages": [PAGE_ID], "pupils": [TEACHER]}),
        (OTHER_PARENT, {"pupils": [PUPIL, OTHER_PUPIL, OTHER_PARENT]})]
    pairs = [(Page(browsers[person], afterIndex=start, **wish), own_watch(node, person, afterIndex=start, **wish))
             for person, wish in wishes]
    changes, differences, of_marks = rights_change(node), [], []
    for step in range(STEPS):
        if step % 2 == 1:
            changes.pop(0)()
        marks = [mark(node) for _ in range(chance.randint(1, 3))]
        last = tell_everybody(node)
        heard = [[heard_up_to(watch, last) for watch in pair] for pair in pairs]
        differences += [each for each in heard if each[0] != each[1]]
        of_marks.append([any(message[0] in marks for message in each[0]) for each in heard])
        # A page is opened again, and has to be told what it has missed.
        k = chance.randrange(len(wishes))
        pairs[k][0].close()
        again = Page(browsers[wishes[k][0]], afterIndex=str(marks[0] - 1), **wishes[k][1])
        pairs[k] = again, pairs[k][1]
        late = heard_up_to(again, last)
        differences += [late] if late != [message for message in heard[k][1] if message[0] >= marks[0]] else []
    count.expect("each page hears what its own watch does, while rights change", differences == [], differences[:1])
    count.expect("those rights have decided something", [of_marks[0][2:6], of_marks[-1][2:6]] ==
                 [[True, False, False, False], [False, True, False, True]] and of_marks[4][4], of_marks)
    count.expect("the pages have shared a watch, which only an election may have moved",
                 0 < asked(relays, "WatchSchool") < len(wishes) and asked(relays, "WatchChanges") == 0)
    heard_by = readers(ask(node, pupil=PUPIL), "ListChanges")
    count.expect("who has heard of a child's marks is in the record of reads", heard_by == set(LOGINS), heard_by)
    read = mark(node) + 1
    ahead = Page(browsers[HEAD], afterIndex=str(read))
    mark(node)
    mark(node)
    count.expect("a page that has read at a faster node hears nothing twice", next(ahead).index > read)
    ahead.close()
    for page, own in pairs:
        page.close()
        own.cancel()


def only_for_front_ends(node, browser):
    codes = [browser.call(f"WatchService/{name}")[1]["code"] for name in ("ListChanges", "WatchSchool")]
    count.expect("a browser cannot ask in the name of others", codes == [12, 12])
    request = watch_pb2.ListChangesRequest(school=node.school, after_index=1,
                                           listeners=[{"actor": {"person": HEAD}}, {}])
    count.expect_refused("a front end names each listener", grpc.StatusCode.INVALID_ARGUMENT, "actor.person",
                         refused(call, node.channel("frontend"), "/zhurnal.v1.WatchService/ListChanges", request))


def open_pages(port):
    with urllib.request.urlopen(f"http://127.0.0.1:{port}/metrics", timeout=WAIT_S) as answer:
        return [int(line.split()[1]) for line in answer if line.startswith(b"zhurnal_portal_open_pages")]


def beyond_the_limit(node, relays, browsers, metrics):
    def question(person, index, **wish):
        return browsers[person].ask("POST", "/api/changes", {"afterIndex": str(index), **wish}, {"Background": "1"})[1]
    wait_for(lambda: open_pages(metrics) == [0, 0])
    old, index = mark(node), mark(node)
    pages = [Page(browsers[(HEAD, TEACHER)[i % 2]], afterIndex=str(index)) for i in range(WATCHES)]
    more = Page(browsers[OTHER_PARENT], afterIndex=str(index)).answer
    count.expect("a page beyond the limit is refused", (more.status, more.headers["Retry-After"]) == (429, "30"))
    quiet = {"index": str(index), "changed": False, "mayWatch": False}
    count.expect("it asks, and nothing has changed",
                 [question(each, index) for each in (OTHER_PARENT, PARENT)] == [quiet] * 2)
    new = mark(node)
    count.expect("the others hear at once", {next(page).index for page in pages} == {new})
    wait_for(lambda: question(OTHER_PARENT, index)["changed"])
    before = asked(relays, "ListChanges")
    told = [question(OTHER_PARENT, index), question(OTHER_PARENT, new)["changed"], question(PARENT, index)]
    count.expect("it learns of a mark once, and another family does not",
                 told == [{**quiet, "index": str(new), "changed": True}, False, quiet], told)
    count.expect("no node was asked for that", asked(relays, "ListChanges") == before)
    count.expect("another role of the person hears less",
                 not question(OTHER_PARENT, index, actor={"role": "ROLE_HEAD"})["changed"])
    count.expect("a page that is older loses nothing",
                 question(TEACHER, new)["changed"] is False and question(TEACHER, old)["changed"])
    for older in range(old, old - 12, -1):
        question(TEACHER, older)
    count.expect("the metrics count both, and a person has ten that ask",
                 open_pages(metrics) == [WATCHES, 13], open_pages(metrics))
    count.expect("a stranger is told nothing", Browser(browsers[HEAD].port).ask("POST", "/api/changes", {})[0] == 401)
    for page in pages:
        page.close()
    count.expect("it is told when there is room", wait_for(lambda: question(OTHER_PARENT, new)["mayWatch"]))


class Older(Relay):
    """A node of a release that had no WatchService."""

    def service(self, handler_call_details):
        return None if "WatchService" in handler_call_details.method else super().service(handler_call_details)


def before_older_nodes(node, directory):
    with Older(node) as older, Portal(older, directory) as portal:
        teacher, index = Browser(portal.port), mark(node)
        wait_for(lambda: teacher.sign_in("teacher", PASSWORD)[0] == 200)
        pages = [Page(teacher, afterIndex=str(index - 1), pages=[PAGE_ID]) for _ in range(2)]
        count.expect("before older nodes each page has a watch of its own",
                     [next(page).index for page in pages] == [index] * 2 and older.asked["WatchChanges"] == 2)
        count.expect("and one that asks reads anew",
                     teacher.ask("POST", "/api/changes", {"afterIndex": str(index)})[1]["changed"])


def node_dies(nodes, relays, browsers):
    """Pages that ask have kept the school's watch open. The other nodes refuse it, as while they elect a leader."""
    wait_for(lambda: agree(nodes))
    page = Page(browsers[TEACHER])
    Counting.refusals = 4
    max(relays, key=lambda relay: relay.watched).server.stop(None)
    wait_for(lambda: Counting.refusals == 0)
    index = mark(await_leader(nodes))
    heard = next(page)
    count.expect("when the node of the watch dies, a page goes on and misses nothing", heard.index == index, heard)


class Counting(Relay):
    watches, watched, refusals = 0, 0, 0

    def pass_on(self, method, request, context):
        if method.endswith("/WatchSchool"):
            if Counting.refusals > 0:
                Counting.refusals -= 1
                context.abort(grpc.StatusCode.UNAVAILABLE, "there is no leader")
            self.watched = Counting.watches = Counting.watches + 1
        return super().pass_on(method, request, context)


def kinds_by_number():
    """A change names its kind by number, so the first screen and its copy in the benchmark have numbers."""
    root = pathlib.Path(__file__).resolve().parents[2]
    names = ("lesson_held", "attendance_taken", "homework_set", "work_set", "written_work_checked", "mark_set",
             "homework_handed_in")
    numbers = [entry_pb2.Event.DESCRIPTOR.fields_by_name[name].number for name in names]
    for path, name in (("portal/web/screens/home.js", "ONLY_IN_DIARY"), ("tests/bench/peak/tabs.py", "OF_LESSON")):
        listed = re.search(name + r" = .([\d, ]+)", (root / path).read_text())[1]
        count.expect(f"{name} has the kinds of a lesson", json.loads(f"[{listed}]") == numbers, listed)


def main():
    kinds_by_number()
    with tempfile.TemporaryDirectory() as directory, contextlib.ExitStack() as stack:
        nodes = found(pathlib.Path(directory))
        stack.callback(kill_all, nodes)
        node = await_leader(nodes)
        found_school(node)
        append_surely(node.channel("frontend"), node.persons([HEAD, SUBSTITUTE]))
        record(node, HEAD, school_pb2.ROLE_HEAD,
               {"role_granted": {"person": SUBSTITUTE, "role": "ROLE_TECH", "from_day": FIRST_DAY}})
        wait_for(lambda: agree(nodes))
        applied = node.last_index()
        far = own_watch(node, HEAD, afterIndex=applied + 10**6, withProgress=True)
        first = next(far)
        relays, metrics = [stack.enter_context(Counting(each)) for each in nodes], free_port()
        more = f"[portal]\nwatches = {WATCHES}\n[metrics]\nlisten = 127.0.0.1:{metrics}\n"
        portal = stack.enter_context(Portal(relays[0], directory, more, relays[1:]))
        browsers = {person: portal.signed_in(person, login) for person, login in LOGINS.items()}
        wait_for(lambda: agree(nodes))
        routing(node, relays, browsers)
        only_for_front_ends(node, browsers[HEAD])
        beyond_the_limit(node, relays, browsers, metrics)
        before_older_nodes(node, directory)
        second = next(far)
        count.expect("a watch beyond the log gives signs of life, at once and later",
                     first.index <= applied < second.index <= node.last_index() and first.epoch == second.epoch != 0
                     and not first.changes and not second.changes and second.HasField("age_ms"), first, second)
        node_dies(nodes, relays, browsers)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
