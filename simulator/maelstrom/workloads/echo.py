"""The echo workload: a node returns the payload that it received."""

from collections.abc import Sequence

from simulator.engine.words import N_
from simulator.judges.consistency.verdict import NO, UNKNOWN, YES, Verdict
from simulator.maelstrom.values import excerpt
from simulator.maelstrom.workloads.base import Call, Checked, Record, Workload
from simulator.maelstrom.workloads.replies import fetched

MODEL = "echo"
SILENCING_FAULTS = ("kill", "pause", "loss")
"""Faults under which a correct node may leave a request unanswered."""


class Echo(Workload):
    """As in Maelstrom, an error or a timeout is a violation too."""

    def call(self, client: int) -> Call:
        """See Workload."""
        payload = f"Please echo {self.random.below(128)}"
        return Call("echo", None, payload, fetched({"type": "echo", "echo": payload}, "echo"))

    def check(self, history: Sequence[Record]) -> Checked:
        """See Workload."""
        echoed = [record for record in history if record.outcome == "ok"]
        wrong = [record for record in echoed if record.result != record.value]
        unanswered = [record for record in history if record.outcome in ("fail", "info")]
        excused = any(fault in SILENCING_FAULTS for fault in self.config.nemesis.faults)
        excused = excused or any(action.kind in ("crash", "pause") for action in self.faults)
        if wrong or (unanswered and not excused):
            verdict = _violation((wrong or unanswered)[0])
        elif echoed:
            verdict = Verdict(MODEL, YES, N_("Every reply repeated the payload of its request."))
        else:
            verdict = Verdict(MODEL, UNKNOWN, N_("Undecided: no request succeeded."))
        return Checked([verdict], {MODEL: N_("Echo")}, {"echoed": len(echoed), "wrong": len(wrong), "unanswered": len(unanswered)})


def _violation(record: Record) -> Verdict:
    values: dict[str, object] = {"node": record.node, "sent": excerpt(record.value)}
    if record.outcome == "ok":
        template, values["received"] = N_("{node} was asked to echo {sent}, but replied with {received}."), excerpt(record.result)
    elif record.error:
        template, values["code"] = N_("{node} was asked to echo {sent}, but replied with error {code}."), excerpt(record.error)
    else:
        template = N_("{node} was asked to echo {sent}, but no valid reply arrived in time.")
    return Verdict(MODEL, NO, template, values, conflict=(record.id,), more={"decisive": record.id})
