"""Uploads and downloads at a real portal, with the cookie of a Browser of test_portal.py."""
import contextlib
import http.client
import json
import socket

from alone import WAIT_S
from files import digest


def begin(browser, path, body=None, **headers):
    """Returns the connection. Its small buffer leaves a large answer with the portal until it is read."""
    connection = http.client.HTTPConnection("127.0.0.1", browser.port, timeout=WAIT_S)
    connection.connect()
    connection.sock.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1 << 17)
    kind = "octet-stream" if path.startswith("/api/files/") else "json"
    connection.request("POST" if body else "GET", path, body,
                       {"Cookie": browser.cookie, "Content-Type": f"application/{kind}", **headers})
    return contextlib.closing(connection)


def ask(*request, **headers):
    with begin(*request, **headers) as connection:
        answer = connection.getresponse()
        answer.body = answer.read()
    answer.error = json.loads(answer.body) if answer.status >= 400 and answer.body else {}
    return answer


def path_of(data):
    return f"/api/files/{digest(data).hex()}/ROLE_UNSPECIFIED"
