"""Seeded: whatever a school's files say, and whatever people did in the portal meanwhile, the journal accepts what
the preview accepts. A second run records nothing, and what an undo plans is accepted too. SEEDS=FROM-TO runs other
seeds."""
import os
import pathlib
import random
import sys
import tempfile

import grpc

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import Count, Node  # noqa: E402
from lists import BASE, School, changed  # noqa: E402

DAYS = ["2025-09-01", "2025-10-01", "2025-10-02", "2025-12-31", "2026-01-01", "2026-03-01", "2026-05-26"]
PUPILS = ["p1", "p2", "p3", "p4"]
ROUNDS = 6


def spans(dice):
    """Mostly one that is open. Otherwise some that follow each other, often from one day to the next."""
    days = [""] + sorted(dice.sample(DAYS, dice.choice([0, 0, 1, 2, 3, 4]))) + [""]
    days = days[dice.randrange(2):] if len(days) > 2 else days
    return list(zip(days[::2], days[1::2]))


def files_of(dice):
    rows = [f"{dice.choice(['6a', '6a', '6b'])},{pupil},student,{begin},{end}" for pupil in PUPILS for begin,
            end in spans(dice)]
    for where, users, role in (("german-1", PUPILS, "student"), ("6a", ["t1", "t2"], "teacher"),
                               ("6a-history", ["t1", "t2"], "teacher")):
        rows += [f"{where},{user},{role},{begin},{end}" for user in users if dice.random() < 0.5 for begin,
                 end in spans(dice)]
    dice.shuffle(rows)
    last, first = dice.choice([("03-27", "04-06"), ("03-20", "03-23"), ("04-10", "04-13")])
    return changed(
        enrollments="classSourcedId,userSourcedId,role,beginDate,endDate\n" + "\n".join(rows) + "\n",
        academicSessions=BASE["academicSessions"].replace("03-27", last).replace("04-06", first),
        holidays=f"startDate,endDate,grades\n2025-10-27,2025-10-29,{dice.choice(['', '1', '5-6'])}\n",
        classes=(",6Б,", dice.choice([",6Б,", ",6В,"])), bells=("08:00", dice.choice(["08:00", "07:55"])),
        timetable=("1,1,21", dice.choice(["1,1,21", "3,2,21"])),
        users=("2014-11-02,", dice.choice(["2014-11-02,", "2014-11-02,g1", "2014-11-03,"])))


def act_in_portal(dice, school):
    """What the rules refuse of it changes nothing."""
    persons = {person.surname: number for number, person in school.roster()[0].items()}
    classes = [formed.class_id for formed in school.events("class_formed")]
    groups = [formed.group for formed in school.events("group_formed")]
    if "Орлова" not in persons or "Соколов" not in persons or len(classes) < 2 or not groups:
        return
    for _ in range(3):
        pupil = persons.get(dice.choice(["Громов", "Ёжикова", "Соколов", "Ершова"]), 1)
        one, other = dice.sample(classes, 2)
        event = dice.choice([
            {"pupil_moved": {"pupil": pupil, "from_class": one, "to_class": other}},
            {"pupil_left": {"pupil": pupil, "class_id": one}}, {"pupil_enrolled": {"pupil": pupil, "class_id": one}},
            {"group_joined": {"pupil": pupil, "group": groups[0]}},
            {"group_left": {"pupil": pupil, "group": groups[0]}},
            {"calendar_day_set": {"no_lessons": True, "class_ids": [one]}}, {"timetable_set": {"page": groups[0]}}])
        try:
            school.as_head({"day": int(dice.choice(DAYS).replace("-", "")), **event})
        except grpc.RpcError:
            pass


def plan_of(result):
    return [(note["name"], note["text"]) for section in ("changed", "moved", "access") for note in result.json[section]
            if "name" in note]


def live(node, seed):
    """Returns what went wrong, and how many loads recorded something."""
    dice, school, loads = random.Random(seed), School(node), 0
    school.load(BASE, "--found")
    for turn in range(ROUNDS):
        files, moves = files_of(dice), dice.choice(["yes", "no"])
        result = school.load(files, moves=moves)
        if result.json.get("ready") != (result.code == 0):
            return f"turn {turn}: the journal refuses what the preview accepts: {result.said[-300:]}", loads
        loads += bool(result.recorded)
        again = school.load(files, moves="no")
        if result.code == 0 and again.recorded != 0 and not result.has("kept", "import the file again"):
            return f"turn {turn}: a second run records more: {plan_of(again)}", loads
        act_in_portal(dice, school)
        undone = school.undo() if dice.random() < 0.4 else None
        if undone and undone.json.get("ready") != (undone.code == 0):
            return f"turn {turn}: the journal refuses an undo: {undone.said[-300:]}", loads
    return None, loads


def main():
    count = Count()
    first, last = map(int, os.environ.get("SEEDS", "1-15").split("-"))
    with tempfile.TemporaryDirectory() as temporary, Node(pathlib.Path(temporary) / "node", empty=True) as node:
        for seed in range(first, last + 1):
            wrong, loads = live(node, seed)
            count.expect(f"seed {seed}", wrong is None and loads > 1, wrong or f"{loads} loads")
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
