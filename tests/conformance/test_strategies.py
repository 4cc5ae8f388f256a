"""The checks of a strategy catch planted mistakes, and are silent on the manual's example and on the built-in strategies."""

import pytest

from simulator.conformance import check_strategy, watchdog
from simulator.conformance.source_rules import STRATEGY_ADVICE, impure_code
from simulator.conformance.sources import Source
from simulator.conformance.strategies import check_picks, check_texts
from simulator.parts.balancing.strategies import strategies
from tests.conformance.lease_lock import MARK, changed
from tests.own_folder import example

pytestmark = pytest.mark.slow

NAME = "shortest_expected_delay"
DECORATOR = {'ip_vs_sed",\n': f'ip_vs_sed",  {MARK}\n'}
MISTAKES = {
    "random": (
        "purity",
        "uniform(key",
        {"from typing": "import random\nfrom typing", "return best": "return random.choice(servers)  # here"},
    ),
    "position": ("picks", "pick returned 0 when the eligible servers were 1, 3, 4", DECORATOR | {"return best": "return 0"}),
    "one server": ("picks", "IndexError", {"return best": "return servers[1]  # here"}),
    "loop": ("picks", "pick did not return", {"return best": "while count == 1: pass  # here\n    return best"}),
    "global": (
        "picks",
        "different picks",
        DECORATOR | {"class Short": "TURN = [0]\nclass Short", "return best": "TURN[0] += 1\n    return servers[TURN[0] // 7 % count]"},
    ),
    "params": ("picks", "17 numbers", {'ip_vs_sed",\n': 'ip_vs_sed", params=lambda config: [0] * 17,  # here\n'}),
    "python": ("compilation", "Numba cannot compile", {"return best": "return best if hasattr(open, 'x') else best  # here"}),
    "array": ("compilation", "creates a list or an array", DECORATOR | {"return best": "return servers[in_flight[servers].argmin()]"}),
    "title": ("documentation", "no title", DECORATOR | {'N_("Shortest expected delay")': '""'}),
}


@pytest.mark.proof
def test_the_manuals_example_has_no_finding(own):
    own.save(f"{NAME}.py", example("add-a-strategy.md"))
    assert [check.status for check in check_strategy(NAME).checks] == ["passed"] * 4


@pytest.mark.proof_rows("loop", "python", "array", "title")
@pytest.mark.parametrize("mistake", MISTAKES)
def test_a_mistake_is_found_at_its_line(own, monkeypatch, mistake):
    monkeypatch.setattr(watchdog, "LIMIT_S", 0.5)
    check, words, changes = MISTAKES[mistake]
    source = changed(changes, example("add-a-strategy.md"))
    own.save(f"{NAME}.py", source)
    ((name, finding),) = [(result.name, finding) for result in check_strategy(NAME).checks for finding in result.findings]
    assert name == check and words in str(finding)
    assert finding.location.text.endswith(MARK)


@pytest.mark.proof
def test_the_built_in_strategies_have_no_finding():
    """Other tests compile them."""
    for strategy in strategies().values():
        source = Source.of_module(strategy.pick, strategy.pick.__module__)
        findings = [*impure_code(source, STRATEGY_ADVICE), *check_picks(strategy, source), *check_texts(strategy, source)]
        assert list(map(str, findings)) == []
