"""Encodes a request. Protobuf itself refuses an unknown field or name of an enum, at any depth."""
from typing import Any

from zhurnal.client.contract import kind
from zhurnal.client.errors import Invalid


def encode(name: str, /, **fields: Any) -> bytes:
    try:
        return bytes(kind(name)(**fields).SerializeToString())
    except ValueError as error:
        raise Invalid(f"correct the {name}: {error}") from error
