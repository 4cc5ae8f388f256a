"""The output in the summary and the samples for the picture, against counts that use none of the jobs' code."""

from collections import Counter

import pytest

from simulator.scenarios.library import builtin
from simulator.scenarios.play import prepare, simulate
from simulator.stage.codec import pack
from simulator.systems.map_reduce.texts import GETTYSBURG
from tests.systems.map_reduce.running import S, document, summary

pytestmark = pytest.mark.slow

LINES = GETTYSBURG.splitlines()


def words_of(*lines):
    return " ".join(lines).lower().translate(str.maketrans(",.-", "   ")).split()


def lines_with(fits):
    return [number for number, line in enumerate(LINES, 1) if fits(line)]


WORDS = words_of(*LINES)
EXPECTED = {
    "word_count": Counter(WORDS),
    "inverted_index": {word: lines_with(lambda line, word=word: word in words_of(line)) for word in WORDS},
    "sort": {line: lines_with(line.__eq__) for line in LINES},
    "grep": {line: lines_with(line.__eq__) for line in LINES if "the" in line.lower()},
    "mean": {"mean": len("".join(WORDS)) / len(WORDS)},
}


def displayed(segments, t_ns):
    """The display table at a time, from the one segment that covers it."""
    rows = next(segment for segment in segments if t_ns <= segment.until_ns).tables["display"]
    assert [row["at_ns"] for row in rows] == sorted(row["at_ns"] for row in rows)
    latest = {row["key"]: row["value"] for row in rows if row["at_ns"] <= t_ns}
    return {key: value for key, value in latest.items() if value is not None}


@pytest.mark.parametrize("job", EXPECTED)
def test_summary_lists_the_output_of_each_job(job):
    output = summary({"job": job})["output"]
    assert {row["key"]: row["value"] for row in output["rows"]} == EXPECTED[job]
    assert (output["records"], output["errors"], output["files"]) == (len(EXPECTED[job]), 0, 4)
    if job == "word_count":
        assert [row["value"] for row in output["rows"]] == sorted(Counter(WORDS).values(), reverse=True)
    if job == "sort":
        assert [row["key"] for row in output["rows"]] == sorted(LINES)


@pytest.mark.parametrize(
    ("scenario", "first", "errors"),
    [
        ("mapreduce-mean-combiner", {"key": "mean", "value": 6.0, "file": 0, "error": "wrong", "expected": (1 + 2 + 3 + 10) / 4}, 1),
        ("mapreduce-two-attempts", {"key": "here", "value": WORDS.count("here"), "file": 1, "error": "", "expected": None}, 32),
    ],
)
def test_wrong_records_come_first(scenario, first, errors):
    output = simulate(builtin()[scenario])["output"]
    assert output["rows"][0] == first and output["errors"] == errors


def test_large_output_is_bounded():
    output = summary({"job": "inverted_index", "input": {"name": "drawn"}, "splits": 4})["output"]
    assert output["records"] > len(output["rows"]) == 200 and max(len(row["value"]) for row in output["rows"]) == 13


@pytest.mark.parametrize("combiner", [True, False])
def test_samples_count_the_words_of_the_splits_read_so_far(combiner):
    segments = list(prepare(document({"splits": 10, "combiner": combiner}, 30)).segments())
    splits = [words_of(*LINES[3 * split : 3 * split + 3]) for split in range(10)]
    seen = Counter()
    for t_ns in range(0, 30 * S, S // 10):
        for key, value in displayed(segments, t_ns).items():
            kind, *names = key.split("/")
            seen[kind] += 1
            if kind == "map":
                counts = Counter(splits[int(names[0])])
                assert [sum(group["values"]) for group in value["groups"]] == sorted(counts.values(), reverse=True)[:8]
                assert all(sum(group["values"]) == counts[group["key"]] for group in value["groups"])
                assert sum(value["sizes"]) == (len(counts) if combiner else counts.total())
            if kind == "fetch":
                assert sum(value["values"]) == splits[int(names[1])].count(value["key"])
            for group in value["groups"] if kind == "reduce" else ():
                counts = [splits[split].count(group["key"]) for split in value["splits"]]
                assert group["records"] == (sum(map(bool, counts)) if combiner else sum(counts))
    assert all(seen[kind] for kind in ("input", "map", "fetch", "reduce", "output"))
    assert {key.split("/")[0] for key in displayed(segments, 5 * S)} == {"job", "input"}, "no map task has finished"


def test_second_job_starts_without_the_samples_of_the_first():
    segments = list(prepare(document({"jobs": 2}, 40)).segments())
    outputs = [sum(key.startswith("output/") for key in displayed(segments, at_s * S)) for at_s in range(40)]
    assert max(outputs) == 4 and outputs[-1] == 0


@pytest.mark.proof
def test_segments_do_not_depend_on_whether_earlier_ones_were_kept():
    whole = list(prepare(builtin()["mapreduce-word-count"]).segments())
    later = list(prepare(builtin()["mapreduce-word-count"]).segments(30))
    assert [pack(segment) for segment in later] == [pack(segment) for segment in whole[30:]]


@pytest.mark.parametrize("config", [{"input": {"name": "sizes"}}, {"splits": 129}])
def test_jobs_without_records_or_with_many_tasks_have_no_samples(config):
    assert not any("display" in segment.tables for segment in prepare(document(config, 10)).segments())
