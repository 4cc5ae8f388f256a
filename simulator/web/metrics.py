"""Prometheus metrics for /metrics: those of this web server process, and those shared by all processes."""

import os
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from django.db.models import Count
from prometheus_client import CollectorRegistry, Counter, Gauge, generate_latest
from prometheus_client.core import CounterMetricFamily, GaugeMetricFamily, Metric
from prometheus_client.multiprocess import MultiProcessCollector, mark_process_dead
from prometheus_client.registry import Collector

from simulator.runs.disk import space
from simulator.runs.models import Experiment, Hunt, Run, State
from simulator.runs.scheduling import task_queue, workers
from simulator.web.health import disk_has_space

TIMEOUT_S = 8.0
"""Below the default scrape timeout of 10 s. Counting the rows of a large database is slow."""

OWN = CollectorRegistry()
SOCKETS = Gauge("distviz_sockets", "Open websockets.", registry=OWN, multiprocess_mode="livesum")
SOCKETS.set(0)  # a process that gets the id of a dead one also gets its file
SENT = Counter("distviz_sent_bytes", "Bytes sent to clients.", ["over"], registry=OWN)


class Shared(Collector):
    """Metrics from the database and the broker, which are the same in every process."""

    def collect(self) -> Iterator[Metric]:
        """Query the current values."""
        for kind in (Run, Hunt, Experiment):
            name = kind._meta.model_name
            states = GaugeMetricFamily(f"distviz_{name}s", f"Number of {name}s in the database, by state.", labels=["state"])
            counts = dict(kind.objects.order_by().values_list("state").annotate(Count("pk")))
            for state in State.values:
                states.add_metric([state], counts.get(state, 0))
            yield states
        queue = GaugeMetricFamily("distviz_queue_tasks", "Tasks waiting in the queue.", labels=["priority"])
        queue.add_metric(["runs"], task_queue.waiting_runs())
        queue.add_metric(["others"], task_queue.waiting(task_queue.LOW_PRIORITY))
        yield queue
        yield GaugeMetricFamily("distviz_workers", "Workers with a recent heartbeat.", workers.live_count())
        spent = CounterMetricFamily("distviz_computing_seconds", "Worker compute time in seconds, by task type.", labels=["task"])
        for task, seconds in workers.spent().items():
            spent.add_metric([task], seconds)
        yield spent
        yield GaugeMetricFamily(
            "distviz_disk_full", "1 if new work is refused, or a write just failed, for lack of space.", not disk_has_space()
        )
        if disk := space.measure():
            yield GaugeMetricFamily("distviz_disk_available_bytes", "Space that SQLite can still fill.", space.available_bytes(disk))
            yield GaugeMetricFamily("distviz_disk_reserve_bytes", "New work is refused if less space is available.", disk.reserve)


def text() -> bytes:
    """All metrics in the Prometheus text format."""
    return generate_latest(_own()) + generate_latest(_shared)


def _own() -> CollectorRegistry:
    """The metrics of this process, or of all processes on its port if PROMETHEUS_MULTIPROC_DIR is set."""
    if "PROMETHEUS_MULTIPROC_DIR" not in os.environ:
        return OWN
    _forget_dead_processes(Path(os.environ["PROMETHEUS_MULTIPROC_DIR"]))
    registry = CollectorRegistry()
    MultiProcessCollector(registry)
    return registry


def _forget_dead_processes(folder: Path) -> None:
    """Stop counting the sockets of processes that have ended. One that was killed could not report it; its counters stay."""
    for file in folder.glob("gauge_livesum_*.db"):
        pid = int(file.stem.rpartition("_")[2])
        if not _exists(pid):
            with suppress(FileNotFoundError):  # another process was first
                mark_process_dead(pid, str(folder))


def _exists(pid: int) -> bool:
    try:
        os.kill(pid, 0)
    except OSError as error:
        return isinstance(error, PermissionError)
    return True


_shared = CollectorRegistry()
_shared.register(Shared())
