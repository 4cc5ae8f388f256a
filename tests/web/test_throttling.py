"""Rates by role: users by account, others by address."""

import pytest

from simulator.runs import Mistake
from simulator.runs.access import Who
from simulator.web.throttling import Sender, address_of

pytestmark = pytest.mark.django_db


def test_each_asker_has_a_counter_of_their_own(settings, person):
    settings.DISTVIZ_THROTTLES = {"write-visitor": (2, 60), "write-member": (1, 60)}
    visitor, ada, bob = Who(), Who(person("ada")), Who(person("bob"))
    assert [Sender(visitor, "1.1.1.1").wait_s("write") for _ in range(2)] == [0, 0]
    assert 0 < Sender(visitor, "1.1.1.1").wait_s("write") <= 60
    assert Sender(visitor, "2.2.2.2").wait_s("write") == 0
    assert Sender(ada, "1.1.1.1").wait_s("write") == 0 and Sender(bob, "1.1.1.1").wait_s("write") == 0
    assert Sender(ada, "3.3.3.3").wait_s("write") > 0
    assert Sender(ada, "3.3.3.3").wait_s("read") == 0


def test_what_is_long_ago_is_forgotten(settings, monkeypatch):
    settings.DISTVIZ_THROTTLES = {"write-visitor": (1, 60)}
    now = [1000.0]
    monkeypatch.setattr("simulator.web.throttling.time.time", lambda: now[0])
    assert Sender(Who(), "a").wait_s("write") == 0
    now[0] += 30
    assert Sender(Who(), "a").wait_s("write") == 30
    now[0] += 31
    assert Sender(Who(), "a").wait_s("write") == 0


def test_one_too_many_is_refused_and_told_how_long_to_wait(settings):
    settings.DISTVIZ_THROTTLES = {"read-visitor": (1, 60)}
    Sender(Who(), "a").throttle("read")
    with pytest.raises(Mistake) as refused:
        Sender(Who(), "a").throttle("read")
    assert (refused.value.say(str), refused.value.status) == ("Too many requests: try again in 60 s.", 429)


def test_behind_a_proxy_the_last_address_it_names_is_counted(settings):
    settings.DISTVIZ_BEHIND_PROXY = False
    assert address_of("10.0.0.1", "6.6.6.6") == "10.0.0.1"
    settings.DISTVIZ_BEHIND_PROXY = True
    assert address_of("10.0.0.1", "6.6.6.6, 7.7.7.7") == "7.7.7.7"
    assert address_of("10.0.0.1", "") == "10.0.0.1"
