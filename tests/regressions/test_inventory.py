"""No regression input is left without a test."""

from tests.regressions import CASES


def test_every_input_is_named_by_a_test():
    sources = [file.read_text(encoding="utf-8") for file in CASES.parent.rglob("test_*.py")]
    readers = "\n".join(source for source in sources if "CASES" in source or "case(" in source)
    inputs = {file.name for file in CASES.rglob("[!.]*") if file.is_file() and file.suffix not in (".md", ".pyc")}
    assert inputs
    assert {name for name in inputs if name not in readers} == set()
