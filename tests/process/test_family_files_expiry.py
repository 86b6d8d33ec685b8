"""The files of families go from three real nodes on their day, and wrong clocks do not hurry that. A block hides them,
and an erasure leaves none of their bytes."""
import os
import pathlib
import sys
import tempfile

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import PUPIL, SECOND_PUPIL, TEACHER, Count, refused  # noqa: E402
from byte_search import all_found, search  # noqa: E402
import clocks  # noqa: E402
from cluster import agree, await_leader, found, wait_for  # noqa: E402
import files  # noqa: E402
from files import hand_in, photo, want_photos  # noqa: E402

HOUR_S = 3600
FIRST_HOUR = 8 * 24  # In its first week a cluster deletes nothing by age.
NAMES = "unused", "replaced", "checked", "unchecked", "of a parent", "of a teacher"
FILES = {name: photo(seed) for seed, name in enumerate(NAMES)}
count = Count()


def restart(nodes, hours, wrong_hours=0):
    """So many hours have passed since FIRST_HOUR. Returns when the log has an entry of the new time."""
    for node in nodes:
        node.stop()
    for node in nodes:
        node.environment = {**os.environ, **clocks.moved(f"+{FIRST_HOUR + hours + wrong_hours}h"),
                            "TIME_PASSES": str(-wrong_hours * HOUR_S)}
        node.start()
    files.record(nodes[0], nodes[0].mark(5))


def sweep_at(nodes, hours, wrong_hours=0):
    """A leader makes a whole round at this time. Status tells only of the first round, so the nodes start again after
    the entry."""
    for _ in range(2):
        restart(nodes, hours, wrong_hours)
        wait_for(lambda: agree(nodes))
    wait_for(lambda: await_leader(nodes).status().files.compared)
    files.record(nodes[0], nodes[0].mark(5))


def kept_at(nodes, hours):
    sweep_at(nodes, hours)

    def kept():
        """The disks follow the log."""
        stored = files.listed(nodes[0]).count
        held = [[name for name, data in FILES.items() if files.holds(node, data)] for node in nodes]
        return all(len(each) == stored for each in held) and held
    return wait_for(kept)[0]


def expiry(nodes):
    node = nodes[0]
    first, second = want_photos(node), want_photos(node)
    files.send(node, FILES["unused"])
    hand_in(node, first, FILES["replaced"])
    checked = hand_in(node, first, FILES["checked"])
    hand_in(node, second, FILES["unchecked"])
    files.write_with(node, FILES["of a parent"])
    files.write_with(node, FILES["of a teacher"], TEACHER)
    count.expect("all stay for 47 hours", kept_at(nodes, 47) == list(NAMES))
    files.accept(node, first, checked)
    for days, hours, gone, what in ((2, 1, 2, "unused and replaced photos go after 2 days"),
                                    (15, 22, 2, "a checked work counts its days from the answer"),
                                    (16, 0, 3, "and goes after 14"),
                                    (29, 23, 3, "the others stay for 30 days"),
                                    (30, 1, 5, "and then only the teacher's file stays")):
        kept = kept_at(nodes, 24 * days + hours)
        count.expect(what, kept == list(NAMES[gone:]), kept)
    count.expect_refused("the teacher is told so", grpc.StatusCode.FAILED_PRECONDITION, "expired",
                         refused(files.get, node, FILES["unchecked"], TEACHER))


def erasure(here, nodes, hours):
    node, work = nodes[0], want_photos(nodes[0])
    own, replaced, note, of_other = (photo(seed) for seed in range(10, 14))
    hand_in(node, work, replaced)
    hand_in(node, work, own)
    hand_in(node, work, of_other, pupil=SECOND_PUPIL)
    files.write_with(node, note)
    needles = {data[-32:] for data in (own, replaced, note, FILES["of a teacher"])}
    block = files.block(node)
    for data, person in (own, TEACHER), (own, PUPIL), (note, TEACHER), (note, files.PARENT):
        count.expect_refused("a block hides the child's work, and the file about him", grpc.StatusCode.NOT_FOUND, "",
                             refused(files.get, node, data, person))
    count.expect("every node still has them",
                 wait_for(lambda: all(all_found(search(needles, each.data)) == needles for each in nodes)))
    restart(nodes, hours + 73)
    nodes[2].stop()
    act = files.erase(node, block)
    nodes[2].start()
    wait_for(lambda: all(each.status().erasure.files_index >= act for each in nodes))
    hits = search(needles, here).hits
    count.expect("after the erasure no node has their bytes, also one that was off", not hits, *hits)
    count.expect("the other pupil's work stays", files.get(node, of_other, TEACHER) == of_other)


def wrong_clocks(nodes, hours):
    files.send(nodes[0], photo(20), SECOND_PUPIL)
    before = files.listed(nodes[0]).family_count
    for wrong_days in 3, 100:
        sweep_at(nodes, hours, 24 * wrong_days)
        count.expect(f"all clocks are {wrong_days} days ahead, and nothing goes",
                     files.listed(nodes[0]).family_count == before == 2)


def main():
    if not clocks.PRELOAD:
        print("the package faketime is missing, or does not go with a sanitizer")
        return 77
    with tempfile.TemporaryDirectory() as directory:
        here = pathlib.Path(directory)
        nodes = found(here)
        with nodes[0], nodes[1], nodes[2]:
            files.found_school(await_leader(nodes))
            restart(nodes, 0)
            expiry(nodes)
            erasure(here, nodes, 24 * 30 + 1)
            wrong_clocks(nodes, 24 * 30 + 74)
    return count.end()


sys.exit(main())
