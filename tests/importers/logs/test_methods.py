"""The share of non-idempotent requests is read from the methods of a log."""

from dataclasses import replace
from io import BytesIO

import pytest

from simulator.importers import logs
from simulator.importers.logs import Recording
from tests.importers.logs.written import KINDS, asked

METHODS = ("GET", "POST", "PUT", "PATCH", "DELETE", "LOCK", "HEAD", "GET")


def imported(text: str | bytes) -> Recording:
    return logs.read(BytesIO(text.encode() if isinstance(text, str) else text), "log")


def share(recording: Recording) -> float | None:
    return logs.replay(recording)["config"].get("non_idempotent_share")


def notes(recording: Recording) -> list[tuple[str, str]]:
    return [(row["field"], row["note"]) for row in logs.provenance(recording)["import_report"] if "idempotent" in row["note"]]


def test_post_patch_and_lock_count():
    lines = (f'10.1.1.1 - - [14/Dec/2026:09:30:0{at} +0000] "{method} /a HTTP/1.1" 200 2 "-" "x"\n' for at, method in enumerate(METHODS))
    recording = imported("".join(lines))
    assert share(recording) == share(Recording.from_bytes(recording.to_bytes())) == 0.375
    assert notes(recording) == [
        ("request", "Non-idempotent requests (POST, PATCH, LOCK or unknown): 3 of 8. Their fraction sets non_idempotent_share.")
    ]


def test_method_column_needs_no_path_and_may_be_in_lower_case():
    assert share(imported("time,method\n" + "".join(f"{at},{method.lower()}\n" for at, method in enumerate(METHODS)))) == 0.375


def test_label_is_not_a_method():
    recording = imported("timeStamp,elapsed,label,responseCode\n1797240600000,5,Post comment,200\n1797240601000,5,POSTAL code,200\n")
    assert (share(recording), notes(recording)) == (None, [])


def test_jmeter_xml_has_the_method_in_an_element():
    samples = (
        f'<httpSample t="5" ts="179724060{at}000" lb="page" rc="200"><method class="java.lang.String">{method}</method></httpSample>'
        for at, method in enumerate(METHODS)
    )
    assert share(imported(f"<testResults>{''.join(samples)}</testResults>")) == 0.375


@pytest.mark.slow
@pytest.mark.parametrize("kind", KINDS)
def test_every_format_with_a_method(kind):
    requests = asked(1, 60)
    text = KINDS[kind].text(requests)
    posts = sum(request.method == "POST" for request in requests)
    has_method = "POST" in (text if isinstance(text, str) else text.decode(errors="replace"))
    assert posts and share(imported(text)) == (pytest.approx(posts / 60, abs=1e-4) if has_method else None)


def test_methods_are_counted_and_an_unknown_one_is_not_repeatable():
    recording = imported("time,method\n0,GET\n1,PUT\n2,PURGE\n3,\n")
    stored = Recording.from_bytes(recording.to_bytes())
    assert (stored.methods, stored.knows_methods, share(stored)) == ({"other": 2, "GET": 1, "PUT": 1}, True, 0.5)


def test_log_without_methods_does_not_know_them():
    assert not imported("time,path\n0,/a\n1,/b\n").knows_methods


def test_recording_of_an_earlier_version_knows_methods_by_its_import_report():
    earlier = replace(imported("time,method\n0,GET\n1,GET\n"), methods={})
    assert Recording.from_bytes(earlier.to_bytes()).knows_methods
    assert not replace(earlier, reading=None).knows_methods
