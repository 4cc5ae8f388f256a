"""The generator of extreme scenarios produces valid documents and covers every option."""

from collections import defaultdict

import pytest

from simulator.scenarios.document import parse
from simulator.scenarios.library import builtin
from tests.extremes import SYSTEMS, drawn, one_at_a_time
from tests.extremes.options import read, schema, settings

pytestmark = pytest.mark.slow


def bounded_options(system: str) -> set[tuple[str, str, float]]:
    """(group, option, bound) of every inclusive bound, read from the flat list of the schema's definitions."""
    root = schema(system)
    groups = [group for group in (root, *root["$defs"].values()) if "recording" not in group.get("properties", {})]
    return {
        (group["title"], name, member[bound])
        for group in groups
        for name, option in group.get("properties", {}).items()
        for member in option.get("anyOf", [option])
        for bound in ("minimum", "maximum")
        if bound in member
    }


def test_all_built_in_systems_are_covered():
    assert set(SYSTEMS) == {document.system for document in builtin().values()}


@pytest.mark.proof_rows("architecture")
@pytest.mark.parametrize("system", SYSTEMS)
def test_every_bound_of_the_schema_is_listed(system):
    listed = {(*setting.option, setting.value) for setting in settings(system) if type(setting.value) in (int, float)}
    assert bounded_options(system) <= listed


@pytest.mark.quick_rows("multi_paxos", "paxos", "raft")
@pytest.mark.soak_except("multi_paxos", "paxos", "raft")
@pytest.mark.parametrize("system", SYSTEMS)
def test_documents_are_valid_and_cover_every_option(system):
    documents = defaultdict(list)  # two lists of the same length share a label
    for label, document in one_at_a_time(system):
        parse(document)
        documents[label].append(document)
    exact = [setting for setting in settings(system) if setting.label in documents]
    assert all(setting.value in [read(document["config"], setting.path) for document in documents[setting.label]] for setting in exact)
    assert {setting.path for setting in exact} == {setting.path for setting in settings(system)}
    assert len(exact) >= 0.95 * len(settings(system))


@pytest.mark.proof_rows("architecture", "load_balancer", "map_reduce", "replicated_store")
@pytest.mark.soak_except(
    "map_reduce",
    "replicated_store",
    "edge",
    "federated_learning",
    "multi_paxos",
    "paxos",
    "raft",
    "replicated_log",
    "sharded_files",
    "two_phase_commit",
)
@pytest.mark.parametrize("system", SYSTEMS)
def test_random_documents_are_valid_and_deterministic(system):
    documents = [drawn(system, seed) for seed in range(4)]
    assert documents == [drawn(system, seed) for seed in range(4)]
    assert len({str(parse(document).config) for document in documents}) == 4
