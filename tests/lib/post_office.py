"""A mail server and an SMS provider on loopback, which keep what they get and fail as a test wants."""
import email
import email.policy
import http.server
import json
import socket
import socketserver
import threading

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
        message.to, message.text = to, message.get_content().strip()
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
