"""What the package raises."""
from typing import Any

from zhurnal.client.contract import details


class Failure(Exception):
    """Its text says what to do."""

    code = ""  # The node's status, such as "PERMISSION_DENIED". Empty if no node has given one.
    rule = 0  # The number of the rule that an entry breaks. 0 without a verdict.
    russian = ""  # The sentence for the teacher. Only a verdict has one.
    entry = ""  # The id of the entry, if it is in the outbox.


class Refused(Failure):
    """The entry is set aside, and later entries go on."""


class Invalid(Failure, ValueError, TypeError):
    """The request is wrong, so it was neither saved nor sent."""


class Unavailable(Failure):
    """No node has served for a minute."""

    code = "UNAVAILABLE"


def russian(error: Any) -> str:
    return next((each.message for each in details(error, "google.rpc.LocalizedMessage") if each.locale == "ru"), "")


def sentence(error: Any) -> str:
    """A refusal has a sentence for the teacher, in Russian. Other errors speak to you."""
    return russian(error) or str(error.details())


def failure_of(error: Any) -> Failure:
    """Turns an error of gRPC into one of the package."""
    failure = Failure(sentence(error))
    failure.code, failure.russian = error.code().name, russian(error)
    failure.rule = next((verdict.rule for verdict in details(error, "Verdict")), 0)
    return failure
