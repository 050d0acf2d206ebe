"""A TCP proxy that gives an S3 server the latency and the rates of a distant one, and counts its traffic."""

import contextlib
import re
import socket
import threading
import time

REQUEST = re.compile(rb"(GET|HEAD|PUT|POST|DELETE) /")
READ_BYTES = 128 << 10
BURST_SECONDS = 0.1


class Pace:
    """A token bucket."""

    def __init__(self, bytes_per_second: float) -> None:
        self.bytes_per_second = bytes_per_second
        self.due = 0.0
        self.lock = threading.Lock()

    def wait(self, count: int) -> None:
        with self.lock:
            due = self.due = max(self.due, time.monotonic() - BURST_SECONDS) + count / self.bytes_per_second
        time.sleep(max(0, due - time.monotonic()))


class SlowBucket:
    """Delays each request, and limits what the server sends, in bytes a second. Uploads have no limit."""

    def __init__(self, server_port: int, connection_rate: float, total_rate: float, delay_seconds: float) -> None:
        self.server_port = server_port
        self.connection_rate = connection_rate
        self.total = Pace(total_rate)
        self.delay_seconds = delay_seconds
        self.lock = threading.Lock()
        self.requests = self.sent_bytes = self.received_bytes = 0
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.url = f"http://127.0.0.1:{self.listener.getsockname()[1]}"
        threading.Thread(target=self.accept, daemon=True).start()

    def reset(self) -> None:
        with self.lock:
            self.requests = self.sent_bytes = self.received_bytes = 0

    def accept(self) -> None:
        while True:
            threading.Thread(target=self.answer, args=(self.listener.accept()[0],), daemon=True).start()

    def answer(self, client: socket.socket) -> None:
        own = Pace(self.connection_rate)
        with contextlib.suppress(OSError), client, socket.create_connection(("127.0.0.1", self.server_port)) as server:
            for end in (client, server):
                end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            threading.Thread(target=self.forward, args=(client, server), daemon=True).start()
            while data := server.recv(READ_BYTES):
                own.wait(len(data))
                self.total.wait(len(data))
                with self.lock:
                    self.sent_bytes += len(data)
                client.sendall(data)
            client.shutdown(socket.SHUT_RDWR)

    def forward(self, client: socket.socket, server: socket.socket) -> None:
        with contextlib.suppress(OSError):
            while data := client.recv(READ_BYTES):
                is_request = REQUEST.match(data) is not None
                with self.lock:
                    self.requests += is_request
                    self.received_bytes += len(data)
                if is_request:
                    time.sleep(self.delay_seconds)
                server.sendall(data)
            server.shutdown(socket.SHUT_RDWR)
