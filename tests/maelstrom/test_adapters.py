"""The four adapters speak the same protocol. Each runs a probe program, driven line by line without the host."""

import json
import subprocess
from pathlib import Path

import pytest

from simulator.scenarios.exercises.starter_kit import LANGUAGES, kit_files, write_kit
from tests.maelstrom.kits import built

pytestmark = pytest.mark.slow

AWKWARD = {
    "text": 'quote " slash \\ / \n\t\x00 é 中 😀 \u2028',
    "numbers": [0, -7, 2**53 - 1, 1.5, -2.5e-7],
    "rest": [None, True, {}, [[]]],
}


class Probe:
    """A probe process. With a seed it runs in virtual time."""

    def __init__(self, program: Path, seed: int | None):
        pipe = subprocess.PIPE
        self.process, self.seed = subprocess.Popen([program], stdin=pipe, stdout=pipe, stderr=pipe), seed

    def write(self, src, body, time_ms=0):
        envelope = {"id": 1, "src": src, "dest": "n1", "body": body} | ({} if self.seed is None else {"time": time_ms * 10**6})
        self.process.stdin.write(json.dumps(envelope, ensure_ascii=bool(self.seed)).encode() + b"\n")
        self.process.stdin.flush()

    def read(self):
        envelope = json.loads(self.process.stdout.readline())
        assert envelope["src"] == "n1"
        return envelope["dest"], envelope["body"]

    def step(self, src, body, time_ms=0):
        """The output of one input in virtual time."""
        self.write(src, body, time_ms)
        return list(iter(self.read, ("distviz", {"type": "done"})))

    def init_body(self):
        return {"type": "init", "msg_id": 1, "node_id": "n1", "node_ids": ["n0", "n1"]} | ({} if self.seed is None else {"seed": self.seed})

    def fire(self, timer):
        return self.step("distviz", {"type": "timer", "timer": timer})

    def finish(self):
        """Closes stdin, and returns the lines of stderr."""
        output, errors = self.process.communicate(timeout=60)
        assert (self.process.returncode, output) == (0, b""), errors
        return errors.decode().splitlines()


@pytest.fixture(params=LANGUAGES)
def start(request, tmp_path_factory):
    program, probes = built(request.param, "probe", tmp_path_factory), []

    def start(seed):
        probes.append(Probe(program, seed))
        return probes[-1]

    yield start
    for probe in probes:
        with probe.process:
            probe.process.kill()


def ready(start, seed=5):
    probe = start(seed)
    probe.step("c0", probe.init_body())
    return probe


@pytest.mark.proof
def test_early_messages_and_timers_wait_for_init(start):
    probe = start(5)
    assert probe.step("n0", {"type": "echo", "msg_id": 0, "echo": AWKWARD}) == []
    assert probe.step("c0", probe.init_body()) == [
        ("c0", {"type": "init_ok", "in_reply_to": 1}),
        ("distviz", {"type": "set_timer", "timer": 1, "after_ms": 20}),
        ("n0", {"type": "echo_ok", "in_reply_to": 0, "echo": AWKWARD}),
    ]


@pytest.mark.proof_rows("go", "rust")
def test_a_periodic_timer_repeats_until_it_is_cancelled(start):
    probe = ready(start)
    again, tick = ("distviz", {"type": "set_timer", "timer": 1, "after_ms": 20}), ("n0", {"type": "tick"})
    assert [probe.fire(1) for _ in range(3)] == [[again, tick], [again, tick, ("distviz", {"type": "cancel_timer", "timer": 1})], []]
    states = [json.loads(line.removeprefix("@state ")) for line in probe.finish()]
    assert states == [{"role": "probe", "ticks": 1}, {"ticks": 2}]


@pytest.mark.quick_rows("python")
def test_only_unknown_requests_get_error_10(start):
    probe = ready(start)
    [(dest, body)] = probe.step("c1", {"type": "unknown", "msg_id": 4})
    assert (dest, body["type"], body["code"], body["in_reply_to"]) == ("c1", "error", 10, 4)
    for ignored in ({"type": "unknown"}, {}, {"type": "echo", "echo": 1}, {"type": "echo", "msg_id": 2, "in_reply_to": 10**7}):
        assert probe.step("n0", ignored) == []
    probe.finish()


@pytest.mark.proof_rows("go-reply", "go-error", "go-timeout", "rust-reply", "rust-error", "rust-timeout")
@pytest.mark.parametrize(
    ("reply", "expected"),
    [
        ({"type": "read_ok", "value": 3}, {"type": "relay_ok", "value": 3}),
        ({"type": "error", "code": 20, "text": "missing"}, {"type": "error", "code": 20, "text": "missing"}),
        (None, {"type": "error", "code": 0, "text": "lin-kv did not reply"}),
    ],
    ids=["reply", "error", "timeout"],
)
def test_an_rpc_ends_exactly_once(start, reply, expected):
    probe = ready(start)
    (dest, request), (_, timer) = probe.step("c1", {"type": "relay", "msg_id": 9})
    assert (dest, request["type"], timer["after_ms"]) == ("lin-kv", "read", 50)
    relayed, matched = ("c1", expected | {"in_reply_to": 9}), {"in_reply_to": request["msg_id"]}
    if reply:
        assert probe.step("lin-kv", reply | matched) == [("distviz", {"type": "cancel_timer", "timer": timer["timer"]}), relayed]
    else:
        assert probe.fire(timer["timer"]) == [relayed]
    assert probe.step("lin-kv", {"type": "read_ok", "value": 4} | matched) == probe.fire(timer["timer"]) == []


@pytest.mark.proof
def test_clock_randomness_and_message_ids_come_from_the_host(start):
    def sample(seed):
        probe = ready(start, seed)
        [(_, body)] = probe.step("c1", {"type": "sample", "msg_id": 1}, time_ms=7_200_000)
        assert body["now_ms"] == 7_200_000
        return body["random"], probe.step("c1", {"type": "relay", "msg_id": 2})[0][1]["msg_id"]

    first, same, other = sample(0), sample(0), sample(2**32 - 1)
    assert first == same and first[0] != other[0] and first[1] != other[1]


@pytest.mark.proof_rows("go", "rust")
def test_real_time_uses_real_timers_and_no_extension(start):
    probe = start(None)
    probe.write("c0", probe.init_body())
    assert [probe.read() for _ in range(3)] == [("c0", {"type": "init_ok", "in_reply_to": 1}), *[("n0", {"type": "tick"})] * 2]
    probe.write("c1", {"type": "relay", "msg_id": 2})
    assert (probe.read()[0], probe.read()[1]["code"]) == ("lin-kv", 0)
    probe.write("c1", {"type": "echo", "msg_id": 3, "echo": [AWKWARD] * 1000})
    assert probe.read()[1]["echo"] == [AWKWARD] * 1000
    probe.finish()


@pytest.mark.parametrize("taken", ["starter.py", "bugs"])
def test_a_kit_overwrites_nothing(tmp_path, taken):
    (tmp_path / taken).write_text("mine")
    with pytest.raises(FileExistsError, match=taken):
        write_kit(tmp_path, "python")
    assert [(file.name, file.read_text()) for file in tmp_path.iterdir()] == [(taken, "mine")]


def test_an_unknown_language_is_refused():
    with pytest.raises(ValueError, match="python, javascript, go, rust"):
        kit_files("../python")
