""" "Why?" leads from a broken promise back to where the missing rule was broken: for every bug to find of every protocol."""

import pytest

from simulator.engine.causality import MOST, SENTENCES, Causality
from simulator.engine.clock import MS
from simulator.engine.retelling import STARTS, STORED, USUAL
from simulator.engine.system import registered
from simulator.scenarios.document import parse
from simulator.scenarios.library import builtin
from simulator.scenarios.play import prepare
from tests.systems.edge import running as edge
from tests.systems.federated_learning.learning import rough as federated_learning
from tests.systems.map_reduce.running import rough as map_reduce
from tests.systems.multi_paxos import test_multi_paxos_nemesis as multi_paxos
from tests.systems.paxos import test_paxos_nemesis as paxos
from tests.systems.raft.hunting import TWINS as RAFT
from tests.systems.replicated_log import logs
from tests.systems.replicated_store.stores import rough
from tests.systems.replicated_store.test_store_transactions import TWINS as TRANSACTIONAL
from tests.systems.replicated_store.test_store_twins import CALM, CAUGHT
from tests.systems.sharded_files import test_gfs, test_hashed, test_hdfs_seeds
from tests.systems.sharded_files.short_runs import RESTLESS, RESTLESS_DESIGN, nemesis
from tests.systems.two_phase_commit import hunting

TOLD = {key: facts for key, facts in registered().items() if facts.kernel == "actors"}
PROTOCOLS = {key: facts for key, facts in TOLD.items() if not facts.compiled}
STORE = {twin: (design, more) for twin, design, more, *_ in reversed(CAUGHT)} | {
    twin: (isolation, {"think_ms": 5, "clients": 4}) for twin, isolation in TRANSACTIONAL}
HDFS = {
    "acknowledges_before_storing": ({}, {}, ()),
    "rack_rule_forgotten": ({}, {"nodes_per_rack": 3}, ()),
    "generation_stamp_not_bumped": ({}, {}, ()),
    "missing_fence": ({"standby": True}, {"nemesis": test_hdfs_seeds.CUTS}, [(100, "failover", "name_node-1", {})]),
    "copies_corrupt_replicas": ({}, {"mix": {"read": 1}}, test_hdfs_seeds.DAMAGE)}


def provoked(system: str, twin: str, seed: int) -> tuple[dict, float, list]:
    """(Config, duration in s, Actions) under which the bug shows soon."""
    if system == "paxos":
        return {"network": paxos.NETWORK, "nemesis": paxos.NEMESIS, **paxos.RESTLESS} | paxos.PROVOKED.get(twin, {}), 3, []
    if system == "multi_paxos":
        usual = {"network": multi_paxos.NEAR, "nemesis": multi_paxos.NEMESIS, **multi_paxos.QUICK}
        return usual | multi_paxos.PROVOKED.get(twin, {}), 2, []
    if system == "federated_learning":
        return federated_learning(twin), 6, []
    if system == "raft":
        return RAFT[twin], 10, []
    if system == "edge":
        return edge.rough(), 12, [(3000, "roll_out", "cloud-0", {})]
    if system == "map_reduce":
        return map_reduce(twin), 20, []
    if system == "two_phase_commit":
        return {**hunting.RESTLESS, "nemesis": hunting.nemesis(hunting.EVERYTHING), "participants": 3}, hunting.SHORT_S, []
    if system == "replicated_log":
        return logs.changed(logs.RESTLESS, logs.TWINS[twin]), 6, []
    if system == "replicated_store":
        design, more = STORE[twin]
        return rough(design, seed) | more, 1.6 if more is CALM else 0.8, []
    if twin in test_gfs.TWINS:
        return test_gfs.rough(seed), 0.11, []
    if twin in test_hashed.TWINS:
        changes = [(at, kind, target, {}) for at, kind, target in test_hashed.CHANGES]
        return test_hashed.rough(seed), 0.45, changes
    design, more, actions = HDFS[twin]
    return {**RESTLESS, "nemesis": nemesis(), **more, "design": {**RESTLESS_DESIGN, **design}}, 0.5, list(actions)


def document(system: str, twin: str, seed: int):
    """A Scenario with the bug."""
    if twin == "commits_entries_of_old_terms":
        return builtin()["raft-figure-8-broken"]
    config, duration_s, actions = provoked(system, twin, seed)
    return parse({
        "format": "distviz-scenario/1", "system": system, "config": config | {"faulty": twin}, "duration_s": duration_s, "seed": seed,
        "actions": [{"at_ns": round(at * MS), "kind": kind, "target": target, "params": params} for at, kind, target, params in actions]})


def first_broken(system: str, twin: str):
    """The first Scenario in which the bug breaks a promise."""
    for seed in range(1, 201):
        asked = document(system, twin, seed)
        playing = prepare(asked, keep=False)
        playing.rush(lambda playing=playing: bool(playing.breaches))
        if playing.breaches:
            return asked
    raise AssertionError(f"nobody saw that {twin}")


@pytest.mark.parametrize(("system", "twin"), [(key, twin) for key, facts in PROTOCOLS.items() for twin in facts.twins])
def test_the_chain_of_causes_holds_the_event_in_which_the_rule_was_broken(system, twin):
    asked = first_broken(system, twin)
    story = prepare(asked).story(lambda story: bool(story.breaches))
    causality, watched = Causality(story, asked.facts.times, asked.facts.story), {one.key: one.watch for one in asked.facts.properties}
    breach = story.breaches[0]
    reasons = causality.why_broken(breach, watched[breach["property"]])
    rule = causality.broken_rule(breach, watched[breach["property"]], asked.facts.twins, twin)
    assert rule.event in story.slips and rule.event in [reason.event for reason in reasons]
    assert rule.said[-1] == (asked.facts.twins[twin], {})
    assert reasons[-1].event == breach["event"] and len(reasons) <= MOST
    dry = {template for templates in SENTENCES.values() for template in templates}
    said = {template for reason in reasons for template, _values in reason.said}
    assert not dry & said, "each step is a sentence of the system's own"


@pytest.mark.parametrize("system", TOLD)
def test_a_system_has_words_for_each_of_its_messages_timers_and_actions(system):
    facts = TOLD[system]
    kinds = {*(message.__name__ for message in facts.messages), *facts.timers}
    actions = {spec.kind for spec in facts.actions}
    assert (kinds - set(facts.story), actions - set(facts.story) - set(USUAL)) == (set(), set())
    assert set(facts.story) - kinds - actions - {STARTS, STORED} == set(), "and for nothing else"


def test_figure_8_without_the_rule_is_explained_by_the_write_its_copy_and_its_commit():
    asked = builtin()["raft-figure-8-broken"]
    story = prepare(asked).story()
    causality = Causality(story, asked.facts.times, asked.facts.story)
    reasons = causality.explain(story.breaches[0]["event"], asked.facts.properties)
    told = [template.format(**values) for reason in reasons for template, values in reason.said]
    steps = ["server-0 puts x = 2 into its log for client-0, as entry 2 of term 2.", "server-2 takes entry 2 from server-0: x = 2.",
             "server-0 commits up to entry 2: with server-2, a majority has it.",
             "server-4 wins term 5 with the vote of server-2."]
    assert [step for step in told if step in steps] == steps


def test_a_payment_that_happened_twice_is_explained_by_the_calls_that_led_to_it():
    asked = builtin()["architecture-bug-to-find"]
    story = prepare(asked).story(lambda story: bool(story.breaches))
    breach = story.breaches[0]
    reasons = Causality(story, asked.facts.times, asked.facts.story).why_broken(breach, ("health",))
    told = [template.format(**values) for reason in reasons for template, values in reason.said]
    assert told[-1] == "payment has happened twice for request 202."
    assert [line.split(" asks ")[1] for line in told[:-1] if " asks " in line] == [
        "frontend-1 for checkout.", "orders-0 for place.", "payment-0 for charge once more: attempt 2."]
