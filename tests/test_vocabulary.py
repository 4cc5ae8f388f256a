"""User-visible text and the manual use the field's terms. The words listed here are nonstandard, or duplicate another term."""

import json
import re
from collections.abc import Iterator

import polib
import pytest

from tests.tools import former_texts, messages

ENGLISH = {
    r"promis(e|es|ed|ing)": "invariant or SLO; only Paxos acceptors and HDFS's JournalNodes promise",
    r"judge[sd]?|judging": "checker, check",
    r"twins?": "planted bug",
    r"whoever|who guesses": "a noun: the client, the user",
    r"in vain": "wasted work",
    r"patience": "timeout",
    r"liars?": "Byzantine node, poisoning client",
    r"(?<!Little's )(?<!power )(?<!Zipf's )(?<!Amdahl's )laws?(?! =)": "distribution",
    r"dice|luck": "random",
    r"drawings?(?! pad)|shelf": "diagram, palette",
    r"deeds?": "action, side effect",
    r"slips?": "error",
    r"mend(s|ed)?": "fix, repair",
    r"machine code": "compiled kernel",
    r"one's own": "custom, your own",
    r"time lines?|set-ups?|time-outs?": "timeline, setup, timeout",
    r"(name|data) nodes?": "NameNode, DataNode",
    r"anew": "again",
    r"all the same|by turns|so many|for so long": "plain technical English",
    r"network is (whole|cut)|still to be read|most of the time goes": "healthy, partitioned, consumer lag, bottleneck",
}
CHINESE = {
    "宕机": "崩溃",
    "应答": "响应",
    "名称节点": "NameNode",
    "部件": "组件",
    "不变量": "不变式",
    "(?<!数据)时延": "延迟",
    "死掉": "崩溃, 离线",
    "故障切换": "故障转移",
    "数据年龄": "数据时延",
    "干扰器": "随机故障注入",
    "我的工作": "我的运行",
    "触发启动的调用": "冷启动",
    "位于其前": "后端存储",
}
MAY_PROMISE = re.compile(r"paxos|acceptor|ballot|quorum|epoch|JournalNode|two_phase_commit/story|field_labels", re.IGNORECASE)
NOT_PROSE = re.compile(r"```.*?```|`[^`]*`|\]\([^)]*\)|\{[^{}]*\}|%\(\w+\)s|(manage\.py|distviz) judge|/judge/|<!--.*?-->", re.DOTALL)
DIALECT = re.compile(r"(?<![\w-])(?:" + "|".join(ENGLISH) + r")(?![\w-])|" + "|".join(CHINESE), re.IGNORECASE)


def dialect_in(text: str, place: str = "") -> list[str]:
    words = [found.group() for found in DIALECT.finditer(NOT_PROSE.sub("", text))]
    return [word for word in words if not (word.lower().startswith("promis") and MAY_PROMISE.search(f"{place} {text}"))]


def bilingual(value: object) -> Iterator[str]:
    """The texts of a JSON document in both languages."""
    if isinstance(value, dict) and set(value) == {"en", "zh-hans"}:
        yield from (text for texts in value.values() for text in ([texts] if isinstance(texts, str) else texts))
    elif isinstance(value, dict | list):
        for inner in value.values() if isinstance(value, dict) else value:
            yield from bilingual(inner)


def interface() -> Iterator[tuple[str, str]]:
    for name in ("django", "djangojs"):
        for entry in polib.pofile(str(messages.CATALOGUES / f"{name}.po")):
            yield (
                " ".join(file for file, _line in entry.occurrences),
                " ".join([entry.msgid, entry.msgid_plural, entry.msgstr, *entry.msgstr_plural.values()]),
            )


def documents() -> Iterator[tuple[str, str]]:
    for file in sorted(messages.ROOT.glob("simulator/**/*.json")):
        document = json.loads(file.read_bytes())
        if file.name == "concepts.json":  # its synonyms are search terms that users may type
            document = [concept["definition"] for concept in document.values()]
        yield from ((file.name, text) for text in bilingual(document))


def manual() -> Iterator[tuple[str, str]]:
    for file in [*messages.ROOT.glob("*.md"), *sorted(messages.ROOT.glob("docs/**/*.md"))]:
        prose = NOT_PROSE.sub("", file.read_text(encoding="utf-8"))
        yield from ((file.name, paragraph) for paragraph in re.split(r"\n[\n|]", prose))


@pytest.mark.parametrize("texts", [interface, documents, manual])
def test_no_text_has_a_dialect_word(texts):
    assert [(place, words, text[:100]) for place, text in texts() if (words := dialect_in(text, place))] == []


@pytest.mark.parametrize("text", ["Every promise has held so far.", "Draw anew", "Whoever connects is forgotten.", "宕机", "time-out"])
def test_a_dialect_word_is_found(text):
    assert dialect_in(text)


@pytest.mark.parametrize("text", ["An acceptor promises.", "Little's law", "SLO: {promise}", "`law` is the distribution", "amend"])
def test_standard_technical_usage_is_allowed(text):
    assert not dialect_in(text)


def test_former_texts_map_to_current_ones_and_are_compiled():
    chinese = polib.pofile(str(messages.CATALOGUES / "django.po"))
    current = {entry.msgid for entry in chinese}
    assert [former for former, text in former_texts.reworded().items() if text not in current] == [], "give them today's wording"
    assert [former for former in (*former_texts.reworded(), *former_texts.listed("retired")) if former in current] == []
    assert [path for path, content in former_texts.compiled(chinese).items() if path.read_bytes() != content] == [], "run make messages"
