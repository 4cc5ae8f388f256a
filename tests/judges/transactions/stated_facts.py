"""Checks the facts that an explanation states against the raw history."""

import json
import re

from simulator.judges.consistency.entries import history as of_entries
from simulator.judges.transactions.anomaly import TITLES
from simulator.judges.transactions.judging import judge


class Raw:
    """One transaction, parsed from Jepsen entries without any product code."""

    def __init__(self, entries, begins):
        self.begins = begins
        self.ends = next(place for place in range(begins + 1, len(entries)) if entries[place]["process"] == entries[begins]["process"])
        self.outcome, self.steps = entries[self.ends]["type"], entries[self.ends]["value"]

    def wrote(self, key):
        return [value for f, name, value in self.steps if name == key and f != "r"]

    def reads(self, key):
        """The reads of `key`, each as a list of values."""
        found = [value for f, name, value in self.steps if name == key and f == "r" and self.outcome == "ok"]
        return [value if isinstance(value, list) else [] if value is None else [value] for value in found]

    def saw(self, key, value):
        return any(value in read for read in self.reads(key))

    def precedes(self, other):
        return self.outcome == "ok" and self.ends < other.begins


def shown_before(everybody, key, old, value):
    """Whether some read returned `old`, with `value` after it or absent. A corrupted list may have `value` on both sides."""
    reads = (read for raw in everybody for read in raw.reads(key) if old in read)
    return any(value not in read or value in read[read.index(old) :] for read in reads)


def same_read(read, text):
    shown = json.loads(text.replace("…, ", ""))
    shown = shown if isinstance(shown, list) else [] if shown is None else [shown]
    return read[-len(shown) :] == shown if "…" in text else read == shown


FACTS = {
    "{one} completed before {other} began.": lambda one, other, **_: one.precedes(other),
    "{other} read {value} from {key}, written by {one}.": lambda one, other, key, value, **_: (
        other.saw(key, value) and value in one.wrote(key)
    ),
    "{one} read {old} from {key} and did not see {value}, which {other} wrote.": lambda one, other, key, value, text, **_: (
        value in other.wrote(key) and any(same_read(read, text) and value not in read for read in one.reads(key))
    ),
    "In {key}, {value} (written by {other}) follows {old} (written by {one}).": lambda one, other, key, value, old, everybody, **_: (
        old in one.wrote(key) and value in other.wrote(key) and shown_before(everybody, key, old, value)
    ),
    "In {key}, {value} (written by {other}) follows {old} (written by {one}). "
    "No read shows this order directly, "
    "but reversing it would also cause an anomaly.": lambda one, other, key, value, old, everybody, **_: (
        old in one.wrote(key)
        and value in other.wrote(key)
        and not any(old in read and value in read for raw in everybody for read in raw.reads(key) if raw not in (one, other))
    ),
    "{one} read {key} without seeing {value} (written by {other}) and then wrote {old}. "
    "So {old} must be the earlier version; otherwise an update was lost.": lambda one, other, key, value, old, **_: (
        old in one.wrote(key) and value in other.wrote(key) and any(value not in read for read in one.reads(key))
    ),
    "{reader} read {value} from {key}, but that value was never written.": lambda reader, key, value, everybody, **_: (
        reader.saw(key, value) and all(value not in raw.wrote(key) for raw in everybody)
    ),
    "{reader} read {value} from {key}, written by {writer}, which aborted.": lambda reader, writer, key, value, **_: (
        reader.saw(key, value) and value in writer.wrote(key) and writer.outcome == "fail"
    ),
    "{reader} read the intermediate value {value} from {key}; "
    "{writer} went on to write {last}.": lambda reader, writer, key, value, last, **_: (
        any(read[-1:] == [value] or reader.wrote(key) for read in reader.reads(key) if value in read and last not in read)
        and value in writer.wrote(key)[:-1]
        and last == writer.wrote(key)[-1]
    ),
    "{reader} read a state of {key} that ends with {value}, "
    "but the last append by {writer} was {last}.": lambda reader, writer, key, value, last, **_: (
        any(read[-1:] == [value] or reader.wrote(key) for read in reader.reads(key) if value in read)
        and value in writer.wrote(key)[:-1]
        and last == writer.wrote(key)[-1]
    ),
    "{reader} read {value} from {key} before writing that value itself.": lambda reader, key, value, **_: (
        reader.saw(key, value) and value in reader.wrote(key)
    ),
    "{reader} found {value} twice in {key}, but {writer} appended it once.": lambda reader, writer, key, value, **_: (
        any(read.count(value) > 1 for read in reader.reads(key)) and writer.wrote(key).count(value) == 1
    ),
    "{reader} read {value} after {before} in {key}, "
    "but {writer} appended them in the opposite order.": lambda reader, writer, key, value, before, **_: (
        shown_before([reader], key, before, value) and writer.wrote(key).index(value) < writer.wrote(key).index(before)
    ),
    "{reader} read {value} from {key} but not {before}, "
    "which {writer} had appended earlier.": lambda reader, writer, key, value, before, **_: (
        any(value in read and before not in read for read in reader.reads(key))
        and writer.wrote(key).index(before) < writer.wrote(key).index(value)
    ),
    "{one} and {other} read incompatible lists from {key}: neither is a prefix of the other.": lambda one, other, key, **_: any(
        a[: len(b)] != b and b[: len(a)] != a for a in one.reads(key) for b in other.reads(key)
    ),
    "{who} read {value} from {key}, which does not reflect its own earlier write.": lambda who, key, value, **_: (
        who.wrote(key) and ["r", key, value] in who.steps
    ),
    "{who} read {key} twice, and the second read returned a different value: {value}.": lambda who, key, value, **_: (
        len({str(read) for read in who.reads(key)}) > 1 and ["r", key, value] in who.steps
    ),
    "{who} read {key} twice, and its own appends do not explain the second result: {value}.": lambda who, key, value, **_: (
        len(who.reads(key)) > 1 and who.wrote(key) and ["r", key, value] in who.steps
    ),
}
MISSED = "{one} read {old} from {key} and did not see {value}, which {other} wrote."
FACTS[f"{MISSED} No read shows directly that {{value}} is the later version, but the reverse order would also cause an anomaly."] = (
    lambda **values: FACTS[MISSED](**values) and not overwrote(**values)
)


def overwrote(other, key, old, **_):
    """Whether the writer's own read of a register shows which version came first."""
    return next(step for step in other.steps if step[1] == key) == ["r", key, old] and other.outcome == "ok" and not isinstance(old, list)


def missed(links):
    return [link for link in links if link.kind == "rw"]


def stale(links, everybody):
    return any(everybody[link.target].precedes(everybody[link.source]) for link in missed(links))


def same_version(links, everybody):
    key, first, second = links[0].key, everybody[links[0].source], everybody[links[0].target]
    return first.wrote(key) and second.wrote(key) and any(a[-1:] == b[-1:] for a in first.reads(key) for b in second.reads(key))


CLAIMS = {
    "committed before it began|^Stale read": stale,
    "read the same version": same_version,
    "At least two of these transactions each missed": lambda links, _: len(missed(links)) > 1,
    "consecutive transactions in this cycle each missed": lambda links, _: any(
        a.target == b.source for a in missed(links) for b in missed(links)
    ),
    "One of these transactions missed": lambda links, _: len(missed(links)) == 1,
    "The write dependencies of these transactions form a cycle": lambda links, _: {link.kind for link in links} == {"ww"},
    "read or overwrote another's write": lambda links, _: {link.kind for link in links} <= {"ww", "wr"},
    "real time|real-time order": lambda links, _: any(link.kind == "rt" or link.inferred for link in links),
}


def holds(template, values, everybody):
    named = {
        name: everybody[int(value[1:])] if re.fullmatch(r"T\d+", value) else value if name == "key" or "…" in value else json.loads(value)
        for name, value in values.items()
    }
    return FACTS[template](**named, text=values.get("old"), everybody=everybody)


def check(entries):
    """Assert every stated fact and return the anomaly names."""
    everybody = [Raw(entries, place) for place, entry in enumerate(entries) if entry["type"] == "invoke"]
    anomalies = judge(of_entries(list(enumerate(entries)))).anomalies
    for anomaly in anomalies:
        for link in anomaly.links:
            assert holds(link.template, link.values, everybody), (link, entries)
        if anomaly.template in FACTS:
            assert holds(anomaly.template, anomaly.values, everybody), (anomaly, entries)
            continue
        assert [link.target for link in anomaly.links] == [link.source for link in (*anomaly.links[1:], anomaly.links[0])]
        assert any(re.search(words, anomaly.template) for words in CLAIMS), anomaly.template
        for words, claim in CLAIMS.items():
            if re.search(words, anomaly.template) or re.search(words, anomaly.title or TITLES[anomaly.name]):
                assert claim(anomaly.links, everybody), (anomaly, entries)
    return [anomaly.title or anomaly.name for anomaly in anomalies]
