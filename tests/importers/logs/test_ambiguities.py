"""An ambiguous file raises a question, and the mapping only needs to answer that question."""

from datetime import UTC, datetime
from io import BytesIO

import pytest

from simulator.importers import logs
from simulator.scenarios.mistake import Mistake
from tests.importers.logs.ambiguous_logs import DAYS, LONG

pytestmark = pytest.mark.slow


def told(text: str, mapping=None) -> logs.Recording:
    return logs.read(BytesIO(text.encode()), "log", mapping)


@pytest.mark.parametrize(("order", "month"), [("dmy", 3), ("mdy", 4)])
def test_ambiguous_date_order_needs_a_mapping(order, month):
    with pytest.raises(Mistake, match="does the day or the month come first") as asked:
        told(DAYS)
    found = told(DAYS, {asked.value.field.removeprefix("mapping."): order})
    assert (found.rows, datetime.fromtimestamp(found.offset_ns / 1e9, UTC).month) == (30, month)


def test_durations_longer_than_the_log_need_a_unit():
    with pytest.raises(Mistake, match="longer than the time span of the log") as asked:
        told(LONG)
    assert told(LONG, {asked.value.field.removeprefix("mapping."): 1e-6}).duration_ns[0] == 40_000_000


@pytest.mark.parametrize("role", ["time", "duration"])
def test_a_status_is_neither_a_time_nor_a_duration(role):
    with pytest.raises(Mistake, match=f"mapping.{role} must be a {'timestamp' if role == 'time' else role} column"):
        told(LONG, {role: "status"})


def test_partial_mapping_keeps_other_detected_fields():
    before = told(DAYS, {"time_unit": "dmy"}).reading.mapping
    after = told(DAYS, {"time_unit": "dmy", "time_is": "end"}).reading.mapping
    assert after == before | {"time_is": "end"}


@pytest.mark.parametrize(
    ("header", "values", "seconds"),
    [
        ("Zeit;Dauer (ms)", ("12,5", "1.250"), (0.0125, 1.25)),
        ("start;tiempo (s)", ("0,25", "1,5"), (0.25, 1.5)),
        ("start;took_ms", ("250", "1.250"), (0.25, 1.25)),
        ("start;took_s", ("1.250", "2.500"), (1.25, 2.5)),
    ],
)
def test_spreadsheet_number_formats_are_parsed(header, values, seconds):
    rows = [f"2026-12-14 09:30:{second:02d};{values[second % 2]}\n" for second in range(60)]
    found = told(f"{header}\n{''.join(rows)}")
    assert (found.duration_ns[:2] / 1e9).tolist() == list(seconds)


@pytest.mark.parametrize(("fields", "said"), [("time cs-method time-taken", None), ("cs-method cs-uri-stem time-taken", "No column")])
def test_a_w3c_file_needs_a_time_but_no_date(fields, said):
    text = f"#Fields: {fields}\n" + "".join(f"09:30:{second:02d} GET {second + 5}\n" for second in range(30))
    if said is None:
        assert told(text).span_ns == pytest.approx(29e9, rel=0.01)
    else:
        with pytest.raises(Mistake, match=said):
            told(text)


def test_date_among_plain_seconds_rejects_only_its_row():
    rows = [*(f"{second},0.02" for second in range(30)), "2026-12-14 09:30:05,0.02"]
    found = told("t,duration_s\n" + "\n".join(rows) + "\n")
    assert (found.rows, found.refused_total, found.refused[0][0]) == (30, 1, 32)


def test_http_methods_are_normalised():
    rows = [f"{second},0.02,{method},/a" for second, method in enumerate(["GET", "get", "Get "] * 10)]
    assert list(told("t,duration_s,method,path\n" + "\n".join(rows) + "\n").endpoints) == ["GET /a"]
