"""Every feature with its input, and how each interface offers it."""

import json
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path

import distviz
from tests.bench._features.floors import parse_csv, parse_json_lines, parse_protobuf, parse_yaml, split_words

Job = Callable[[], object]
"""What is timed. A function that returns one has done the preparation, such as the run before an export."""
FAULTS = {"tests": ["crash", "slow"], "seeds": 2}
STRATEGIES = ["round_robin", "random", "least_connections"]
SITE_ROUTES = ("runs/", "comparisons/", "stress-tests/")


@dataclass(frozen=True)
class Feature:
    name: str
    writer: str
    """A function of inputs.py. It is only named, to keep its imports out of the measured processes."""
    size: int
    """The writer's argument for the small input."""
    route: str
    """The input is posted there: a scenario or a whole request with `body`, and anything else as a file."""
    body: Mapping[str, object] | None = None
    result: str = ""
    """What is timed instead of the run or study, below its address."""
    python: Callable[[Path], Job] | None = None
    command: str = ""
    """With {} for the input."""
    file: str = "scenario.json"
    parse: Callable[[bytes], object] | None = None
    """A library's pass over the exported file, or else over the input."""

    @property
    def is_export(self) -> bool:
        return self.name.startswith("export")

    def is_offered(self, interface: str) -> bool:
        """A page exports by a link to the REST route, and a study's command through Python. Neither is measured twice.

        A proxy's configuration opens in the editor, which has a bench of its own.
        """
        return {
            "python": self.python is not None,
            "command": bool(self.command),
            "rest": True,
            "page": not self.is_export and self.route != "recordings/proxy-config/",
            "site": self.route in SITE_ROUTES and self.result != "file.html" and self.writer != "write_pools",
        }[interface]


def _call(function: str, *arguments: object, then: str = "summary", **named: object) -> Callable[[Path], Job]:
    return lambda path: lambda: getattr(getattr(distviz, function)(path, *arguments, **named), then)


def _after_study(study: Callable[[Path], object], file: str) -> Callable[[Path], Job]:
    return lambda path: partial(study(path).save, path.with_name(file))


def _after_run(read: Callable[[object], object]) -> Callable[[Path], Job]:
    return lambda path: partial(read, distviz.simulate(path))


def _simulate(name: str, writer: str, size: int) -> Feature:
    return Feature(f"simulate {name}", writer, size, "runs/", {}, python=_call("simulate"), command="simulate {}")


def _compare() -> Feature:
    body = {"lanes": [{"title": name, "config": {"strategy": {"name": name}}} for name in STRATEGIES]}
    command = "compare {} " + " ".join(STRATEGIES)
    return Feature("compare", "write_pool", 200, "comparisons/", body, python=_call("compare", STRATEGIES), command=command)


def _experiment() -> Feature:
    body = {"seeds": 5, "axes": [{"path": "strategy", "values": [{"name": name} for name in STRATEGIES]}]}
    python = _call("experiment", {"strategy": STRATEGIES}, seeds=5, jobs=1)
    command = "experiment {} --seeds 5 --vary strategy=" + ",".join(STRATEGIES)
    return Feature("experiment", "write_pool", 100, "experiments/", body, python=python, command=command)


def _test_faults(name: str, route: str) -> Feature:
    command = name + " {} --tests crash,slow --seeds 2"
    return Feature(name, "write_pool", 100, route, FAULTS, python=_call(name, jobs=1, **FAULTS), command=command)


def _ask(**question: str) -> Feature:
    python, command = _call("ask", *question.values(), jobs=1), "ask {} " + " ".join(question.values())
    return Feature(f"ask {question['question']}", "write_diagram", 40, "questions/", question, python=python, command=command)


def _find_causes() -> Feature:
    return Feature("causes", "write_uneven_pool", 100, "runs/", {}, "causes/", _after_run(lambda run: run.causes), "simulate {} --causes")


def _hunt() -> Feature:
    return Feature(
        "hunt", "write_faulty_raft", 2, "hunts/", {"seeds": 10}, python=_call("hunt", seeds=10, jobs=1), command="hunt {} --seeds 10"
    )


def _reading(route: str, size: int, python: Callable[[Path], Job], command: str) -> Callable[..., Feature]:
    return lambda name, writer, file, parse: Feature(name, writer, size, route, python=python, command=command, file=file, parse=parse)


_judge = _reading("judge/", 1000, _call("check"), "judge {}")
_log = _reading("recordings/", 5000, _call("read_log"), "simulate --recording {}")
_proxy = _reading("recordings/proxy-config/", 5, _call("read_proxy_config"), "simulate --proxy-config {}")
_traces = _reading("recordings/architecture/", 200, _call("read_traces", then="options"), "import {}")
_deployment = _reading("recordings/architecture/", 8, _call("read_compose", then="options"), "import {}")


def _export(file: str, writer: str, size: int, parse: Callable[[bytes], object], table: str = "") -> Feature:
    python = _after_run(lambda run: run.table(table).rows) if table else None
    return Feature(f"export {file}", writer, size, "runs/", {}, file, python, parse=parse)


def _export_stage(name: str, writer: str, size: int) -> Feature:
    python, command = _after_run(lambda run: run.html()), "simulate {} -o {}.html --force"
    return Feature(f"export file.html {name}", writer, size, "runs/", {}, "file.html", python, command)


def _export_study(study: Feature, run: Callable[[Path], object], saved: str, served_only: str = "") -> Iterator[Feature]:
    """saved, served_only: the names of the files that Python writes too, and of the others."""
    for file in (*saved.split(), *served_only.split()):
        python = _after_study(run, file) if file in saved.split() else None
        yield replace(study, name=f"export {study.name} {file}", result=file, python=python, command="")


def _export_studies() -> Iterator[Feature]:
    """Most inputs grow in what the files list: requests, configurations, or pools."""

    def sweep(path: Path) -> object:
        request = json.loads(path.read_text())
        return distviz.experiment(request["document"], {axis["path"]: axis["values"] for axis in request["axes"]}, seeds=5, jobs=1)

    yield from _export_study(_compare(), lambda path: distviz.compare(path, STRATEGIES), "file.html")
    experiment = Feature("experiment", "write_sweep", 20, "experiments/", {"seeds": 5})
    served_only = "results.parquet replications.csv replications.parquet records.json notebook.py"
    yield from _export_study(experiment, sweep, "results.csv results.json report.html", served_only)
    for stress in (_test_faults("stress", "stress-tests/"), Feature("stress pools", "write_pools", 5, "stress-tests/", FAULTS)):
        yield from _export_study(stress, partial(_run_tests, "stress"), "results.csv results.json report.html")
    fix = Feature("fix", "write_pools", 5, "fixes/", FAULTS)
    yield from _export_study(fix, partial(_run_tests, "fix"), "results.json report.html")
    yield from _export_study(
        replace(_ask(question="capacity"), name="ask"), lambda path: distviz.ask(path, "capacity", jobs=1), "results.csv"
    )
    patch = replace(fix, name="export fix patch", writer="write_nginx_without_retries", file="nginx.conf", parse=split_words)
    yield replace(patch, result="patch/", python=_prepare_patch)


def _run_tests(study: str, scenario: object) -> object:
    return getattr(distviz, study)(scenario, jobs=1, **FAULTS)


def _prepare_patch(path: Path) -> Job:
    return _run_tests("fix", distviz.read_proxy_config(path)).patch


FEATURES = {
    feature.name: feature
    for feature in (
        _simulate("pool", "write_pool", 500),
        _simulate("diagram", "write_diagram", 200),
        _simulate("raft", "write_raft", 3),
        _simulate("store", "write_store", 5),
        _compare(),
        _experiment(),
        _test_faults("stress", "stress-tests/"),
        _test_faults("fix", "fixes/"),
        _ask(question="capacity"),
        _ask(question="size", component="checkout"),
        _find_causes(),
        _hunt(),
        _judge("judge registers", "write_register_history", "history.edn", split_words),
        _judge("judge stale reads", "write_stale_history", "history.edn", split_words),
        _judge("judge transactions", "write_transactions", "history.json", parse_json_lines),
        _judge("judge kafka", "write_kafka_history", "history.edn", split_words),
        _log("import log nginx", "write_access_log", "access.log", split_words),
        _log("import log json", "write_json_log", "access.jsonl", parse_json_lines),
        _log("import log csv", "write_csv_log", "requests.csv", parse_csv),
        _proxy("import proxy nginx", "write_nginx", "nginx.conf", split_words),
        _proxy("import proxy haproxy", "write_haproxy", "haproxy.cfg", split_words),
        _proxy("import proxy envoy", "write_envoy", "envoy.yaml", parse_yaml),
        _proxy("import proxy caddy", "write_caddyfile", "Caddyfile", split_words),
        _proxy("import proxy traefik", "write_traefik", "traefik.yaml", parse_yaml),
        _traces("import traces jaeger", "write_jaeger", "traces.json", json.loads),
        _traces("import traces zipkin", "write_zipkin", "traces.json", json.loads),
        _traces("import traces otlp", "write_otlp", "traces.json", parse_json_lines),
        _traces("import traces protobuf", "write_protobuf", "traces.pb", parse_protobuf),
        _deployment("import compose", "write_compose", "compose.yaml", parse_yaml),
        _deployment("import kubernetes", "write_manifests", "manifests.yaml", parse_yaml),
        _export("requests.csv", "write_pool", 100, parse_csv, "requests"),
        _export("requests.json", "write_pool", 100, json.loads),
        _export("series.csv", "write_raft", 3, parse_csv, "series"),
        _export("series.json", "write_raft", 3, json.loads),
        _export("messages.csv", "write_raft", 3, parse_csv, "messages"),
        _export("messages.json", "write_raft", 3, json.loads),
        _export("history.json", "write_raft", 3, json.loads, "operations"),
        _export("history.edn", "write_raft", 3, split_words),
        _export("shiviz.log", "write_raft", 3, split_words),
        _export("chrome-trace.json", "write_raft", 3, json.loads),
        _export("document.json", "write_raft", 3, json.loads),
        _export_stage("pool", "write_pool", 100),
        _export_stage("raft", "write_raft", 3),
        *_export_studies(),
    )
}
