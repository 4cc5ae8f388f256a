"""The import report accounts for every column of a log, and what it calls ignored has no effect."""

import json
import re
from collections.abc import Iterator
from dataclasses import replace
from io import BytesIO

import numpy as np
import pytest

import distviz
from simulator.importers import decoding, logs
from simulator.importers.logs import lines
from simulator.importers.logs.layout import cutter, first_rows
from simulator.importers.logs.unused import is_harmless
from simulator.importers.logs.work import work_of
from simulator.scenarios.recordings.requests import Requests
from tests.importers.logs.application_lines import js
from tests.importers.logs.applications import MISLEADING, SEVERAL_LINES
from tests.importers.logs.failure_logs import FORMATS, imported, written
from tests.importers.logs.reading import read
from tests.importers.logs.written import KINDS, asked, combined, iso

pytestmark = pytest.mark.slow

CORPUS = {name: shape.text(asked(3, 12)) for name, shape in (KINDS | SEVERAL_LINES | MISLEADING).items()} | {
    f"failures: {name}": written(*FORMATS[name], count=12) for name in FORMATS
}
CONDITIONAL = {"log_selection", "log_failed", "log_started", "log_backend", "log_server", "log_queued", "log_status"}
"""Uses that change the result only for certain values, which test_failures.py, test_servers.py and test_conditions.py supply."""


def outcome(log: Requests) -> list[object]:
    columns = [value.tolist() for value in vars(log).values() if isinstance(value, np.ndarray)]
    return [columns, log.offset_ns, log.endpoints, log.servers]


def report(log: Requests) -> dict[str, set[str]]:
    """The statuses and reasons of each field."""
    found: dict[str, set[str]] = {}
    for entry in log.reading.import_report:
        found.setdefault(entry.field, set()).update((entry.status, entry.reason))
    return found


def cells(text: str, mapping: logs.Mapping) -> dict[str, tuple[str, ...]]:
    head = text.splitlines()
    parser = cutter(mapping, head)
    return dict(zip(parser.columns, zip(*first_rows(parser, head), strict=True), strict=False))


def mutants(text: str) -> Iterator[str]:
    """`text` with one word or number of its last lines changed."""
    for token in list(re.finditer(r"\d+|[A-Za-z]+", text))[-70:]:
        last = token[0][-1]
        other = str((int(last) + 1) % 10) if last.isdigit() else "q" if last != "q" else "x"
        yield text[: token.end() - 1] + other + text[token.end() :]


@pytest.mark.proof
@pytest.mark.soak_except("CSV", "Envoy JSON", "HAProxy", "NGINX with both times")
@pytest.mark.parametrize("name", CORPUS)
def test_changing_a_value_changes_the_result_or_the_report_says_why_not(name):
    text = "".join(lines.texts(BytesIO(CORPUS[name].encode()), decoding.Limits()))
    text = text.replace("\tHit\n", "\tMiss\n")  # a log of nothing but cache hits is kept whole, and one other row would drop them all
    original = read(text)
    mapping, statuses = original.reading.mapping, report(original)
    before = cells(text, logs.parse_mapping(mapping))
    assert [column for column in before if column not in statuses and not is_harmless(column)] == []
    changed, effective = set(), set()
    for mutant in mutants(text):
        after = cells(mutant, logs.parse_mapping(mapping))
        if after.keys() != before.keys() or any(len(after[column]) != len(before[column]) for column in before):
            continue  # the layout has changed, and not a value
        columns = {column for column in before if after[column] != before[column]}
        mutated = read(mutant, mapping)
        changed |= columns if len(next(iter(before.values()))) == len(original.start_ns) else set()
        if outcome(mutated) != outcome(original):
            effective |= columns
            assert not columns or any(statuses.get(column, set()) & {"used", "approximated"} for column in columns), columns
    assert effective
    assert [column for column in changed - effective if "used" in statuses.get(column, ()) and not statuses[column] & CONDITIONAL] == []


@pytest.mark.proof
@pytest.mark.parametrize(
    "name", [name for name, text in CORPUS.items() if all(re.fullmatch(r"\{.*\}", line) for line in text.splitlines())]
)
def test_removing_an_ignored_key_changes_nothing(name):
    original, records = read(CORPUS[name]), [json.loads(line) for line in CORPUS[name].splitlines()]
    for key in [field for field, statuses in report(original).items() if "ignored" in statuses and field in records[-1]]:
        text = "".join(json.dumps({name: value for name, value in record.items() if name != key}) + "\n" for record in records)
        assert outcome(read(text, original.reading.mapping)) == outcome(original), key


@pytest.mark.parametrize("name", KINDS)
def test_an_ordinary_log_gets_no_warning_from_the_report(name):
    important = [row["field"] for row in logs.provenance(imported(CORPUS[name]))["import_report"] if row["important"]]
    assert important == (["x-edge-result-type"] if name == "AWS CloudFront" else [])


@pytest.mark.parametrize(
    ("column", "harmless", "important", "reason"),
    [
        ("sample_rate", 1, 10, "log_weight"),
        ("cache_hit", 0, 1, "log_cache"),
        ("retry_count", 0, 2, "log_retries"),
        ("attempt", 1, 2, "log_retries"),
        ("allThreads", 0, 50, "log_closed_loop"),
        ("db_error", "", "deadlock", "log_flag"),
    ],
)
@pytest.mark.parametrize("form", ["csv", "jsonl"])
def test_a_column_warns_only_if_a_value_anywhere_could_change_the_result(column, harmless, important, reason, form, monkeypatch):
    monkeypatch.setattr(decoding, "CHUNK", 9000)
    for value, expected in ((harmless, "log_unused"), (important, reason)):
        rows = [{"start": iso(r.start), "took_ms": r.took, column: value if n == 290 else harmless} for n, r in enumerate(asked(1, 300))]
        table = [",".join(rows[0]), *(",".join(map(str, row.values())) for row in rows)]
        log = read("\n".join(table if form == "csv" else map(json.dumps, rows)))
        assert report(log)[column] == {"ignored", expected}
        assert any(column in warning for warning in log.reading.warnings) == (expected == reason)


def test_another_duration_warns_unless_it_is_the_same_in_another_unit():
    log = read("".join(js(start=iso(r.start), latency_ms=r.took, latency_human=f"{r.took}ms", elapsed=3 * r.took) + "\n" for r in asked(1)))
    assert ("log_unused" in report(log)["latency_human"], "log_other_duration" in report(log)["elapsed"]) == (True, True)


def test_late_keys_are_listed_and_the_report_says_how_far_it_looked():
    rows = [{"start": iso(r.start), "took_ms": r.took, "tags": {"zone": "a"}} for r in asked(1, 1300)]
    rows[700]["tags"], rows[1234]["tenant"] = {"shard": 1}, "b"
    found = report(read("\n".join(map(json.dumps, rows))))
    assert {"tags.zone", "tags.shard", "tenant"} < found.keys() and "log_nested_keys" in found["…"]


def test_any_number_of_keys_gives_a_bounded_report():
    log = read("".join(js(start=iso(r.start), took_ms=r.took, **{f"k{n}\x1b": 1}) + "\n" for n, r in enumerate(asked(1, 900))))
    assert len(log.reading.import_report) == 300 and all(entry.field.isprintable() for entry in log.reading.import_report)


def test_text_after_the_last_variable_is_reported():
    text = "".join(f"{combined(r.end, r)} cache=HIT\n" for r in asked(1))
    found = report(read(text, {"format": "nginx", "pattern": '$remote_addr - $remote_user [$time_local] "$request" $status'}))
    assert "log_cache" in found["cache"] and "log_rest" in found["…"]


def test_columns_of_a_later_fields_line_are_reported():
    first = "#Fields: date time sc-status\n" + "2026-01-05 10:00:00 200\n" * 120
    assert (
        "log_other_duration" in report(read(f"{first}#Fields: date time sc-status time-taken\n2026-01-05 10:00:01 200 7\n"))["time-taken"]
    )


def test_the_report_is_stored_and_a_recording_without_one_still_opens():
    recording = imported(CORPUS["JMeter CSV"])
    assert logs.Recording.from_bytes(recording.to_bytes()).reading.import_report == recording.reading.import_report != []
    former = replace(recording, reading=replace(recording.reading, import_report=()))
    assert logs.provenance(logs.Recording.from_bytes(former.to_bytes()))["import_report"] == [] and "import_report" in logs.OF_LINES


def test_python_has_the_report(tmp_path):
    (tmp_path / "test.jtl").write_text(CORPUS["failures: JMeter, assertion"])
    table = distviz.read_log(tmp_path / "test.jtl").import_report
    assert list(table.columns) == ["field", "place", "status", "important", "note"]
    assert dict(zip(table["field"], table["note"], strict=True))["success"] == "Marks failed requests: 3."


@pytest.mark.parametrize("hosts", [1, 2])
def test_urls_of_several_hosts_warn(hosts):
    rows = (
        json.dumps({"start": iso(r.start), "took_ms": r.took, "url": f"https://h{n % hosts}.example/"}) for n, r in enumerate(asked(1, 50))
    )
    assert ("log_hosts" in report(read("\n".join(rows)))["url"]) == (hosts > 1)


@pytest.mark.parametrize("threads", [1, 40])
def test_a_load_test_with_fixed_threads_cannot_show_queueing(threads):
    rows = (f"{1_700_000_000 + n / threads:.3f},{990 + n % 7}" for n in range(800))
    warnings = work_of(read("\n".join(["start,took_ms", *rows]))).notes
    assert any("About 40 requests were in flight" in warning for warning in warnings) == (threads > 1)


def test_jmeter_samples_without_a_url_warn_and_can_be_excluded():
    rows = (f"{1_700_000_000_000 + 50 * n},9,home,200,true,{'null' if n == 290 else 'http://shop/'}" for n in range(300))
    text = "\n".join(["timeStamp,elapsed,label,responseCode,success,URL", *rows])
    log = read(text)
    assert report(log)["URL"] == {"ignored", "log_no_url"}
    assert len(read(text, log.reading.mapping | {"only": ["URL!=null"]}).start_ns) == 299
