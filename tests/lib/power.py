"""The disk of a node whose power fails. tests/process/power_cut.c notes what the node has not flushed."""
import os
import pathlib
import shutil
import struct

SECTOR = 512
HEAD = struct.Struct("=QQQ")
# Of the sectors in flight, so many keep the old content, get the new one, or become garbage.
ALL_OLD, ALL_NEW, ALL_GARBAGE, TORN, MIXED = (1, 0, 0), (0, 1, 0), (0, 0, 1), (1, 1, 0), (1, 1, 1)


def disk_of(node):
    return node.data.with_suffix(".disk")


def folders_of(node):
    return [node.data, node.data / "log"]


def names_in(folder):
    return {entry.name: entry.inode() for entry in os.scandir(folder) if entry.is_file()}


def start(node, at=0, refuse=""):
    """Starts a node on a disk that has all its files. at and refuse are as in power_cut.c."""
    disk = disk_of(node)
    shutil.rmtree(disk, ignore_errors=True)
    disk.mkdir()
    for folder in folders_of(node):
        names = names_in(folder)
        for name, inode in names.items():
            os.link(folder / name, disk / f"{inode}.data")
        lines = "".join(f"{inode} {name}\n" for name, inode in names.items())
        (disk / f"{folder.stat().st_ino}.names").write_text(lines, encoding="utf-8")
    node.environment = {**os.environ, "LD_PRELOAD": f"{os.environ['ZHURNAL_BUILD']}/power_cut.so",
                        "ASAN_OPTIONS": "verify_asan_link_order=0", "POWER_CUT_AT": str(at),
                        "POWER_CUT_REFUSE": refuse, "POWER_CUT_DATA": str(node.data.resolve()),
                        "POWER_CUT_DISK": str(disk.resolve())}
    node.start()
    node.environment = None


def hang(node):
    """The node's next flush never ends. So what it has written is in flight when the power fails."""
    (disk_of(node) / "hang").touch()


def hangs(node):
    return (disk_of(node) / "hangs").exists()


def has_submitted(node):
    return (disk_of(node) / "submitted").exists()


def can_submit(folder):
    """Whether a node in this folder writes past the page cache. Only then does it use io_submit."""
    try:
        os.close(os.open(folder, os.O_TMPFILE | os.O_RDWR | os.O_DIRECT))
    except OSError:
        return False
    return pathlib.Path("/proc/sys/fs/aio-max-nr").exists()


def quick_folder():
    """A place in memory, or None. No flush reaches the real disk, which would only make each start slow."""
    memory = pathlib.Path("/dev/shm")
    return memory if can_submit(memory) and shutil.disk_usage(memory).free > 4 << 30 else None


def in_flight(undo):
    """Returns the flushed size of a file, and the flushed content of what was written since, by offset."""
    notes, at, size, sectors = undo.read_bytes(), 0, None, {}
    while at + HEAD.size <= len(notes):
        offset, length, before = HEAD.unpack_from(notes, at)
        at += HEAD.size + length
        if at > len(notes):
            break  # The node was killed before this write.
        size = before if size is None else size
        for part in range(0, length, SECTOR):
            sectors.setdefault(offset + part, notes[at - length + part:min(at, at - length + part + SECTOR)])
    return size, sectors


def tear(undo, weights, chance):
    """Returns the number of sectors that were in flight."""
    size, sectors = in_flight(undo)
    with open(undo.with_suffix(".data"), "r+b") as file:
        for offset, old in sectors.items():
            content = chance.choices((old, b"", chance.randbytes(len(old))), weights)[0]
            os.pwrite(file.fileno(), content, offset)
        if sectors and size < os.fstat(file.fileno()).st_size and chance.choices((True, False, False), weights)[0]:
            file.truncate(size)
    return len(sectors)


def forget_names(folder, disk):
    lines = (disk / f"{folder.stat().st_ino}.names").read_text(encoding="utf-8").splitlines()
    for name in names_in(folder):
        (folder / name).unlink()
    for inode, name in (line.split(" ", 1) for line in lines):
        os.link(disk / f"{inode}.data", folder / name)


def lose(node, weights, chance):
    """Makes the directory that a killed node finds when the power is back. Returns how many sectors of the
    write-ahead file were in flight."""
    disk = disk_of(node)
    ahead = (node.data / "log" / "ahead").stat().st_ino
    torn = {int(undo.stem): tear(undo, weights, chance) for undo in sorted(disk.glob("*.undo"))}
    for folder in folders_of(node):
        if chance.random() < 0.5:
            forget_names(folder, disk)
    drop_views(node.data)
    return torn.get(ahead, 0)


def drop_views(data):
    """A node does this by itself when the machine has booted again."""
    shutil.rmtree(data / "views", ignore_errors=True)
