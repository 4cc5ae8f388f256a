"""The manual has a page for each system, and its generated tables are those of the code."""

import pytest

from simulator.engine.system import registered
from tests import builtin
from tests.tools import doc_tables


def test_generated_tables_are_up_to_date():
    pages = {path.name: path.read_text(encoding="utf-8") for path in doc_tables.pages()}
    assert [name for name, page in pages.items() if doc_tables.generated(page) != page] == [], "run make docs"


@pytest.mark.parametrize("key", builtin.systems())
def test_a_system_has_a_page_with_its_tables(key):
    page = (doc_tables.ROOT / f"docs/systems/{key.replace('_', '-')}.md").read_text(encoding="utf-8")
    if key == "architecture":
        page += (doc_tables.ROOT / "docs/reference/diagram-format.md").read_text(encoding="utf-8")
    system = registered()[key]
    names = [*(set(system.config.model_fields) - {"network", "disk", "clocks", "stagger_ms", "nemesis", "faulty"}), *system.planted_bugs,
             *(prop.key for prop in system.properties), *(name for name, document in builtin.builtin().items() if document.system == key)]
    assert [name for name in names if f"| `{name}` |" not in page] == []


def test_an_outdated_table_is_replaced():
    page = "Before\n<!-- generated: planted-bugs paxos -->\n| outdated |\n<!-- end generated -->\nAfter\n"
    new = doc_tables.generated(page)
    assert "outdated" not in new and new.startswith("Before\n") and new.endswith("After\n")
    assert all(f"| `{bug}` | {sentence} |" in new for bug, sentence in registered()["paxos"].planted_bugs.items())
