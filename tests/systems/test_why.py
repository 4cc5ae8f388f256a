"""For every planted bug of every protocol, "Why?" leads from the violation back to the event in which the bug took effect."""

import pytest

from simulator.engine.causality import MOST, SENTENCES, Causality
from simulator.engine.system import registered
from simulator.engine.tracing.narration import DEFAULT_LINES, STARTS, STORED
from simulator.scenarios.library import builtin
from simulator.scenarios.play import prepare
from tests.systems.planted_bugs import setups
from tests.systems.witnesses import stored

pytestmark = pytest.mark.slow

TOLD = {key: facts for key, facts in registered().items() if facts.kernel == "actors"}
EXPLAINED = [
    pytest.param(setup.system, setup, id=setup.name) for setup in setups().values() if not setup.variant and not TOLD[setup.system].compiled
]


@pytest.mark.parametrize(("system", "setup"), EXPLAINED)
def test_causal_chain_contains_event_where_bug_took_effect(system, setup):
    twin, seed = setup.bug, stored()[setup.name]["seed"]
    asked = setup.scenario(twin, seed)
    story = prepare(asked, seed).story(lambda story: bool(story.breaches))
    causality = Causality(story, asked.facts.display.times, asked.facts.display.story)
    watched = {check.key: check.watch for check in asked.facts.actors.properties}
    breach = story.breaches[0]
    reasons = causality.why_broken(breach, watched[breach["property"]])
    rule = causality.broken_rule(breach, watched[breach["property"]], asked.facts.actors.twins, twin)
    assert rule.event in story.slips and rule.event in [reason.event for reason in reasons]
    assert rule.said[-1] == (asked.facts.actors.twins[twin], {})
    assert reasons[-1].event == breach["event"] and len(reasons) <= MOST
    dry = {template for templates in SENTENCES.values() for template in templates}
    said = {template for reason in reasons for template, _values in reason.said}
    assert not dry & said, "each step is a sentence of the system's own"


@pytest.mark.parametrize("system", TOLD)
def test_every_message_timer_and_action_has_narration(system):
    facts = TOLD[system]
    kinds = {*(message.__name__ for message in facts.actors.messages), *facts.actors.timers}
    actions = {spec.kind for spec in facts.actions}
    assert (kinds - set(facts.display.story), actions - set(facts.display.story) - set(DEFAULT_LINES)) == (set(), set())
    assert set(facts.display.story) - kinds - actions - {STARTS, STORED} == set(), "and for nothing else"


def test_figure_8_violation_is_explained_by_write_replication_and_commit():
    asked = builtin()["raft-figure-8-broken"]
    story = prepare(asked).story()
    causality = Causality(story, asked.facts.display.times, asked.facts.display.story)
    reasons = causality.explain(story.breaches[0]["event"], asked.facts.actors.properties)
    told = [template.format(**values) for reason in reasons for template, values in reason.said]
    steps = [
        "server-0 appends x = 2 from client-0 to its log as entry 2 in term 2.",
        "server-2 appends entry 2 from server-0: x = 2.",
        "server-0 commits up to entry 2: the acknowledgement from server-2 completes a majority.",
        "server-4 wins the election for term 5 with the vote from server-2.",
    ]
    assert [step for step in told if step in steps] == steps


@pytest.mark.proof
def test_duplicate_payment_is_explained_by_its_call_chain():
    asked = builtin()["architecture-bug-to-find"]
    story = prepare(asked).story(lambda story: bool(story.breaches))
    breach = story.breaches[0]
    reasons = Causality(story, asked.facts.display.times, asked.facts.display.story).why_broken(breach, ("health",))
    told = [template.format(**values) for reason in reasons for template, values in reason.said]
    assert told[-1] == "The side effect payment happened twice for request 202."
    assert [line.split(" ", 1)[1] for line in told[:-1] if " calls " in line or " retries " in line] == [
        "calls checkout on frontend-1.",
        "calls place on orders-0.",
        "retries charge on payment-0 (attempt 2).",
    ]
