"""Another build of zhurnald, as after an upgrade."""
import os
import pathlib
import shutil

BUILD_ID_NOTE = bytes.fromhex("040000001400000003000000") + b"GNU\0"


def use_other_build(folder: pathlib.Path, other_format: bool = False) -> None:
    """Puts a copy with another build id first in the PATH. other_format: its tables of reports differ too."""
    program = bytearray(pathlib.Path(shutil.which("zhurnald") or "zhurnald").read_bytes())
    program[program.index(BUILD_ID_NOTE) + len(BUILD_ID_NOTE)] ^= 1
    if other_format:
        name = b"\n\0fill_sources\0"
        program[program.index(name) + len(name)] ^= 1
    (folder / "zhurnald").write_bytes(program)
    (folder / "zhurnald").chmod(0o700)
    os.environ["PATH"] = f"{folder}:{os.environ['PATH']}"
