"""Runs the corpus. It uses only what every release has, so that the releases themselves can record results.json:

    git archive RELEASE | tar -x -C FOLDER
    PYTHONPATH=FOLDER python tests/released/custom_systems/results.py RELEASE

A release has no entry for a case and mode that it could not run.
"""

import json
import sys
import zlib
from pathlib import Path
from types import ModuleType

from simulator.engine import ENGINE_VERSION
from simulator.scenarios import play
from simulator.scenarios.document import parse

RECORDED = Path(__file__).with_name("results.json")
FAULTS = [
    {"at_ns": at_ms * 1_000_000, "kind": kind, "target": target}
    for at_ms, kind, target in ((25, "pause", "peer-1"), (35, "resume", "peer-1"), (55, "crash", "peer-0"), (62, "restart", "peer-0"))
]
DIGESTS_OF_ENGINE = "7"
"""A digest includes the version of its engine, so those of older engines are not recorded."""
MODES = ("calm", "faults", "hunt")
COMPARED = ("events", "messages", "operations", "writes")


def scenario(key: str, mode: str) -> dict:
    """The scenario of a mode. A hunt is a run that keeps no trace."""
    config = {"stagger_ms": 0, "network": {"delay": {"law": "constant", "delay_ms": 1}}, "disk": {"fsync_ms": 1}}
    actions = [] if mode == "calm" else FAULTS
    return {"format": "distviz-scenario/1", "system": key, "title": "Ring", "duration_s": 0.11, "config": config, "actions": actions}


def load(key: str, source: str) -> None:
    """Register a system, as importing its file does."""
    module = sys.modules[key] = ModuleType(key)
    exec(compile(source, f"{key}.py", "exec"), vars(module))


def result(key: str, mode: str) -> tuple[str, str]:
    """A checksum of the counts, the violations and all that the nodes saw; and the start of the digest."""
    playing = play.prepare(parse(scenario(key, mode)), keep=mode != "hunt")
    if mode == "hunt":
        playing.rush()
    else:
        list(playing.segments(first=len(playing.plan.windows())))
    summary = playing.summary()
    behaviour = [
        [summary[name] for name in COMPARED],
        [row["value"] for row in summary["metrics"]],
        [row["at_ns"] for row in summary["breaches"]],
    ]
    return f"{zlib.crc32(json.dumps(behaviour, sort_keys=True).encode()):08x}", summary["digest"][:8]


def _record(release: str) -> None:
    from corpus import CASES

    recorded = json.loads(RECORDED.read_text(encoding="utf-8")) if RECORDED.exists() else {}
    for name, case in CASES.items():
        recorded.setdefault(name, {})[release] = found = {}
        for mode in MODES:
            try:
                if mode == MODES[0]:
                    load(f"ring_{name}", case.source())
                behaviour, digest = result(f"ring_{name}", mode)
                found[mode] = f"{behaviour} {digest}" if ENGINE_VERSION == DIGESTS_OF_ENGINE else behaviour
            except Exception as error:
                print(name, mode, repr(error)[:100])
    lines = (f"{json.dumps(name)}: {json.dumps(recorded[name])}" for name in CASES)
    RECORDED.write_text("{\n" + ",\n".join(lines) + "\n}\n", encoding="utf-8")


if __name__ == "__main__":
    _record(sys.argv[1])
