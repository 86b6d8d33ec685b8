"""Calls every method of the contract, so that a new one is tested without a change."""
import importlib
import itertools

import grpc

from alone import ROOT, WAIT_S


def methods():
    for path in sorted(ROOT.glob("proto/zhurnal/**/*.proto")):
        module = importlib.import_module(".".join(path.relative_to(ROOT / "proto").with_suffix("").parts) + "_pb2")
        for service in module.DESCRIPTOR.services_by_name.values():
            for method in service.methods:
                yield method.name, f"/{service.full_name}/{method.name}", method.input_type._concrete_class


def ask(channel, path, request, most=None):
    """Returns the status, and all bytes that have come. Every kind of method can be called as a stream."""
    stream = channel.stream_stream(path)(iter([request.SerializeToString()]), timeout=WAIT_S)
    answers = []
    try:
        answers += itertools.islice(stream, most)
        stream.cancel()
        return grpc.StatusCode.OK, b"".join(answers)
    except grpc.RpcError as error:
        return error.code(), b"".join(answers) + error.details().encode()


def requests_for(kind, schools, foreign_ids, foreign_index):
    """The request with these schools: bare, and with the ids that both schools use, or only the other one has."""
    fields = kind.DESCRIPTOR.fields_by_name
    request = kind()
    if "schools" in fields:
        request.schools.extend(schools)
    elif "school" in fields:
        request.school = schools[-1] if schools else 0
    elif "draft" in fields:
        request.draft.entry_id, request.draft.school = bytes(16), schools[-1] if schools else 0
        request.draft.events.add(day=20200901).person_registered.person = 99
    if "after_index" in fields:
        request.after_index = 1
    yield request
    for name, value in (
        ("page", 3),
        ("pupil", 9),
        ("person", 9),
        ("class_id", 21),
        ("clear", True),
        ("leaves_from", 1),
        ("receipt_of", foreign_index),
        ("check_only", True),
    ):
        if name in fields:
            yield kind.FromString(request.SerializeToString() + kind(**{name: value}).SerializeToString())
    if "arguments" in fields:
        days = [{"name": "from", "value": 20200901}, {"name": "to", "value": 20210531}]
        yield kind(school=request.school, name="corrections", arguments=days)
    if "kinds" in fields:
        yield kind(schools=schools, kinds=[1, 2, 3, 4])
    for entry_id in foreign_ids if "ref" in fields else ():
        yield kind(school=request.school, ref={"entry_id": entry_id, "event": 1})
