"""The CPU time from an action at mid-run to its branch's first segment, in the browser's worker under Node."""

import json
from collections.abc import Iterator
from pathlib import Path

from simulator.engine.simulation import plan
from simulator.scenarios import play
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.library import builtin
from tests.in_browser.pyodide import Worker


def protocol_scenarios() -> list[str]:
    return [key for key, document in builtin().items() if document.system not in ("architecture", "load_balancer")]


def thread_cpu_s(folder: Path) -> float:
    """The CPU time of the thread that has this folder in /proc."""
    return int((folder / "schedstat").read_text().split()[0]) / 1e9


def sweep(keys: list[str]) -> Iterator[tuple[str, float]]:
    """Each scenario with its CPU-seconds. One worker computes all, so these are not the first clicks of a visit."""
    with Worker() as worker:
        thread = Path(f"/proc/{worker.node.process.pid}")
        for key in keys:
            document = builtin()[key]
            at_ns, parent = document.duration_ns // 2, _create(worker, "runs/", {"scenario": key})
            action, began = _fault(document, at_ns), thread_cpu_s(thread)
            branch = _create(worker, f"runs/{parent}/branch/", {"at_ns": at_ns, "action": action})
            worker.send({"do": "watch", "run": branch, "have": at_ns // plan(document.duration_ns).window_ns - 1})
            head, spent = worker.receive()[0], thread_cpu_s(thread) - began
            assert (head["is"], head["run"]) == ("segment", branch), head
            worker.send({"do": "unwatch", "run": branch})
            yield key, spent


def _create(worker: Worker, path: str, body: dict[str, object]) -> str:
    worker.send({"id": 1, "method": "POST", "path": f"/api/{path}", "body": body})
    head, content = next(reply for reply in iter(worker.receive, None) if reply[0]["is"] == "response")
    assert head["status"] in (200, 201), content
    return json.loads(content)["id"]


def _fault(document: ScenarioDocument, at_ns: int) -> dict[str, str]:
    playing = play.prepare(document, keep=False)
    playing.live(at_ns + 1)
    possible = [(kind, target) for kind, target, reason in playing.measuring.actions() if not reason]
    return next({"kind": kind, "target": target} for kind, target in possible if kind in ("crash", "restart"))
