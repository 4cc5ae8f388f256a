"""A system from a notebook cell or a script is checked too, without the other code in that cell."""

import linecache

import pytest

from simulator.conformance import check_system
from simulator.engine.custom import script_systems
from simulator.engine.system import exchange
from simulator.scenarios.mistake import Mistake
from tests.conformance.lease_lock import CORRECT, MARK, changed, on_write

CELL = "<cell-1>"
OTHER_CODE = "import time\nSTARTED = time.time()\n\ndef elapsed():\n    return time.time() - STARTED\n"


@pytest.fixture
def define():
    def run_cell(source: str, **earlier_cells: object) -> None:
        linecache.cache[CELL] = (len(source), None, source.splitlines(keepends=True), CELL)
        exec(compile(source, CELL, "exec"), {"__name__": "notebook_cell", **earlier_cells})

    yield run_cell
    linecache.cache.pop(CELL, None)
    script_systems._definitions.pop("lease_lock", None)
    exchange(["lease_lock"], {})


@pytest.mark.proof
def test_other_code_in_the_cell_is_ignored_and_the_system_runs_in_other_processes(define):
    define(CORRECT + OTHER_CODE)
    report = check_system("lease_lock", only=["purity", "isolation", "declarations", "runs", "hash-order", "documentation"])
    assert {check.status for check in report.checks} == {"passed"}, repr(report)


def test_an_import_of_an_earlier_cell_is_recognised(define):
    from random import choice

    define(changed(on_write(f"choice([1])  {MARK}")), choice=choice)
    (finding,) = check_system("lease_lock", only=["purity"]).findings
    assert finding.location.file == CELL and finding.location.text.endswith(MARK) and "random.choice()" in finding.message


@pytest.mark.parametrize(
    ("arguments", "sentence"),
    [
        ({"key": "rafft"}, "There is no system rafft. Did you mean raft?"),
        ({"key": "raft", "seeds": 0}, "seeds must be an integer from 1"),
        ({"key": "raft", "only": ["speed"]}, "There is no check speed. The checks are: purity, "),
    ],
)
def test_an_invalid_argument_gets_one_sentence(arguments, sentence):
    with pytest.raises(Mistake) as refused:
        check_system(**arguments)
    assert str(refused.value).startswith(sentence)
