"""Partition assignors: the assignments that follow from each one's rule, and the properties that each guarantees for any group."""

import random

import pytest

from simulator.systems.replicated_log.groups import assignors
from simulator.systems.replicated_log.groups.assignors import (
    CLASSIC,
    NEW,
    Subscription,
    cooperative_sticky,
    partitions_of,
    range_,
    round_robin,
    sticky,
    sticky_range,
    uniform,
)

pytestmark = pytest.mark.slow

EVERY = {f"classic {name}": rule for name, rule in CLASSIC.items()} | {f"new {name}": rule for name, rule in NEW.items()}
EVEN = {"round_robin": round_robin, "sticky": sticky, "uniform": uniform}
STICKY = {"sticky": sticky, "uniform": uniform, "sticky_range": sticky_range}


def taken(before, after) -> int:
    """The number of partitions revoked from members that remain in the group. Each one interrupts a consumer."""
    return sum(len(set(share) - set(after[member])) for member, share in before.items() if member in after)


def group(count, topics, before=None, first=1):
    """Members c1, c2, ... subscribed to all topics; each owns its partitions from `before`."""
    names = [f"c{number}" for number in range(first, count + first)]
    return {name: Subscription(tuple(topics), (before or {}).get(name, ())) for name in names}


def short(assignment):
    """ "a-0", "b-2" -> "a0 b2"."""
    return {member: " ".join(partition.replace("-", "") for partition in share) for member, share in assignment.items()}


def sizes(assignment):
    return [len(share) for share in assignment.values()]


def test_range_assigns_per_topic_and_favours_first_members():
    assert short(range_(group(2, two := {"t0": 3, "t1": 3}), two)) == {"c1": "t00 t01 t10 t11", "c2": "t02 t12"}
    assert short(range_(group(3, {"a": 7}), {"a": 7})) == {"c1": "a0 a1 a2", "c2": "a3 a4", "c3": "a5 a6"}
    assert sizes(range_(group(3, three := {"a": 4, "b": 4, "d": 4}), three)) == [6, 3, 3]
    assert sizes(range_(group(4, wide := {"a": 6, "b": 6}), wide)) == [4, 4, 2, 2]


@pytest.mark.parametrize("rule", [round_robin, sticky])
def test_initial_assignment_is_round_robin(rule):
    assert short(rule(group(2, two := {"t0": 3, "t1": 3}), two)) == {"c1": "t00 t02 t11", "c2": "t01 t10 t12"}
    assert short(rule(group(3, {"a": 7}), {"a": 7})) == {"c1": "a0 a3 a6", "c2": "a1 a4", "c3": "a2 a5"}
    assert sizes(rule(group(3, three := {"a": 4, "b": 4, "d": 4}), three)) == [4, 4, 4]
    assert short(rule(group(4, wide := {"a": 6, "b": 6}), wide)) == {"c1": "a0 a4 b2", "c2": "a1 a5 b3", "c3": "a2 b0 b4", "c4": "a3 b1 b5"}


THREE, TWO = {"a": 4, "b": 4, "d": 4}, {"a": 6, "b": 6}


@pytest.mark.parametrize(
    ("topics", "count", "rule", "joins", "leaves"),
    [
        (THREE, 3, range_, 9, None),
        (THREE, 3, round_robin, 9, None),
        (THREE, 3, sticky, 3, None),
        (TWO, 4, range_, 6, 6),
        (TWO, 4, round_robin, 8, 6),
        (TWO, 4, sticky, 2, 0),
        (TWO, 4, uniform, 2, 0),
    ],
)
def test_partitions_revoked_on_membership_change(topics, count, rule, joins, leaves):
    before = rule(group(count, topics), topics)
    assert taken(before, rule(group(count + 1, topics, before), topics)) == joins
    if leaves is not None:
        assert taken(before, rule(group(count - 1, topics, before, first=2), topics)) == leaves


# Properties of random groups


def anybody(dice, alike=False):
    """Random members and topics. Members subscribe to all topics if `alike`, otherwise each to a random subset."""
    topics = {f"t{number}": dice.randint(1, 9) for number in range(dice.randint(1, 4))}
    names = [f"c{number}" for number in range(dice.randint(1, 7))]
    share = 1 if alike else 0.7
    return {name: Subscription(tuple(topic for topic in topics if dice.random() < share)) for name in names}, topics


def holding(members, before, generation=1):
    return {name: member._replace(owned=before.get(name, ()), generation=generation) for name, member in members.items()}


@pytest.mark.parametrize("name", EVERY)
def test_each_subscribed_partition_is_assigned_to_one_subscriber(name):
    dice = random.Random(name)
    for _ in range(300):
        members, topics = anybody(dice)
        assignment = EVERY[name](members, topics)
        given = sorted(partition for share in assignment.values() for partition in share)
        wanted = {topic for member in members.values() for topic in member.topics}
        assert given == sorted(partition for topic in wanted for partition in partitions_of(topic, topics[topic]))
        assert list(assignment) == sorted(members)
        for member, share in assignment.items():
            assert {partition.rpartition("-")[0] for partition in share} <= set(members[member].topics)


@pytest.mark.parametrize("name", EVEN)
def test_assignment_is_balanced_for_identical_subscriptions(name):
    dice = random.Random(name)
    for _ in range(300):
        members, topics = anybody(dice, alike=True)
        before = EVEN[name](members, topics)
        gone = dict(list(members.items())[dice.randint(0, len(members) - 1) :])
        for now in (members, gone, gone | {"x1": Subscription(tuple(topics)), "x2": Subscription(tuple(topics))}):
            assignment = EVEN[name](holding(now, before), topics)
            assert max(sizes(assignment)) - min(sizes(assignment)) <= 1


@pytest.mark.parametrize("name", STICKY)
def test_unchanged_group_keeps_assignment(name):
    dice = random.Random(name)
    for _ in range(300):
        members, topics = anybody(dice)
        before = STICKY[name](members, topics)
        after = STICKY[name](holding(members, before), topics)
        assert {member: set(share) for member, share in after.items()} == {member: set(share) for member, share in before.items()}


@pytest.mark.parametrize("rule", [sticky, uniform])
def test_sticky_assignment_minimizes_revocations(rule):
    """Lower bound: a member with more than an even share must revoke the surplus, except that one member per larger share keeps one extra
    partition.
    """
    dice = random.Random(7)
    for _ in range(500):
        members, topics = anybody(dice, alike=True)
        before = rule(members, topics)
        now = {name: member for name, member in members.items() if dice.random() < 0.7}
        now |= {f"x{number}": Subscription(tuple(topics)) for number in range(dice.randint(0 if now else 1, 3))}
        least, over = divmod(sum(topics.values()), len(now))
        surplus = sorted((len(before[name]) - least for name in now if name in before and len(before[name]) > least), reverse=True)
        fewest = sum(surplus) - min(over, len(surplus))
        assert taken(before, rule(holding(now, before), topics)) == fewest


def test_different_subscriptions_are_balanced_as_far_as_possible():
    topics = {"a": 2, "b": 4}
    members = {"c1": Subscription(("a",)), "c2": Subscription(("a", "b")), "c3": Subscription(("b",), tuple(partitions_of("b", 4)))}
    assert sizes(sticky(members, topics)) == [2, 2, 2]
    members["c2"] = Subscription(("a", "b"), ("a-0", "a-1"))
    assert sizes(sticky(members, topics)) == [2, 2, 2], "c3 passes one of b to c2, which passes one of a on to c1"


def test_cooperative_assignor_revokes_before_reassigning():
    topics = {"a": 6}
    before = sticky(group(2, topics), topics)
    first = cooperative_sticky(group(3, topics, before), topics)
    assert sizes(first) == [2, 2, 0]
    second = cooperative_sticky(group(3, topics, first), topics)
    assert sizes(second) == [2, 2, 2]
    assert taken(first, second) == 0


def test_stale_generation_claims_are_ignored():
    topics = {"a": 2}
    late = {"c1": Subscription(("a",), ("a-0", "a-1"), generation=3), "c2": Subscription(("a",), ("a-1",), generation=4)}
    assert assignors.kept(late, topics) == {"c1": [], "c2": ["a-1"]}
    both = {"c1": Subscription(("a",), ("a-1",), generation=4), "c2": Subscription(("a",), ("a-1",), generation=4)}
    assert assignors.kept(both, topics) == {"c1": [], "c2": []}
