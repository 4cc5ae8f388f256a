"""Mosquitto's queue: how many of 1,500 messages reach a subscriber with a persistent session that was away."""

import socket
import tempfile
import time
from contextlib import closing, suppress
from pathlib import Path

from tests.validation.rig.programs import check_alive, running
from tests.validation.setups import HOST

PUBLISHED = 1500
CONNECT, PUBLISH, PUBACK, SUBSCRIBE = 0x10, 0x30, 0x40, 0x82
TOPIC = b"\0\1r"


class Client:
    """As much of MQTT 3.1.1 as this needs: packets shorter than 128 bytes, and a persistent session."""

    def __init__(self, port: int, name: bytes) -> None:
        self.sock = socket.create_connection((HOST, port), timeout=3)
        self.file = self.sock.makefile("rb")
        self.send(CONNECT, b"\0\4MQTT\4\0\0\x3c" + len(name).to_bytes(2, "big") + name)
        self.read()

    def send(self, kind: int, body: bytes) -> None:
        self.sock.sendall(bytes([kind, len(body)]) + body)

    def read(self) -> tuple[int, bytes]:
        kind, size = self.file.read(2)
        return kind, self.file.read(size)

    def close(self) -> None:
        self.file.close()
        self.sock.close()


def run(port: int) -> dict[str, int]:
    return {
        "silent_qos1": _delivered(port, qos=1, closes=False),
        "closed_qos1": _delivered(port, qos=1, closes=True),
        "closed_qos0": _delivered(port, qos=0, closes=True),
    }


def _delivered(port: int, qos: int, closes: bool) -> int:
    with tempfile.TemporaryDirectory(prefix="distviz-validate-") as name:
        folder = Path(name)
        (folder / "mosquitto.conf").write_text(f"listener {port} {HOST}\nallow_anonymous true\n")
        with running("mosquitto", ["-c", "mosquitto.conf"], folder) as broker:
            time.sleep(2)
            check_alive(broker, folder)
            with closing(Client(port, b"subscriber")) as subscriber:
                subscriber.send(SUBSCRIBE, b"\0\1" + TOPIC + b"\1")
                subscriber.read()
                if closes:
                    subscriber.close()
                time.sleep(0.3)
                _publish(port, qos)
            return len(_collect(port))


def _publish(port: int, qos: int) -> None:
    with closing(Client(port, b"publisher")) as publisher:
        for number in range(1, PUBLISHED + 1):
            packet_id = number.to_bytes(2, "big") if qos else b""
            publisher.send(PUBLISH | qos << 1, TOPIC + packet_id + b"%d" % number)
            if qos:
                publisher.read()
        time.sleep(0.5)


def _collect(port: int) -> set[bytes]:
    payloads = set()
    with closing(Client(port, b"subscriber")) as subscriber, suppress(TimeoutError):
        while True:
            kind, body = subscriber.read()
            payload = body[len(TOPIC) :]
            if kind & 6:  # QoS 1: a packet identifier precedes the payload
                subscriber.send(PUBACK, payload[:2])
                payload = payload[2:]
            payloads.add(payload)
    return payloads
