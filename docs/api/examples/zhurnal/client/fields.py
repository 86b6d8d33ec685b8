"""Encodes a request. Protobuf itself refuses an unknown field or name of an enum, at any depth."""
from typing import Any

from zhurnal.client.contract import kind
from zhurnal.client.errors import Invalid


def encode(name: str, /, **fields: Any) -> bytes:
    try:
        return bytes(kind(name)(**fields).SerializeToString())
    except KeyError as error:
        raise Invalid(f"the contract has no {name}. Correct the name") from error
    except ValueError as error:
        raise Invalid(f"correct the {name}: {error}") from error
    except TypeError as error:
        raise Invalid(f"correct the {name}, where a value has a wrong type or is not in a list: {error}") from error
