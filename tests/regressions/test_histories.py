"""Histories that had a wrong verdict, reason or exit code."""

import pytest

import distviz
from tests.regressions import CASES
from tests.regressions.commands import run_command

VERDICTS = {
    "verdicts/log-overwritten-record.edn": (1, "exactly_once", False, "record 11 was acknowledged at offset 1 but never read"),
    "verdicts/log-aborted-read.edn": (1, "one_log", False, "record 11 was rejected"),
    "verdicts/log-torn-transaction.edn": (1, "at_least_once", False, "torn transaction"),
    "verdicts/log-record-nobody-sent.edn": (1, "one_log", False, "record 99 at offset 1, but it was never sent"),
    "verdicts/log-partition-never-read.edn": (0, "exactly_once", True, "never read): 2"),
    "verdicts/long-reader.edn": (1, "strict-serializable", False, "missed another's write"),
    "verdicts/overwritten-before-commit.edn": (1, "read-uncommitted", True, "The final writes"),
    "dropped/history-nothing-succeeded.edn": (2, "read-uncommitted", None, "no operation that could be checked succeeded"),
}


@pytest.mark.parametrize("name", VERDICTS)
def test_verdict_reason_and_exit_code(name):
    exit_code, model, holds, reason = VERDICTS[name]
    check = distviz.check(CASES / name)
    reasons = {row["model"]: row["reason"] for row in check.table}
    assert check.holds(model) is holds
    assert reason in reasons[model]
    assert run_command("judge", CASES / name).exit_code == exit_code


@pytest.mark.parametrize(("initial", "holds"), [(0, True), (None, False)])
def test_initial_value_of_a_register_can_be_given(initial, holds):
    assert distviz.check(CASES / "register-begins-at-0.edn", initial=initial).holds("linearizable") is holds
