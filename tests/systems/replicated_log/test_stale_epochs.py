"""Brokers that act on outdated metadata. Each case is the minimal fault schedule of a hunt that once found a violation."""

from simulator.scenarios.document import with_config
from simulator.scenarios.library import builtin
from simulator.scenarios.play import prepare
from simulator.studies.hunt.minimization import rewritten
from tests.systems.planted_bugs import setups


def violations(document, seed, faults):
    actions = [{"at_ns": at_ns, "kind": kind, "target": target, "params": dict(*params)} for at_ns, kind, target, *params in faults]
    playing = prepare(rewritten(with_config(document, {"faulty": "none"}), actions), seed, keep=False)
    playing.rush()
    assert playing.refused == []
    return list(playing.breaches)


def quick_failovers():
    return next(setup for setup in setups().values() if (setup.bug, setup.variant) == ("late_writes_taken", "")).scenario("none", 1)


def test_a_leader_does_not_serve_a_follower_from_an_offset_that_it_has_rejected():
    assert (
        violations(
            builtin()["log-late-write"],
            3_008_005,
            [
                (1_990_868, "pause", "controller-0"),
                (234_386_503, "crash", "broker-0"),
                (234_396_503, "restart", "broker-0"),
                (2_003_625_272, "delay_link", "controller-2->controller-1", {"ms": 1990.0}),
                (3_688_355_939, "delay_link", "controller-2->controller-1", {"ms": 0.0}),
                (4_001_650_589, "resume", "controller-0"),
                (5_382_512_692, "crash", "controller-1"),
                (5_382_522_692, "restart", "controller-1"),
                (16_414_066_998, "pause", "controller-0"),
            ],
        )
        == []
    )


def test_an_epoch_without_records_does_not_make_a_follower_truncate_committed_ones():
    """Broker 1 learns late that it led epoch 2, then fetches a record of epoch 1, and leads again."""
    assert (
        violations(
            quick_failovers(),
            5_610_071,
            [
                (13_490_202, "pause", "broker-1"),
                (185_139_414, "pause", "controller-1"),
                (721_792_537, "delay_link", "broker-0->controller-0", {"ms": 66.5}),
                (1_198_504_844, "resume", "broker-1"),
                (1_356_118_511, "pause", "broker-1"),
                (2_629_227_137, "resume", "broker-1"),
            ],
        )
        == []
    )


def test_a_leader_that_is_deposed_before_it_starts_need_not_have_its_successors_records():
    assert (
        violations(
            quick_failovers(),
            5_610_157,
            [
                (322_002_599, "pause", "broker-0"),
                (3_150_271_606, "resume", "broker-0"),
                (3_729_446_322, "pause", "broker-0"),
                (4_120_683_253, "pause", "controller-2"),
                (4_800_000_000, "resume", "broker-0"),
            ],
        )
        == []
    )


def test_a_deposed_leader_may_append_to_an_ended_transaction_while_its_successor_is_paused():
    assert (
        violations(
            quick_failovers(),
            6_091_070,
            [
                (5_169_659, "delay_link", "broker-0->broker-1", {"ms": 68.2}),
                (85_768_918, "partition", "", {"groups": "broker-0|controller-0,controller-1,controller-2,broker-1,broker-2"}),
                (212_000_640, "delay_link", "controller-0->controller-2", {"ms": 15.4}),
                (407_976_743, "pause", "controller-1"),
                (942_383_048, "delay_link", "broker-2->broker-1", {"ms": 22.5}),
                (1_039_176_768, "resume", "controller-1"),
                (1_215_046_731, "mend", "broker-0->controller-0"),
                (1_215_046_731, "mend", "controller-0->broker-0"),
                (1_215_046_731, "mend", "broker-0->broker-1"),
                (1_215_046_731, "mend", "broker-1->broker-0"),
                (1_215_046_731, "mend", "broker-0->broker-2"),
                (1_215_046_731, "mend", "broker-2->broker-0"),
                (1_215_046_731, "pause", "broker-1"),
                (1_344_493_581, "pause", "controller-0"),
                (1_432_334_971, "resume", "controller-0"),
                (1_432_334_971, "partition", "", {"groups": "controller-1|controller-0,controller-2,broker-0,broker-1,broker-2"}),
                (2_052_427_665, "resume", "broker-1"),
                (2_052_427_665, "pause", "broker-1"),
                (2_835_422_024, "resume", "broker-1"),
                (3_202_736_840, "pause", "broker-2"),
            ],
        )
        == []
    )


def test_a_producer_ignores_a_coordinators_response_to_an_earlier_request():
    """Broker 1 resumes, and confirms that a partition was added to a transaction that ended seconds ago."""
    assert (
        violations(
            quick_failovers(),
            6_090_094,
            [
                (45_991_281, "pause", "broker-1"),
                (485_974_040, "resume", "broker-1"),
                (486_498_409, "pause", "broker-0"),
                (1_200_783_018, "resume", "broker-0"),
                (1_203_367_362, "pause", "broker-1"),
                (2_195_070_779, "delay_link", "broker-0->broker-2", {"ms": 9.2}),
                (4_800_000_000, "resume", "broker-1"),
            ],
        )
        == []
    )
