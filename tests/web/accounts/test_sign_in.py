"""Sign-in throttling limits password guessing without locking out the account's owner."""

from concurrent.futures import ThreadPoolExecutor
from hashlib import pbkdf2_hmac
from threading import Barrier

import pytest
from django.contrib.auth.views import LoginView
from django.core.cache import cache
from django.http import HttpResponse

from simulator.web import signing
from simulator.web.accounts import failures
from simulator.web.accounts.links import link_for
from tests.runs.conftest import valkey  # noqa: F401  a fixture

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
SEVERAL, CLASS = 3, 40


@pytest.fixture(autouse=True)
def rates(settings, monkeypatch):
    """Low rate limits, and a clock that is frozen until a test advances it."""
    settings.DISTVIZ_THROTTLES = {"login-account": (SEVERAL, 600), "login-anywhere": (10, 3600), "login-address": (30, 600)}
    now = [1_800_000_000.0]
    monkeypatch.setattr(failures.time, "time", lambda: now[0])
    return now


@pytest.fixture(params=["away", "there"])
def redis(request):
    """With Redis and without."""
    return request.getfixturevalue("valkey") if request.param == "there" else None


def sign_in(client, name, password="secret", address="10.0.0.1"):
    """The status of an attempt: 302 signed in, 200 wrong password, 429 throttled before the password is checked."""
    return client.post("/accounts/login/", {"username": name, "password": password}, REMOTE_ADDR=address).status_code


@pytest.mark.proof
def test_a_class_behind_one_address_signs_in(redis, person, client_of):
    for _ in range(CLASS):
        assert sign_in(client_of(), person().username) == 302


def test_a_class_signs_in_at_the_same_moment(rf, monkeypatch):
    def accept(view, _request):
        pbkdf2_hmac("sha256", b"secret", b"salt", 20_000)
        view.attempt.succeed(response := HttpResponse(status=302))
        return response

    def student(number):
        view, request = signing.SignIn(), rf.post("/accounts/login/", {"username": f"student{number}"})
        together.wait()
        return view.post(request).status_code

    monkeypatch.setattr(signing, "called", str)  # threads do not see the test's database
    monkeypatch.setattr(LoginView, "post", accept)
    monkeypatch.setattr(signing.SignIn, "refused", lambda _view, _wait_s: HttpResponse(status=429))
    together = Barrier(3 * CLASS)
    with ThreadPoolExecutor(together.parties) as threads:
        assert set(threads.map(student, range(together.parties))) == {302}


@pytest.mark.parametrize("typed", ["ada", "ADA", "ada@example.org", " ada "])
def test_login_name_is_normalised(person, client_of, typed):
    person("ada", email="Ada@Example.org"), person("adam")
    assert sign_in(client_of(), typed) == 302


def test_usernames_differing_in_case_stay_distinct(person, client_of):
    people = [person("ada"), person("Ada")]
    for student in people:
        client = client_of()
        assert sign_in(client, student.username) == 302 and client.session["_auth_user_id"] == str(student.pk)


def test_failed_attempts_cause_temporary_lockout(redis, person, client_of, rates):
    person("ada")
    assert [sign_in(client_of(), "ada", "wrong") for _ in range(SEVERAL)] == [200] * SEVERAL
    answer = client_of().post("/accounts/login/", {"username": "ADA", "password": "secret"}, REMOTE_ADDR="10.0.0.1")
    assert answer.status_code == 429 and 0 < int(answer["Retry-After"]) <= 600
    assert "Too many failed sign-in attempts. Try again in 10 minutes." in answer.content.decode()
    rates[0] += 600
    assert sign_in(client_of(), "ada") == 302


def test_lockout_does_not_affect_other_addresses_or_accounts(redis, person, client_of):
    person("ada"), person("bob")
    while sign_in(client_of(), "ada", "wrong") != 429:
        pass
    assert sign_in(client_of(), "bob") == 302
    assert sign_in(client_of(), "ada", address="10.0.0.2") == 302


def test_known_browser_signs_in_during_distributed_brute_force(redis, person, client_of):
    person("ada")
    own = client_of()
    assert sign_in(own, "ada") == 302
    own.post("/accounts/logout/")
    tried = [sign_in(client_of(), "ada", "wrong", f"10.1.0.{number}") for number in range(12)]
    assert tried == [200] * 10 + [429] * 2
    assert sign_in(client_of(), "ada", address="10.2.0.1") == 429
    assert sign_in(own, "ada") == 302


def test_known_browser_signs_in_while_its_address_is_locked_out(settings, person, client_of):
    settings.DISTVIZ_THROTTLES = settings.DISTVIZ_THROTTLES | {"login-address": (2, 600)}
    person("ada")
    own = client_of()
    assert sign_in(own, "ada") == 302
    assert [sign_in(client_of(), name, "wrong") for name in ("bob", "eve", "joe")] == [200, 200, 429]
    assert sign_in(own, "ada") == 302


def test_reset_link_works_during_lockout(person, client_of, rf):
    ada, own = person("ada"), client_of()
    while sign_in(client_of(), "ada", "wrong") != 429:
        pass
    form = own.get(link_for(ada, rf.get("/")).removeprefix("http://testserver"), follow=True)
    own.post(form.request["PATH_INFO"], {"new_password1": "nine lives of a cat", "new_password2": "nine lives of a cat"})
    assert own.get("/accounts/").status_code == 200
    own.post("/accounts/logout/")
    assert sign_in(own, "ada", "nine lives of a cat") == 302


def test_known_browser_has_the_same_attempt_limit(redis, person, client_of):
    person("ada")
    own = client_of()
    assert sign_in(own, "ada") == 302
    assert [sign_in(own, "ada", "wrong", f"10.1.0.{number}") for number in range(SEVERAL + 1)] == [200] * SEVERAL + [429]


def test_ipv6_attempts_are_counted_per_prefix(person, client_of):
    person("ada")
    assert [sign_in(client_of(), "ada", "wrong", f"2001:db8::{number}") for number in range(SEVERAL + 1)] == [200] * SEVERAL + [429]
    assert sign_in(client_of(), "ada", address="2001:db8:0:1::1") == 302
    assert [sign_in(client_of(), "ada", "wrong", f"::ffff:10.0.0.{number}") for number in range(SEVERAL + 1)] == [200] * (SEVERAL + 1)


@pytest.mark.proof
def test_password_spraying_is_throttled(redis, client_of):
    tried = [sign_in(client_of(), f"person{number}", "123456") for number in range(32)]
    assert tried == [200] * 30 + [429] * 2


def test_servers_share_failure_count(valkey, person, client_of):  # noqa: F811
    person("ada")
    for _ in range(SEVERAL):
        assert sign_in(client_of(), "ada", "wrong") == 200
        cache.clear()  # another process has its own in-memory cache
    assert sign_in(client_of(), "ada") == 429


def test_throttle_survives_redis_outage(valkey, person, client_of):  # noqa: F811
    person("ada")
    assert sign_in(client_of(), "ada", "wrong") == 200
    valkey.kill_group()
    assert [sign_in(client_of(), "ada", "wrong") for _ in range(SEVERAL + 1)] == [200] * SEVERAL + [429]
    assert sign_in(client_of(), "ada", address="10.0.0.2") == 302
