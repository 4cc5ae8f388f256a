"""A validation error names the constraint that the value violates."""

from typing import Annotated, Literal
from uuid import UUID

import pytest
from pydantic import BaseModel, Field

from simulator.scenarios.checked import checked
from simulator.scenarios.content import Part
from simulator.scenarios.mistake import Mistake


class Inner(Part):
    size: int = Field(le=9)


class Model(BaseModel):
    named: dict[str, Inner] = {}
    filled: dict[str, int] = Field({}, min_length=1)
    lower: dict[Annotated[str, Field(pattern="^[a-z]+$")], bool] = {}
    chosen: dict[Literal["a", "b"], int] = {}
    numbered: dict[int, int] = {}
    pair: tuple[int, str] = (0, "")
    some: list[int] = Field([], min_length=1)
    text: str = Field("", min_length=2)
    digits: str = Field("", pattern=r"^\d*$", max_length=3)
    share: float = Field(0, lt=1)
    id: UUID | None = None


@pytest.mark.parametrize(
    ("tree", "sentence"),
    [
        ({"named": {"a": {"size": 10}}}, "named.a.size must be an integer of at most 9."),
        ({"named": {"a": {}}}, "named.a.size is missing: it must be an integer of at most 9."),
        ({"named": {"a": {"size": 1, "x": 1}}}, "Unknown field named.a.x. Valid fields: size."),
        ({"filled": {}}, "filled must be an object of 1 or more entries."),
        ({"lower": {"A": True}}, "Each key of lower must be a string of the form ^[a-z]+$."),
        ({"lower": {"a": 1}}, "lower.a must be true or false."),
        ({"chosen": {"c": 1}}, "Each key of chosen must be one of: a, b."),
        ({"numbered": {"c": 1}}, "Each key of numbered must be an integer."),
        ({"pair": [1, 2]}, "pair.1 must be a string."),
        ({"some": []}, "some must be a list of 1 or more items."),
        ({"text": "a"}, "text must be a string of 2 or more characters."),
        ({"digits": "1234"}, "digits must be a string of 0 to 3 characters."),
        ({"share": 1}, "share must be a number less than 1."),
        ({"id": "x"}, "id must be a string of the form uuid or null."),
    ],
)
def test_the_violated_constraint_is_named(tree, sentence):
    with pytest.raises(Mistake) as error:
        checked(Model, tree)
    assert str(error.value) == sentence
