"""The disk of a node whose power fails. tests/process/power_cut.c notes what the node has not flushed."""
import os
import pathlib
import shutil
import struct
import uuid

from ahead import crc32c
from preloads import preload

SECTOR = 512
HEAD = struct.Struct("=QQQ")
PAGE = os.sysconf("SC_PAGE_SIZE")
AT_CLEAN, AT_BOOT_ID, AT_CRC = 32, 36, 76  # In the stamp of the views (storage/views.h).
# Of the sectors in flight, so many keep the old content, get the new one, or become garbage.
ALL_OLD, ALL_NEW, ALL_GARBAGE, TORN, MIXED = (1, 0, 0), (0, 1, 0), (0, 0, 1), (1, 1, 0), (1, 1, 1)


def disk_of(node):
    return node.data.with_suffix(".disk")


def views_of(node):
    return node.data / "views" / "1"


def folders_of(node, views):
    return [node.data, node.data / "log", *([views_of(node)] if views else [])]


def names_in(folder):
    return {entry.name: entry.inode() for entry in os.scandir(folder) if entry.is_file()}


def used_part(database):
    """The bytes of an LMDB file, without the reserve of zeros at its end."""
    pieces = []
    with open(database, "rb") as file:
        while (piece := file.read(64 << 10)).count(0) < len(piece):
            pieces.append(piece)
    return b"".join(pieces)


def start(node, at=0, refuse="", views=False):
    """Starts a node on a disk that has all its files. at, refuse and views are as in power_cut.c."""
    disk = disk_of(node)
    shutil.rmtree(disk, ignore_errors=True)
    disk.mkdir()
    if views:
        views_of(node).mkdir(parents=True, exist_ok=True)
        for database in views_of(node).glob("data.mdb"):
            (disk / f"{database.stat().st_ino}.flushed").write_bytes(used_part(database))
    for folder in folders_of(node, views):
        names = names_in(folder)
        for name, inode in names.items():
            os.link(folder / name, disk / f"{inode}.data")
        lines = "".join(f"{inode} {name}\n" for name, inode in names.items())
        (disk / f"{folder.stat().st_ino}.names").write_text(lines, encoding="utf-8")
    node.environment = {**os.environ, "LD_PRELOAD": preload("power_cut.so"),
                        "ASAN_OPTIONS": "verify_asan_link_order=0", "POWER_CUT_AT": str(at),
                        "POWER_CUT_REFUSE": refuse, "POWER_CUT_DATA": str(node.data.resolve()),
                        "POWER_CUT_DISK": str(disk.resolve()), **({"POWER_CUT_VIEWS": "1"} if views else {})}
    node.start()
    node.environment = None


def hang(node):
    """The node's next flush never ends. So what it has written is in flight when the power fails."""
    (disk_of(node) / "hang").touch()


def hang_views(node):
    """The same for the next flush of its views."""
    (disk_of(node) / "hang-views").touch()


def slow_views(node):
    """Each flush of its views takes 20 ms, until its next start."""
    (disk_of(node) / "slow-views").touch()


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


def tear_views(node, weights, chance):
    """Returns the offsets of the sectors that were in flight."""
    offsets = []
    for database in views_of(node).glob("data.mdb"):
        copy = disk_of(node) / f"{database.stat().st_ino}.flushed"
        written, flushed = used_part(database), copy.read_bytes() if copy.exists() else b""
        size = max(len(written), len(flushed))
        written, flushed = written.ljust(size, b"\0"), flushed.ljust(size, b"\0")
        offsets = [at for at in range(0, size, SECTOR) if written[at:at + SECTOR] != flushed[at:at + SECTOR]]
        with open(database, "r+b") as file:
            for at in offsets:
                content = chance.choices((flushed[at:at + SECTOR], b"", chance.randbytes(SECTOR)), weights)[0]
                os.pwrite(file.fileno(), content, at)
    return offsets


def forget_names(folder, disk):
    lines = (disk / f"{folder.stat().st_ino}.names").read_text(encoding="utf-8").splitlines()
    for name in names_in(folder):
        (folder / name).unlink()
    for inode, name in (line.split(" ", 1) for line in lines):
        os.link(disk / f"{inode}.data", folder / name)


def lose(node, weights, chance, views=False):
    """Makes the directory that a killed node finds when the power is back. Returns how many sectors of the
    write-ahead file were in flight. With views, call tear_views() first."""
    disk = disk_of(node)
    ahead = (node.data / "log" / "ahead").stat().st_ino
    torn = {int(undo.stem): tear(undo, weights, chance) for undo in sorted(disk.glob("*.undo"))}
    for folder in folders_of(node, views):
        if chance.random() < 0.5:
            forget_names(folder, disk)
    (boot_again if views else drop_views)(node.data)
    return torn.get(ahead, 0)


def is_marked(data):
    """Whether the stamp of the views says that they survive a power cut."""
    try:
        return (data / "views/1/stamp").read_bytes()[AT_CLEAN:AT_CLEAN + 1] == b"\1"
    except FileNotFoundError:
        return False


def boot_again(data):
    """The machine keeps its boot id, so the stamp of the views gets another one."""
    for path in data.glob("views/1/stamp"):
        stamp = path.read_bytes()[:AT_BOOT_ID] + str(uuid.uuid4()).encode().ljust(AT_CRC - AT_BOOT_ID, b"\0")
        path.write_bytes(stamp + struct.pack("<I", crc32c(stamp)))


def drop_views(data):
    """A node does this by itself when the power has failed while it was busy."""
    shutil.rmtree(data / "views", ignore_errors=True)
