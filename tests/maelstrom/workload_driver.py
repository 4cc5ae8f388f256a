"""Runs a workload against in-process models of nodes, without the simulator, and builds histories by hand."""

import heapq
import json
import random

from simulator.engine.chance import Stream
from simulator.engine.clock import MS
from simulator.maelstrom.config import Config
from simulator.maelstrom.workloads import workload_class
from simulator.maelstrom.workloads.base import MalformedReplyError, Record

INDEFINITE = (0, 13)


def workload(name, seed=1, nodes=3, **options):
    config = Config(workload=name, nodes=tuple(f"n{index}" for index in range(nodes)), **options)
    return workload_class(name)(config, Stream(seed, "workload"))


def drive(load, handle, count, seed=1, timeouts=0.0, settle=None, pause_ms=2):
    """The history of `count` operations and the final reads. `handle(node, body)` returns the reply's fields, or {"code": error}.

    Requests take effect at a random point while they are open. The fraction `timeouts` gets no reply, half of them without effect.
    """
    rng, history = random.Random(seed), []
    now = _phase(load, handle, history, count, rng, timeouts, 0, False, pause_ms)
    if load.final_reads:
        if settle:
            settle()
        _phase(load, handle, history, len(history) + load.config.clients, rng, 0.0, now + 10_000 * MS, True, pause_ms)
    return history


def _phase(load, handle, history, count, rng, timeouts, now, final, pause_ms):
    def client(number):
        node = load.config.nodes[number % len(load.config.nodes)]
        while len(history) < count:
            call = load.final_call(number) if final else load.call(number)
            record = Record(len(history), f"c{number}", node, call.f, call.key, call.value, now, final)
            history.append(record)
            reply = None
            while record.outcome is None:
                try:
                    request = call.steps.send(reply)
                except StopIteration as end:
                    record.outcome, record.result = "ok", end.value
                    break
                except MalformedReplyError:
                    record.outcome = "fail" if call.read_only else "info"
                    break
                yield MS
                lost = timeouts and rng.random() < timeouts
                reply = None if lost and rng.random() < 0.5 else json.loads(json.dumps(handle(node, json.loads(json.dumps(request)))))
                yield MS
                record.error = 0 if lost else reply.get("code")
                if record.error is not None:
                    record.outcome = "info" if record.error in INDEFINITE and not call.read_only else "fail"
            record.completed_ns = now
            load.ended(number, record)
            if final:
                return
            yield pause_ms * MS

    queue = [(now + number, number, client(number)) for number in range(load.config.clients)]
    while queue:
        now, number, process = heapq.heappop(queue)
        if (longest := next(process, None)) is not None:
            heapq.heappush(queue, (now + 1 + int(rng.random() * longest), number, process))
    return now


def records(*rows):
    """A history from rows of (client number, f, key, value, result, invoked ms, completed ms) and optionally a dict of further fields."""
    return [
        Record(
            **{
                "id": index,
                "client": f"c{row[0]}",
                "node": f"n{row[0]}",
                "f": row[1],
                "key": row[2],
                "value": row[3],
                "result": row[4],
                "invoked_ns": row[5] * MS,
                "completed_ns": row[6] * MS,
                "outcome": "ok",
                **(row[7:] or [{}])[0],
            }
        )
        for index, row in enumerate(rows)
    ]


def sentence(template, values):
    return template.format(**{name: sentence(**value) if isinstance(value, dict) else value for name, value in values.items()})


def answers(checked):
    """{model: verdict}, after checking that the result can be shown and stored."""
    for verdict in checked.verdicts:
        assert len(sentence(verdict.template, verdict.values)) < 2000
        assert len(json.dumps(verdict.values)) < 4000
        assert verdict.model in checked.titles
        assert verdict.verdict != "no" or verdict.conflict
    assert len(json.dumps(checked.figures)) < 4000
    return {verdict.model: verdict.verdict for verdict in checked.verdicts}


def complaint(checked):
    """The sentences of all violations."""
    answers(checked)
    return " ".join(sentence(verdict.template, verdict.values) for verdict in checked.verdicts if verdict.verdict == "no")
