"""Each kind of download: its file, its refusal, and browsers that hang up before it is ready."""
import http.client
import io
import json
import pathlib
import sys
import tempfile
import time
import zipfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import FIRST_DAY, HEAD, PUPIL, TEACHER, WAIT_S, Count, Node  # noqa: E402
from test_person_file import teach  # noqa: E402
from test_portal import Portal  # noqa: E402

AT_ONCE = 4  # So many downloads take all places of a person.
ACTOR = {"role": "ROLE_HEAD"}
DAYS = [{"name": name, "value": FIRST_DAY} for name in ("from", "to")]
KINDS = (
    ("school", {}, "application/zip", "README.txt"),
    ("report", {"actor": ACTOR, "name": "hours", "arguments": DAYS}, "spreadsheetml", "xl/workbook.xml"),
    ("person", {"actor": ACTOR, "person": str(PUPIL)}, "text/html", None),
)


def hang_up(browser, path, body):
    connection = http.client.HTTPConnection("127.0.0.1", browser.port, timeout=WAIT_S)
    connection.request("POST", path, json.dumps(body), {"Content-Type": "application/json", "Cookie": browser.cookie})
    browser.ask("GET", "/health")  # The portal reads the first request meanwhile.
    connection.close()


def download_when_admitted(browser, path, body):
    deadline = time.monotonic() + WAIT_S
    while (answer := browser.ask("POST", path, body))[0] == 429 and time.monotonic() < deadline:
        time.sleep(0.05)
    return answer


def check_downloads(count, portal):
    head, teacher = portal.signed_in(HEAD, "директор"), portal.signed_in(TEACHER, "учитель")
    for kind, body, media_type, member in KINDS:
        path = f"/api/export/{kind}"
        for _ in range(AT_ONCE):
            hang_up(head, path, body)
        status, data = download_when_admitted(head, path, body)
        count.expect(f"{kind}: browsers that hang up give their places back", status == 200, status)
        count.expect(f"{kind}: it names its type", media_type in head.headers["Content-Type"])
        is_whole = member in zipfile.ZipFile(io.BytesIO(data)).namelist() if member else b"</html>" in data
        count.expect(f"{kind}: the file is whole", is_whole)
        count.expect(f"{kind}: the node's refusal is passed on", teacher.ask("POST", path, body)[0] == 403)
        if body:
            status, error = download_when_admitted(head, path, {**body, "colour": 1})
            count.expect(f"{kind}: a wrong field is named", status == 400 and "colour" in error["message"], error)


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as directory, Node(f"{directory}/data") as node:
        teach(node)
        with Portal(node, directory) as portal:
            check_downloads(count, portal)
            portal.process.terminate()
            count.expect("no download is left that keeps the portal from stopping", portal.process.wait(WAIT_S) == 0)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
