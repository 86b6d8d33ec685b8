"""The messages of the contract, by their names."""
from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING, Any, TypeVar, cast

try:
    import grpc  # noqa: F401
    from google.protobuf import symbol_database
    from zhurnal.v1 import cluster_pb2, entry_pb2, file_pb2, journal_pb2, log_pb2, watch_pb2  # noqa: F401
except ImportError as lack:
    raise ImportError(f"{lack}. Install the wheel. Or install python3-grpcio and python3-protobuf, and run:\n"
                      "protoc -Iproto --python_out=. proto/zhurnal/v1/*.proto proto/google/rpc/*.proto") from None
try:
    from google.rpc import error_details_pb2, status_pb2
except ImportError:  # Protobuf refuses a second definition of a message, so the wheel's own copy is the last choice.
    from zhurnal.google_rpc import error_details_pb2, status_pb2  # noqa: F401

if TYPE_CHECKING:  # The build generates these types from the contract. A copy of the examples lacks them.
    from zhurnal.v1.read_types import AsyncRead, Read

# A dict can stand for a message. Its keys are checked when it is sent, and not by mypy.
Actor = entry_pb2.Actor | Mapping[str, Any]
Event = entry_pb2.Event | Mapping[str, Any]
Personal = entry_pb2.Personal | Mapping[str, Any]
Listener = TypeVar("Listener", bound=watch_pb2.Listener | Mapping[str, Any])


def typed_read(read: Callable[..., Any]) -> "Read":
    return cast("Read", read)


def typed_async_read(read: Callable[..., Any]) -> "AsyncRead":
    return cast("AsyncRead", read)


def kind(name: str) -> Any:
    """The class of a message of the contract."""
    return symbol_database.Default().GetSymbol(name if "." in name else f"zhurnal.v1.{name}")


def details(error: Any, name: str) -> list[Any]:
    """The messages of this kind that an error of gRPC carries."""
    status = dict(error.trailing_metadata() or ()).get("grpc-status-details-bin", b"")
    return [kind(name).FromString(each.value) for each in status_pb2.Status.FromString(status).details
            if each.Is(kind(name).DESCRIPTOR)]
