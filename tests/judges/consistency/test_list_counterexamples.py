"""A counterexample on a list may rely on the appends that it leaves out, and on nothing else."""

from simulator.judges.consistency.by_key import outside
from simulator.judges.consistency.specification import APPEND, READ, Register, Step


def test_only_a_read_of_an_element_appended_elsewhere_is_explained_from_outside():
    register = Register(None, lists=True)
    first, second = register.number("a"), register.number("b")
    short, long = register.listed(["a"]), register.listed(["a", "b"])
    operations = [(APPEND, first), (READ, short), (APPEND, second), (READ, long)]
    steps = [Step(at, kind, value, 0, True, 2 * at, 2 * at + 1) for at, (kind, value) in enumerate(operations)]
    assert outside(register, [steps[0], steps[1], steps[3]], steps) == (long,)
    assert outside(register, steps, steps) == ()
