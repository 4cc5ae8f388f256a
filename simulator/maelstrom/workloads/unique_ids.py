"""The unique-ids workload: nodes generate IDs, which may be any JSON value."""

from collections.abc import Sequence

from simulator.engine.words import N_
from simulator.judges.consistency.verdict import NO, UNKNOWN, YES, Verdict
from simulator.maelstrom.values import EXACT_IN_JAVASCRIPT, excerpt, identity
from simulator.maelstrom.workloads.base import Call, Checked, Record, Workload
from simulator.maelstrom.workloads.counterexamples import last_completed, restated
from simulator.maelstrom.workloads.histories import extended
from simulator.maelstrom.workloads.replies import fetched

MODEL = "unique_ids"
ROUNDED = N_("{sentence} The node sent a number beyond 2^53, shown here in quotes. If it was rounded to a float64, send IDs as strings.")


class UniqueIds(Workload):
    """IDs are compared as JSON values: 1, 1.0 and "1" differ."""

    def call(self, client: int) -> Call:
        """See Workload."""
        return Call("generate", None, None, fetched({"type": "generate"}, "id"))

    def check(self, history: Sequence[Record]) -> Checked:
        """See Workload."""
        generated = [record for record in history if record.outcome == "ok"]
        by_id: dict[str, list[Record]] = {}
        for record in generated:
            by_id.setdefault(identity(record.result), []).append(record)
        duplicated = [records for records in by_id.values() if len(records) > 1]
        if duplicated:
            first, second = min(duplicated, key=lambda records: records[1].id)[:2]
            template = (
                N_("{first} generated the ID {id} twice. Duplicated IDs: {count:,}.")
                if first.node == second.node
                else N_("{first} and {second} both generated the ID {id}. Duplicated IDs: {count:,}.")
            )
            values = {"first": first.node, "second": second.node, "id": excerpt(first.result), "count": len(duplicated)}
            verdict = Verdict(
                MODEL, NO, template, values, conflict=(first.id, second.id), more={"decisive": last_completed((first, second)).id}
            )
            if type(first.result) is int and abs(first.result) > EXACT_IN_JAVASCRIPT:
                verdict = restated(verdict, extended(verdict, ROUNDED))
        elif generated:
            verdict = Verdict(MODEL, YES, N_("All IDs are distinct. IDs generated: {count:,}."), {"count": len(generated)})
        else:
            verdict = Verdict(MODEL, UNKNOWN, N_("Undecided: no request succeeded."))
        return Checked(
            [verdict], {MODEL: N_("Unique IDs")}, {"attempted": len(history), "acknowledged": len(generated), "duplicated": len(duplicated)}
        )
