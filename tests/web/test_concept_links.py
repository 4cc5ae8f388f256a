"""Pages link the glossary's terms to the concept pages, and users' text stays text."""

import re

import pytest

from simulator.runs.challenges import repository
from simulator.runs.models import Challenge, Run, Scenario
from simulator.runs.runs.creation import create_run
from simulator.scenarios.concepts import concepts
from simulator.scenarios.course import library
from simulator.stage.concept_links import with_concepts
from simulator.web.sharing import display
from tests.builtin_rows import load_builtin
from tests.front.site import ROOT
from tests.web.conftest import who_of

pytestmark = [pytest.mark.slow, pytest.mark.django_db]


def terms(response):
    return re.findall(r'<a class="term" href="/learn/([\w-]+)/" title="[^"]+">([^<]+)</a>', response.content.decode())


@pytest.mark.parametrize(("language", "in_text", "tag"), [("en", "network partition", "Split brain"), ("zh-hans", "网络分区", "脑裂")])
def test_setup_page_links_terms_and_tags(visitor, language, in_text, tag):
    load_builtin()
    found = terms(visitor.get("/scenarios/raft-isolated-leader/", headers={"accept-language": language}))
    assert found[0] == ("network-partition", in_text) and ("split-brain", tag) in found


def test_markup_around_a_term_is_escaped(visitor, scenario_of):
    mine = scenario_of(who_of(visitor), text='<img src=x> "quorum" <b>')
    response = visitor.get(f"/scenarios/{mine.key}/")
    assert terms(response) == [("quorum", "quorum")]
    assert '&lt;img src=x&gt; &quot;<a class="term"' in response.content.decode() and "</a>&quot; &lt;b&gt;" in response.content.decode()


def test_challenge_page_links_terms_and_the_concepts_that_lead_to_it(visitor):
    key = library.page("power-of-two-choices").challenge
    Challenge.objects.create(key=key, document=repository.challenges()[key].document(), builtin=True, visibility="public")
    texts, listed = visitor.get(f"/challenges/{key}/").content.decode().split('class="tags"')
    tags = re.findall(r'<li><a class="term" href="/learn/([\w-]+)/"', listed)
    assert "power-of-two-choices" in tags and {library.page(tag).challenge for tag in tags} == {key}
    assert 'href="/learn/power-of-two-choices/"' in texts, "a hint names the strategy"


def test_stage_and_read_only_stage_get_the_same_concepts(visitor):
    load_builtin()
    row = Scenario.objects.get(key="raft-isolated-leader")
    run = Run.objects.get(pk=create_run(row.document, who_of(visitor), None, row).pk)
    data = visitor.get(f"/runs/{run.pk}/").context["page_data"]
    found = data["concepts"]
    assert found == display.data(run, [run])["concepts"] and found["tags"] == row.document["concepts"]
    assert {"".join(part for part, _key in parts) for parts in found["texts"]} & {beat["text"] for beat in data["beats"]}
    assert found["entries"]["split-brain"]["title"] == "Split brain"
    assert with_concepts(run, data | {"challenge": {"text": "Why?"}})["concepts"]["tags"] == []


def test_the_history_checker_names_only_existing_concepts():
    source = (ROOT / "static/distviz/history/verdict_table.js").read_text(encoding="utf-8")
    keys = set(re.findall(r': "([\w-]+)"', re.search(r"const CONCEPTS = \{(.*?)\};", source, re.DOTALL)[1]))
    assert len(keys) > 10 and keys <= set(concepts())
