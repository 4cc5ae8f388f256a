"""A pytest plugin that runs only the cases listed in a file. As arguments, each of thousands would collect its module again."""

from pathlib import Path

import pytest


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--cases", type=Path, metavar="FILE", help="run the cases that this file names, one on each line")


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    listed = set(config.option.cases.read_text(encoding="utf-8").splitlines())
    items[:] = [item for item in items if item.nodeid in listed]
