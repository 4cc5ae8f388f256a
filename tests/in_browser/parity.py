"""Records what a page and the native engine say to each other, and compares the replies of the engine in Pyodide."""

import json
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from math import isclose, isnan

import numpy as np

from simulator.browser_engine.entry import Connection
from simulator.engine.action import Action
from simulator.engine.rows import DELIVERED
from simulator.reports.language import LANGUAGES
from simulator.scenarios.document import ScenarioDocument
from simulator.stage import codec
from simulator.stage.summary import has_history
from tests.builtin import builtin
from tests.in_browser.pyodide import Worker
from tests.in_browser.varied_actions import varied_actions

Reply = tuple[dict, bytes | None]

JSON = "application/json"

SMALL = (
    "architecture-three-layers",
    "calm",
    "commit-one-transaction",
    "edge-qos-2-forgot",
    "federated-thin-uplink",
    "hdfs-pipeline",
    "log-first-records",
    "mapreduce-word-count",
    "multi-paxos-gap",
    "paxos-duel",
    "raft-first-election",
    "store-eventual",
)
"""One scenario of each system."""

TOLERANCE = 1e-12
ROUNDED = re.compile(r"\.staleness\.(curve|predicted|bins\.\d+\.predicted)")
"""The only values that may differ, by TOLERANCE: predicted staleness comes from BLAS and NumPy's `exp`, which depend on the processor."""


@dataclass
class Conversation:
    """Each exchange is a name, a message of the page, and the native replies."""

    system: str
    language: str = "en"
    exchanges: list[tuple[str, dict, list[Reply]]] = field(default_factory=list)

    def __post_init__(self) -> None:
        self._connection = Connection(lambda text, content: self.exchanges[-1][2].append((json.loads(text), content)))

    def send(self, name: str, **message: object) -> list[Reply]:
        self.exchanges.append((name, message | {"language": self.language}, []))
        self._connection.receive(json.dumps(self.exchanges[-1][1]))
        while self._connection.step():
            pass
        return self.exchanges[-1][2]

    def request(self, name: str, path: str, body: dict | None = None) -> dict:
        head, content = self.send(name, id=len(self.exchanges), method="POST" if body else "GET", path=f"/api/{path}", body=body)[-1]
        assert head["status"] in (200, 201), (name, content)
        return json.loads(content) if head["type"] == JSON else {}

    def finish(self, name: str, run_id: str, have: int = -1) -> dict:
        """Watch a run to its end, and request its report."""
        run = self.send(name, do="watch", run=run_id, have=have)[-1][0]["run"]
        assert run["state"] == "done", run["error"]
        assert self.request(f"{name}.report", f"runs/{run_id}/report/")["headline"]
        return run

    def run_scenario(self, document: ScenarioDocument) -> dict:
        """Open the scenario, run it, and request its results."""
        self.request("check", "scenarios/check/", {"document": document.document()})
        run = self.finish("run", self.request("create", "runs/", {"document": document.document()})["id"])
        self.request("page", f"stages/{run['id']}/")
        if has_history(document):
            self.request("run.verdicts", f"runs/{run['id']}/verdicts/")
        return run


def turn_of(key: str) -> int:
    """The position of a built-in scenario among those of its system."""
    documents = builtin()
    return [name for name, other in documents.items() if other.system == documents[key].system].index(key)


def visit_builtin(key: str) -> Conversation:
    """A system's scenarios take turns at the languages and the kinds of action."""
    document, turn = builtin()[key], turn_of(key)
    return visit(document, varied_actions(document, turn), LANGUAGES[turn % len(LANGUAGES)])


def visit(document: ScenarioDocument, actions: Sequence[Action] = (), language: str = "en") -> Conversation:
    """Open the scenario, run it, branch with the actions, and request all results."""
    talk = Conversation(document.system, language)
    run = talk.run_scenario(document)
    for action in actions:
        body = {"at_ns": action.at_ns, "action": {"kind": action.kind, "target": action.target, "params": action.params}}
        run = talk.request(action.kind, f"runs/{run['id']}/branch/", body)
    if actions:
        run = talk.finish("branch", run["id"], actions[0].at_ns // run["window_ns"] - 1)
        assert run["change"]["from_ns"] == actions[-1].at_ns
        if has_history(document):
            talk.request("branch.verdicts", f"runs/{run['id']}/verdicts/")
    if document.facts.kernel == "actors":
        talk.request("why", f"runs/{run['id']}/why/?event={_late_message(talk)}")
    return talk


def mismatches(talk: Conversation, worker: Worker) -> list[tuple[str, object, object]]:
    """The first few differences that are not tolerated."""
    return [found for found in replayed(talk, worker) if not is_rounding(*found)][:10]


def is_rounding(path: str, native: object, other: object) -> bool:
    return type(native) is type(other) is float and bool(ROUNDED.search(path)) and isclose(native, other, rel_tol=TOLERANCE)


def replayed(talk: Conversation, worker: Worker) -> Iterator[tuple[str, object, object]]:
    """(path, native value, value in Pyodide) wherever the replies differ."""
    for name, message, expected in talk.exchanges:
        worker.send(message)
        replies = [worker.receive()]
        while replies[-1][0]["is"] == "segment":
            replies.append(worker.receive())
        assert len(replies) == len(expected), (name, replies[-1][0].get("run", {}).get("error"), worker.printed)
        for native, other in zip(expected, replies, strict=True):
            if native != other:
                path = f"{name}.{native[0]['is']}{native[0].get('number', '')}"
                yield from differences(path, _decoded(native, talk.system), _decoded(other, talk.system))


def differences(path: str, native: object, other: object) -> Iterator[tuple[str, object, object]]:
    """The same for two decoded values. Types and the order of keys count, and NaN equals NaN."""
    if type(native) is not type(other):
        yield path, native, other
    elif isinstance(native, np.ndarray):
        if native.dtype != other.dtype:
            yield path, native.dtype, other.dtype
        elif native.tobytes() != other.tobytes():
            yield from differences(path, native.tolist(), other.tolist())
    elif isinstance(native, dict) and [*native] == [*other]:
        for key, value in native.items():
            yield from differences(f"{path}.{key}", value, other[key])
    elif isinstance(native, dict):
        yield path, [*native], [*other]
    elif isinstance(native, list) and len(native) == len(other):
        for index, pair in enumerate(zip(native, other, strict=True)):
            yield from differences(f"{path}.{index}", *pair)
    elif native != other and not (isinstance(native, float) and isnan(native) and isnan(other)):
        yield path, native, other


def _late_message(talk: Conversation) -> int:
    """The number of the last delivered message that is cheap to explain, in the run that was watched last."""
    segments = {head["number"]: content for *_, replies in talk.exchanges for head, content in replies if head["is"] == "segment"}
    tables = (codec.table(payload, "messages") for payload in reversed(segments.values()))
    return next(int(number) for table in tables for number in table["id"][table["fate"] == DELIVERED][::-1] if number < 100_000)


def _decoded(reply: Reply, system: str) -> dict:
    """Links are left out, because builds of zlib may compress them differently."""

    def parsed(text: str) -> dict:
        return json.loads(re.sub(rf'(?<=["=]){system}\.[\w-]{{20,}}', "LINK", text))

    head, content = reply
    if head["is"] == "response":
        return head | {"body": parsed(content.decode()) if head["type"] == JSON else content.splitlines(keepends=True)}
    return parsed(json.dumps(head)) | {"body": content and codec.unpack(content)}
