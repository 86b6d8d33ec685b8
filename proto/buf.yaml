version: v1
lint:
  use:
    - STANDARD
breaking:
  use:
    - WIRE_JSON
    # WIRE_JSON lets a method go, and a field whose number and name are reserved. A released program needs them.
    - PACKAGE_SERVICE_NO_DELETE
    - RPC_NO_DELETE
    - FIELD_NO_DELETE
    - ENUM_VALUE_NO_DELETE
