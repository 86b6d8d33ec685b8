"""A family reads what a teacher writes, at once, and nobody else's: over the network, as a front end does."""
import pathlib
import sys
import tempfile

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import PAGE_ID, PUPIL, REPLAY, SECOND_PUPIL, TEACHER, WAIT_S, Count, Node, append, call, refused
from alone import entry_pb2, journal_pb2, log_pb2, page_pb2

DIARY = "/zhurnal.v1.JournalService/GetDiary"
WATCH = "/zhurnal.v1.JournalService/WatchChanges"
MARK_SET = entry_pb2.Event.MARK_SET_FIELD_NUMBER


def read_diary(frontend, node, person, pupil, min_index=0):
    request = page_pb2.GetDiaryRequest(
        actor=entry_pb2.Actor(person=person), school=node.school, pupil=pupil, min_index=min_index)
    return page_pb2.GetDiaryResponse.FromString(call(frontend, DIARY, request))


def watch(frontend, node, person):
    stream = frontend.unary_stream(
        WATCH, request_serializer=journal_pb2.WatchChangesRequest.SerializeToString,
        response_deserializer=journal_pb2.WatchChangesResponse.FromString)
    return stream(journal_pb2.WatchChangesRequest(
        actor=entry_pb2.Actor(person=person), school=node.school, after_index=node.last_index()), timeout=WAIT_S)


def family_reads(count, node, frontend):
    """R20: there is no call that publishes a mark."""
    index = append(frontend, node.mark(5)).index
    diary = read_diary(frontend, node, PUPIL, PUPIL, index)
    marks = [mark.mark.number for line in diary.lessons for mark in line.lesson.marks]
    count.expect("a mark is in the diary as soon as it is recorded", diary.index >= index and marks == [5], marks)


def others_are_refused(count, node, frontend):
    """R23"""
    answer = refused(read_diary, frontend, node, SECOND_PUPIL, PUPIL)
    count.expect_refused("another family is refused", grpc.StatusCode.PERMISSION_DENIED, "GetAccess", answer)
    said = pathlib.Path(node.errors.name).read_text(encoding="utf-8")
    lines = [line for line in said.splitlines() if "a read was refused" in line]
    count.expect("the node's log names the call and the certificate",
                 any(f"call={DIARY} caller=frontend school={node.school}" in line for line in lines), lines)
    count.expect("and no person", lines != [] and not any("actor" in line for line in lines), lines)


def replay_is_of_the_whole_school(count, node, frontend):
    """Programs rely on it, so the actor must never narrow it. GetDiary refuses the same actor."""
    whole = [(record.index, record.entry) for record in node.replay(schools=[node.school])]
    marks = [event for _, entry in whole for event in entry_pb2.Draft.FromString(entry_pb2.Entry.FromString(entry).draft).events
             if event.mark_set.pupil == PUPIL]
    for name, person in (("another pupil", SECOND_PUPIL), ("a person whom the school does not know", 999)):
        records = node.replay("frontend", actor=entry_pb2.Actor(person=person), schools=[node.school])
        count.expect(f"Replay gives a front end its whole school, also for {name}",
                     marks and [(record.index, record.entry) for record in records] == whole)
    answer = refused(list, node.replay("frontend", actor=entry_pb2.Actor(person=TEACHER), schools=[node.school + 1]))
    count.expect_refused("but no other school", grpc.StatusCode.PERMISSION_DENIED, "not for school", answer)


def changes_are_told(count, node, frontend):
    stream, other = watch(frontend, node, PUPIL), watch(frontend, node, SECOND_PUPIL)
    index = append(frontend, node.mark(4)).index
    seen = next(stream)
    kinds = [(change.page, change.pupil) for change in seen.changes if change.kind == MARK_SET]
    count.expect("a family hears of a mark", seen.index == index and kinds == [(PAGE_ID, PUPIL)], seen)
    kinds = [change.kind for change in next(other).changes]
    count.expect("another family hears of the lesson alone", kinds == [entry_pb2.Event.LESSON_HELD_FIELD_NUMBER], kinds)
    stream.cancel()
    other.cancel()


def one_caller_leaves_room(count, node, frontend):
    """A greedy front end opens calls until it is refused. The auditor and the operator do not notice."""
    actor = entry_pb2.Actor(person=TEACHER)
    for method, most, request in (
            (WATCH, 100, journal_pb2.WatchChangesRequest(actor=actor, school=node.school, after_index=2**64 - 1)),
            (REPLAY, 64, log_pb2.ReplayRequest(actor=actor, schools=[node.school], from_index=1, follow=True))):
        open_call = lambda who: who.unary_stream(method, request_serializer=type(request).SerializeToString)(
            request, timeout=WAIT_S)
        calls = [open_call(frontend) for _ in range(most)]
        for each in calls:
            each.initial_metadata()  # Comes when the node has taken the call up.
        name = method.rsplit("/", 1)[1]
        count.expect_refused(f"{name}: one certificate has a quarter of the places", grpc.StatusCode.RESOURCE_EXHAUSTED,
                             f"{most} such calls", refused(list, open_call(frontend)))
        other = open_call(node.channel("auditor"))
        other.initial_metadata()
        count.expect(f"{name}: others find room", other.is_active())
        for each in (*calls, other):
            each.cancel()


def stop_under_a_watcher(count, node, frontend):
    stream = watch(frontend, node, TEACHER)
    append(frontend, node.mark(5))
    next(stream)
    count.expect("SIGTERM stops the node with exit code 0", node.stop() == 0)
    answer = refused(list, stream)
    count.expect("the stream ends with advice to ask another node", "another" in answer[1], answer)


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as here, Node(pathlib.Path(here) / "node") as node:
        frontend = node.channel("frontend")
        family_reads(count, node, frontend)
        others_are_refused(count, node, frontend)
        replay_is_of_the_whole_school(count, node, frontend)
        changes_are_told(count, node, frontend)
        one_caller_leaves_room(count, node, frontend)
        stop_under_a_watcher(count, node, frontend)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
