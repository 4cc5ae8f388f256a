"""Reading user-supplied histories: any encoding, archives, Jepsen store directories, and settings inferred from the content."""

import bz2
import gzip
import io
import json
import lzma
import tarfile
import zipfile

import pytest
from django.core.management import call_command

from simulator.histories.files import texts
from simulator.histories.uploads import Hints, Text, histories
from simulator.runs import Mistake
from simulator.terminal.command import CommandError

pytestmark = pytest.mark.slow

TOLD = "0\t:invoke\t:write\t1\n0\t:ok\t:write\t1\n"
EDN = "{:type :invoke, :process 0, :f :write, :value 1}\n{:type :ok, :process 0, :f :write, :value 1}\n"
STORE = {
    "store/latest.txt": "no history",
    "store/etcd/20260102T030405/history.edn": EDN,
    "store/etcd/20260102T030405/history.txt": TOLD,
    "store/etcd/20260102T030405/n1/etcd.log": "starting",
    "store/etcd/20260102T030405/independent/3/history.edn": EDN,
    "store/etcd/20260102T040000/jepsen.log": f"INFO\tjepsen.core: Running test\nINFO\t{TOLD}",
    "__MACOSX/store/history.edn": "no text",
}
TESTS = ["store/etcd/20260102T030405", "store/etcd/20260102T040000"]


def zipped(members):
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, text in members.items():
            archive.writestr(name, text)
    return packed.getvalue()


def tarred(members, mode="w:gz"):
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode=mode) as archive:
        for name, text in members.items():
            member = tarfile.TarInfo(name)
            member.size = len(text.encode())
            archive.addfile(member, io.BytesIO(text.encode()))
    return packed.getvalue()


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "utf-32", "cp1252"])
def test_a_text_is_read_in_any_usual_encoding(encoding):
    (found,) = texts((TOLD + '0\t:invoke\t:write\t"café"\n').encode(encoding))
    assert found.text.lstrip("\ufeff").endswith('"café"\n')


@pytest.mark.parametrize(
    "pack",
    [gzip.compress, bz2.compress, lzma.compress, lambda text: zipped({"mine.txt": text}), lambda text: tarred({"mine.txt": text.decode()})],
)
def test_compressed_file_is_read(pack):
    assert texts(pack(TOLD.encode())) == [Text("", TOLD)]


@pytest.mark.parametrize("pack", [zipped, tarred, lambda members: tarred(members, "w")])
def test_store_archive_yields_one_history_per_test(pack):
    found = histories(texts(pack(STORE)))
    assert [entry.name for entry in found] == TESTS
    assert [len(entry.history.operations) for entry in found] == [1, 1]


def test_judge_checks_store_directory_and_skips_symlinks(tmp_path):
    for name, text in STORE.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    (tmp_path / "store/latest").symlink_to(tmp_path / TESTS[0])
    out = io.StringIO()
    call_command("judge", str(tmp_path), stdout=out)
    assert [line.split(":")[0] for line in out.getvalue().splitlines() if "operation from" in line] == TESTS


NONE = "No history found. A Jepsen store directory should contain history.edn, history.txt or jepsen.log."


@pytest.mark.parametrize(
    ("content", "said"),
    [
        (zipped({"picture.png": "x"}), NONE),
        (tarred({"store/a/results.bin": "x"}), NONE),
        (gzip.compress(TOLD.encode())[:-9], "This compressed file is truncated, corrupt or password-protected."),
        (zipped({"history.txt": TOLD})[:-30], "This compressed file is truncated, corrupt or password-protected."),
        (
            b"\x89PNG\r\n\x1a\n\x00\xff\xfe\x00",
            "This is not a text file. Use a history file such as history.edn, history.txt or jepsen.log.",
        ),
    ],
    ids=["no history", "no text in it", "cut off", "damaged", "a picture"],
)
def test_file_without_history_is_rejected_with_reason(content, said):
    with pytest.raises(Mistake) as caught:
        texts(content)
    assert str(caught.value) == said


@pytest.mark.parametrize(
    "pack",
    [
        gzip.compress,
        lambda text: zipped({"history.edn": text}),
        lambda text: tarred({"history.edn": text.decode()}),
        lambda text: tarred({"log": text.decode() * 20, "history.edn": ""}),
    ],
)
def test_decompression_bomb_is_rejected(pack):
    with pytest.raises(Mistake) as caught:
        texts(pack(b" " * 300_000), 100_000)
    assert caught.value.status == 413


def test_error_names_the_invalid_history():
    with pytest.raises(Mistake) as caught:
        histories(texts(zipped({"a/history.txt": TOLD, "b/history.edn": "{:type :ok, :process 0, :f :read}"})))
    assert str(caught.value) == "b: Line 1: process 0 completes an operation that it never invoked."


BEGINS_AT_0 = "0 :invoke :read nil\n0 :ok :read 0\n1 :invoke :cas [0 3]\n1 :ok :cas [0 3]\n0 :invoke :read nil\n0 :ok :read 3\n"


def judged(tmp_path, text, *more):
    out = io.StringIO()
    (tmp_path / "history.txt").write_text(text)
    try:
        call_command("judge", str(tmp_path / "history.txt"), *more, stdout=out)
    except SystemExit as end:
        return end.code, out.getvalue().splitlines()
    return 0, out.getvalue().splitlines()


def test_unique_initial_register_value_is_inferred_and_reported(tmp_path):
    code, lines = judged(tmp_path, BEGINS_AT_0)
    assert code == 0 and lines[1] == "initial value: 0, the only one consistent with the history (override with --initial)"
    assert judged(tmp_path, BEGINS_AT_0, "--initial", "5")[0] == 1 and judged(tmp_path, BEGINS_AT_0, "--initial", "0")[0] == 0


@pytest.mark.parametrize(
    "text",
    [
        "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :read nil\n1 :ok :read 2\n",  # a read after a write cannot return the initial value
        "0 :invoke :read nil\n0 :ok :read 2\n1 :invoke :read nil\n1 :ok :read 3\n",  # two different initial values
        "0 :invoke :read nil\n0 :ok :read 2\n1 :invoke :read nil\n1 :ok :read nil\n",  # null also counts as a value
        "0 :invoke :read nil\n1 :invoke :write 3\n1 :fail :write 3\n0 :ok :read 3\n",  # a failed write was read
    ],
)
def test_initial_value_is_not_inferred_to_hide_violation(tmp_path, text):
    code, lines = judged(tmp_path, text)
    assert code == 1 and not lines[1].startswith("initial value:")


def test_null_read_is_ignored_if_register_was_never_null():
    text = "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :read nil\n1 :ok :read nil\n"
    (first,) = histories([Text("", text)], Hints(initial=(0,)))
    assert [operation.f for operation in first.history.operations] == ["write", "nop"]


def test_data_type_can_be_overridden(tmp_path):
    text = "0 :invoke :enqueue 1\n0 :ok :enqueue 1\n0 :invoke :enqueue 2\n0 :ok :enqueue 2\n0 :invoke :dequeue nil\n0 :ok :dequeue 2\n"
    code, lines = judged(tmp_path, text)
    assert code == 1 and lines[1] == "data type: queue (override with --object)"
    assert "1 was enqueued before 2, but only 2 was dequeued." in lines[2]
    assert judged(tmp_path, text, "--object", "unordered-queue")[0] == 0
    with pytest.raises(CommandError):
        judged(tmp_path, text, "--object", "stack")


def test_null_counter_read_is_ignored(tmp_path):
    text = "0 :invoke :add 1\n0 :ok :add 1\n1 :invoke :read nil\n1 :ok :read nil\n2 :invoke :read nil\n2 :ok :read 1\n"
    assert judged(tmp_path, text)[0] == 0


def test_native_json_operation_may_be_incomplete():
    row = {"id": 0, "client": "a", "f": "write", "value": 1, "invoked_ns": 0, "completed_ns": None, "outcome": "info"}
    (found,) = histories([Text("", json.dumps(row))])
    assert found.history.operations[0].outcome == "info"


def test_unnamed_archive_member_is_skipped():
    nameless = io.BytesIO()
    with zipfile.ZipFile(nameless, "w") as archive:
        archive.writestr(zipfile.ZipInfo(""), "")
        archive.writestr("history.txt", TOLD)
    assert texts(nameless.getvalue()) == [Text("", TOLD)]
