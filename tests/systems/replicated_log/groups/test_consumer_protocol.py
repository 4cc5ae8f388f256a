"""The new consumer protocol at the group coordinator: partitions are revoked before they are reassigned."""

import random

import pytest

from simulator.engine.clock import S
from simulator.systems.replicated_log.groups import consumer_protocol as consumer
from simulator.systems.replicated_log.groups import messages as api
from simulator.systems.replicated_log.groups.consumer_protocol import EMPTY, RECONCILING, STABLE, ConsumerGroup
from simulator.systems.replicated_log.groups.coordination import Settings

SETTINGS = Settings(first_wait_ns=3 * S, session_ns=45 * S, assignor="uniform")


class Member:
    """A member as its coordinator sees it: its owned and its assigned partitions."""

    def __init__(self, talk, name):
        self.talk, self.name, self.epoch, self.owned, self.wanted = talk, name, api.JOINING, (), ()

    def beat(self, at=0.0, lost=False, epoch=None):
        """Sends a heartbeat and handles the response, unless it is `lost`."""
        self.talk.number += 1
        epoch = self.epoch if epoch is None else epoch
        message = api.ConsumerGroupHeartbeat("g", self.name, self.talk.number, epoch, ("t",), self.owned, 300 * S)
        outcome = consumer.heartbeat(self.talk.group, message, self.name, round(at * S), self.talk.topics, SETTINGS, self.talk.too_early)
        self.talk.group = outcome.group
        if lost or not outcome.responses:
            return ""
        ((_node, answer),) = outcome.responses
        if answer.error:
            self.epoch, self.owned, self.wanted = api.JOINING, (), ()
        else:
            self.epoch, self.wanted = answer.epoch, answer.partitions
            self.owned = tuple(dict.fromkeys(self.owned + answer.partitions))
        return answer.error

    def poll(self):
        """Releases revoked partitions between two batches."""
        self.owned = self.wanted


class Talk:
    """A coordinator and its members."""

    def __init__(self, names="", partitions=6):
        self.group, self.number, self.topics, self.too_early = ConsumerGroup(), 0, {"t": partitions}, lambda: False
        self.members = {name: Member(self, name) for name in names}

    def settle(self, at=0.0):
        for _ in range(4):
            for member in self.members.values():
                member.beat(at)
                member.poll()
        assert self.group.phase == STABLE

    def expire(self, at):
        self.group = consumer.expired(self.group, round(at * S), SETTINGS).group

    def join(self, name):
        return self.members.setdefault(name, Member(self, name))


def test_first_member_gets_all_partitions_at_once():
    talk = Talk("a")
    assert talk.group.phase == EMPTY
    assert talk.members["a"].beat() == ""
    assert len(talk.members["a"].owned) == 6 and talk.group.phase == STABLE


def test_partition_is_reassigned_only_after_revocation_is_acknowledged():
    talk = Talk("ab")
    talk.settle()
    a, b, c = talk.members["a"], talk.members["b"], talk.join("c")
    c.beat()
    assert c.owned == () and c.epoch == talk.group.epoch and talk.group.phase == RECONCILING
    old = a.epoch
    a.beat()
    assert len(a.wanted) == 2 and len(a.owned) == 3 and a.epoch == old, "it stays in its old epoch as long as it holds too much"
    c.beat()
    assert c.owned == ()
    a.poll()
    a.beat()
    assert a.epoch == talk.group.epoch
    c.beat()
    assert len(c.owned) == 1, "what a gave up it has, what b holds it has not"
    b.beat()
    b.poll()
    b.beat()
    c.beat()
    assert [len(member.owned) for member in (a, b, c)] == [2, 2, 2] and talk.group.phase == STABLE


def test_join_does_not_reshuffle_existing_members():
    talk = Talk("abc")
    talk.settle()
    before = {name: member.owned for name, member in talk.members.items()}
    talk.join("d")
    talk.settle()
    assert all(
        set(member.owned) < set(before[name]) or member.owned == before[name] for name, member in talk.members.items() if name in before
    )


def test_member_is_removed_on_leave_or_45_s_session_timeout():
    talk = Talk("abc")
    talk.settle()
    talk.members.pop("c").beat(epoch=api.LEAVING)
    talk.settle(at=10)
    assert [len(member.owned) for member in talk.members.values()] == [3, 3]
    talk.members["a"].beat(30)
    talk.expire(54.9)
    assert len(talk.group.members) == 2
    talk.expire(55)
    assert list(talk.group.members) == ["a"] and consumer.due_ns(talk.group, SETTINGS) == 75 * S
    assert talk.members["b"].beat(56) == api.UNKNOWN_MEMBER_ID and talk.members["b"].owned == ()


def test_member_is_removed_if_revocation_times_out():
    talk = Talk("a")
    talk.settle()
    talk.join("b").beat(10)
    talk.members["a"].beat(10)
    for second in range(15, 310, 5):
        talk.members["a"].beat(second)
        talk.members["b"].beat(second)
        talk.expire(second)
    assert talk.members["b"].owned == () and "a" in talk.group.members
    talk.expire(310)
    talk.members["b"].beat(311)
    assert len(talk.members["b"].owned) == 6


def test_new_partitions_trigger_rebalance():
    talk = Talk("ab", partitions=4)
    talk.settle()
    talk.topics = {"t": 6}
    talk.settle()
    assert [len(member.owned) for member in talk.members.values()] == [3, 3]


def test_member_with_future_epoch_or_unowned_partitions_is_fenced():
    talk = Talk("ab")
    talk.settle()
    a = talk.members["a"]
    assert a.beat(epoch=a.epoch + 1) == api.FENCED_MEMBER_EPOCH
    assert a.beat() == "" and len(a.owned) == 3, "it comes anew and gets its partitions back"
    a.owned = ("t-5",)
    assert a.beat(epoch=a.epoch - 1) == api.FENCED_MEMBER_EPOCH


def owned_twice(talk):
    """Whether any partition is owned by two members that the coordinator knows."""
    held = [partition for name, member in talk.members.items() if name in talk.group.members for partition in member.owned]
    return len(held) != len(set(held))


def wander(seed, too_early=lambda: False):
    """Members join, leave, crash, poll and lose responses at random. Asserts that the group converges, and returns whether a partition
    ever had two owners.
    """
    dice, talk = random.Random(seed), Talk("abc", partitions=random.Random(seed).randint(1, 9))
    talk.too_early, twice, at = too_early, False, 0.0
    for _ in range(150):
        at += dice.expovariate(0.5)
        talk.expire(at)
        member = talk.members[dice.choice(list(talk.members))]
        deed = dice.choices(("beat", "lost", "poll", "join", "crash", "leave"), (12, 2, 8, 1, 0.5, 0.5))[0]
        if deed in ("beat", "lost"):
            member.beat(at, lost=deed == "lost")
        elif deed == "poll":
            member.poll()
        elif deed == "join":
            talk.join(f"m{talk.number}").beat(at)
        elif len(talk.members) > 1:
            del talk.members[member.name]
            if deed == "leave":
                member.beat(at, epoch=api.LEAVING)
        twice = twice or owned_twice(talk)
    talk.expire(at + 44)
    for _ in range(3):
        for member in talk.members.values():
            member.beat(at + 44)
            member.poll()
    talk.expire(at + 46)
    talk.settle(at + 47)
    assert sorted(partition for member in talk.members.values() for partition in member.owned) == sorted(
        f"t-{number}" for number in range(talk.topics["t"])
    )
    return twice


@pytest.mark.proof
def test_partition_never_has_two_owners_under_random_churn():
    assert not any(wander(seed) for seed in range(60))


def test_skipping_revocation_ack_gives_partition_two_owners():
    assert sum(wander(seed, too_early=lambda: True) for seed in range(20)) > 10


@pytest.mark.parametrize("count", [2, 5, 9])
def test_coordinator_failover_keeps_assignments(count):
    talk = Talk("abcdefghi"[:count])
    talk.settle()
    before = {name: member.owned for name, member in talk.members.items()}
    talk.group = consumer.loaded(talk.group, 100 * S)
    talk.expire(144)
    talk.settle(144)
    assert before == {name: member.owned for name, member in talk.members.items()}
