"""Reads request logs, proxy configurations, traces, Compose files and Kubernetes manifests."""

import json
import os
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import TYPE_CHECKING, TypeAlias

from simulator.python_api.arguments import as_int, as_json
from simulator.python_api.errors import DistvizError, user_errors
from simulator.python_api.tables import Table
from simulator.runs.management import simulation_inputs

if TYPE_CHECKING:
    from simulator.importers.proxies import ProxySetup
    from simulator.python_api.scenarios import Scenario
    from simulator.scenarios.recordings.recording import Recording

File: TypeAlias = str | os.PathLike[str]
Cores: TypeAlias = float | Mapping[str, float] | None
"""The cores of every service whose file states none, or cores by service."""


@dataclass(frozen=True, repr=False, eq=False)
class ProxyConfig:
    """One upstream of an NGINX, HAProxy or Envoy configuration. Pass it to `simulate` or `read_log`."""

    setup: "ProxySetup"

    @cached_property
    def summary(self) -> dict[str, object]:
        """The product, upstream, servers, strategy, directives and warnings."""
        return dict(self.setup.report(str))

    @property
    def directives(self) -> Table:
        """Each relevant directive with its line, and whether it is used, approximated or ignored."""
        rows = ({name: value for name, value in row.items() if name != "lines"} for row in self.setup.report(str)["directives"])
        return Table.from_rows(rows)

    @property
    def warnings(self) -> list[str]:
        """What is not simulated and may matter."""
        return [str(warning) for warning in self.setup.warnings]

    def __repr__(self) -> str:
        summary = self.summary
        return f"<ProxyConfig {summary['product_name']} {self.setup.upstream!r}: {summary['strategy']}, servers: {summary['servers']}>"


@dataclass(frozen=True, repr=False, eq=False)
class Log:
    """A parsed request log. Pass it to `simulate`, `compare` or `experiment` to replay it."""

    recording: "Recording"
    proxy_config: ProxyConfig | None = None
    servers: int | None = None

    @cached_property
    def summary(self) -> dict[str, object]:
        """How the log was read: format, mapping, accepted and rejected rows, the source of service times, and the calibration."""
        from simulator.importers.logs import provenance

        return provenance(self.recording)

    @property
    def warnings(self) -> list[str]:
        """Reasons to distrust a replay, rejected rows included."""
        from simulator.runs.management.simulation_advice import log_warnings

        return list(log_warnings(self.recording))

    @property
    def requests(self) -> Table:
        """One row per request: its arrival since the first, and the service time, duration, status and endpoint if they are known."""
        recording = self.recording
        columns: dict[str, list[object]] = {"arrival_ns": recording.arrival_ns.tolist()}
        for name, values in (("service_ns", recording.demand_ns), ("duration_ns", recording.duration_ns), ("status", recording.status)):
            if values is not None:
                columns[name] = [None if value < (name == "status") else value for value in values.tolist()]
        if recording.endpoint is not None:
            names = dict(enumerate(recording.endpoints))
            columns["endpoint"] = [names.get(index) for index in recording.endpoint.tolist()]
        return Table(columns)

    @property
    def endpoints(self) -> Table:
        """Counts and latencies of the most requested endpoints."""
        from simulator.importers.logs.provenance import endpoints

        return Table.from_rows(endpoints(self.recording), ("name", "requests"))

    def __repr__(self) -> str:
        recording = self.recording
        return (f"<Log {recording.name!r}: {recording.rows:,} requests in {recording.span_ns / 1e9:,.6g} s, "
                f"rejected rows: {recording.refused_total:,}, warnings: {len(self.warnings)}>")


def read_proxy_config(path: File, upstream: str | None = None) -> ProxyConfig:
    """Read nginx.conf, the output of `nginx -T`, haproxy.cfg or Envoy YAML. `upstream` selects one if there are several."""
    with user_errors():
        return ProxyConfig(simulation_inputs.read_proxy_setup(_name(path), upstream))


def read_log(path: File, mapping: Mapping[str, object] | None = None, *, proxy_config: ProxyConfig | None = None,
             servers: int | None = None, workers: int | None = None, strategy: str | None = None) -> Log:
    """Read an access log, CSV or JSON Lines, optionally gzipped. Columns are detected where `mapping` does not name them.

    The other arguments describe the setup that wrote the log, so that service time can be separated from queueing time: its proxy
    configuration, the number of servers, the requests that each processes at a time, and the balancing strategy.
    """
    if proxy_config is not None and not isinstance(proxy_config, ProxyConfig):
        raise DistvizError("proxy_config must be the result of read_proxy_config().", "proxy_config")
    servers, workers = (None if count is None else as_int(count) for count in (servers, workers))
    for name, count in (("servers", servers), ("workers", workers)):
        if count is not None and (type(count) is not int or count < 1):
            raise DistvizError(f"{name} must be a positive integer.", name)
    given = simulation_inputs.Options(mapping=as_json(mapping, "mapping") if mapping else None, today=servers, workers=workers,
                                      today_strategy=strategy)
    with user_errors():
        return Log(simulation_inputs.read_log(_name(path), given, proxy_config.setup if proxy_config else None), proxy_config, servers)


def read_traces(path: File | Sequence[File], *, cores: Cores = None, sampling_rate: float | None = None) -> "Scenario":
    """An architecture scenario from Jaeger, Zipkin or OpenTelemetry JSON: a file, an archive, a folder or several files.

    sampling_rate: the fraction of requests that were traced.
    """
    return _architecture(path, cores, None if sampling_rate is None else str(sampling_rate), None)


def read_compose(path: File | Sequence[File], *, cores: Cores = None, rate_per_s: float | None = None) -> "Scenario":
    """An architecture scenario from a Compose file or Kubernetes manifests, under a load of `rate_per_s` requests per second."""
    return _architecture(path, cores, None, rate_per_s)


def _architecture(path: File | Sequence[File], cores: Cores, sampling_rate: str | None, rate_per_s: float | None) -> "Scenario":
    from simulator.python_api.scenarios import load_scenario
    from simulator.runs.management.import_inputs import imported

    names = [_name(file) for file in (path if isinstance(path, list | tuple) and path else [path])]
    if isinstance(cores, Mapping):
        cores_text: str | None = ",".join(f"{service}={count}" for service, count in cores.items()) or None
    else:
        cores_text = None if cores is None else str(cores)
    with user_errors():
        return load_scenario(json.loads(json.dumps(imported(names, cores_text, sampling_rate, rate_per_s))))


def _name(path: object) -> str:
    if not isinstance(path, str | os.PathLike):
        raise DistvizError(f"path must be the path of a file, not {type(path).__name__}.", "path")
    name = os.path.expanduser(os.fspath(path))
    return "./-" if name == "-" else name
