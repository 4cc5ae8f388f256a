"""The manual has a page and a reference page for each system, and its generated tables match the code."""

import re

import pytest

from simulator.engine.system import registered
from tests import builtin
from tests.tools import doc_tables

pytestmark = pytest.mark.slow


def pages_of(key: str) -> tuple[str, str]:
    """A system's page, and its reference page followed by the tables that it shares."""
    name = f"{key.replace('_', '-')}.md"
    shared = "reference/diagram-format.md" if key == "architecture" else "reference/systems/README.md"
    page, own, shared = (
        (doc_tables.ROOT / "docs" / path).read_text(encoding="utf-8") for path in (f"systems/{name}", f"reference/systems/{name}", shared)
    )
    return page, own + shared


@pytest.mark.proof
def test_generated_tables_are_up_to_date():
    pages = {path: path.read_text(encoding="utf-8") for path in doc_tables.pages()}
    assert [path for path, page in pages.items() if doc_tables.generated(page) != page] == [], "run make docs"


@pytest.mark.parametrize("key", builtin.systems())
def test_a_system_page_links_to_its_tables_instead_of_holding_them(key):
    page, _reference = pages_of(key)
    assert f"](../reference/systems/{key.replace('_', '-')}.md)" in page
    assert [block[2] for block in doc_tables.BLOCK.finditer(page)] == ["left-out"]


@pytest.mark.parametrize("key", builtin.systems())
def test_a_system_has_a_page_with_its_tables(key):
    _page, reference = pages_of(key)
    system = registered()[key]
    names = [
        *(set(system.config.model_fields) - {"network", "disk", "clocks", "stagger_ms", "nemesis", "faulty"}),
        *system.actors.twins,
        *(prop.key for prop in system.actors.properties),
        *(name for name, document in builtin.builtin().items() if document.system == key),
    ]
    assert [name for name in names if f"| `{name}` |" not in reference] == []


@pytest.mark.parametrize("key", builtin.systems())
def test_a_page_suggests_only_options_and_actions_that_exist(key):
    """An option may be named by the end of its path, and without its variant."""
    page, reference = pages_of(key)
    tables = re.sub(r"\(\w+=\w+\)", "", "".join(block[4] for block in doc_tables.BLOCK.finditer(reference)))
    known = {*re.findall(r"`([^`]+)`", tables), *(spec.kind for spec in registered()[key].actions), "faulty"}
    known |= {f"{path}.name" for path in re.findall(r"^\| `([^`]+)` .*\| `name`: ", tables, re.MULTILINE)}
    suggested = re.findall(r"`([^`]+)`", page.partition("| Question | Options | Actions |")[2].partition("\n\n")[0])
    assert suggested and [name for name in suggested if not any(f".{path}".endswith(f".{name}") for path in known)] == []


def test_an_option_row_has_the_default_variant_and_the_labels_of_its_choices():
    rows = {row.split(" | ")[0]: row for row in doc_tables.options("two_phase_commit").splitlines()}
    assert "| `two_phase` | `name`: `paxos_commit`, `three_phase`, `two_phase` |" in rows["| `protocol`"]
    assert rows["| `participants`"] == "| `participants` | **Participants** | 4 | 1 to 50 |"
    assert re.search(r"`ordered`: .*<br>`timeout`: ", rows["| `locking`"])


def test_an_outdated_table_is_replaced():
    page = "Before\n<!-- generated: planted-bugs paxos -->\n| outdated |\n<!-- end generated -->\nAfter\n"
    new = doc_tables.generated(page)
    assert "outdated" not in new and new.startswith("Before\n") and new.endswith("After\n")
    assert all(f"| `{bug}` | {sentence} |" in new for bug, sentence in registered()["paxos"].actors.twins.items())
