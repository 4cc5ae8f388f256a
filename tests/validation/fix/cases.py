"""All setups by their names, in two sets of twelve."""

from tests.validation.fix import first_set, second_set

FIRST_SET = {setup.name: setup for setup in first_set.SETUPS}
SECOND_SET = {setup.name: setup for setup in second_set.SETUPS}
SETUPS = FIRST_SET | SECOND_SET
