"""Both client packages encode a random right request alike, and refuse it with one misspelt name at any depth.
SEED=n chooses other requests."""
import copy
import os
import pathlib
import random
import sys
import tempfile

from google.protobuf import json_format
from google.protobuf.descriptor import FieldDescriptor

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import Count, journal_pb2, lesson_pb2, page_pb2  # noqa: E402
from npm import skip_without_package  # noqa: E402
from packages import Driver, lay_out  # noqa: E402

SEED, ROUNDS = int(os.environ.get("SEED", 1)), 500
count = Count()


def random_message(chance, kind, name_of, places, depth=0):
    """`places` gets each field that is set, with the dict that has it."""
    message, oneofs = {}, set()
    for field in chance.sample(list(kind.fields), min(len(kind.fields), 4 if depth < 6 else 0)):
        if field.type == field.TYPE_BYTES or field.containing_oneof in oneofs:
            continue
        oneofs |= {field.containing_oneof} - {None}

        def value():
            if field.message_type:
                return random_message(chance, field.message_type, name_of, places, depth + 1)
            if field.enum_type:
                return chance.choice(list(field.enum_type.values)).name
            return {field.TYPE_STRING: "Дроби", field.TYPE_BOOL: True}.get(field.type, chance.randint(1, 99))
        message[name_of(field)] = [value(), value()] if field.label == FieldDescriptor.LABEL_REPEATED else value()
        places.append((message, field))
    return message


def random_request(chance, name_of, places):
    events = [random_message(chance, journal_pb2.AppendRequest().draft.events.add().DESCRIPTOR, name_of, places)
              for _ in range(3)]
    return {"draft": {"events": events}}


def slips(chance, name):
    at = chance.randrange(len(name) - 1)
    return [name[:at] + name[at + 1:], name[:at] + "q" + name[at:], name[:at] + "q" + name[at + 1:], name + "s",
            name[:at] + name[at + 1] + name[at] + name[at + 2:], name.upper(), *[name[1:] + "q"] * (len(name) > 12)]


def misspell(chance, message, field, name_of):
    """Returns the wrong word, or None if the slip has made another right one."""
    name = name_of(field)
    if field.enum_type and chance.random() < 0.5:
        wrong = chance.choice(slips(chance, field.enum_type.values[-1].name))
        message[name] = [wrong] if isinstance(message[name], list) else wrong
        return None if wrong in field.enum_type.values_by_name else wrong
    wrong = chance.choice([field.name, field.json_name, *slips(chance, name)])
    message[wrong] = message.pop(name)
    return None if wrong in map(name_of, field.containing_type.fields) else wrong


def random_requests(driver, ending):
    name_of = (lambda field: field.name) if ending == "py" else (lambda field: field.json_name)
    chance, changed, passed, refused = random.Random(SEED), [], [], 0
    for _ in range(ROUNDS):
        places = []
        request = random_request(chance, name_of, places)
        meant = json_format.ParseDict(copy.deepcopy(request), journal_pb2.AppendRequest())
        encoded = [driver.encode("AppendRequest", request)]
        if ending == "js":
            encoded.append(driver.pass_back("AppendRequest", encoded[0], "AppendRequest"))
        changed += [request for each in encoded if journal_pb2.AppendRequest.FromString(bytes.fromhex(each)) != meant]
        if places and (wrong := misspell(chance, *chance.choice(places), name_of)):
            said = driver.encode("AppendRequest", request)
            is_refused = isinstance(said, dict) and said["kind"] == "Invalid" and wrong in said["message"]
            refused, passed = refused + is_refused, passed + [(wrong, said)] * (not is_refused)
    count.expect(f"{ending}: right requests stay as they are, with seed {SEED}", not changed, *changed[:1])
    count.expect(f"{ending}: {refused} slips are refused by name", refused > ROUNDS / 2 and not passed, *passed[:3])


def wrong_values(driver, ending):
    def event(**fields):
        return "Event", {"mark_set" if ending == "py" else "markSet": fields}
    for name, fields in (("Event", {"day": "2027-01-12"}), event(pupil="41\n"), event(pupil={"id": 41}),
                         ("Draft", {"events": {"day": 1}}), ("ListAbsenceRequest", {})):
        said = driver.encode(name, fields)
        count.expect(f"{ending}: {name} {fields} is refused", isinstance(said, dict) and said["kind"] == "Invalid")
    said = driver.start("slip", "127.0.0.1:1", "tls", "outbox", 77, {})
    count.expect(f"{ending}: a text is no list of nodes", said["kind"] == "Invalid", said)


def keys_of_no_field(driver):
    count.expect("js: right requests got no warning", not driver.warnings())
    said = [driver.encode("Mark", {"number": 5, "colour": "red"}) for _ in range(2)]
    warnings = driver.warnings()
    count.expect("js: a key that resembles no field gets one warning", said == ["1005"] * 2 and len(warnings) == 1
                 and "Mark.colour" in warnings[0], said, warnings)
    said = driver.encode("Event", {"kind": "lessonHeld", "lessonHeld": None, "day": 1})
    count.expect("js: the name of a oneof is no slip", isinstance(said, str) and not driver.warnings(), said)
    said = driver.encode("Event", {"markSet": [{"pupil": 1}]})
    count.expect("js: a list is no message", said["kind"] == "Invalid", said)
    kinds = [kind for module in (page_pb2, lesson_pb2) for kind in module.DESCRIPTOR.message_types_by_name.values()]
    answers = [kind.name for kind in kinds if sum(not field.containing_oneof for field in kind.fields) >= 3]
    refused = [said for name in answers for request in ("MarkSet", "HomeworkSet", "GetPageRequest", "Listener")
               if isinstance(said := driver.pass_back(name, "", request), dict) and "is no field" in said["message"]]
    count.expect(f"js: a copy of each of {len(answers)} decoded messages may fill another", not refused, *refused[:3])


def main():
    skip_without_package("@grpc/grpc-js")
    with tempfile.TemporaryDirectory() as here:
        folder = lay_out(pathlib.Path(here, "examples"))
        for ending in "py", "js":
            with Driver(folder, ending) as driver:
                random_requests(driver, ending)
                wrong_values(driver, ending)
                if ending == "js":
                    keys_of_no_field(driver)
    return count.end()


sys.exit(main())
