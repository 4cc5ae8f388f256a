"""Finds words that are nonstandard, or that duplicate another term."""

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
}
MAY_PROMISE = re.compile(r"paxos|acceptor|ballot|quorum|epoch|JournalNode|two_phase_commit/story|field_labels", re.IGNORECASE)
NOT_PROSE = re.compile(r"```.*?```|`[^`]*`|\]\([^)]*\)|\{[^{}]*\}|%\(\w+\)s|(manage\.py|distviz) judge|/judge/|<!--.*?-->", re.DOTALL)
DIALECT = re.compile(r"(?<![\w-])(?:" + "|".join(ENGLISH) + r")(?![\w-])|" + "|".join(CHINESE), re.IGNORECASE)


def dialect_in(text: str, place: str = "") -> list[str]:
    words = [found.group() for found in DIALECT.finditer(NOT_PROSE.sub("", text))]
    return [word for word in words if not (word.lower().startswith("promis") and MAY_PROMISE.search(f"{place} {text}"))]
