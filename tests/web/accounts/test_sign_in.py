"""Who knows the password comes in, whoever else is guessing; who guesses does not get far."""

import pytest
from django.core.cache import cache

from simulator.web.accounts import failures
from simulator.web.accounts.links import link_for
from tests.runs.conftest import valkey  # noqa: F401  a fixture

pytestmark = pytest.mark.django_db
SEVERAL, CLASS = 3, 40


@pytest.fixture(autouse=True)
def rates(settings, monkeypatch):
    """Small ones, and a clock that stands still until a test moves it."""
    settings.DISTVIZ_THROTTLES = {"login-account": (SEVERAL, 600), "login-anywhere": (10, 3600), "login-address": (30, 600)}
    now = [1_800_000_000.0]
    monkeypatch.setattr(failures.time, "time", lambda: now[0])
    return now


@pytest.fixture(params=["away", "there"])
def redis(request):
    """With Redis and without."""
    return request.getfixturevalue("valkey") if request.param == "there" else None


def sign_in(client, name, password="secret", address="10.0.0.1"):
    """The status of an attempt: 302 signed in, 200 wrong, 429 not even looked at."""
    return client.post("/accounts/login/", {"username": name, "password": password}, REMOTE_ADDR=address).status_code


@pytest.mark.proof
def test_a_class_behind_one_address_signs_in(redis, person, client_of):
    for _ in range(CLASS):
        assert sign_in(client_of(), person().username) == 302


@pytest.mark.parametrize("typed", ["ada", "ADA", "ada@example.org", " ada "])
def test_a_name_is_understood_as_people_type_it(person, client_of, typed):
    person("ada", email="Ada@Example.org"), person("adam")
    assert sign_in(client_of(), typed) == 302


def test_two_accounts_that_differ_in_letters_stay_two(person, client_of):
    people = [person("ada"), person("Ada")]
    for student in people:
        client = client_of()
        assert sign_in(client, student.username) == 302 and client.session["_auth_user_id"] == str(student.pk)


def test_guessing_ends_and_begins_again_after_a_while(redis, person, client_of, rates):
    person("ada")
    assert [sign_in(client_of(), "ada", "wrong") for _ in range(SEVERAL)] == [200] * SEVERAL
    answer = client_of().post("/accounts/login/", {"username": "ADA", "password": "secret"}, REMOTE_ADDR="10.0.0.1")
    assert answer.status_code == 429 and 0 < int(answer["Retry-After"]) <= 600
    assert "Too many failed sign-in attempts. Try again in 10 minutes." in answer.content.decode()
    rates[0] += 600
    assert sign_in(client_of(), "ada") == 302


def test_who_guesses_keeps_out_neither_other_addresses_nor_other_accounts(redis, person, client_of):
    person("ada"), person("bob")
    while sign_in(client_of(), "ada", "wrong") != 429:
        pass
    assert sign_in(client_of(), "bob") == 302
    assert sign_in(client_of(), "ada", address="10.0.0.2") == 302


def test_a_browser_that_knows_the_person_comes_in_while_the_whole_world_guesses(redis, person, client_of):
    person("ada")
    own = client_of()
    assert sign_in(own, "ada") == 302
    own.post("/accounts/logout/")
    tried = [sign_in(client_of(), "ada", "wrong", f"10.1.0.{number}") for number in range(12)]
    assert tried == [200] * 10 + [429] * 2
    assert sign_in(client_of(), "ada", address="10.2.0.1") == 429
    assert sign_in(own, "ada") == 302


def test_a_link_to_set_a_password_opens_an_account_that_is_being_guessed(person, client_of, rf):
    ada, own = person("ada"), client_of()
    while sign_in(client_of(), "ada", "wrong") != 429:
        pass
    form = own.get(link_for(ada, rf.get("/")).removeprefix("http://testserver"), follow=True)
    own.post(form.request["PATH_INFO"], {"new_password1": "nine lives of a cat", "new_password2": "nine lives of a cat"})
    assert own.get("/accounts/").status_code == 200
    own.post("/accounts/logout/")
    assert sign_in(own, "ada", "nine lives of a cat") == 302


def test_a_known_browser_guesses_no_longer_than_another(redis, person, client_of):
    person("ada")
    own = client_of()
    assert sign_in(own, "ada") == 302
    assert [sign_in(own, "ada", "wrong", f"10.1.0.{number}") for number in range(SEVERAL + 1)] == [200] * SEVERAL + [429]


def test_who_has_many_addresses_guesses_no_longer(person, client_of):
    person("ada")
    assert [sign_in(client_of(), "ada", "wrong", f"2001:db8::{number}") for number in range(SEVERAL + 1)] == [200] * SEVERAL + [429]
    assert sign_in(client_of(), "ada", address="2001:db8:0:1::1") == 302
    assert [sign_in(client_of(), "ada", "wrong", f"::ffff:10.0.0.{number}") for number in range(SEVERAL + 1)] == [200] * (SEVERAL + 1)


def test_trying_one_password_on_many_accounts_ends(redis, client_of):
    tried = [sign_in(client_of(), f"person{number}", "123456") for number in range(32)]
    assert tried == [200] * 30 + [429] * 2


def test_all_servers_count_together(valkey, person, client_of):  # noqa: F811
    person("ada")
    for _ in range(SEVERAL):
        assert sign_in(client_of(), "ada", "wrong") == 200
        cache.clear()  # another process has a memory of its own
    assert sign_in(client_of(), "ada") == 429


def test_a_count_goes_on_when_redis_goes(valkey, person, client_of):  # noqa: F811
    person("ada")
    assert sign_in(client_of(), "ada", "wrong") == 200
    valkey.kill_group()
    assert [sign_in(client_of(), "ada", "wrong") for _ in range(SEVERAL + 1)] == [200] * SEVERAL + [429]
    assert sign_in(client_of(), "ada", address="10.0.0.2") == 302
