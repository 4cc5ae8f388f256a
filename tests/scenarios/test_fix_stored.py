"""A server keeps only a search's plan and measurements, and replays it for every page. So a later release must take the same course.

If this fails after a release, keep the earlier search for earlier plans. `python -m tests.scenarios.test_fix_stored` records the samples.
"""

import json
from pathlib import Path

import pytest

import distviz
from simulator.scenarios.document import bare, parse
from simulator.scenarios.fix.tasks import read_task
from simulator.standalone.fix import steps
from tests.scenarios.fix_searches import find, imported
from tests.scenarios.stress_tables import pool

SAMPLES = Path(__file__).with_name("stored_fixes.json")


def summarise(result):
    return {"rows": [row.passed for row in result.rows], "fixes": {fix.key: fix.config for fix in result.fixes}}


@pytest.mark.parametrize("name", ["nginx", "diagram"])
def test_a_stored_search_opens_with_its_fixes(name):
    stored = json.loads(SAMPLES.read_bytes())[name]
    results = {read_task(task): result for task, result in stored["results"]}
    result = steps.describe_fix(parse(stored["document"]), stored["plan"], results)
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
            "results": [*search.results.items()],
            "summary": summarise(search.result),
        }
        for name, search in searches.items()
    }
    SAMPLES.write_text(json.dumps(samples, separators=(",", ":")) + "\n", encoding="utf-8")


if __name__ == "__main__":
    record()
