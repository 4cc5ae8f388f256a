"""Runs that exceed the limits are rejected at creation; stored documents, built-in scenarios and advertised maxima are still accepted."""

import pytest

from simulator.engine.system import registered
from simulator.runs import Mistake
from simulator.runs.challenges.repository import save_challenge
from simulator.runs.runs.creation import create_run
from simulator.runs.scheduling.admission import needs_to_fit
from simulator.scenarios.action_validation import cast_counts, check_actions
from simulator.scenarios.document import FORMAT, parse, with_config
from simulator.scenarios.play import prepare
from simulator.scenarios.size import expected_work
from simulator.stage.systems import nodes_of, systems
from tests.builtin import builtin
from tests.extremes import SYSTEMS, drawn, one_at_a_time
from tests.extremes.diagrams import call, chain, clients, fan_out
from tests.extremes.diagrams import service as component
from tests.extremes.maxima import MAXIMA
from tests.tools.changed_system import changed_system

pytestmark = pytest.mark.slow

MONTH_S = 30 * 86_400
NO_DELAY = {"law": "constant", "delay_ms": 0}
CACHES = [clients(things=100_000), {"kind": "cache", "name": "cache", "target": "app", "instances": 900}, component("app")]
SAMPLE_STRIDES = {"architecture": 45, "load_balancer": 9, "replicated_log": 9}
"""For the systems with the most options. Odd, so that a sample has both lower and upper bounds."""

REFUSED = {
    "parallel calls": ("architecture", fan_out(8, 16), 10, "config.parts.0"),
    "repeated calls": ("architecture", chain(6, lambda following: [call(following, times=1000)]), 10, "config.parts.0"),
    "keys in caches": ("architecture", {"parts": CACHES}, 10, "config.parts.0.things"),
    "clients that never wait": (
        "architecture",
        {"parts": [clients(arrivals={"law": "closed", "think_ms": 0}), component("app")]},
        1,
        "config.parts.0.arrivals.think_ms",
    ),
    "devices": ("edge", {"devices": {"count": 100_000, "nodes": 200}, "sites": {"count": 50}}, 600, "config.devices.count"),
    "readings in one segment": (
        "edge",
        {"devices": {"count": 20_000}, "readings": {"every_s": 0.001, "at_most": 150}, "mqtt": {"keep_alive_s": 0}},
        3600,
        "config.devices.count",
    ),
    "training": ("federated_learning", {"clients": 200, "rounds": 140, "training": {"batch": 1, "epochs": 50}}, MONTH_S, "config.rounds"),
    "rings": (
        "load_balancer",
        {"strategy": {"name": "ring_hash", "minimum_ring": 2**23}, "balancers": {"count": 64}},
        1,
        "config.strategy.minimum_ring",
    ),
    "backlog": ("load_balancer", {"arrivals": {"law": "poisson", "rate_per_s": 1e6}}, 60, "config.arrivals"),
    "records": (
        "map_reduce",
        {"splits": 100_000, "workers": 1000, "input": {"name": "drawn", "records": 100_000}},
        3600,
        "config.input.records",
    ),
    "partitions": (
        "replicated_log",
        {"topics": {"count": 100, "partitions": 1000}, "brokers": {"count": 200}},
        1,
        "config.topics.partitions",
    ),
    "records without a pause": ("replicated_log", {"producers": {"between": NO_DELAY}}, 1, "config.producers.between"),
    "files": ("sharded_files", {"files": 10_000_000}, 1, "config.files"),
    "blocks": ("sharded_files", {"size": {"law": "constant", "mb": 1e6}, "design": {"name": "hdfs", "block_mb": 0.01}}, 1, "config.files"),
    "nodes": ("sharded_files", {"racks": 1000, "nodes_per_rack": 1000}, 1, "config"),
    "transactions without delay": (
        "two_phase_commit",
        {"network": {"delay": NO_DELAY}, "clients": {"law": "closed", "think_ms": 0}},
        1,
        "config.clients.think_ms",
    ),
    "a month of Raft": ("raft", {}, MONTH_S, "duration_s"),
    "a month of Multi-Paxos": ("multi_paxos", {}, MONTH_S, "duration_s"),
    "a month of operations": ("replicated_store", {}, MONTH_S, "duration_s"),
    "a month of records": ("replicated_log", {"producers": {"count": 100}}, MONTH_S, "duration_s"),
}


def document(system: str, config: dict, duration_s: float, *_field) -> dict:
    return {"format": FORMAT, "system": system, "config": config, "duration_s": duration_s}


@pytest.mark.parametrize("case", REFUSED)
def test_a_new_run_is_refused_but_a_stored_document_still_parses(case, member):
    stored = parse(document(*REFUSED[case])).document()
    with pytest.raises(Mistake) as refused:
        create_run(stored, member)
    assert (refused.value.field, refused.value.status) == (REFUSED[case][-1], 413)
    assert refused.value.field in refused.value.sentence or case == "nodes"


def test_limits_come_from_settings(settings):
    devices, training = (parse(document(*REFUSED[case])) for case in ("devices", "training"))
    settings.DISTVIZ_MEMORY_MB, settings.DISTVIZ_TASK_S = 8192, 3600
    needs_to_fit(devices)
    needs_to_fit(training)
    settings.DISTVIZ_MEMORY_MB = 1024
    with pytest.raises(Mistake, match="the limit per run is 1,024 MB"):
        needs_to_fit(devices)


def test_only_work_within_the_run_counts():
    needs_to_fit(parse(document("federated_learning", REFUSED["training"][1], 10)))
    needs_to_fit(parse(document("map_reduce", REFUSED["records"][1], 1)))
    needs_to_fit(parse(document("replicated_log", {"producers": {"between": NO_DELAY, "records": 100}}, 1)))


def test_changeable_or_bounded_overload_is_admitted():
    overloaded = document(*REFUSED["backlog"])
    needs_to_fit(parse(overloaded), varied=True)
    needs_to_fit(parse(overloaded | {"actions": [{"at_ns": 0, "kind": "rate", "params": {"factor": 0}}]}))
    needs_to_fit(with_config(parse(overloaded), {"servers": [{"count": 8, "queue_limit": 100}]}))


def test_built_in_scenarios_and_advertised_maxima_are_admitted(who):
    for scenario in [*builtin().values(), *(parse(maximum.document()) for maximum in MAXIMA)]:
        if not scenario.recordings():
            needs_to_fit(scenario)
            assert expected_work(scenario, scenario.deeds(), {}) <= who.budget.events


def test_forms_and_messages_name_the_corrected_maximum():
    schema = next(system["schema"] for system in systems() if system["key"] == "edge")
    assert schema["$defs"]["Devices"]["properties"]["count"]["maximum"] == 20_000
    with pytest.raises(Mistake, match=r"from 1 to 20,?000"):
        parse(document("edge", {"devices": {"count": 100_001}}, 1))


def test_a_million_nodes_are_never_listed():
    facts = changed_system(registered()["sharded_files"], cast=lambda _config: pytest.fail("the nodes were listed"))
    options = facts.config.model_validate(REFUSED["nodes"][1])
    assert cast_counts(facts, options)["data_node"] >= 1_000_000
    assert nodes_of({"system": "sharded_files", "config": options.model_dump(mode="json")}) is None


def test_action_validation_counts_nodes_once():
    casts = []
    facts = changed_system(registered()["raft"], cast=lambda config: casts.append(config) or registered()["raft"].actors.cast(config))
    check_actions(facts, facts.config(), [{"at_ns": at_ns, "kind": "crash", "target": "server-1"} for at_ns in range(10)], 10)
    assert len(casts) == 1


@pytest.mark.proof
def test_instantly_rejected_closed_loop_clients_report_stalled_time():
    config = {"arrivals": {"law": "closed", "clients": 2, "think_ms": 0}, "servers": [{"count": 1, "queue_limit": 0}]}
    with pytest.raises(Mistake, match="Simulated time stalled at 0 s"):
        list(prepare(parse(document("load_balancer", config, 1))).segments())


@pytest.mark.parametrize("size", [pytest.param("sample", marks=pytest.mark.proof), pytest.param("all", marks=pytest.mark.soak)])
@pytest.mark.parametrize("system", SYSTEMS)
def test_every_extreme_document_gets_a_finite_estimate_and_a_verdict(system, size):
    pieces, seeds = (1, 10) if size == "all" else (SAMPLE_STRIDES.get(system, 5), 1)
    documents = [*dict(one_at_a_time(system, 0, pieces)).values(), *(drawn(system, seed) for seed in range(seeds))]
    distinct = {repr(raw): raw for raw in documents}  # many bounds are also defaults
    for raw in distinct.values():
        scenario = parse(raw)
        assert 0 <= expected_work(scenario, [], {}) < 1e30
        try:
            needs_to_fit(scenario)
        except Mistake as refusal:
            assert refusal.status == 413


def test_challenge_admission_uses_solution_options(db, who):
    challenge = {
        "format": "distviz-challenge/1",
        "title": "Train longer",
        "goals": [{"kind": "promise", "broken": True}],
        "scenario": {
            "system": "federated_learning",
            "duration_s": 86400,
            "config": {"clients": 200, "rounds": 1, "training": {"batch": 1, "epochs": 1}},
        },
        "rules": {
            "options": [
                {"path": "rounds", "title": "Rounds", "least": 1, "most": 500},
                {"path": "training.epochs", "title": "Epochs", "least": 1, "most": 50},
            ]
        },
        "solution": {"options": {"rounds": 140, "training.epochs": 50}},
    }
    with pytest.raises(Mistake) as refusal:
        save_challenge(challenge, who)
    assert refusal.value.status == 413
