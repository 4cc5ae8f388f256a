"""Reads Parquet with Polars, an implementation independent of the writer."""

import polars


def columns_of(data: bytes) -> dict[str, list]:
    """{name: values} of a file."""
    return polars.read_parquet(data).to_dict(as_series=False)
