"""The stand-in for `exclude_if` writes the same documents as pydantic 2.12. `make ranges` runs the product on it."""

from typing import Annotated

from pydantic import Field

from simulator.parts.omitted_fields import ExcludeIf, OmittingModel


class Inner(OmittingModel):
    always: int = 0
    flag: bool = Field(False, json_schema_extra={"only_set": True})
    count: Annotated[int, ExcludeIf(lambda value: value == 3)] = 3


class Outer(OmittingModel):
    items: list[Inner]


def test_fields_are_left_out_only_while_their_condition_holds():
    outer = Outer(items=[Inner(), Inner(flag=True, count=0)])
    assert outer.model_dump(mode="json") == {"items": [{"always": 0}, {"always": 0, "flag": True, "count": 0}]}
