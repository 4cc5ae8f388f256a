"""A pytest plugin that orders the tests and distributes them over xdist workers."""

import pytest
from xdist.scheduler import LoadGroupScheduling

from tests.suite import table
from tests.suite.cases import PROOF, group_of


def pytest_itemcollected(item: pytest.Item) -> None:
    """Mark the tests that use a browser and those that use the running product. The latter share one process, which starts it once."""
    fixtures = getattr(item, "fixturenames", ())
    if "playwright" in fixtures:
        item.add_marker("browser")
    if "product" in fixtures:
        item.add_marker("stack")
    if item.get_closest_marker("stack"):
        item.add_marker(pytest.mark.xdist_group("product"))


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Files with browser tests come last: Playwright keeps an event loop running, which prevents starting another. Tests of the running
    product come just before: they take longest, and another worker runs the browser files meanwhile. Otherwise expensive files come first,
    so that no worker ends up as a straggler.
    """

    def marked(item: pytest.Item, name: str) -> bool:
        return item.get_closest_marker(name) is not None

    costs, longest = table.read(config.rootpath), dict.fromkeys((item.path for item in items), 0.0)
    for item in items:
        group = group_of(item)
        if cost := costs.get(group):
            longest[item.path] = max(longest[item.path], cost.seconds / (cost.cases if group.tier == PROOF else 1))
    last = {item.path for item in items if marked(item, "browser") and not marked(item, "stack")}

    def place(item: pytest.Item) -> tuple[int, float, str]:
        if marked(item, "stack"):
            return 1, marked(item, "browser"), ""
        return 2 * (item.path in last), -longest[item.path], str(item.path)

    items.sort(key=place)


class WholeFiles(LoadGroupScheduling):
    """Schedules tests by xdist group if they have one, otherwise by file, so that a file's runs and fixtures are computed once."""

    def _split_scope(self, nodeid: str) -> str:
        return super()._split_scope(nodeid).partition("::")[0]


def pytest_addoption(parser: pytest.Parser) -> None:
    """The option that selects WholeFiles."""
    parser.addoption("--whole-files", action="store_true", help="with --dist=loadgroup: leave the tests of a file to one process")


def pytest_xdist_make_scheduler(config: pytest.Config, log: object) -> WholeFiles | None:
    """`--dist=loadgroup --whole-files`."""
    return WholeFiles(config, log) if config.getoption("whole_files") else None
