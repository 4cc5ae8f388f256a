"""The type of a proxy's import report. The REST schema needs it, and must not load the importer for that."""

from typing import Annotated, Generic, TypedDict, TypeVar

from simulator.engine.words import N_

Text = TypeVar("Text")


class Row(TypedDict, Generic[Text]):
    """A directive. Equal ones share a row: `line` is the first of `lines`."""

    directive: str
    file: str
    line: Annotated[int | None, N_("Null for a default of the product.")]
    lines: list[int]
    status: Annotated[str, N_("used, approximated or ignored.")]
    important: bool
    note: Text


class Report(TypedDict, Generic[Text]):
    """The directive report of a proxy configuration."""

    product: str
    product_name: str
    upstream: str
    servers: int
    strategy: str
    directives: list[Row[Text]]
    warnings: list[Text]
