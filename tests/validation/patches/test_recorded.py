"""The recorded runs meet the criteria, belong to today's setups and patches, and are the published ones."""

import pytest

from tests.validation.patches import report, store
from tests.validation.patches.criteria import average_faults, halves_faults, list_harms
from tests.validation.patches.predict import search
from tests.validation.patches.setups import list_names, read_setup
from tests.validation.services.report import PAGE

pytestmark = pytest.mark.slow

COMMAND = "Run: python -m tests.validation.patches"
NOT_HALVED = ("helpdesk", "wiki")
"""The changes that would halve their failures are withheld; docs/validation.md says why."""
each_setup = pytest.mark.parametrize("name", list_names())


@each_setup
def test_the_setup_works_without_a_patch_and_its_faults_hurt(name):
    setup = read_setup(name)
    before = store.load_current(store.locate(setup, "before"), setup)
    assert before and before.is_complete(), f"{COMMAND} measure {name}"
    runs = before.list_counts()
    assert all(run.bad_requests <= run.requests / 100 for run in runs["none"])
    assert not any(run.unfinished for repeats in runs.values() for run in repeats)
    assert average_faults(runs) > 0


@each_setup
def test_the_default_patch_meets_the_criteria(name):
    result = store.load_latest(read_setup(name))
    assert result, f"{COMMAND} predict {name}, then measure and publish"
    assert not result.after.failure
    before, after = result.before.list_counts(), result.after.list_counts()
    assert not list_harms(before, after)
    assert halves_faults(before, after) == (name not in NOT_HALVED)


@pytest.mark.proof
@pytest.mark.soak_except("sample")
@each_setup
def test_the_search_still_gives_the_recorded_patch(name):
    setup = read_setup(name)
    recorded = store.load_current(store.locate(setup, "after"), setup)
    assert recorded and search(setup).diff == recorded.diff, f"{COMMAND} predict {name}, then measure and publish"


@pytest.mark.parametrize(
    ("name", "case", "measure"),
    [
        ("sample", "streams", "requests"),
        ("node", "errors", "posts"),
        ("caddy", "broken_url", "requests"),
        ("hapapi", "posts", "repeated_posts"),
    ],
)
def test_a_patch_that_is_known_to_do_harm_is_caught(name, case, measure):
    before, after = report.load_harmful()[name]
    assert before.fingerprint == after.fingerprint, f"{COMMAND} measure {name} --cases {case} --patch .../harmful/{name}.patch"
    assert (case, measure) in [(harm.case, harm.measure) for harm in list_harms(before.list_counts(), after.list_counts())]


def test_the_published_section_is_current():
    assert report.write_section() == report.cut_section(PAGE.read_text(encoding="utf-8")), f"{COMMAND} publish"
