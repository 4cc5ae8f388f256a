"""The reports of the commands are as recorded, in a terminal and in a pipe."""

import json
import re
import shlex
from pathlib import Path

import pytest

from tests.importers.logs import proxy_logs
from tests.judges.transactions import stores
from tests.readable import checksum, stable
from tests.recorded_text import assert_as_recorded
from tests.studies.questions import shop
from tests.terminal.screens import ESCAPE, piped, raw
from tests.web.proxy_files import NGINX

pytestmark = pytest.mark.slow

FOLDER = Path(__file__).with_name("transcripts")
SHORT = "--set duration_s=12 --set warm_up_s=1"
CHANGES = "--servers +1 --set strategy.name=least_connections"
COMMANDS = {
    "simulate-servers": f"simulate one-slow-server {SHORT} --objective 'p99 <= 900 ms'",
    "simulate-log": f"simulate --recording access.log --proxy-config nginx.conf --workers 1 {CHANGES}",
    "simulate-architecture": "simulate shop.json",
    "simulate-violation": "simulate raft-figure-8-broken",
    "simulate-clients": "simulate store-eventual",
    "simulate-job": "simulate mapreduce-lost-output",
    "compare-strategies": f"compare one-slow-server random least_connections {SHORT}",
    "compare-protocols": "compare paxos-lost-disk none accepts_below_promise",
    "experiment": f"experiment calm {SHORT} --vary servers=16,20 --vary strategy=random,least_connections --seeds 3 --warm-up 1 --jobs 1",
    "hunt-violation": "hunt paxos-bug --set duration_s=1 --set nemesis.rate_per_s=20 --seeds 12 --jobs 1",
    "hunt-nothing": "hunt paxos-one-proposer --seeds 3 --jobs 1",
    "list": "list paxos",
    "judge-register": "judge register.edn",
    "judge-transactions": "judge transactions.jsonl",
}
STALE_READ = [(0, "write", 1, 1), (0, "write", 2, 2), (1, "read", "nil", 1)]
REGISTER = "".join(
    f"{{:process {process}, :type :{kind}, :f :{f}, :value {value}}}\n"
    for process, f, given, result in STALE_READ
    for kind, value in (("invoke", given), ("ok", result))
)
FILES = {
    "access.log": lambda: proxy_logs.nginx_log(proxy_logs.serve(proxy_logs.traffic(300, 18, seed=1), proxy_logs.Setup(4))).decode(),
    "nginx.conf": lambda: NGINX,
    "shop.json": lambda: json.dumps(shop() | {"duration_s": 12, "objective": {"below_ms": 300}}),
    "register.edn": lambda: REGISTER,
    "transactions.jsonl": lambda: "\n".join(map(json.dumps, stores.entries(1, stores.NoFirstCommitter))),
}
VALIDATION = re.compile(r"Measured against .*(\n {6}\S.*)*")
"""`make validate` rewrites these figures."""
ALSO_PIPED = ("simulate-servers", "simulate-log", "simulate-violation", "compare-protocols", "hunt-violation", "judge-transactions")


@pytest.mark.parametrize("name", COMMANDS)
def test_report(pytestconfig, tmp_path, monkeypatch, name):
    words = shlex.split(COMMANDS[name])
    for file in FILES.keys() & set(words):
        (tmp_path / file).write_text(FILES[file](), encoding="utf-8")
    monkeypatch.chdir(tmp_path)
    styled = raw(*words, columns=120)
    parts = [f"$ distviz {COMMANDS[name]}", ESCAPE.sub("", styled), f"(checksum of the styles: {checksum(ESCAPE.findall(styled))})"]
    if name in ALSO_PIPED:
        parts += [f"\n$ distviz {COMMANDS[name]} | cat", piped(*words)]
    assert_as_recorded(pytestconfig, FOLDER / f"{name}.txt", stable(VALIDATION.sub("<validation>", "\n".join(parts))))
