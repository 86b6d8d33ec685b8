"""The write-ahead file of a stopped node, and what a bad disk does to it (docs/internals/formats.md)."""
import mmap
import struct

BLOCK, PAGE_BLOCKS, RING, FIRST_MARK = 512, 8, 1 << 16, 1 << 63
BOTH = (0, 1)


def crc32c(data):
    crc = 0xFFFFFFFF
    for byte in data:
        crc ^= byte
        for _ in range(8):
            crc = crc >> 1 ^ (0x82F63B78 if crc & 1 else 0)
    return crc ^ 0xFFFFFFFF


def sealed(number, content=bytes(500)):
    rest = struct.pack("<Q", number) + content
    return struct.pack("<I", crc32c(rest)) + rest


class Ahead:
    """For `with`. Blocks are named by their numbers."""

    def __init__(self, data):
        with open(data / "log" / "ahead", "r+b") as file:
            self.map = mmap.mmap(file.fileno(), 0)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.map.close()

    @staticmethod
    def place(number, copy):
        at = (copy * RING + number % RING) * BLOCK
        return slice(at, at + BLOCK)

    def read(self, number, copy=0):
        return self.map[self.place(number, copy)]

    def write(self, number, copies, block):
        for copy in copies:
            self.map[self.place(number, copy)] = block

    def frames(self):
        """The frames of the node's last run that wrote any, oldest first. Each is the range of its blocks with
        content. Only frames whose first block has two equal copies are found."""
        found = []
        for place in range(0, RING, PAGE_BLOCKS):
            number, size = struct.unpack_from("<QI", self.map, place * BLOCK + 4)
            if number >= FIRST_MARK and number % RING == place and self.read(place, 0) == self.read(place, 1):
                found.append(range(number - FIRST_MARK, number - FIRST_MARK - (4 + size) // -500))
        found.sort(key=lambda frame: frame.start)
        return [frame for frame in found if found[-1].start - frame.start < RING]

    def end(self):
        """Where the next frame would begin."""
        return -(self.frames()[-1].stop // -PAGE_BLOCKS) * PAGE_BLOCKS

    def frames_from(self, entry_id):
        """The frame that has this entry, and all behind it."""
        frames = self.frames()
        first = next(frame for frame in frames if entry_id in b"".join(self.read(n)[12:] for n in frame))
        return frames[frames.index(first):]

    # The faults.

    def lose(self, number, copies):
        """The disk has not written the block, and has that of the round before."""
        self.write(number, copies, sealed(number - RING))

    def misplace(self, number, copies):
        """The disk has written another block here."""
        self.write(number, copies, self.read(number - PAGE_BLOCKS))

    def destroy(self, number, copies):
        self.write(number, copies, b"\xa5" * BLOCK)

    def flip(self, number, copies):
        block = bytearray(self.read(number))
        block[number % BLOCK] ^= 1
        self.write(number, copies, block)
