version: v1
lint:
  use:
    - STANDARD
  # WatchSchool sends the messages of WatchChanges, so that a client follows both streams with the same code.
  ignore_only:
    RPC_REQUEST_RESPONSE_UNIQUE:
      - zhurnal/v1/journal.proto
      - zhurnal/v1/watch.proto
    RPC_RESPONSE_STANDARD_NAME:
      - zhurnal/v1/watch.proto
breaking:
  use:
    - WIRE_JSON
    # WIRE_JSON lets a method go, and a field whose number and name are reserved. A released program needs them.
    - PACKAGE_SERVICE_NO_DELETE
    - RPC_NO_DELETE
    - FIELD_NO_DELETE
    - ENUM_VALUE_NO_DELETE
