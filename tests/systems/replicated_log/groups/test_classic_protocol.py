"""The classic rebalance protocol at the group coordinator: barriers and timeouts."""

from simulator.engine.clock import S
from simulator.systems.replicated_log.groups import classic_protocol as classic
from simulator.systems.replicated_log.groups import messages as api
from simulator.systems.replicated_log.groups.assignors import Subscription
from simulator.systems.replicated_log.groups.classic_protocol import COMPLETING, EMPTY, PREPARING, STABLE, ClassicGroup
from simulator.systems.replicated_log.groups.coordination import Settings

SETTINGS = Settings(first_wait_ns=3 * S, session_ns=45 * S, assignor="uniform")
ASSIGNMENT = (("a", ("t-0",)), ("b", ("t-1",)), ("c", ("t-2",)))


class Talk:
    """Sends requests to a coordinator. `heard` holds each member's unread responses."""

    def __init__(self):
        self.group, self.number, self.heard = ClassicGroup(), 0, {}

    def take(self, outcome):
        self.group = outcome.group
        for node, message in outcome.responses:
            self.heard.setdefault(node, []).append(message)
        return outcome

    def join(self, member, at, generation=-1, poll_limit=300, owned=()):
        self.number += 1
        message = api.JoinGroup("g", member, self.number, Subscription(("t",), owned, generation), 45 * S, poll_limit * S)
        return self.take(classic.join(self.group, message, member, round(at * S), SETTINGS))

    def sync(self, member, at, assignment=()):
        self.number += 1
        message = api.SyncGroup("g", member, self.number, self.group.generation, assignment)
        return self.take(classic.sync(self.group, message, member, round(at * S)))

    def beat(self, member, at, generation=None):
        message = api.Heartbeat("g", member, 0, self.group.generation if generation is None else generation)
        self.take(classic.heartbeat(self.group, message, member, round(at * S)))
        return self.heard[member].pop().error

    def wait(self, until):
        """Fires each timeout that is due by `until` at its due time, and returns those times in s."""
        times = []
        while (due := classic.due_ns(self.group)) is not None and due <= until * S:
            self.take(classic.expired(self.group, due, SETTINGS))
            times.append(due / S)
        return times

    def responses(self, member):
        return self.heard.pop(member, [])


def stable(*members):
    """A stable group in which all members have their assignments, at 10 s."""
    talk = Talk()
    for member in members:
        talk.join(member, 0)
    talk.wait(9)
    for member in reversed(members):
        talk.sync(member, 10, ASSIGNMENT)
    talk.heard = {}
    assert talk.group.phase == STABLE
    return talk


def test_initial_rebalance_delay_is_3_s():
    talk = Talk()
    talk.join("a", 0)
    assert talk.group.phase == PREPARING
    assert talk.wait(2.9) == [] and not talk.heard
    assert talk.wait(10) == [3]
    (answer,) = talk.responses("a")
    assert (answer.error, answer.generation, answer.leader) == ("", 1, "a")
    assert [member for member, _subscription in answer.members] == ["a"]


def test_initial_rebalance_delay_extends_while_members_join():
    talk = Talk()
    talk.join("a", 0)
    talk.join("b", 1)
    assert talk.wait(3) == [3] and talk.group.phase == PREPARING
    talk.join("c", 5)
    assert talk.wait(60) == [6, 9, 9 + 45], "after 54 s nobody has been heard of"
    (to_leader,), (to_other,) = talk.responses("a"), talk.responses("c")
    assert len(to_leader.members) == 3 and to_other.members == (), "only the leader has to know who wants what"


def test_initial_delay_is_capped_by_poll_limit():
    talk, times = Talk(), []
    for second in range(10):
        times += talk.wait(second)
        talk.join(f"m{second}", second, poll_limit=10)
    assert times + talk.wait(11) == [3, 6, 9, 10]


def test_members_get_assignments_after_leader_syncs():
    talk = Talk()
    for member in "abc":
        talk.join(member, 0)
    talk.wait(9)
    talk.heard = {}
    talk.sync("b", 9.1)
    assert talk.group.phase == COMPLETING and not talk.heard
    assert talk.sync("a", 9.2, ASSIGNMENT).stored, "it must be replicated before anybody hears it"
    assert [answer.partitions for answer in talk.responses("a") + talk.responses("b")] == [("t-0",), ("t-1",)]
    talk.sync("c", 9.3)
    assert talk.responses("c")[0].partitions == ("t-2",)


def test_new_member_triggers_rebalance_and_waits_for_all_to_rejoin():
    talk = stable("a", "b")
    talk.join("c", 12)
    assert talk.group.phase == PREPARING and not talk.heard
    assert talk.beat("a", 13) == api.REBALANCE_IN_PROGRESS
    talk.join("a", 13, generation=1)
    assert not any(talk.heard.values()), "b is still at work"
    talk.join("b", 200, generation=1)
    assert {answer.generation for member in "abc" for answer in talk.responses(member)} == {2}


def test_rebalance_waits_for_live_member_up_to_max_poll_interval():
    talk = stable("a", "b")
    talk.join("c", 12)
    talk.join("a", 13, generation=1)
    for second in range(13, 320, 3):
        talk.wait(second)
        if "b" in talk.group.members:
            talk.beat("b", second)
    assert talk.responses("a")[0].generation == 2 and list(talk.group.members) == ["a", "c"]
    assert talk.group.members["c"].heard_ns == 312 * S
    assert talk.beat("b", 320) == api.UNKNOWN_MEMBER_ID


def test_silent_member_session_expires_even_during_rebalance():
    talk = stable("a", "b")
    talk.beat("a", 50)
    assert talk.wait(56) == [10 + 45]
    assert talk.group.phase == PREPARING and list(talk.group.members) == ["a"]
    talk = stable("a", "b")
    talk.join("b2", 12)  # b has crashed and rejoins with a new member ID
    talk.join("a", 13, generation=1)
    assert talk.wait(54) == [] and talk.wait(55) == [55]
    assert talk.responses("b2")[0].generation == 2


def test_rebalance_skips_departed_member():
    talk = stable("a", "b")
    talk.take(classic.leave(talk.group, api.LeaveGroup("g", "b"), 20 * S))
    assert talk.beat("a", 21) == api.REBALANCE_IN_PROGRESS
    talk.join("a", 21, generation=1)
    assert talk.responses("a")[0].generation == 2
    talk.take(classic.leave(talk.group, api.LeaveGroup("g", "a"), 22 * S))
    assert talk.group == ClassicGroup(EMPTY, 3) and classic.due_ns(talk.group) is None


def test_members_of_an_old_generation_are_refused():
    talk = stable("a", "b")
    assert talk.beat("a", 11, generation=0) == api.ILLEGAL_GENERATION
    assert talk.beat("z", 11) == api.UNKNOWN_MEMBER_ID
    talk.join("z", 11, generation=1)
    assert talk.responses("z")[0].error == api.UNKNOWN_MEMBER_ID and talk.group.phase == STABLE


def test_late_or_duplicate_join_changes_nothing():
    talk = stable("a", "b")
    late = api.JoinGroup("g", "b", 1, Subscription(("t",)), 45 * S, 300 * S)
    assert classic.join(talk.group, late, "b", 11 * S, SETTINGS).group == talk.group
    lost = api.JoinGroup("g", "b", 99, Subscription(("t",)), 45 * S, 300 * S)
    talk.take(classic.join(talk.group, lost, "b", 11 * S, SETTINGS))
    assert talk.responses("b")[0].generation == 1 and talk.group.phase == STABLE, "whose answer was lost gets it again"


def test_a_leader_that_dies_before_it_assigned_anything_is_replaced():
    talk = Talk()
    talk.join("a", 0)
    talk.join("b", 0)
    talk.wait(6)
    talk.sync("b", 7)
    talk.heard = {}
    assert talk.wait(51) == [6 + 45]
    assert talk.responses("b")[0].error == api.REBALANCE_IN_PROGRESS
    talk.join("b", 52, generation=1)
    assert talk.responses("b")[0].leader == "b"


def test_coordinator_failover_resets_session_timeouts():
    talk = stable("a", "b")
    talk.group = classic.loaded(talk.group, 100 * S)
    assert classic.due_ns(talk.group) == 145 * S
    assert talk.beat("a", 101) == ""
