"""Finds words that are nonstandard, that duplicate another term, or that are used in a second meaning."""

import re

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
    "课堂": "演示 for a live presentation, 课 or 课文 for a lesson",
}
SECOND_MEANINGS = {
    r"live lessons?|lesson codes?": "presentation; a lesson is a chapter of the course",
    r"(join(s|ed|ing)?|lead(s|ing)?|follow(s|ed|ing)?|broadcast(s|ing)?) (a|the|this|your) lesson": "presentation",
    r"lesson (has ended|is full|broadcasts|admits)": "presentation",
    r"model (reviewers?|annotators?|authors?)|(labelled|written|planted|reviewed|confirmed) by (a model|models)": "language model",
    r"(a model|models) (wrote|planted|labelled|reviewed|confirmed)": "language model",
}
"""Phrases in which "lesson" or "model" has another meaning than in the glossary. Other uses need a reader to tell."""

PRESENTATION_SOURCES = re.compile(r"static/distviz/lesson/|simulator/(runs|web)/presentations/|templates/follow\.html")
"""The code of live presentations keeps its released names, but none of its texts may say "lesson"."""

BARE_CONSISTENCY_MODEL = re.compile(
    r"\b(a|an undecided|each|every|any|no) model (is violated|is undecided|holds|that holds)", re.IGNORECASE
)
"""Checked only in the manual. In the interface, such a text stands on the page of a consistency check."""

MAY_PROMISE = re.compile(r"paxos|acceptor|ballot|quorum|epoch|JournalNode|two_phase_commit/story|field_labels", re.IGNORECASE)
NOT_PROSE = re.compile(r"```.*?```|`[^`]*`|\]\([^)]*\)|\{[^{}]*\}|%\(\w+\)s|(manage\.py|distviz) judge|/judge/|<!--.*?-->", re.DOTALL)
DIALECT = re.compile(r"(?<![\w-])(?:" + "|".join([*ENGLISH, *SECOND_MEANINGS]) + r")(?![\w-])|" + "|".join(CHINESE), re.IGNORECASE)


def dialect_in(text: str, place: str = "") -> list[str]:
    words = [found.group() for found in DIALECT.finditer(NOT_PROSE.sub("", text))]
    if PRESENTATION_SOURCES.search(place):
        words += re.findall(r"\blessons?\b", NOT_PROSE.sub("", text), re.IGNORECASE)
    return [word for word in words if not (word.lower().startswith("promis") and MAY_PROMISE.search(f"{place} {text}"))]
