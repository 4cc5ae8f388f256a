"""What a lesson file builds to, however it was saved, and the error for each kind of invalid file."""

import re
from pathlib import Path

import pytest

from simulator.course.complete_text import complete_text
from simulator.course.errors import LessonError
from simulator.course.library import builtin_file, lesson_keys
from simulator.course.parser import MAX_BYTES, read_lesson
from simulator.course.prose import with_links
from tests.lessons.sample import FILE, TEXT, built, edited, parse_lesson

pytestmark = pytest.mark.slow

REFERENCE = Path(__file__).parents[2] / "docs/reference/lesson-format.md"
ERRORS = [
    # the text to replace, its replacement, the message, and the text of the reported line if that is another one
    ("lesson/1", "lesson/2", "format must be", ""),
    ("names: {", "nmes: {", "Did you mean names?", ""),
    ("# Messages", "Messages", "The title must follow", ""),
    ("trip {#round-trip}", "trip", "`## Title {#key}`", ""),
    ("Playground {#playground}", "Again {#round-trip}", "Two steps have the key round-trip", ""),
    ("{#playground}", "{#end}", "must have the key {#playground}", ""),
    ("ms.\n\n```yaml figure", "ms.\n\n```yaml", "exactly one block", "## A round trip"),
    ("delay\n```", "delay", "The figure is not closed", "```yaml figure"),
    ("A client and a replica.", "Two: a client and a replica.", "Invalid YAML", ""),
    ("A client and a replica.", "Client #1", "ignores everything after #", ""),
    ("The write begins.", "First, the write.", "the write. has no value", ""),
    ("A client and a replica.", "*store", "aliases are not supported", ""),
    ("A client and a replica.", "[" * 50 + "]" * 50, "nested at most", ""),
    ("pause_ms: 105", "text: Again", "text appears twice", ""),
    ("kind: slider", "kind: slidr", "Did you mean slider?", ""),
    ("start: 30", "start: 20", "start must be one of", ""),
    ("[10, 30], unit", "[30, 30], unit", "A value appears twice", ""),
    ("[off, on]", "[off]", "labels must have 2 items", ""),
    ("start: 30}", "start: 30}\n  - {name: b, label: B, kind: switch, values: [1, 2]}", "A step has one control", "controls:"),
    ("[yes, no]", "[no]", "answers must have 2 items", ""),
    ("[yes, no]", "[yes, null]", "must not be null", ""),
    ("[yes, no]", "[no, no]", "answers has no, but the run makes yes right. (With delay = 10.)", ""),
    ("=took > 50", "=took > 5", "makes yes and no right", "answers:"),
    ("=took == 2 * delay", "=took == 60", 'contradicts "twice the delay". took is 20.0. (With delay = 10.)', ""),
    ("=took == 2 * delay", "took == 60", "starts with =", ""),
    ("=took == 2 * delay", "=took", "must be true or false", ""),
    ("  twice the delay:", "  thrice the delay:", "must quote its step", ""),
    ("=took > 0", "=took > 20", "Exactly one outcome must apply to a run, but 0 do", "outcomes:"),
    ("{from: store}", "{from: stor}", "Did you mean store", ""),
    ("    system: replicated_store", "    from: store", "based on itself", ""),
    ("replicas: 1", "replcas: 1", "Did you mean replicas?", ""),
    ("delay_ms: =delay", "delay_ms: =end_ms", "a scenario can use only the controls' values", ""),
    ("kind: crash, target", "kind: restart, target", "was refused", "  actions:\n    - {when"),
    ("at_ms: 50", "at_ms: soon", "needs its time", ""),
    ("[0].latency_ms", "[0].latency", "Did you mean latency_ms?", ""),
    ("operations[0]", "requests[0]", "Only the system load_balancer has requests", ""),
    ("  took:", "  messages:", "already in use", ""),
    ("kind: nodes", "kind: node", "Did you mean nodes?", "- from: pair"),
    ("[replica-0]]", "[replica-1]]", "Unknown node replica-1", "- from: pair"),
    ("message: {", "mesage: {", "Did you mean message?", ""),
    ("{label: =it.kind}", "{tone: pink}", "tone must be", ""),
    ("pause_ms: 105", "pause_ms: 900", "less than 210", ""),
    ("{at_ms: 100, text", "{at_ms: 900, text", "from 0 to 210 ms", "captions:"),
    ("takes {delay} ms", "takes {dely} ms", "Did you mean delay?", ""),
    ("takes {delay} ms", "takes {config} ms", "must be a text, a number", ""),
    ("takes {delay} ms", "takes {delay / 2} ms", "define a fact", ""),
    ("The lead.", "{delay}", "the lead no names at all", ""),
    ("label: Delay", 'label: "Delay {took}"', "cannot have placeholders", ""),
    ("=operations[0]", "operations[0]", "must start with =", ""),
    ("pause_ms: 105", "pause_ms：105", "Replace ：", ""),
    ("=took == 2 * delay", "“=took > 0”", "Replace “", ""),
    ("at_ms: 50", "at_ms: 500", "at_ms must be at least 0 and less than 210.", ""),
    ("=it.kind", "it.kind", "looks like an expression", ""),
    ("- from: pair", "- {kind: timeline, lanes: [replica-9]}", "Unknown node replica-9", ""),
    ("- from: pair", "- {kind: timeline, lanes: [A], spans: [{lane: A, from_ms: 9, until_ms: 1}]}", "end before it starts", ""),
    ("- from: pair", "- {kind: timeline, lanes: [A], markers: [{at_ms: 900, label: B}]}", "A marker must be within", ""),
    ("- from: pair", "- {kind: chart, lines: [{label: A, points: [[5, -2]]}]}", "lines.0.points.0.1 must be", ""),
    ("{took@10}", "{took@20}", "Unknown control value 20", ""),
    ("tone:request", "tone:requst", "Did you mean request?", ""),
    ("procedure-call", "procedure-cal", "Did you mean remote-procedure-call?", ""),
    ("tone:request", "/admin/", "A link must start with", ""),
    ("The lead.", "![x](https://example.org/x.png)", "Images are not supported", ""),
]
SAVED = {
    "bom": TEXT.encode("utf-8-sig"),
    "utf-16": TEXT.encode("utf-16"),
    "windows": TEXT.replace("\n", "\r\n").encode("cp1252"),
    "pasted": TEXT.replace("\n  ", "\n\xa0 ").encode(),
    "cr": TEXT.replace("\n", "\r").encode(),
    "decomposed": TEXT.replace("ë", "e\u0308").encode(),
    "padded": ("\n\n" + TEXT.replace("\n", " \t\n")).encode(),
    "letter case": TEXT.replace("yaml figure", "YAML Figure").replace("true", "True").encode(),
}


def test_numbers_in_the_prose_follow_the_control_unless_they_name_a_value():
    [step] = built()["steps"]
    assert step["before_html"] == '<p>A <b data-tone="request">request</b> takes <span data-fact="delay">30</span>\xa0ms.</p>\n'
    assert '<span data-fact="took">60</span>\xa0ms, or 20\xa0ms nearby' in step["after_html"]
    assert [run["facts"] for run in step["runs"]] == [{"delay": "10", "took": "20"}, {"delay": "30", "took": "60"}]
    assert (step["start"], step["question"]["answer"], step["controls"][0]["labels"]) == (1, "no", ["10 ms", "30 ms"])


def test_the_playground_has_every_combination_with_the_last_control_fastest():
    playground = built()["playground"]
    assert [run["outcome"]["title"] for run in playground["runs"]] == ["10 up", "10 down", "30 up", "30 down"]
    assert (playground["start"], playground["controls"][1]["labels"]) == (1, ["off", "on"])


@pytest.mark.parametrize(("old", "new", "message", "at"), ERRORS, ids=[row[2][:30] for row in ERRORS])
def test_an_error_names_its_line_and_cause(old, new, message, at):
    with pytest.raises(LessonError) as raised:
        built(edited(old, new))
    line = TEXT[: TEXT.index(at or old)].count("\n") + 1
    assert str(raised.value).startswith(f"{FILE}:{line}: ")
    assert message in raised.value.message


@pytest.mark.parametrize("wrong", ["", "=null", "=len", "=[[]]", "={1:2}", "[1]", "{a: 1}", "-1", "=1e999"])
def test_a_value_of_the_wrong_type_in_any_field_is_accepted_or_reported(wrong):
    lines, reported = TEXT.split("\n"), 0
    for index, line in enumerate(lines):
        if ": " in line:
            try:
                built("\n".join([*lines[:index], f"{line.partition(': ')[0]}: {wrong}", *lines[index + 1 :]]))
            except LessonError:
                reported += 1
    assert reported > 25


@pytest.mark.parametrize("how", SAVED)
def test_a_file_builds_the_same_however_it_was_saved(how, tmp_path):
    (tmp_path / "Basics.EN.md").write_bytes(SAVED[how])
    assert built(lesson=read_lesson(tmp_path / "Basics.EN.md")) == built()


@pytest.mark.parametrize(
    ("content", "message"), [(b"", "front matter"), (b"PK\3\4\0\xff", "UTF-8"), (b"x" * (MAX_BYTES + 1), "256 kB")], ids=len
)
def test_other_files_are_refused(content, message, tmp_path):
    (tmp_path / FILE).write_bytes(content)
    with pytest.raises(LessonError, match=message):
        read_lesson(tmp_path / FILE)


@pytest.mark.parametrize(("name", "message"), [("basics.md", "CHAPTER.en.md"), ("basic.en.md", "Did you mean basics")])
def test_the_name_gives_chapter_and_language(name, message):
    with pytest.raises(LessonError, match=message):
        parse_lesson(TEXT, name)


def test_markup_in_prose_and_in_facts_stays_text():
    prose = '<script>x</script> [a](javascript:x) <a data-concept="raft"> {tag} {tag@10} \\{tag} `{tag}`'
    text = edited("A [request](tone:request) takes {delay} ms.", prose).replace("facts:", "facts:\n  tag: <i>")
    assert with_links(built(text)["steps"][0]["before_html"], str) == (
        "<p>&lt;script&gt;x&lt;/script&gt; [a](javascript:x) &lt;a data-concept=&quot;raft&quot;&gt; "
        '<span data-fact="tag">&lt;i&gt;</span> &lt;i&gt; {tag} <code>{tag}</code></p>\n'
    )


def test_a_concept_gets_the_link_of_its_site():
    assert 'href="/remote-procedure-call?a&amp;b">call</a>' in with_links(built()["steps"][0]["after_html"], "/{}?a&b".format)


@pytest.mark.parametrize("name", ["Dvořák".encode("cp1250"), "Привет".encode("cp1251"), "café caf".encode() + b"\xe9"], ids=len)
def test_an_ambiguous_encoding_is_refused(name, tmp_path):
    (tmp_path / FILE).write_bytes(TEXT.encode().replace("Zoë".encode(), name))
    with pytest.raises(LessonError, match="Save it as UTF-8"):
        read_lesson(tmp_path / FILE)


@pytest.mark.soak_except("basics-en-cp1252", "basics-zh-hans-gbk", "security-en-cp1252", "security-zh-hans-gbk")
@pytest.mark.parametrize(("language", "encoding"), [("zh-hans", "gbk"), ("en", "cp1252")])
@pytest.mark.parametrize("chapter", lesson_keys())
def test_a_builtin_lesson_can_be_saved_in_its_windows_code_page(chapter, language, encoding, tmp_path):
    path = builtin_file(chapter, language)
    content = complete_text(path).encode(encoding, "xmlcharrefreplace").replace(b"&#", b"x")
    (tmp_path / path.name).write_bytes(content)
    assert read_lesson(tmp_path / path.name).digest == parse_lesson(content.decode(encoding), path.name).digest


def test_tables_are_rendered_and_texts_stay_as_written():
    lesson = built(edited("The lead.", "|a|b|\n|-|-:|\n|1|2|").replace("text: Yes", "text: True").replace("text: No", "text: 1.10"))
    assert "<td>2</td>" in lesson["lead_html"]
    assert [choice["text"] for choice in lesson["steps"][0]["question"]["choices"]] == ["True", "1.10"]


def test_the_example_of_the_reference_builds():
    [figure] = re.findall("```yaml figure.*?```", REFERENCE.read_text(encoding="utf-8"), re.DOTALL)
    step = built(edited("## Playground", f"## Example {{#example}}\n{figure}\n## Playground"))["steps"][1]
    assert [run["outcome"]["title"] for run in step["runs"]] == ["1 leader"] * 2


def test_the_translation_in_the_reference_builds(tmp_path):
    figure, texts = re.findall("```yaml (?:figure|texts)\n.*?```", REFERENCE.read_text(encoding="utf-8"), re.DOTALL)
    body = "---\n# Raft\n## Example {{#example}}\n{0}\n## Playground {{#playground}}\n{0}\n"
    (tmp_path / FILE).write_text("---\nformat: distviz-lesson/1\n" + body.format(figure), encoding="utf-8")
    translation = tmp_path / "basics.zh-hans.md"
    translation.write_text("---\nformat: distviz-lesson/1\ntranslates: en\n" + body.format(texts), encoding="utf-8")
    [step] = built(lesson=read_lesson(translation))["steps"]
    assert [run["outcome"]["title"] for run in step["runs"]] == ["1 个领导者"] * 2
