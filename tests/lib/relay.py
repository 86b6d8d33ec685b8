"""Stands between a client and a real node, so that a test can count calls, or hold the client at a step."""
import collections
import concurrent.futures
import subprocess
import threading

import grpc

from waits import PATIENCE_S, wait_for


def stand_in(threads, *handlers):
    """A server in a node's place. A portal measures round trips by pings, for which gRPC would close the connection."""
    return grpc.server(concurrent.futures.ThreadPoolExecutor(threads), handlers=handlers,
                       options=[("grpc.http2.max_ping_strikes", 0)])


class Relay(grpc.GenericRpcHandler):
    """Passes all calls on to a node, as the front end whose certificate is in `tls`. A client takes it for that node.
    `asked` counts the calls by the name of their method."""

    def __init__(self, node, tls=None):
        own = node.data / "tls"
        self.node, self.data, self.school, self.tls = node, node.data, node.school, tls or getattr(node, "tls", own)
        self.asked, self.lock = collections.Counter(), threading.Lock()
        self.last_append, self.is_holding, self.overtakers = None, False, {}
        self.connect()
        self.server = stand_in(32, self)
        credentials = grpc.ssl_server_credentials([((own / "node.key").read_bytes(), (own / "node.pem").read_bytes())])
        self.port = self.server.add_secure_port("127.0.0.1:0", credentials)
        self.server.start()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.server.stop(None)

    def connect(self):
        self.channel = self.node.channel("frontend", self.tls)

    def hold_after(self, appends):
        """So many more entries reach the node, and the client never gets the answer to the last one."""
        self.last_append = self.asked["Append"] + appends

    def overtake_after(self, calls, action, name="Append"):
        """So many more calls of this method reach the node, and the next one only when action() has returned."""
        self.overtakers[name, self.asked[name] + calls + 1] = action

    def service(self, handler_call_details):
        return grpc.unary_stream_rpc_method_handler(lambda *each: self.answer(handler_call_details.method, *each))

    def answer(self, method, request, context):
        name = method.rpartition("/")[2]
        with self.lock:
            self.asked[name] += 1
            number = self.asked[name]
        if (name, number) in self.overtakers:
            self.overtakers[name, number]()
        if name != "Append" or self.last_append is None or number < self.last_append:
            yield from self.pass_on(method, request, context)
            return
        if number == self.last_append:
            list(self.pass_on(method, request, context))
            self.is_holding = True
        wait_for(lambda: not context.is_active())

    def pass_on(self, method, request, context):
        headers = [header for header in context.invocation_metadata() if header.key.startswith("zhurnal-")]
        call = self.channel.unary_stream(method)(request, timeout=PATIENCE_S, metadata=headers, wait_for_ready=True)
        context.add_callback(call.cancel)
        try:
            yield from call
        except grpc.RpcError as error:
            context.set_trailing_metadata(error.trailing_metadata())
            context.abort(error.code(), error.details())
        context.set_trailing_metadata(call.trailing_metadata())


def kill_after_appends(command, node, appends, tls=None):
    """Runs a command of zhurnalctl through a relay, and kills it when the node has recorded so many of its entries."""
    with Relay(node, tls) as relay:
        relay.hold_after(appends)
        command = [str(word).replace(f"127.0.0.1:{node.port}", f"127.0.0.1:{relay.port}") for word in command]
        with subprocess.Popen(command, stdout=subprocess.DEVNULL) as process:
            try:
                wait_for(lambda: relay.is_holding or process.poll() is not None)
            finally:
                process.kill()
        assert relay.is_holding, f"the command has ended before entry {appends}"
