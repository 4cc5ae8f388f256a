"""Counts and latencies in a time window, for questions about the load balancer and about architectures. Times are in seconds."""

import numpy as np


def near(value, stated, tolerance=0.1):
    """Whether "about `stated`" describes the value."""
    return abs(value - stated) <= tolerance * stated


def window(run, start, end):
    """The window in ns. By default it runs from the question's pause to its end."""
    return run.pause_ns if start is None else round(start * 1e9), run.until_ns if end is None else round(end * 1e9)


def keyframe(run, t_s):
    t_ns = round(t_s * 1e9)
    [found] = [segment.keyframe for segment in run.segments_until(t_ns) if segment.from_ns == t_ns]
    return found


def node(run, name, t_s):
    """A server, a balancer or an instance of a component at the start of a segment."""
    frame = keyframe(run, t_s)
    [found] = [row for table in ("servers", "balancers", "nodes") for row in frame.get(table, ()) if row["id"] == name]
    return found | found.get("fields", {})


def queues(run, t_s):
    """The queue length of each server of a load balancer."""
    return [server["queue"] for server in keyframe(run, t_s)["servers"]]


def samples(run, column, start=None, end=None):
    """A column of the time series behind the charts."""
    first, last = window(run, start, end)
    segments = run.segments_until(last)
    times, values = (np.concatenate([segment.tables["samples"][name] for segment in segments]) for name in ("t_ns", column))
    return values[(times > first) & (times <= last)]


def total(run, column, start=None, end=None):
    return int(samples(run, column, start, end).sum())


def metric(summary, key):
    [value] = [row["value"] for row in summary["metrics"] if row["key"] == key]
    return value


def component(run, name, t_s):
    """The summary of an architecture's component up to a time."""
    [found] = [row for row in run.summary_at(round(t_s * 1e9))["parts"] if row["name"] == name]
    return found


def utilisation(run, name, start, end):
    """The fraction of a component's cores that is in use in a window."""
    return (component(run, name, end)["utilisation"] * end - component(run, name, start)["utilisation"] * start) / (end - start)


def operations(run, start=None, end=None):
    """The client operations that begin in the window. An architecture keeps only a sample of them above about 100 per second."""
    first, last = window(run, start, end)
    rows = {row["id"]: row for segment in run.segments for row in segment.tables["operations"]}
    return [row for row in rows.values() if first <= row["invoked_ns"] < last]


def mean_latency_ms(rows):
    return np.mean([row["completed_ns"] - row["invoked_ns"] for row in rows]) / 1e6


class Requests:
    """Requests to a load balancer, with a column of the trace in each attribute."""

    def __init__(self, columns):
        self._columns = columns

    @classmethod
    def of(cls, run):
        return cls(run.requests)

    def __getattr__(self, name):
        return self._columns[name]

    def __len__(self):
        return len(self.k)

    def where(self, mask):
        return Requests({name: column[mask] for name, column in self._columns.items()})

    def between(self, first_ns, last_ns):
        return self.where((self.sent_ns >= first_ns) & (self.sent_ns < last_ns))

    def during(self, start, end):
        return self.between(start * 1e9, end * 1e9)

    def to(self, server):
        return self.where(self.server == server)

    @property
    def ok(self):
        return self.where(self.outcome == "ok")

    @property
    def failed(self):
        return self.where((self.outcome != "ok") & ~np.isnan(self.done_ns))

    def latency_ms(self, percentile):
        """A percentile of the successful requests' latency."""
        return float(np.percentile(self.ok.done_ns - self.ok.sent_ns, percentile)) / 1e6


def requests(run, start=None, end=None):
    """The requests that are sent to a load balancer in the window."""
    return Requests.of(run).between(*window(run, start, end))
