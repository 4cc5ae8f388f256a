"""The remedies of an architecture: where they apply, and that the advice and the recovery map use them."""

import json

import pytest

from simulator.scenarios import library
from simulator.studies.question import mitigations
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.remedies import links
from simulator.systems.architecture.remedies.calls import list_links, name_link
from simulator.systems.architecture.remedies.draft import apply_remedy
from simulator.systems.architecture.remedies.menu import KINDS, list_remedies
from simulator.systems.architecture.suspects import list_suspects
from tests.systems.architecture.diagrams import clients, constant, link, service
from tests.systems.architecture.observations import find, observe
from tests.systems.architecture.random_diagrams import diagram_with_limits

pytestmark = pytest.mark.slow

DIAGRAMS = {key: document.options for key, document in library.builtin().items() if document.system == "architecture"}


def build(*parts, **options) -> Config:
    return Config.model_validate_json(json.dumps({"parts": parts, **options}))


@pytest.mark.parametrize("key", DIAGRAMS)
def test_every_remedy_changes_a_built_in_diagram_into_a_valid_one(key):
    config = DIAGRAMS[key]
    remedies = list(list_remedies(config, observe(config)))
    assert len({remedy.key for remedy in remedies}) == len(remedies)
    assert 5 < sum(not remedy.added for remedy in remedies) <= 30
    for remedy in remedies:
        assert remedy.kind in KINDS and "{" not in remedy.title.format(**remedy.values)
        assert apply_remedy(config, remedy) != config, remedy.key


def test_the_advice_and_the_recovery_map_take_their_changes_from_the_list(monkeypatch):
    config = DIAGRAMS["architecture-retry-storm"]
    monkeypatch.setattr(links, "TOKENS", 77)
    monkeypatch.setattr(links, "LONGER", 7)
    assert mitigations.mitigated(config, mitigations.RETRY_BUDGET, {}).links[0].budget == 77
    assert next(suspect for suspect in list_suspects(config) if suspect.key == "link_timeout").config["links"][0]["timeout_ms"] == 3500
    for diagram in DIAGRAMS.values():
        changes = {remedy.key: remedy.config for remedy in list_remedies(diagram)}
        assert all(suspect.config == changes[suspect.key] for suspect in list_suspects(diagram))


@pytest.mark.parametrize(
    ("endpoint", "remembers", "is_safe"),
    [
        ({"steps": [{"do": "call", "part": "db", "endpoint": "read"}]}, False, True),
        ({"steps": [{"do": "call", "part": "db", "endpoint": "write"}]}, True, False),
        ({"deed": "payment"}, True, True),
        ({"deed": "payment"}, False, False),
        ({"name": "POST /orders"}, True, False),
    ],
)
def test_retries_of_a_call_with_an_effect_at_any_depth_need_permission(endpoint, remembers, is_safe):
    inner = {"kind": "service", "name": "inner", "remembers": remembers, "endpoints": [endpoint]}
    config = build(clients(10), service("outer", constant(1), "inner"), inner, {"kind": "store", "name": "db"})
    retried = {
        (remedy.needs, name_link(one)) for remedy in find(config).values() for one in apply_remedy(config, remedy).links if one.tries > 1
    }
    assert ((None, "clients → outer") in retried) == is_safe
    assert is_safe or ("unsafe_retries", "clients → outer") in retried


def test_only_a_permission_removes_affinity():
    balancer = {"kind": "balancer", "target": "shop", "strategy": {"name": "ring_hash"}, "connection_s": 60}
    config = build(clients(10), balancer, service("shop", constant(1), instances=3))
    for remedy in find(config).values():
        changed = apply_remedy(config, remedy).parts[1]
        assert (remedy.needs == "no_affinity") == (changed.strategy.name != "ring_hash" or changed.connection_s is None), remedy.key


def test_a_timeout_leaves_time_for_a_slow_endpoint_that_a_run_may_not_show():
    endpoints = [{"name": name, "steps": [{"do": "work", "time": constant(ms)}]} for name, ms in (("page", 1), ("report", 4000))]
    asks = [{"part": "shop", "endpoint": "page"}, {"part": "shop", "endpoint": "report", "share": 1e-6}, {"part": "search"}]
    parts = clients(10, asks=asks), {"kind": "service", "name": "shop", "endpoints": endpoints}, service("search", constant(1))
    config = build(*parts, links=[link("clients", "shop"), link("clients", "search")])
    timeouts_ms = {one.target: one.timeout_ms for one in list_links(apply_remedy(config, find(config)["timeouts"]))}
    assert timeouts_ms["shop"] > 4000 and timeouts_ms["search"] == 50


def test_smaller_pools_fit_all_instances_that_an_autoscaler_may_start():
    config = DIAGRAMS["architecture-max-connections"]
    fixed = apply_remedy(config, find(config)["smaller_pools"])
    assert fixed.links[-1].pool_size * fixed.parts[2].autoscaling.max_instances == fixed.parts[3].connections


def test_slow_start_lasts_as_long_as_the_warm_up():
    config = build(clients(10), service("shop", constant(1), instances=2, warm_up={"time_s": 18}))
    assert [one.slow_start_s for one in apply_remedy(config, find(config)["slow_start"]).links] == [20]


@pytest.mark.parametrize("seed", range(8))
def test_every_remedy_of_a_random_diagram_is_valid(seed):
    config = Config.model_validate_json(json.dumps(diagram_with_limits(seed)))
    assert all(apply_remedy(config, remedy) != config for remedy in find(config).values())


def test_new_retries_are_in_one_layer():
    config = build(clients(10), service("web", constant(1), "shop"), service("shop", constant(1), "stock"), service("stock", constant(1)))
    retried = {key: [one.source for one in apply_remedy(config, find(config)[key]).links] for key in ("retries", "client_retries")}
    assert retried == {"retries": ["shop"], "client_retries": ["clients"]}
