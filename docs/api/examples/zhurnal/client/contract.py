"""The messages of the contract, by their names."""
from typing import Any

try:
    import grpc  # noqa: F401
    from google.protobuf import symbol_database
    from zhurnal.v1 import cluster_pb2, file_pb2, journal_pb2, log_pb2, watch_pb2  # noqa: F401
except ImportError as lack:
    raise ImportError(f"{lack}. Install the wheel. Or install python3-grpcio and python3-protobuf, and run:\n"
                      "protoc -Iproto --python_out=. proto/zhurnal/v1/*.proto proto/google/rpc/*.proto") from None
try:
    from google.rpc import error_details_pb2, status_pb2
except ImportError:  # Protobuf refuses a second definition of a message, so the wheel's own copy is the last choice.
    from zhurnal.google_rpc import error_details_pb2, status_pb2  # noqa: F401


def kind(name: str) -> Any:
    """The class of a message of the contract."""
    return symbol_database.Default().GetSymbol(name if "." in name else f"zhurnal.v1.{name}")


def details(error: Any, name: str) -> list[Any]:
    """The messages of this kind that an error of gRPC carries."""
    status = dict(error.trailing_metadata() or ()).get("grpc-status-details-bin", b"")
    return [kind(name).FromString(each.value) for each in status_pb2.Status.FromString(status).details
            if each.Is(kind(name).DESCRIPTOR)]
