"""Every beat of the consensus, commit and store scenarios holds for the state that the stage shows when paused at that beat."""

import pytest

from simulator.scenarios import play
from tests.builtin import builtin
from tests.systems.consensus.beat_claims import CLAIMS, State

pytestmark = pytest.mark.slow

ROWS = [(system, key) for system, scenarios in CLAIMS.items() for key in scenarios]


def false_beats(document, claims) -> list[str]:
    playing, false = play.prepare(document, keep=False), []
    for beat, claim in zip(document.story("en"), claims, strict=False):
        playing.live(beat["at_ns"] + 1)  # includes the actions at that instant
        if not claim(State(playing._simulation.cluster)):
            false.append(beat["text"])
    return false


def test_every_beat_but_the_last_has_a_claim():
    wanted = {key: len(document.story("en")) for key, document in builtin().items() if document.system in CLAIMS}
    assert {key for _system, key in ROWS} == set(wanted)
    assert [key for system, key in ROWS if wanted[key] - len(CLAIMS[system][key]) not in (0, 1)] == []


@pytest.mark.proof_rows("commit-throughput-collapses", "commit-three-protocols")
@pytest.mark.parametrize(("system", "key"), ROWS, ids=[key for _system, key in ROWS])
def test_beat_claim_holds_at_its_time(system, key):
    assert false_beats(builtin()[key], CLAIMS[system][key]) == []
