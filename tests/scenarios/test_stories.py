"""Every built-in scenario has a story of beats, and what they describe is visible in the run."""

import re

import pytest

from simulator.scenarios.document import parse, with_config
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.play import act, prepare
from tests.builtin import builtin
from tests.scenarios.beats import find_uneventful_beats
from tests.scenarios.test_library import SHORT

pytestmark = pytest.mark.slow

COSTLY = ("edge-ten-thousand", "hdfs-thousand-nodes", "commit-throughput-collapses", "log-group-coordinator")
CHINESE = re.compile("[\u4e00-\u9fff]")
COSTLY_SYSTEMS = ("architecture", "edge", "federated_learning", "replicated_log", "two_phase_commit")
FIRST_OF_CHEAP_SYSTEMS = {builtin()[key].system: key for key in reversed(SHORT) if builtin()[key].system not in COSTLY_SYSTEMS}


def story(key, language="en"):
    return builtin()[key].story(language)


@pytest.mark.parametrize("key", builtin())
def test_a_story_has_three_to_five_short_beats_and_begins_early(key):
    beats = story(key)
    assert 3 <= len(beats) <= 5
    assert beats[0]["at_ns"] <= builtin()[key].duration_ns / 3
    assert beats[-1]["turn"], "the last beat is the viewer's turn"
    assert [beat["text"] for beat in beats if len(beat["text"]) > 190] == []
    assert [beat["title"] for beat in beats if len(beat["title"]) > 20] == []


@pytest.mark.parametrize("key", builtin())
def test_story_exists_in_both_languages(key):
    english, chinese = story(key), story(key, "zh-hans")
    for here, there in zip(english, chinese, strict=True):
        labels = [[beat["title"], beat["text"], *([beat["turn"]["label"]] if beat["turn"] else [])] for beat in (here, there)]
        assert not any(CHINESE.search(text) for text in labels[0])
        assert all(CHINESE.search(text) for text in labels[1])
        numbers = [sorted(re.findall(r"\d+(?:\.\d+)?", beat["text"].replace(",", ""))) for beat in (here, there)]
        assert numbers[0] == numbers[1], "both languages tell the same numbers"


@pytest.mark.parametrize("key", [pytest.param(key, marks=pytest.mark.soak) if key in COSTLY else key for key in builtin()])
def test_last_beat_action_is_accepted_at_its_time(key):
    last = story(key)[-1]
    if "action" not in last["turn"]:
        assert last["turn"].keys() & {"compare", "view"}  # validated when the document was parsed
        return
    wish = act(builtin()[key], {"at_ns": last["at_ns"]} | last["turn"]["action"])
    playing = prepare(builtin()[key], journal=[wish], keep=False)
    playing.live(wish.at_ns + 1)
    assert wish not in playing.refused


@pytest.mark.parametrize("key", [*FIRST_OF_CHEAP_SYSTEMS.values(), "federated-old-answer"])
def test_something_happens_at_each_beat(key):
    """tests/reports/test_every_scenario.py checks this for more scenarios, and for all in the soak."""
    document = builtin()[key]
    assert find_uneventful_beats(document, prepare(document).segments()) == []


BEAT = {"at_ns": 10**9, "title": "Now", "text": "See."}
LATER = BEAT | {"at_ns": 2 * 10**9}
LANES = [{"title": "a", "config": {}}, {"title": "b", "config": {"strategy": {"name": "x"}}}]


def asking(**wish):
    return LATER | {"turn": {"label": "Do it", **wish}}


@pytest.mark.parametrize(
    ("beats", "field", "right"),
    [
        ([], "beats", "1 to 5"),
        ([BEAT] * 6, "beats", "1 to 5"),
        ([BEAT | {"text": ""}], "beats.0.text", "1 to 400"),
        ([BEAT | {"title": {"en": "Now"}}], "beats.0.title.zh-hans", "missing"),
        ([BEAT, BEAT], "beats.1.at_ns", "later than the previous beat"),
        ([BEAT | {"at_ns": 60 * 10**9}], "beats.0.at_ns", "within the run"),
        ([asking(view="results"), LATER | {"at_ns": 3 * 10**9}], "beats.0.turn", "last"),
        ([asking()], "beats.0.turn", "exactly one of"),
        ([asking(view="results", action={"kind": "crash"})], "beats.0.turn", "exactly one of"),
        ([asking(action={"kind": "crash", "target": "server-10"})], "beats.0.turn.action.target", "server-9"),
        ([asking(action={"kind": "explode"})], "beats.0.turn.action.kind", "crash, restart"),
        ([asking(compare=LANES)], "beats.0.turn.compare.1.config.strategy.name", "round_robin"),
        ([asking(view="history")], "beats.0.turn.view", "results"),
    ],
)
def test_beat_error_names_the_field(beats, field, right):
    with pytest.raises(Mistake) as failure:
        parse(builtin()["one-slow-server"].document() | {"beats": beats})
    assert failure.value.field == field
    assert right in failure.value.sentence


def test_watch_for_defaults_to_beat_texts():
    document = parse(builtin()["one-slow-server"].document() | {"beats": [BEAT, LATER], "watch_for": ""})
    assert document.told("en")["watch_for"] == ["See.", "See."]


def test_changing_options_drops_the_story():
    assert with_config(builtin()["one-slow-server"], {"strategy": {"name": "random"}}).story("en") == []


def test_modified_builtin_scenario_parses_and_drops_stale_beats():
    slow = builtin()["one-slow-server"].document()
    assert parse(slow).story("en") == builtin()["one-slow-server"].story("en")
    for change in ({"duration_s": 10}, {"seed": 2}, {"config": slow["config"] | {"servers": [{"count": 5}]}}):
        assert parse(slow | change).beats is None
    assert parse(slow | {"title": "Mine"}).beats
