"""What every system keeps by being registered: a new one needs no line here.

The checks are those of `distviz check-system`, in simulator/conformance/.
What only built-in systems need is asked of those in tests/builtin.py, which says how a system becomes one.
"""

import json

import pytest
from pydantic import ValidationError

from simulator.engine.clock import MS, S
from simulator.engine.plain import plain
from simulator.conformance import check_system, declarations, documentation
from simulator.conformance.checks import CHECKS
from simulator.conformance.strict import strictly
from tests import builtin
from tests.systems.systems import ACTORS, ROUGH, SYSTEMS, configs, documents, roles, start, subject

pytestmark = pytest.mark.slow

every_system = pytest.mark.parametrize("key", SYSTEMS)
every_protocol = pytest.mark.parametrize("key", ACTORS)
every_builtin = pytest.mark.parametrize("key", builtin.systems())
every_builtin_protocol = pytest.mark.parametrize("key", [key for key in builtin.systems() if key in ACTORS])

CHECKED_WHOLE = {"architecture", "load_balancer", "paxos"} | (set(SYSTEMS) - set(builtin.systems()))
"""One built-in system of each kernel, and the custom ones. The others have a test for each check, here or in this folder."""


def digest(key, seed, stops=(), **config):
    """The digest of a run of a second that was stopped now and then."""
    run = start(SYSTEMS[key], seed, **config)
    for stop in (*stops, S):
        run.advance(stop)
        run.tables()
    return run.trace.digest()


def found(key, *checks):
    """The findings of these conformance checks. Here a warning counts too."""
    return [str(finding) for check in checks for finding in check(subject(key))]


@pytest.mark.proof
@pytest.mark.parametrize("key", [key if key in CHECKED_WHOLE else pytest.param(key, marks=pytest.mark.soak) for key in SYSTEMS])
def test_check_system_finds_nothing(key):
    """With the default scenario and few seeds. Other processes take seconds to start, so only Paxos is run in them."""
    names = [check.name for check in CHECKS if check.name != "hash-order" or key == "paxos"]
    report = check_system(key, {}, seeds=None if key not in builtin.systems() else 2, only=names)
    assert [str(finding) for finding in report.findings] == []
    assert key not in ACTORS or {check.name for check in report.checks if check.skipped} <= {"planted-bugs", "coverage"}


@pytest.mark.proof
@every_protocol
def test_the_source_is_pure_and_its_nodes_are_isolated(key):
    report = check_system(key, {}, only=["purity", "isolation"])
    assert [str(finding) for finding in report.findings] == []


# Determinism


@pytest.mark.proof_rows("two_phase_commit")
@every_system
def test_the_same_seed_gives_the_same_run_and_another_does_not(key):
    first = digest(key, 1)
    assert digest(key, 1) == first
    assert digest(key, 2) != first


@pytest.mark.proof_rows("two_phase_commit")
@every_protocol
def test_it_does_not_matter_how_a_run_is_sliced_whatever_breaks(key):
    stops = [n * S // 21 + 12_345 for n in range(20)]
    assert digest(key, 3, stops, nemesis=ROUGH) == digest(key, 3, nemesis=ROUGH)


# Messages, timers, handlers


@every_protocol
def test_every_message_has_a_handler_and_a_sentence(key):
    assert found(key, declarations.messages_have_handlers, documentation.message_docstrings) == []


@every_protocol
def test_every_handler_has_something_to_handle(key):
    assert found(key, declarations.handlers_are_called) == []


@every_protocol
def test_every_timer_has_a_handler(key):
    assert found(key, declarations.timers_have_handlers) == []


def rough_for(key, config):
    """No partitions among many nodes: healing one records all cut links again for each link, which takes 15 s for 100 nodes."""
    options = ACTORS[key].config.model_validate_json(json.dumps(config))
    if len(ACTORS[key].actors.cast(options)) <= 50:
        return ROUGH
    return ROUGH | {"faults": ["crash", "pause", "cut", "delay_link", "lose"]}


@pytest.mark.quick_rows("paxos-some")
@pytest.mark.parametrize("step", [pytest.param(4, id="some"), pytest.param(1, id="all", marks=pytest.mark.soak)])
@every_protocol
def test_nothing_is_changed_in_place_and_all_of_it_is_json(key, step):
    """In the rough, over the Configs of built-in scenarios. This sees fields; test_volatile_state.py checks slots."""
    for config in configs(key)[::step]:
        with strictly(ACTORS[key], roles(ACTORS[key])):
            run = start(ACTORS[key], 5, **config | {"nemesis": rough_for(key, config)})
            bodies = []
            for part in range(1, 11):
                run.advance(part * 100 * MS)
                bodies += [m for m in run.cluster.bodies if isinstance(m, tuple)]
                json.dumps([run.keyframe(), plain(tuple(run.cluster.telling.breaches.values()))], allow_nan=False)
                run.tables()
        assert all(isinstance(hash(m), int) for m in bodies), "messages cannot be changed"


@every_protocol
def test_durable_fields_are_fields(key):
    assert found(key, declarations.durable_fields_exist) == []


# What is said about it


@every_system
def test_every_option_has_title_unit_bounds_default_and_source(key):
    assert list(documentation.option_descriptions(SYSTEMS[key].config, subject(key).source)) == []


@every_system
def test_options_that_do_not_exist_are_refused(key):
    with pytest.raises(ValidationError):
        SYSTEMS[key].config.model_validate({"nonsense": 1})


@every_system
def test_a_system_says_what_it_is_and_what_it_leaves_out(key):
    assert found(key, documentation.title_and_summary) == []


@every_builtin
def test_a_built_in_system_names_its_sources_and_its_limits(key):
    assert found(key, documentation.model_description) == []


@every_builtin_protocol
def test_a_built_in_protocol_says_what_must_always_and_what_must_sometimes_be_so(key):
    assert found(key, documentation.both_kinds_of_property) == []


@every_protocol
def test_every_property_has_a_sentence_and_watches_something_that_exists(key):
    properties = ACTORS[key].actors.properties
    assert len({one.key for one in properties}) == len(properties), f"two properties of {key} have the same name"
    assert found(key, documentation.property_sentences, declarations.watched_fields_exist) == []


@every_protocol
def test_every_bad_twin_can_be_chosen_and_says_what_is_missing(key):
    assert found(key, declarations.planted_bugs_match, documentation.bug_sentences) == []


@every_builtin_protocol
def test_a_built_in_protocol_has_three_bugs_to_find(key):
    count = len(ACTORS[key].actors.twins)
    assert count >= 3, f"{key} has {count} of the 3 bugs to find that a built-in protocol has: add to `faulty` in its Config and to twins="


@every_protocol
def test_every_point_can_be_reached_by_name_and_every_action_has_a_title(key):
    assert found(key, declarations.points_are_reached, documentation.action_titles) == []


@every_protocol
def test_gauges_and_metrics_can_be_read_at_any_time(key):
    facts = ACTORS[key]
    run = start(facts, nemesis=ROUGH)
    for part in range(4):
        run.advance(part * S // 4)
        for title, _unit, measure in facts.reporting.gauges.values():
            assert title and isinstance(float(measure(run.cluster)), float)
        json.dumps(run.summary(), allow_nan=False)


@every_builtin
def test_a_built_in_system_has_six_scenarios(key):
    count = len(documents(key))
    assert count >= 6, f"{key} has {count} of the 6 scenarios that a built-in system has: add files simulator/scenarios/builtin/{key}/<name>.json"


@every_protocol
def test_the_hue_is_a_field_of_some_message(key):
    assert found(key, documentation.hue_fields) == []
