"""A server keeps a search's plan, measurements and conclusion. A later release may search differently, but must keep the remedies' keys.

`python -m tests.studies.test_fix_stored` records the samples. Never record those of a release again.
"""

import json
from pathlib import Path

import pytest

import distviz
from simulator.scenarios.document import bare, parse
from simulator.studies.fix.search import conclusion
from simulator.studies.fix.study import FixStudy
from simulator.studies.fix.tasks import CONCLUSION, read_task
from tests.studies.fix_searches import find, imported
from tests.studies.stress_tables import pool

SAMPLES = Path(__file__).with_name("stored_fixes.json")


def summarise(result):
    return {"rows": [row.passed for row in result.rows], "fixes": {fix.key: fix.config for fix in result.fixes}}


@pytest.mark.parametrize("name", ["nginx", "diagram"])
def test_a_stored_search_opens_with_its_fixes_without_searching_again(name, monkeypatch):
    monkeypatch.delattr(conclusion, "search")
    stored = json.loads(SAMPLES.read_bytes())[name]
    results = {read_task(task): result for task, result in stored["results"]}
    result = FixStudy(parse(stored["document"]), stored["plan"]).conclude(results)
    assert result.report and result.fixes and summarise(result) == stored["summary"]


def record():
    diagram = parse(bare(distviz.load_scenario("architecture-rolling-deploy").to_dict()))
    searches = {
        "nginx": find(imported("nginx", pool(85, 6)), "hang", "errors", "spike", seeds=2),
        "diagram": find(diagram, "own", seeds=2, fault_s=4),
    }
    samples = {
        name: {
            "document": bare(search.document.document()),
            "plan": search.plan,
            "results": [*search.results.items(), (CONCLUSION, conclusion.conclude(search.results))],
            "summary": summarise(search.result),
        }
        for name, search in searches.items()
    }
    SAMPLES.write_text(json.dumps(samples, separators=(",", ":")) + "\n", encoding="utf-8")


if __name__ == "__main__":
    record()
