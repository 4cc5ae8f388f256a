"""`--open` through HTTP: the live run, faults, branches, who may ask, and how the command ends."""

import json
import signal
from collections import deque
from pathlib import Path
from types import SimpleNamespace
from unittest.mock import Mock

import pytest

from simulator.engine.action import Action, ActionRefused
from simulator.engine.clock import MS
from simulator.programs import store
from simulator.programs.live.branches import plan_branch
from simulator.programs.live.follower import Follower
from simulator.programs.live.messages import Progressed, Request
from simulator.programs.live.viewer_link import Forwarder
from simulator.programs.replay import replay
from simulator.programs.runner import run_test
from simulator.stage import codec
from tests.maelstrom.hosting import ECHO, GOSSIP, THREE, program, trial
from tests.maelstrom.opened import TIMEOUT_S, opened

pytestmark = pytest.mark.proof

GOSSIP_TEST = ("test", "-w", "broadcast", "--node-count", "3", "--rate", "20", "--latency", "10", "--seed", "1")


def messages(segments, before_ns):
    tables = [segment["tables"]["messages"] for segment in segments]
    rows = {row for table in tables for row in zip(*(table[name].tolist() for name in ("id", "src", "dst", "sent_ns")), strict=True)}
    return {row for row in rows if row[-1] < before_ns}


def test_follower_shows_the_same_messages_as_the_replay(tmp_path):
    test = trial(program(tmp_path, GOSSIP, "seen = []"), **THREE, time_limit_s=0.6, recovery_s=0.4, network={"latency_ms": 30})
    follower, live, faults = Follower(test.config, test.seed), [], [Action(0, "isolate", "n1")]

    def receive(message, wait):
        if isinstance(message, Progressed):
            follower.add(message)
            if message.phase == "load" and faults:
                link.requests.append(Request(0, "fault", 1, faults.pop()))
        while follower.has_segment:
            live.append(codec.unpack(codec.pack(follower.next_segment())))

    link = SimpleNamespace(channel=SimpleNamespace(send=receive), poll=lambda: None, requests=deque())
    forwarder = Forwarder(link, 1, Mock(progress=lambda *_arguments: ()))
    recorded = run_test(test, forwarder)
    forwarder.end(recorded.recording.header.duration_ns, None)
    finished = [codec.unpack(payload) for payload in replay(recorded, with_trace=True).lane.payloads]
    assert len(seen := messages(live, live[-1]["until_ns"])) > 12 and seen == messages(finished, live[-1]["until_ns"])
    actions = [[row for segment in segments for row in segment["tables"]["actions"]] for segments in (live, finished)]
    assert actions[0] == actions[1] and actions[0][0]["kind"] == "isolate"


def test_fault_in_a_live_test_is_recorded_and_repeated(tmp_path):
    node = program(tmp_path, GOSSIP, "seen = []")
    with opened(tmp_path, *GOSSIP_TEST, "--bin", str(node), "--time-limit", "3", "--recovery-time", "0.5") as page:
        page.until(1, bool)
        assert json.loads(page.get("1/live/data"))["runs"][0]["state"] == "running"
        page.until(1, lambda test: test["phase"] == "load")
        at_ns = page.post("1/fault", kind="isolate", target="n1")["at_ns"]
        assert "only a crashed node" in page.post("1/fault", kind="restart", target="n1")["refused"]
        assert "single message" in page.post("1/fault", kind="drop", target="3")["error"]
        assert "Another test is running" in page.post("1/again")["refused"]
        first = page.until(1)
        assert "is over" in page.post("1/fault", kind="heal")["refused"]
        assert "repeatable" in page.post("1/branch", kind="heal", at_ns=at_ns)["refused"]

        assert page.post("1/again")["test"] == 2
        headers = [store.load(Path(test["folder"])).recording.header for test in (first, page.until(2))]
        assert [[(action["kind"], action["at_ns"] - header.start_ns) for action in header.actions] for header in headers] == [
            [("isolate", at_ns - headers[0].start_ns)]
        ] * 2
        page.events.close()
        out, _errors = page.process.communicate(timeout=TIMEOUT_S)
    assert page.process.returncode == 1 and [json.loads(line)["seed"] for line in out.splitlines()] == [1, 1]


def test_deterministic_test_has_branches_and_a_guarded_page(tmp_path):
    node = program(tmp_path, GOSSIP, "seen = []")
    with opened(tmp_path, *GOSSIP_TEST, "--bin", str(node), "--time-limit", "1", "--recovery-time", "1", "--deterministic") as page:
        assert page.until(1)["valid"] is True
        assert page.post("1/branch", kind="isolate", target="n1", at_ns=400 * MS)["test"] == 2
        branch = page.until(2)
        assert (branch["valid"], branch["parent"], branch["differs_ns"], branch["folder"]) == (False, 1, None, None)
        assert messages(page.segments("2/finished"), 400 * MS) == messages(page.segments("1/finished"), 400 * MS)
        run = page.run(2)
        assert json.loads(page.get(f"2/finished/why?event={run['summary']['breaches'][0]['event']}"))["slice"]
        assert "only while the clients" in page.post("1/branch", kind="crash", target="n1", at_ns=1900 * MS)["refused"]
        assert "refused" not in page.post("2/keep")
        folder = Path(page.until(2, lambda test: test["folder"])["folder"])
        assert json.loads((folder / store.RUN).read_text())["digest"] == run["digest"]
        assert "gossip" in (folder / store.LOGS / "n0.log").read_text()
        assert b"connect-src" in page.get("") and b"connect-src" not in page.get("2/finished/run.html")

        origin = page.url.rsplit("/", 2)[0]
        for status, method, route, body, headers in [
            (403, "GET", "/", None, {}),
            (403, "GET", "/wrong/events", None, {}),
            (403, "GET", "", None, {"Host": "example.org:80"}),
            (403, "POST", "1/again", b"{}", {}),
            (403, "POST", "1/again", b"{}", {"Origin": "http://example.org"}),
            (413, "POST", "1/again", None, {"Origin": origin, "Content-Length": "99999"}),
            (400, "POST", "1/branch", b"[", {"Origin": origin}),
            (400, "POST", "1/branch", b'{"kind": []}', {"Origin": origin}),
            (404, "GET", "9/finished/data", None, {}),
            (404, "GET", "1/live/data", None, {}),
            (404, "GET", "../node", None, {}),
            (400, "GET", "1/finished/segments?from=-1", None, {}),
        ]:
            with page.send(method, route, body, **headers) as response:
                assert (response.status, list(json.load(response))) == (status, ["error"]), route
        assert "target" in page.post("1/branch", kind="crash", target="n9", at_ns=400 * MS)["error"]
        page.process.send_signal(signal.SIGINT)
        assert page.process.wait(TIMEOUT_S) == 0


def test_failed_setup_has_a_page_whose_server_dies_with_the_command(tmp_path):
    with opened(tmp_path, "test", "-w", "echo", "--node-count", "1", "--bin", str(program(tmp_path, "sys.exit(3)"))) as page:
        assert page.until(1)["view"] == "finished" and page.run(1)["summary"]["breaches"][0]["property"] == "protocol"
        page.process.kill()
        page.process.communicate(timeout=TIMEOUT_S)  # the viewer holds standard error open


def test_branch_keeps_the_original_faults_and_notices_another_program(tmp_path):
    original, later, action = Action(280 * MS, "pause", "n0"), Action(250 * MS, "crash", "n1"), Action(200 * MS, "pause", "n1")
    test = trial(program(tmp_path), actions=[later, original], nodes=("n0", "n1"), deterministic=True)
    parent = run_test(test)
    branch = plan_branch(test.command, 1, parent, [later], action)
    assert (branch.trial.actions, branch.journal) == ([original, action], (action,))
    with pytest.raises(ActionRefused):
        plan_branch(test.command, 1, parent, [], Action(260 * MS, "crash", "n1"))
    for change, expected in [
        ("print('log', file=sys.stderr)", None),
        ("if message['time'] > 200e6: body['echo'] = 1", None),
        ("if message['time'] > 150e6: body['echo'] = 1", True),
    ]:
        program(tmp_path, f"if kind == 'echo':\n    {change}\nif kind in ('init', 'echo'): {ECHO}")
        differs_ns = branch.first_difference_ns(run_test(branch.trial))
        assert (differs_ns and 150 * MS < differs_ns <= 200 * MS) == expected
