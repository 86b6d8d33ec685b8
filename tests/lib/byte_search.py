"""Searches every byte of every file for texts and salts."""
import collections
import contextlib

Search = collections.namedtuple("Search", "hits files size")


def read_files(*roots):
    """Yields the path and the content of each file. A running node renames and removes files and folders: those
    that are gone meanwhile are left out."""
    for root in roots:
        with contextlib.suppress(FileNotFoundError):
            if root.is_dir():
                yield from read_files(*sorted(root.iterdir()))
            else:
                yield root, root.read_bytes()


def search(needles, *roots):
    """Returns the files that hold any needle, each with those that it holds; and how many files and bytes were read."""
    hits, files, size = {}, 0, 0
    for path, content in read_files(*roots):
        files, size = files + 1, size + len(content)
        if held := {needle for needle in needles if needle in content}:
            hits[path] = held
    return Search(hits, files, size)


def all_found(found):
    return set().union(*found.hits.values())


def figures(found, needles):
    return f"({len(all_found(found))} of {len(needles)} texts and salts in {len(found.hits)} of {found.files} files, " \
           f"{found.size} bytes)"
