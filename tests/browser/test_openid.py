#!/usr/bin/env python3
"""Sign-in by another provider, as docs/operating/openid.md sets it up: Apache, a real provider and a real browser."""
import pathlib
import subprocess
import sys
import tempfile

here = pathlib.Path(__file__).resolve().parent
sys.path[:0] = [str(here.parent / "lib")]
import openid  # noqa: E402
from alone import HEAD, TEACHER, WAIT_S, Count  # noqa: E402
from cluster import await_leader, found  # noqa: E402
from little_school import SKIPPED, has_browser  # noqa: E402
from portals import Browser, District  # noqa: E402
from served import as_head  # noqa: E402


def without_signing_in(count, proxy, portal):
    def ask(path, *options):
        said = subprocess.run(["curl", "--silent", "--noproxy", "*", "--cacert", proxy.certificate, "--path-as-is",
                               "--write-out", "%{http_code}", *options, f"https://{proxy.host}{path}"],
                              capture_output=True, check=True, timeout=WAIT_S).stdout
        return int(said[-3:]), said[:-3]
    for path in "/health", "/s/77/health", "/s/77/calendar/unknown.ics", "/s/77/unsubscribe/unknown", "/help/":
        with Browser(portal).open("GET", path) as direct:
            count.expect(f"{path} passes the proxy", (said := ask(path)) == (direct.status, direct.read()), said[0])
    count.expect("so does the question of an own device",
                 ask("/s/77/api/session/pages", "--json", '{"token": "none"}') == (200, b'{"mayStay":false}'))
    for path in "/s/77/api/session", "/s/77/calendar/../api/session", "/s/77/help/%2e%2e/api/session":
        count.expect(f"a browser's own header does not open {path}",
                     (said := ask(path, "--header", "X-Remote-User: dwho"))[0] == 302, said[0])


def browse(count, proxy):
    """openid.js asks for something by a line «do WHAT», and says what is good by «ok» or «FAIL»."""
    deeds = {"end sessions": proxy.end_sessions,
             "redirect always": lambda: proxy.restart_apache("OIDCUnAuthAction auth true")}
    browser = subprocess.Popen(["node", here / "openid.js", f"https://{proxy.host}/"], stdin=subprocess.PIPE,
                               stdout=subprocess.PIPE, text=True)
    for line in browser.stdout:
        if line.startswith("do "):
            print(deeds[line[3:].strip()](), file=browser.stdin, flush=True)
        elif line.startswith(("ok ", "FAIL ")):
            count.expect(line[5:].strip(), line.startswith("ok"))
        else:
            print(line, end="")
    count.expect("the browser ends", browser.wait() == 0)


def main():
    if not openid.is_installed():
        print("no Apache, or no OpenID provider: deploy/deps openid installs them")
        return SKIPPED
    if not has_browser():
        return SKIPPED
    count = Count()
    # Apache's own user cannot enter the directory that tests/run gives to root.
    with tempfile.TemporaryDirectory() as directory, tempfile.TemporaryDirectory(dir="/tmp") as of_proxy:
        nodes = found(pathlib.Path(directory), ids=("a1",))
        with await_leader(nodes), openid.SigningProxy(pathlib.Path(of_proxy)) as proxy:
            district = District(pathlib.Path(directory), nodes)
            as_head(district.found_school(77, "Первая школа"), [(TEACHER, "Исаева"), (TEACHER, "Малика")],
                    person_updated={"person": TEACHER, "surname_part": 1, "given_name_part": 2})
            district.found_school(78, "Вторая школа")
            with district.portal("all", [77, 78], proxy.portal_settings(), port=proxy.portal_port) as portal:
                for school in 77, 78:
                    portal.await_health(f"/s/{school}")
                # In the second school the head's own login is spelled like the name of the first school's head.
                portal.give_password(78, HEAD, "dwho")
                subprocess.run(["zhurnal-portal", "bind", "--config", portal.config, "--school", "77", str(HEAD),
                                "dwho"], check=True)
                without_signing_in(count, proxy, portal)
                browse(count, proxy)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
