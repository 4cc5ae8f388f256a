"""A client of the workload: one request at a time, with Maelstrom's timeouts and error codes."""

from bisect import bisect
from collections.abc import Callable, Hashable
from dataclasses import dataclass, field
from typing import NamedTuple

from simulator.engine.action import Action
from simulator.engine.words import N_
from simulator.maelstrom.config import TIMEOUT_NS
from simulator.maelstrom.endpoints import Behaviour, Endpoint
from simulator.maelstrom.messages import Message
from simulator.maelstrom.post import Post
from simulator.maelstrom.problems import SENTENCES
from simulator.maelstrom.values import Body, Json, excerpt, frozen
from simulator.maelstrom.workloads.base import Call, MalformedReplyError, Outcome, Record, Steps, Workload

TIMEOUT = 0
DEFINITE_ERRORS = (1, 10, 11, 12, 14, 20, 21, 22, 30)
ENVELOPE = ("type", "msg_id", "in_reply_to")

WRONG_TYPE = N_("{node} replied to {request} with {reply}. The reply must have the type {request}_ok, or be an error.")
MALFORMED = N_("{node} replied to {request} with {reply}. Its field {field} must be {wanted}.")
MISSING_FIELD = N_("{node} replied to {request} with {reply}. The field {field} is missing.")
EXTRA_FIELD = N_("{node} replied to {request} with the extra field {field}. That is accepted here, but Maelstrom rejects it.")
ERROR_REPLY = N_("{node} replied to {request} with {reply}.")
NO_REPLY = N_("{node} did not reply to {request} within {seconds} s.")


class Cause(NamedTuple):
    """Why an operation did not succeed. `is_bug`: the program broke the protocol."""

    template: str
    values: dict[str, Json]
    is_bug: bool = False


@dataclass
class ClientLog:
    """What all clients have seen. `events`: by operation, the event that ended it. `causes`: the most telling one for each `f`.

    last_fault_ns: when a fault last started or stopped. faults: all actions that were applied. start_ns: of the load.
    """

    history: list[Record] = field(default_factory=list)
    events: dict[int, int] = field(default_factory=dict)
    causes: dict[str, Cause] = field(default_factory=dict)
    extra_field: Cause | None = None
    last_fault_ns: int | None = None
    faults: list[Action] = field(default_factory=list)
    start_ns: int = 0
    periods: list[int] = field(default_factory=list)
    """The times at which the cluster became faulty and healthy, in turn."""

    @property
    def faulty_ns(self) -> int:
        """The total time under faults, once they have ended."""
        return sum(self.periods[1::2]) - sum(self.periods[::2])

    def met_fault(self, record: Record, settling_ns: int = 0) -> bool:
        """Whether a fault was active during the operation, or at most `settling_ns` before it."""
        changes = bisect(self.periods, record.invoked_ns - settling_ns)
        return changes % 2 == 1 or changes < bisect(self.periods, record.completed_ns or record.invoked_ns)


class Client(Behaviour):
    """Client `number` talks to one node. `idle` is called after each operation."""

    def __init__(
        self, node: Endpoint, number: int, post: Post, workload: Workload, log: ClientLog, idle: Callable[["Client"], None]
    ) -> None:
        self._node, self.number, self._post, self._workload, self._log, self._idle = node, number, post, workload, log, idle
        self._server = node.options.nodes[number % len(node.options.nodes)]
        self._timeout_ns = node.options.timeout_ns
        self._open: tuple[Call, Record] | None = None
        self._msg_id, self._request = 0, ""
        self._stray: Body | None = None
        self._late = (0, 0)
        self._timed_out: set[int] = set()

    def start(self) -> None:
        """Show which node it talks to."""
        vars(self._node)["node"] = self._server

    def invoke(self, call: Call, final: bool = False) -> None:
        """Begin an operation."""
        node = self._node
        number = node.invoke(call.f, call.key, frozen(call.value))
        record = Record(number, node.id, self._server, call.f, call.key, call.value, node.cluster.now_ns, final, detail=call.detail)
        self._log.history.append(record)
        self._open = call, record
        if final:  # a shortened timeout is only for the load
            self._timeout_ns = max(self._timeout_ns, TIMEOUT_NS)
        self._continue(None)

    def abandon(self) -> None:
        """The test has ended early, so the open operation stays open."""
        self._open = None
        self._node.cancel_timer("reply")

    def receive(self, message: Message) -> None:
        """Handle the reply to the open request. Late replies and other messages are ignored, as in Maelstrom."""
        if self._open is None or not isinstance(reply := message.body, dict):
            return
        answered, kind = reply.get("in_reply_to"), reply.get("type")
        if type(answered) is not int or answered != self._msg_id:
            if kind == f"{self._request}_ok" and not self._may_be_late(answered):
                self._stray = reply
            return
        self._node.cancel_timer("reply")
        if kind == "error":
            code = reply.get("code")
            self._failed(self._cause(ERROR_REPLY, reply), code if type(code) is int else None)
        elif kind != f"{self._request}_ok":
            self._failed(self._cause(WRONG_TYPE, reply, True), None)
        else:
            self._continue(reply)

    def timeout(self, _timer: str, _about: Hashable) -> None:
        """No reply has come."""
        self._timed_out.add(self._msg_id)
        if self._stray is None:
            self._failed(self._cause(NO_REPLY, None, seconds=f"{self._timeout_ns / 1e9:g}"), TIMEOUT)
        else:
            self._failed(self._cause(SENTENCES["bad_in_reply_to"], self._stray, True, wanted=self._msg_id), TIMEOUT)

    def _may_be_late(self, answered: Json) -> bool:
        """Whether it answers a request that timed out, or may be a duplicate that a fault caused. A constant is neither."""
        if type(answered) is not int or not 0 < answered < self._msg_id:
            return False
        if self._log.last_fault_ns is None:
            return answered in self._timed_out
        is_constant, self._late = self._late == (answered, self._msg_id - 1), (answered, self._msg_id)
        return not is_constant

    def _resume(self, steps: Steps, reply: Body) -> Body:
        """The workload takes the fields that it knows. Others do no harm here, but the program would fail under Maelstrom."""
        fields = {name: value for name, value in reply.items() if name not in ENVELOPE}
        try:
            return steps.send(fields)
        finally:
            if fields and self._log.extra_field is None:
                values: Body = {"node": self._server, "request": self._request, "field": excerpt(next(iter(fields)), 40)}
                self._log.extra_field = Cause(EXTRA_FIELD, values)

    def _continue(self, reply: Body | None) -> None:
        assert self._open is not None
        steps = self._open[0].steps
        try:
            request = next(steps) if reply is None else self._resume(steps, reply)
        except StopIteration as returned:
            self._complete("ok", returned.value, None)
        except MalformedReplyError as error:
            template = MALFORMED if reply and error.field in reply else MISSING_FIELD
            self._failed(self._cause(template, reply, True, field=error.field, wanted={"template": error.wanted, "values": {}}), None)
        else:
            self._msg_id, self._request, self._stray = self._msg_id + 1, str(request["type"]), None
            self._post.send(self._node, self._node.id, self._server, request | {"msg_id": self._msg_id})
            self._node.set_timer("reply", self._timeout_ns)

    def _cause(self, template: str, reply: Body | None, is_bug: bool = False, **values: Json) -> Cause:
        return Cause(template, {"node": self._server, "request": self._request, "reply": excerpt(reply), **values}, is_bug)

    def _failed(self, cause: Cause, code: int | None) -> None:
        assert self._open is not None
        call = self._open[0]
        known = self._log.causes.get(call.f)
        if known is None or (cause.is_bug and not known.is_bug):
            self._log.causes[call.f] = cause
        self._complete("fail" if call.read_only or code in DEFINITE_ERRORS else "info", None, code)

    def _complete(self, outcome: Outcome, result: Json, error: int | None) -> None:
        assert self._open is not None
        record, cluster, self._open = self._open[1], self._node.cluster, None
        record.completed_ns, record.outcome, record.result, record.error = cluster.now_ns, outcome, result, error
        self._workload.ended(self.number, record)
        self._log.events[record.id] = cluster.event
        assert record.outcome is not None
        self._node.complete(record.id, record.outcome, frozen(record.result) if cluster.telling.trace else None)
        self._idle(self)
