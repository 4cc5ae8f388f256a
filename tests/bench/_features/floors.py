"""The work that a job needs: the CPU time in its event loops, and a library's pass over the file that it reads or writes."""

import csv
import json
import re
import time
from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from tests.bench._features.catalogue import Feature


def split_words(content: bytes) -> object:
    return re.findall(r"\w+", content.decode())


def parse_csv(content: bytes) -> object:
    return list(csv.reader(content.decode().splitlines()))


def parse_json_lines(content: bytes) -> object:
    return [json.loads(line) for line in content.splitlines()]


def parse_yaml(content: bytes) -> object:
    import yaml

    return list(yaml.load_all(content, yaml.CSafeLoader))


def parse_protobuf(content: bytes) -> object:
    from opentelemetry.proto.collector.trace.v1.trace_service_pb2 import ExportTraceServiceRequest

    groups = ExportTraceServiceRequest.FromString(content).resource_spans
    return [span.ListFields() for group in groups for scope in group.scope_spans for span in scope.spans]


class Floors:
    """Times the event loops of this process from now on: the actors' and the compiled kernels'."""

    def __init__(self) -> None:
        from simulator.engine.cluster import Cluster
        from simulator.parts.jit.wasm.wasmtime_host import Instance

        self._spent_s = 0.0
        find_entry_point = Instance.entry_point
        Instance.entry_point = lambda *arguments: self._timed(find_entry_point(*arguments))
        Cluster.run = self._timed(Cluster.run)

    def measure(self, feature: "Feature", path: Path) -> float:
        """In seconds. An export needs the runs that it shows once, and none of a study's."""
        import distviz
        from simulator.engine.runtime.garbage import rare_collections

        exports_run = feature.is_export and feature.route == "runs/"
        content = _export(feature.result, path) if exports_run and feature.parse else path.read_bytes()
        job = feature.python(path) if feature.body is not None and not feature.is_export else None
        self._spent_s = 0.0
        with rare_collections():
            if exports_run:
                distviz.simulate(path)
            if feature.is_export and feature.route == "comparisons/":
                feature.python(path)  # the preparation runs each lane
            if job:
                job()
            if feature.parse:
                self._timed(feature.parse)(content)
        return self._spent_s

    def _timed(self, function: Callable) -> Callable:
        def call(*arguments: object) -> object:
            began_s = time.process_time()
            try:
                return function(*arguments)
            finally:
                self._spent_s += time.process_time() - began_s

        return call


def _export(file: str, path: Path) -> bytes:
    from simulator.browser_engine.laboratory import Laboratory
    from simulator.browser_engine.routes import answer

    laboratory = Laboratory(lambda *_segment: None, lambda _run: None)
    _status, run = answer(laboratory, "POST", "runs/", {"document": json.loads(path.read_text())})
    return answer(laboratory, "GET", f"runs/{run['id']}/{file}", {})[1].content
