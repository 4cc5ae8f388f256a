"""Runs small programs under the real hosts."""

import sys
from pathlib import Path
from textwrap import dedent, indent

from simulator.maelstrom.config import Config
from simulator.programs.command import find_command
from simulator.programs.replay import Replayed, replay
from simulator.programs.runner import Trial, run_test
from simulator.terminal.maelstrom_report import results_document

NODE = """#!{python} -S
import json, os, sys
def send(dest, body, src=None):
    print(json.dumps({{"src": src or me, "dest": dest, "body": body}}), flush=True)
def reply(**fields):
    send(message["src"], {{"type": kind + "_ok", "in_reply_to": body["msg_id"], **fields}})
{setup}
for line in sys.stdin:
    message = json.loads(line)
    me, body = message["dest"], message["body"]
    kind = body["type"]
{handler}
    if "time" in message:
        send("distviz", {{"type": "done"}})
"""
ECHO = "reply(**({'echo': body['echo']} if kind == 'echo' else {}))"
GOSSIP = """
print('pid', os.getpid(), kind, file=sys.stderr, flush=True)
if kind == 'init':
    peers = [node for node in body['node_ids'] if node != me]
if kind in ('broadcast', 'gossip'):
    seen.append(body['message'])
    print('12:00 @state', json.dumps({'role': 'relay', 'state': 'busy', 'send': seen, 'count': len(seen)}), file=sys.stderr, flush=True)
if kind == 'broadcast':
    for peer in peers:
        send(peer, {'type': 'gossip', 'message': body['message']})
if kind != 'gossip':
    reply(messages=sorted(set(seen)))
"""
THREE = {"workload": "broadcast", "nodes": ("n0", "n1", "n2")}


def program(folder: Path, handler: str = ECHO, setup: str = "") -> Path:
    """A node that runs `handler` for each input, in real or virtual time."""
    return script(folder, NODE.format(python=sys.executable, setup=dedent(setup), handler=indent(dedent(handler), "    ")))


def script(folder: Path, text: str) -> Path:
    path = folder / "node"
    path.write_text(text, encoding="utf-8")
    path.chmod(0o755)
    return path


def trial(path: Path, seed: int = 1, actions=(), **options) -> Trial:
    usual = {"workload": "echo", "nodes": ("n0",), "time_limit_s": 0.2, "rate_per_s": 50, "recovery_s": 0}
    jitter = {"network": {"jitter_ms": 1.0} | options.pop("network", {})} if options.get("deterministic") else {}
    return Trial(find_command(str(path)), Config.model_validate(usual | options | jitter), seed, actions)


def replayed(path: Path, **options) -> Replayed:
    return replay(run_test(trial(path, **options)), with_trace=False)


def results(path: Path, **options) -> dict:
    """What --json prints."""
    return results_document(replayed(path, **options), None)
