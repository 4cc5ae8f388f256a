"""How a web server allocates its job processes to clients. The processes are fakes."""

from contextlib import ExitStack

import pytest

from simulator.runs.jobs.pool import Busy, Claim, ProcessPool


class Process:
    ready = True

    def stop(self):
        self.ready = False


def admitted(*claims):
    """For each claim in turn, whether it gets a slot immediately while the earlier ones hold theirs."""
    places, found = ProcessPool(4, Process), []
    with ExitStack() as held:
        for client, download in claims:
            try:
                held.enter_context(places.process(Claim(client, download), lambda: None, wait_s=-1))
                found.append(True)
            except Busy:
                found.append(False)
    return found


def test_one_client_never_holds_all_slots():
    assert admitted(*[("a", False)] * 4, ("b", False), ("c", False)) == [True, True, True, False, True, False]


def test_downloads_never_hold_all_slots():
    assert admitted(*[(name, True) for name in "abcd"], ("d", False)) == [True, True, True, False, True]


def test_client_with_fewest_slots_goes_first():
    places = ProcessPool(4, Process)
    places._holding = [Claim("a", False), Claim("a", False), Claim("b", False)]
    places._waiting = [Claim(name, False) for name in "abcd"]
    assert places._next().client == "c"


def test_a_claim_that_can_wait_goes_last_even_if_its_client_holds_fewer_slots():
    places = ProcessPool(4, Process)
    places._holding = [Claim("a", False)]
    places._waiting = [Claim("b", False, can_wait=True), Claim("a", False)]
    assert places._next().client == "a"


def test_disconnected_client_leaves_queue():
    def gone():
        raise ConnectionError

    places = ProcessPool(1, Process)
    with places.process(Claim("a", False), gone, 60), pytest.raises(ConnectionError):
        places.process(Claim("b", False), gone, 60).__enter__()
    assert not places._waiting and not places._holding


def test_one_idle_process_is_reused_and_dead_process_is_replaced():
    places = ProcessPool(4, Process)
    with places.process(Claim("a", False), int, 0) as first, places.process(Claim("a", False), int, 0) as second:
        pass
    assert (first.ready, second.ready) == (True, False)
    with places.process(Claim("a", False), int, 0) as again:
        assert again is first
    first.stop()
    with places.process(Claim("a", False), int, 0) as new:
        assert new.ready
