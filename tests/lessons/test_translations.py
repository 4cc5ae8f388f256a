"""A translation holds only texts, and inherits all else from the original in its folder."""

import pickle
import re
from pathlib import Path

import pytest

from simulator.course import library
from simulator.course.complete_text import complete_text
from simulator.course.errors import LessonError
from simulator.course.parser import read_lesson
from simulator.runs.course import lesson_cache
from tests.lessons import fixture
from tests.lessons.counted_builds import builds as builds
from tests.lessons.sample import TEXT, built, parse_lesson

pytestmark = pytest.mark.slow

ENGLISH, CHINESE = "basics.en.md", "basics.zh-hans.md"
TRANSLATION = """\
---
format: distviz-lesson/1
translates: en
names: {replica-0: 副本}
texts:
  =get(it, 'store.x.value', 'empty'): =get(it, 'store.x.value', '空')
---
# 消息

导语。

## 一次往返 {#round-trip}

一个[请求](tone:request)需要 {delay} ms。

```yaml texts
Delay: 延迟
A client and a replica.: 一个客户端和一个副本。
The write begins.: 写入开始。
Is it done in 50 ms?: 50 ms 内能完成吗？
Yes: 能
No: 不能
"{took} ms": 用时 {took} ms
twice the delay: 延迟的两倍
```

一次调用需要延迟的两倍。

## 自由探索 {#playground}

```yaml texts
Crash: 崩溃
off: 关
on: True
```
"""
COMPLETE = {
    # the same translation as edits of a complete copy
    "{client-0: Zoë}": "{client-0: Zoë, replica-0: 副本}",
    "'empty'": "'空'",
    "# Messages": "# 消息",
    "The lead.": "导语。",
    "A round trip": "一次往返",
    "A [request](tone:request) takes {delay} ms.": "一个[请求](tone:request)需要 {delay} ms。",
    "label: Delay": "label: 延迟",
    "A client and a replica.": "一个客户端和一个副本。",
    "The write begins.": "写入开始。",
    "Is it done in 50 ms?": "50 ms 内能完成吗？",
    "text: Yes": "text: 能",
    "text: No": "text: 不能",
    '"{took} ms"': '"用时 {took} ms"',
    "  twice the delay:": "  延迟的两倍:",
    "A [call](concept:remote-procedure-call) takes twice the delay: {took} ms, or {took@10} ms nearby.": "一次调用需要延迟的两倍。",
    "## Playground": "## 自由探索",
    "label: Crash": "label: 崩溃",
    "[off, on]": "[关, True]",
}
SECOND_CLAIM = "  twice the delay: =took == 2 * delay\n  a replica: =true"
ERRORS = [
    # the edited file, the text to replace, its replacement, the message, and the file and text of the reported line
    (CHINESE, "{#round-trip}", "{#round-trips}", "basics.en.md has no step round-trips. Did you mean round-trip?", CHINESE, "## 一次"),
    (CHINESE, "translates: en", "translates: zh-hans", "the language of the original", CHINESE, "translates"),
    (CHINESE, "translates: en", "translates: fr", "translates must be", CHINESE, "translates"),
    (CHINESE, "names:", "scenarios:", "scenarios", CHINESE, "scenarios"),
    (CHINESE, "texts\nDelay", "figure\nDelay", "A translation inherits its figures", CHINESE, "```yaml figure"),
    (CHINESE, "```yaml texts\nCrash", "```yaml\nCrash", "exactly one block that starts with ```yaml texts", CHINESE, "## 自由探索"),
    (CHINESE, "Crash: 崩溃\noff: 关\non: True", "- 崩溃", "`original text: translation`", CHINESE, "- 崩溃"),
    (CHINESE, "Yes: 能", "Yes: [能]", "A translation must be a text", CHINESE, "Yes:"),
    (CHINESE, "No: 不能", "No: 不能\nMaybe: 也许", 'basics.en.md has no text "Maybe" here.', CHINESE, "Maybe"),
    (CHINESE, "Crash: 崩溃", "crash: 崩溃", 'has no text "crash" here. Did you mean "Crash"?', CHINESE, "crash:"),
    (CHINESE, "texts:\n", "texts:\n  tea: 茶\n", 'has no text "tea" here.', CHINESE, "tea:"),
    (CHINESE, "twice the delay: 延迟的两倍\n", "", 'The claim "twice the delay" of basics.en.md needs a translation', CHINESE, "Delay:"),
    (CHINESE, "delay: 延迟的两倍", "delay: 延迟的三倍", "must quote its step", CHINESE, "twice the delay"),
    (CHINESE, "Delay: 延迟", "Delay: " + "长" * 601, "0 to 600 characters", CHINESE, "Delay:"),
    (CHINESE, "写入开始。", "写入 {tok} 开始。", "Did you mean took?", CHINESE, "The write begins"),
    (CHINESE, "'空')", "空')", "Invalid expression", CHINESE, "=get(it"),
    (CHINESE, "需要 {delay}", "需要 {dely}", "Did you mean delay?", CHINESE, "{dely}"),
    (ENGLISH, "The write begins.", "The write starts.", 'Did you mean "The write starts."?', CHINESE, "The write begins"),
    (ENGLISH, "== 2 * delay", "== 3 * delay", 'The run contradicts "延迟的两倍"', ENGLISH, "== 3 * delay"),
    (ENGLISH, "[yes, no]", "[no]", "answers must have 2 items", ENGLISH, "answers:"),
    (ENGLISH, "[yes, no]", "[no, no]", "the run makes yes right", ENGLISH, "answers:"),
    (ENGLISH, "replicas: 1", "replcas: 1", "Did you mean replicas?", ENGLISH, "replcas"),
    (ENGLISH, "{label: =it.kind}", "{tone: pink}", "tone must be", ENGLISH, "pink"),
]


@pytest.fixture
def folder(tmp_path):
    (tmp_path / ENGLISH).write_text(TEXT, encoding="utf-8")
    (tmp_path / CHINESE).write_text(TRANSLATION, encoding="utf-8")
    return tmp_path


def edit(path, old, new):
    text = path.read_text(encoding="utf-8")
    assert text.count(old) == 1
    path.write_text(text.replace(old, new), encoding="utf-8")


def translated(folder):
    return built(lesson=read_lesson(folder / CHINESE))


def stated(lesson):
    """All that a build reads of a lesson."""
    steps = [(step.key, step.title, step.before.text, step.figure, step.after.text) for step in lesson.sections]
    return lesson.title, lesson.lead.text, lesson.header, steps


def test_a_translation_builds_like_the_complete_file_which_needs_no_original(folder):
    inherited, text = translated(folder), TEXT
    for old, new in COMPLETE.items():
        assert text.count(old) == 1
        text = text.replace(old, new)
    (folder / ENGLISH).unlink()
    (folder / CHINESE).write_text(text, encoding="utf-8")
    assert inherited == translated(folder)
    assert [control["labels"] for control in inherited["playground"]["controls"]] == [["10", "30"], ["关", "True"]]


def test_a_change_of_the_setup_reaches_the_translation(folder):
    before = read_lesson(folder / CHINESE)
    edit(folder / ENGLISH, "[10, 30], unit", "[10, 20, 30], unit")
    edit(folder / ENGLISH, "[yes, no]", "[yes, yes, no]")
    edit(folder / ENGLISH, "captions:", "captions:\n  - {at_ms: 90, text: Nothing yet.}")
    [step] = translated(folder)["steps"]
    assert [run["outcome"]["title"] for run in step["runs"]] == ["用时 20 ms", "用时 40 ms", "用时 60 ms"]
    assert [caption["text"] for caption in step["runs"][0]["captions"]] == ["Nothing yet.", "写入开始。"]
    assert read_lesson(folder / CHINESE).digest != before.digest


def test_reordered_choices_keep_their_translations(folder):
    yes = "    - {key: yes, text: Yes, when: =took <= 50}\n"
    edit(folder / ENGLISH, yes, "")
    edit(folder / ENGLISH, "  answers:", f"{yes}  answers:")
    choices = translated(folder)["steps"][0]["question"]["choices"]
    assert [(choice["key"], choice["text"]) for choice in choices] == [("no", "不能"), ("yes", "能")]


def test_a_word_is_translated_only_where_it_is_a_text(folder):
    edit(folder / ENGLISH, "label: Crash", "label: crash")
    edit(folder / CHINESE, "Crash: 崩溃", "crash: 崩溃")
    figure = read_lesson(folder / CHINESE).playground.figure
    assert (figure.controls[1].label, figure.controls[1].name, figure.scenario["actions"][0]["kind"]) == ("崩溃", "crash", "crash")


@pytest.mark.parametrize(("edited", "old", "new", "message", "file", "at"), ERRORS, ids=[row[3][:30] for row in ERRORS])
def test_an_error_names_its_file_line_and_cause(folder, edited, old, new, message, file, at):
    edit(folder / edited, old, new)
    with pytest.raises(LessonError) as raised:
        built(lesson=pickle.loads(pickle.dumps(read_lesson(folder / CHINESE))))  # as a job gets it
    assert message in raised.value.message
    assert raised.value.file == str(folder / file)
    assert at in (folder / file).read_text(encoding="utf-8").split("\n")[raised.value.line - 1]


def test_a_step_that_only_the_original_has_is_an_error(folder):
    step = TEXT[TEXT.index("## A round trip") : TEXT.index("## Playground")]
    edit(folder / ENGLISH, "## Playground", step.replace("#round-trip", "#again") + "## Playground")
    with pytest.raises(LessonError, match=f"{CHINESE}:29: The step again of {ENGLISH} is missing before this one"):
        read_lesson(folder / CHINESE)


def test_two_claims_cannot_share_a_translation(folder):
    edit(folder / ENGLISH, "  twice the delay: =took == 2 * delay", SECOND_CLAIM)
    edit(folder / CHINESE, "Yes: 能", "a replica: 延迟的两倍")
    with pytest.raises(LessonError, match=f"{CHINESE}:21: Two claims have the same translation"):
        read_lesson(folder / CHINESE)


def test_the_original_must_be_a_complete_file_in_the_same_folder(folder):
    renamed = (folder / ENGLISH).rename(folder / "Basics.EN.MD")
    assert read_lesson(folder / CHINESE).title == "消息"
    renamed.write_text(TRANSLATION.replace("translates: en", "translates: zh-hans"), encoding="utf-8")
    with pytest.raises(LessonError, match=f"{CHINESE}:3: .* is a translation too"):
        read_lesson(folder / CHINESE)
    renamed.unlink()
    with pytest.raises(LessonError, match=f"{CHINESE}:3: This file translates {ENGLISH}, which is not in its folder"):
        read_lesson(folder / CHINESE)


def write_translation(original):
    """A translation of the fixture's lesson, with empty blocks except for the claim."""
    text = re.sub(r"(?s)```yaml figure.*?```", "```yaml texts\n```", fixture.CHINESE)
    text = re.sub(r"(?s)minutes.*?---", "translates: en\n---", text, count=1)
    text = text.replace("texts\n", "texts\ngets {rate} requests: gets {rate} requests\n", 1)
    return fixture.write_lesson(original.parent, text, language="zh-hans")


def served():
    return lesson_cache.built(library.shown_lesson(fixture.CHAPTER, "zh-hans"))


def test_a_changed_original_replaces_the_cached_translation(builds, custom_lesson):
    write_translation(custom_lesson)
    before = served()
    edit(custom_lesson, "values: [4, 8]", "values: [4, 9]")
    after = served()
    assert (after["title"], after["steps"][0]["controls"][0]["labels"]) == ("一节小课", ["4", "9"])
    assert after["playground"]["version"] != before["playground"]["version"]


def test_a_cached_error_names_the_file_that_has_it(builds, custom_lesson):
    translation = write_translation(custom_lesson)
    for path, old, new in ((translation, "is {queued}", "is {qeued}"), (custom_lesson, "== rate", "> rate")):
        edit(path, old, new)
        for _visit in range(2):
            with pytest.raises(LessonError) as raised:
                served()
            assert Path(raised.value.file) == path


@pytest.mark.parametrize("chapter", library.lesson_keys())
def test_the_copy_of_a_builtin_translation_is_complete(chapter):
    path = library.builtin_file(chapter, "zh-hans")
    lesson = read_lesson(path)
    assert lesson.original_file == str(library.builtin_file(chapter, "en"))
    assert stated(parse_lesson(complete_text(path), path.name)) == stated(lesson)


def test_a_copy_has_names_that_its_original_lacks(folder):
    edit(folder / ENGLISH, "names: {client-0: Zoë}\n", "")
    assert stated(parse_lesson(complete_text(folder / CHINESE), CHINESE)) == stated(read_lesson(folder / CHINESE))
