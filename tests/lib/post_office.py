"""A mail server and an SMS provider on loopback, which keep what they get and fail as a test wants."""
import email
import email.policy
import http.server
import json
import socket
import socketserver
import threading
import urllib.parse

from waits import wait_for

from ports import free_port


class MailServer:
    """answer(command, argument) may give another reply than usual: "450 4.2.0 greylisted". None is the usual one.
    Messages are parsed; each has .to, .text and ["Message-ID"]."""

    def __init__(self, port=0, host="127.0.0.1", tls=None):
        self.messages, self.answer = [], lambda command, argument: None
        self.connections = []
        office = self

        class Session(socketserver.StreamRequestHandler):
            def handle(self):
                office.connections.append(self.connection)
                office.serve(self.rfile, lambda text: (self.wfile.write(text.encode() + b"\r\n"), self.wfile.flush()))

        class Server(socketserver.ThreadingTCPServer):
            allow_reuse_address, daemon_threads = True, True

        self.server = Server((host, port or free_port()), Session)
        if tls:
            self.server.socket = tls.wrap_socket(self.server.socket, server_side=True, do_handshake_on_connect=False)
        self.port = self.server.server_address[1]
        threading.Thread(target=self.server.serve_forever, args=(0.05,), daemon=True).start()

    def serve(self, lines, say):
        to = None
        say("220 test")
        for line in lines:
            command, _, argument = line.decode().strip().partition(" ")
            command = command.upper()
            reply = self.answer(command, argument)
            if command == "QUIT":
                say("221 bye")
                return
            if command == "RCPT" and not reply:
                to = argument.partition("<")[2].partition(">")[0]
            if command == "DATA" and not reply:
                say("354 go on")
                text = b"".join(iter(lines.readline, b".\r\n"))
                reply = self.answer("END", to)
                if not reply:
                    self.keep(to, text)
                elif reply == "cut":
                    return
            say(reply or "250 ok")

    def keep(self, to, text):
        message = email.message_from_bytes(text, policy=email.policy.default)
        message.to, message.text, message.raw = to, message.get_content().strip(), text
        self.messages.append(message)

    def close(self):
        self.server.shutdown()
        self.server.server_close()
        for connection in self.connections:
            try:
                connection.shutdown(socket.SHUT_RDWR)
            except OSError:
                pass  # It has ended.

    def wait_for(self, count):
        """At least so many messages."""
        return wait_for(lambda: len(self.messages) >= count, explain=lambda: f"{len(self.messages)} of {count} came")


class Provider:
    """status(request) is the answer's number; each taken request stands in .requests."""

    def __init__(self):
        self.requests, self.status = [], lambda request: 200
        office = self

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
                status = office.status(request)
                if status == 200:
                    office.requests.append(request)
                body = json.dumps({"id": f"sms-{len(office.requests)}"}).encode()
                self.send_response(status)
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

            def log_message(self, *_):
                pass

        self.server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server.server_address[1]}/send"
        threading.Thread(target=self.server.serve_forever, args=(0.05,), daemon=True).start()


class SmsGateway:
    """Answers as SMS.ru at /sms/send, and as SMSC at /sys/send.php: always with 200. Takes a form or a query.
    .refusal is None, "number", "money" or "text". Each accepted SMS stands in .taken as (number, text).
    code(number) may give another status_code of SMS.ru."""
    KEY = "s3cr3t-key"

    def __init__(self):
        self.taken, self.refusal, self.code = [], None, lambda number: None
        office = self

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                sent = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode("ascii")
                url = urllib.parse.urlsplit(self.path)
                fields = urllib.parse.parse_qsl("&".join(filter(None, (url.query, sent))), strict_parsing=True)
                assert len(dict(fields)) == len(fields), fields
                answer = (office.as_sms_ru if url.path == "/sms/send" else office.as_smsc)(dict(fields))
                body = json.dumps(answer, ensure_ascii=False, indent=4).encode()
                self.send_response(200)
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

            do_GET = do_POST

            def log_message(self, *_):
                pass

        self.server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.origin = f"http://127.0.0.1:{self.server.server_address[1]}"
        threading.Thread(target=self.server.serve_forever, args=(0.05,), daemon=True).start()

    def as_sms_ru(self, fields):
        assert fields["json"] == "1"
        if fields["api_id"] != self.KEY or self.refusal == "money":
            return {"status": "ERROR", "status_code": 201 if self.refusal else 200}
        code = self.code(fields["to"]) or {"number": 207, "text": 205}.get(self.refusal)
        one = {"status": "ERROR", "status_code": code}
        if code == 220:
            return one
        if not code:
            one = {"status": "OK", "status_code": 100, "sms_id": "000000-10000000"}
            self.taken.append((fields["to"], fields["msg"]))
        return {"status": "OK", "status_code": 100, "sms": {fields["to"]: one}, "balance": 4122.56}

    def as_smsc(self, fields):
        assert fields["fmt"] == "3" and fields["charset"] == "utf-8" and fields["login"]
        code = 2 if fields["psw"] != self.KEY else {"number": 7, "money": 3, "text": 6}.get(self.refusal)
        if code:
            return {"error": "refused", "error_code": code, "id": 175}
        self.taken.append((fields["phones"], fields["mes"]))
        return {"id": 9, "cnt": 1}


class PushService:
    """answer(path) gives the status and the headers of the answer. Each request stands in .requests, before it is
    answered. A request with the header Topic is refused, as Apple's service does. With .reason each one is."""

    def __init__(self):
        self.requests, self.answer = [], lambda path: (201, {})
        self.reason = None
        service = self

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                self.body = self.rfile.read(int(self.headers["Content-Length"]))
                service.requests.append(self)
                reason = "BadWebPushTopic" if "Topic" in self.headers else service.reason
                refusal = json.dumps({"reason": reason}).encode() if reason else b""
                status, headers = (400, {}) if refusal else service.answer(self.path)
                self.send_response(status)
                for name, value in {"Content-Length": str(len(refusal)), **headers}.items():
                    self.send_header(name, value)
                self.end_headers()
                self.wfile.write(refusal)

            def log_message(self, *_):
                pass

        self.server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.host = f"127.0.0.1:{self.server.server_address[1]}"
        self.setting = f"push = mailto:admin@district.example\npush_hosts = {self.host}\n"
        threading.Thread(target=self.server.serve_forever, args=(0.05,), daemon=True).start()

    def got(self, path):
        return [request for request in self.requests if request.path == path]
