"""Operations, messages and fields of actor systems, for the functions in tests/course/answers. Times are in ns."""

from types import SimpleNamespace

from simulator.judges.consistency.history import of_rows
from simulator.judges.consistency.judging import judge
from tests.course.observed import Observed


def variant(run, scenario, lane=None):
    """Another run that an explanation refers to, with the times of the question."""
    return Observed(SimpleNamespace(scenario=scenario, from_ns=run.from_ns, pause_ns=run.pause_ns, until_ns=run.until_ns), lane)


def ms(duration_ns):
    """A duration in whole milliseconds."""
    return round(duration_ns / 1e6)


def seconds(duration_ns):
    """A duration in seconds, to one decimal place."""
    return round(duration_ns / 1e9, 1)


def latency(operation):
    return operation["completed_ns"] - operation["invoked_ns"]


def is_revealed(run, t_ns):
    """Whether the instant lies in the part of the run that plays after the learner has chosen."""
    return run.pause_ns < t_ns <= run.until_ns


def operations(run, **fields):
    """The completed operations that have these fields, in the order of their invocation."""
    return [row for row in run.story.operations if row["outcome"] and fields.items() <= row.items()]


def revealed(run, **fields):
    """The operations that complete after the pause and before the question's end."""
    return [row for row in operations(run, **fields) if is_revealed(run, row["completed_ns"])]


def last_write(run, key, **fields):
    """The latest write of the key that was acknowledged by the pause."""
    return [row for row in operations(run, f="write", key=key, outcome="ok", **fields) if row["completed_ns"] <= run.pause_ns][-1]


def is_stale(run, read):
    """Whether the value that a read returned had been overwritten, by an acknowledged write, before the read began."""
    writes = operations(run, f="write", key=read["key"])
    written_ns = next((row["completed_ns"] for row in writes if row["value"] == read["result"]), -1)
    return any(row["outcome"] == "ok" and written_ns < row["invoked_ns"] and row["completed_ns"] < read["invoked_ns"] for row in writes)


def models(run, t_ns):
    """The consistency models that the operations begun by `t_ns` satisfy."""
    history = of_rows([row for row in run.story.operations if row["invoked_ns"] <= t_ns])
    return {verdict.model for verdict in judge(history) if verdict.verdict == "yes"}


def nodes(run, role):
    return [name for name, its_role in run.story.nodes.items() if its_role == role]


def changes(run, node, field):
    """(event, new value) for each change of a node's field."""
    return [(run.story.event(event), value) for event, name, value in run.changes(node) if name == field]


def first_change(run, node, field, matches):
    """The first event after the pause that gives the field a matching value, or None if the question ends before it."""
    return next((event for event, value in changes(run, node, field) if is_revealed(run, event.at_ns) and matches(value)), None)


def messages(run, **fields):
    """The messages that have these fields, such as `kind` and `src`, in the order of sending."""
    return [message for message in run.story.messages() if all(getattr(message, name) == value for name, value in fields.items())]


def metric(summary, key):
    return next(row["value"] for row in summary["metrics"] if row["key"] == key)


def values(run, replica, t_ns):
    """The keys and values that a replica of the store holds."""
    return {key: version["value"] for key, version in run.state(replica, t_ns)["store"].items()}


def numbers(*written):
    """The counters of written values: 82 for "2.82", which the picture labels C82."""
    return [int(value.rpartition(".")[2]) for value in written]


def holders(run, write, t_ns):
    """The replicas of the store that hold the value of a write."""
    return [replica for replica in nodes(run, "replica") if values(run, replica, t_ns).get(write["key"]) == write["value"]]


def stored(run, replica, write):
    """The event after the pause in which a replica of the store applies a write, or None."""
    return first_change(run, replica, "store", lambda store: store.get(write["key"], {}).get("value") == write["value"])


def leaders(run, t_ns):
    """The Raft servers that are in the leader state."""
    return [server for server in nodes(run, "server") if run.state(server, t_ns)["standing"] == "leader"]


def elected(run):
    """The events after the pause in which a Raft server becomes the leader."""
    return [event for server in nodes(run, "server") if (event := first_change(run, server, "standing", lambda state: state == "leader"))]


def learned(run, t_ns):
    """The values that the Paxos learners know to be chosen."""
    return {run.state(learner, t_ns)["learned"] for learner in nodes(run, "learner")} - {None}
