"""Any compose file or trace export gives a valid scenario or a validation error, and equivalent inputs give the same result."""

import copy
import gzip
import json
import random

import pytest
import yaml
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from tests.fuzz import compose, traces
from tests.fuzz._mutations import mutated_bytes
from tests.importers.importing import imported, outcome
from tests.importers.traces.generated import requests
from tests.importers.traces.written import FORMATS, Piece, jaeger, numbered, otlp, zipkin

pytestmark = pytest.mark.slow

EXAMPLES = pytest.mark.parametrize("examples", [12, pytest.param(300, marks=pytest.mark.soak)])
NAMES = st.sampled_from(["web", "api", "worker", "db", "cache", "queue", "proxy", "clients", "服务", "1"])
IMAGES = st.sampled_from(["shop", "shop:${TAG:-1}", "postgres:16", "redis", "rabbitmq", "nginx", "grafana/grafana"])
NUMBERS = st.integers(0, 4) | st.integers() | st.floats() | st.sampled_from(["0.5", "${N}", "1e-9"])
ANYTHING = st.recursive(
    st.none() | st.booleans() | NUMBERS | NAMES | st.text(st.characters(), max_size=5),
    lambda inner: st.lists(inner, max_size=3) | st.dictionaries(NAMES | st.integers(), inner, max_size=3),
    max_leaves=5,
)
FIELDS = {
    "depends_on": st.lists(NAMES, max_size=4),
    "links": st.lists(NAMES, max_size=3),
    "networks": st.lists(NAMES, max_size=2),
    "environment": st.dictionaries(st.sampled_from(["DB_HOST", "URL", "MODE"]), NAMES | NAMES.map("http://{}:80".format), max_size=2),
    "command": st.lists(NAMES | st.just("--host"), max_size=3),
    "cpus": NUMBERS,
    "deploy": st.fixed_dictionaries({"replicas": st.integers(0, 4)}),
}
SERVICES = st.dictionaries(NAMES, st.fixed_dictionaries({"image": IMAGES}, optional=FIELDS), min_size=1, max_size=7)
ODD_FIELDS = st.dictionaries(
    st.sampled_from([*FIELDS, "image", "extends", "scale", "cpu_quota", "mem_limit", "profiles"]), ANYTHING, max_size=2
)
TIMES = st.integers(0, 5000) | st.integers(0, 10**10)
PIECES = st.builds(
    Piece,
    st.sampled_from(["shop", "cart", "redis", " ", "\0"]),
    st.sampled_from(["GET", "put"]) | st.text(max_size=4),
    TIMES,
    TIMES,
    st.sampled_from(["internal", "server", "client", "producer", "consumer"]),
    st.booleans(),
    id=st.integers(1, 6),
    trace=st.integers(1, 2),
)


def check(examples, *strategies):
    """Decorator that runs a property test immediately, on the same examples every time."""
    chosen = settings(max_examples=examples, deadline=None, derandomize=True, database=None, suppress_health_check=list(HealthCheck))
    return lambda function: chosen(given(*strategies)(function))()


@pytest.mark.proof
@EXAMPLES
def test_any_compose_document_is_imported_or_refused(examples):
    @check(examples, SERVICES, st.dictionaries(NAMES, ODD_FIELDS, max_size=3))
    def holds(services, overrides):
        result = outcome(yaml.safe_dump_all([{"services": services}, {"services": overrides}]), "compose.yaml")
        assert isinstance(result, str) or result[0]["system"] == "architecture"


@pytest.mark.proof
@EXAMPLES
def test_aliases_merge_keys_json_and_gzip_do_not_change_a_compose_file(examples):
    @check(examples, SERVICES, FIELDS["environment"])
    def holds(services, shared):
        aliased = {name: {"environment": shared} | service for name, service in services.items()}
        plain = {"services": {name: copy.deepcopy(service) for name, service in aliased.items()}}
        text = yaml.safe_dump(plain, sort_keys=False)
        merging = "".join(f"x-{at}: &s{at} {json.dumps(service)}\n" for at, service in enumerate(aliased.values()))
        merging += "services:\n" + "".join(f"  {json.dumps(name)}: {{<<: *s{at}}}\n" for at, name in enumerate(aliased))
        for spelling in (yaml.safe_dump({"services": aliased}, sort_keys=False), merging, json.dumps(plain), gzip.compress(text.encode())):
            assert outcome(spelling, "compose.yaml") == outcome(text, "compose.yaml")


@pytest.mark.proof
@EXAMPLES
def test_any_set_of_spans_is_imported_or_refused(examples):
    @check(examples, st.lists(st.tuples(PIECES, st.none() | st.integers(0, 11)), min_size=1, max_size=12), st.sampled_from(FORMATS))
    def holds(drawn, write):
        pieces = [piece for piece, _parent in drawn]
        for piece, parent in drawn:
            piece.parent = None if parent is None else pieces[parent % len(pieces)]
        result = outcome(write(pieces), "traces.json")
        assert isinstance(result, str) or result[0]["system"] == "architecture"


@pytest.mark.soak
@EXAMPLES
def test_format_order_and_gzip_do_not_change_traces(examples):
    def without_report(data):
        """The import report names each format's own fields."""
        scenario, remarks = imported(data, "traces.json")
        return scenario | {"import_report": None}, remarks

    @check(examples, st.lists(requests(named_apart=False), min_size=1, max_size=2), st.integers(0, 1000))
    def holds(roots, seed):
        pieces = numbered(*roots)
        wanted = without_report(zipkin(pieces))
        random.Random(seed).shuffle(pieces)
        for spelling in (jaeger(pieces), otlp(pieces), gzip.compress(zipkin(pieces).encode())):
            assert without_report(spelling) == wanted


@pytest.mark.quick_rows("compose-5")
@pytest.mark.soak_except("compose-5", "traces-5")
@pytest.mark.parametrize("examples", [5, 20, 300])
@pytest.mark.parametrize(("target", "filename"), [(compose, "compose.yaml"), (traces, "traces.json")], ids=["compose", "traces"])
def test_mutated_files_are_imported_or_refused(examples, target, filename):
    @check(4 * examples, st.sampled_from(target.SEEDS), st.lists(st.booleans(), min_size=1, max_size=4), st.integers(0, 2**32))
    def holds(data, structured, seed):
        rng = random.Random(seed)
        for by_structure in sorted(structured, reverse=True):
            data = target.mutate(data, rng) if by_structure else mutated_bytes(data, rng, target.TOKENS, target.SEEDS)
        result = outcome(data, filename)
        assert isinstance(result, str) or result[0]["system"] == "architecture"
