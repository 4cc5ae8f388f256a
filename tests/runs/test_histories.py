"""Histories as people bring them: in any encoding, packed, as a folder of Jepsen's store, and with what they say themselves."""

import bz2
import gzip
import io
import json
import lzma
import tarfile
import zipfile

import pytest
from django.core.management import CommandError, call_command

from simulator.runs import Mistake
from simulator.runs.histories import files
from simulator.runs.histories.files import Text, texts
from simulator.runs.histories.uploads import Hints, histories

TOLD = "0\t:invoke\t:write\t1\n0\t:ok\t:write\t1\n"
EDN = "{:type :invoke, :process 0, :f :write, :value 1}\n{:type :ok, :process 0, :f :write, :value 1}\n"
STORE = {
    "store/latest.txt": "no history", "store/etcd/20260102T030405/history.edn": EDN, "store/etcd/20260102T030405/history.txt": TOLD,
    "store/etcd/20260102T030405/n1/etcd.log": "starting", "store/etcd/20260102T030405/independent/3/history.edn": EDN,
    "store/etcd/20260102T040000/jepsen.log": f"INFO\tjepsen.core: Running test\nINFO\t{TOLD}", "__MACOSX/store/history.edn": "no text",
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
    found, = texts((TOLD + "0\t:invoke\t:write\t\"café\"\n").encode(encoding))
    assert found.text.lstrip("\ufeff").endswith('"café"\n')


@pytest.mark.parametrize("pack", [gzip.compress, bz2.compress, lzma.compress, lambda text: zipped({"mine.txt": text}),
                                  lambda text: tarred({"mine.txt": text.decode()})])
def test_a_packed_file_is_unpacked(pack):
    assert texts(pack(TOLD.encode())) == [Text("", TOLD)]


@pytest.mark.parametrize("pack", [zipped, tarred, lambda members: tarred(members, "w")])
def test_of_a_packed_store_each_test_is_one_history(pack):
    found = histories(texts(pack(STORE)))
    assert [entry.name for entry in found] == TESTS
    assert [len(entry.history.operations) for entry in found] == [1, 1]


def test_a_folder_of_a_store_is_judged_from_the_command_line_and_links_are_passed_over(tmp_path):
    for name, text in STORE.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    (tmp_path / "store/latest").symlink_to(tmp_path / TESTS[0])
    out = io.StringIO()
    call_command("judge", str(tmp_path), stdout=out)
    assert [line.split(":")[0] for line in out.getvalue().splitlines() if "operation from" in line] == TESTS


NONE = "No history found. A Jepsen store directory should contain history.edn, history.txt or jepsen.log."


@pytest.mark.parametrize(("content", "said"), [
    (zipped({"picture.png": "x"}), NONE),
    (tarred({"store/a/results.bin": "x"}), NONE),
    (gzip.compress(TOLD.encode())[:-9], "This archive is corrupt or password-protected."),
    (zipped({"history.txt": TOLD})[:-30], "This archive is corrupt or password-protected."),
    (b"\x89PNG\r\n\x1a\n\x00\xff\xfe\x00", "This is not a text file. Use a history file such as history.edn, history.txt or jepsen.log."),
], ids=["no history", "no text in it", "cut off", "damaged", "a picture"])
def test_what_holds_no_history_gets_its_cause_in_a_sentence(content, said):
    with pytest.raises(Mistake) as caught:
        texts(content)
    assert str(caught.value) == said


@pytest.mark.parametrize("pack", [gzip.compress, lambda text: zipped({"history.edn": text}),
                                  lambda text: tarred({"history.edn": text.decode()}),
                                  lambda text: tarred({"log": text.decode() * 20, "history.edn": ""})])
def test_what_grows_too_large_is_refused_before_it_is_unpacked_whole(pack, monkeypatch):
    read = []
    limited = files._limited
    monkeypatch.setattr(files, "_limited", lambda file, most: read.append(most) or limited(file, most))
    with pytest.raises(Mistake) as caught:
        texts(pack(b" " * 300_000), 100_000)
    assert caught.value.status == 413 and all(most <= 100_000 for most in read)


def test_a_mistake_in_one_of_several_histories_names_it():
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


def test_what_a_register_held_at_first_is_found_out_with_a_word_where_only_one_value_fits(tmp_path):
    code, lines = judged(tmp_path, BEGINS_AT_0)
    assert code == 0 and lines[1] == "initial value: 0, the only one consistent with the history (override with --initial)"
    assert judged(tmp_path, BEGINS_AT_0, "--initial", "5")[0] == 1 and judged(tmp_path, BEGINS_AT_0, "--initial", "0")[0] == 0


@pytest.mark.parametrize("text", [
    "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :read nil\n1 :ok :read 2\n",  # after a write it cannot be the first value
    "0 :invoke :read nil\n0 :ok :read 2\n1 :invoke :read nil\n1 :ok :read 3\n",  # two of them
    "0 :invoke :read nil\n0 :ok :read 2\n1 :invoke :read nil\n1 :ok :read nil\n",  # null, too
    "0 :invoke :read nil\n1 :invoke :write 3\n1 :fail :write 3\n0 :ok :read 3\n",  # a write that failed and was seen
])
def test_no_first_value_is_made_up_to_explain_what_is_wrong(tmp_path, text):
    code, lines = judged(tmp_path, text)
    assert code == 1 and not lines[1].startswith("initial value:")


def test_a_read_of_null_says_nothing_where_null_was_never_there():
    text = "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :read nil\n1 :ok :read nil\n"
    first, = histories([Text("", text)], Hints(initial=(0,)))
    assert [operation.f for operation in first.history.operations] == ["write", "nop"]


def test_what_the_operations_are_done_to_can_be_said(tmp_path):
    text = "0 :invoke :enqueue 1\n0 :ok :enqueue 1\n0 :invoke :enqueue 2\n0 :ok :enqueue 2\n0 :invoke :dequeue nil\n0 :ok :dequeue 2\n"
    code, lines = judged(tmp_path, text)
    assert code == 1 and lines[1] == "data type: queue (override with --object)"
    assert "1 was enqueued before 2, but only 2 was dequeued." in lines[2]
    assert judged(tmp_path, text, "--object", "unordered-queue")[0] == 0
    with pytest.raises(CommandError):
        judged(tmp_path, text, "--object", "stack")


def test_an_answer_that_is_not_there_says_nothing_of_a_counter(tmp_path):
    text = "0 :invoke :add 1\n0 :ok :add 1\n1 :invoke :read nil\n1 :ok :read nil\n2 :invoke :read nil\n2 :ok :read 1\n"
    assert judged(tmp_path, text)[0] == 0


def test_an_operation_of_our_own_json_may_have_no_end():
    row = {"id": 0, "client": "a", "f": "write", "value": 1, "invoked_ns": 0, "completed_ns": None, "outcome": "info"}
    found, = histories([Text("", json.dumps(row))])
    assert found.history.operations[0].outcome == "info"


def test_a_file_without_a_name_in_an_archive_is_passed_over():
    nameless = io.BytesIO()
    with zipfile.ZipFile(nameless, "w") as archive:
        archive.writestr(zipfile.ZipInfo(""), "")
        archive.writestr("history.txt", TOLD)
    assert texts(nameless.getvalue()) == [Text("", TOLD)]
