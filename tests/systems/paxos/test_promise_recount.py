"""The invariant "No broken promises" agrees with a recount from the messages that the acceptors sent."""

import pytest

from simulator.engine.chronicle import Chronicle
from simulator.scenarios.library import builtin
from simulator.scenarios.play import prepare
from simulator.studies.hunt.search import hunted
from tests.proof import seeds

pytestmark = pytest.mark.slow


def first_broken_promise(story: Chronicle) -> int | None:
    """The event in which an acceptor first answered an Accept although it had sent a Promise or a vote for a higher ballot."""
    highest: dict[str, tuple] = {}
    broken = []
    for message in story.messages():
        is_vote = message.kind == "Accepted" and story.event(message.cause).kind == "Accept"
        if is_vote or message.kind == "Promise":
            ballot = message.body["ballot"]["number"], message.body["ballot"]["node"]
            highest[message.src] = max(ballot, highest.get(message.src, ballot))
            if is_vote and ballot < highest[message.src]:
                broken.append(message.cause)
    return min(broken, key=story.at_ns, default=None)


@pytest.mark.parametrize("tried", seeds(3, 60))
@pytest.mark.parametrize("bug", ["none", "promise_is_not_persisted", "accepts_below_promise"])
def test_the_invariant_reports_the_first_broken_promise_of_each_seed(bug, tried):
    document = hunted(builtin()["paxos-duel"], {"faulty": bug})
    reported, recounted = {}, {}
    for seed in tried:
        story = prepare(document, seed).story()
        reported[seed] = next((row["event"] for row in story.breaches if row["property"] == "promise_kept"), None)
        recounted[seed] = first_broken_promise(story)
    assert reported == recounted
    assert bug != "accepts_below_promise" or any(recounted.values())
