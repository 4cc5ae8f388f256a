"""`hunt` and `judge` on a terminal, and the commands that a hunt suggests."""

from io import StringIO

import pytest
from django.core.management import call_command

from simulator.terminal.command import CommandError
from tests.terminal.screens import as_json, flat, piped, row, shown, suggested

HUNT = ("hunt", "paxos-bug", "--set", "duration_s=6", "--seeds", "60")
WRITES = [(0, "write", 1, 1), (0, "write", 2, 2)]


def history(folder, operations, name="history.edn"):
    (folder / name).write_text(
        "".join(
            f"{{:process {client}, :type :invoke, :f :{f}, :value {given}}}\n{{:process {client}, :type :ok, :f :{f}, :value {result}}}\n"
            for client, f, given, result in operations
        )
    )
    return folder / name


@pytest.mark.proof
def test_a_hunt_shows_its_verdict_and_schedule_and_its_commands_replay_it(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    found, text = as_json(*HUNT, "--jobs", "1"), shown(*HUNT, "--jobs", "1")
    first, shrunk = found["earliest"][0], found["shrunk"]
    assert flat(text).startswith(f"✗ An invariant was violated in {found['violations']} of 60 seeds.")
    assert f"{found['events']:,} events" in flat(text) and f"in {found['reached']['a_value_is_chosen']} seeds" in text
    assert shrunk["actions"] and all(f"{one['at_ns'] / 1e9:.6f} s: " in text for one in shrunk["actions"])
    save = next(words for words in suggested(text) if "--output" in words)
    assert as_json(*save)["shrunk"] == shrunk
    [replay] = suggested(shown(*save, "--force"))
    assert (first["property"], shrunk["breach"]["at_ns"]) in [(one["property"], one["at_ns"]) for one in as_json(*replay)["breaches"]]
    with pytest.raises(CommandError, match="Add --force"):
        piped(*save)


def test_a_hunt_without_a_violation_saves_nothing(tmp_path):
    text = shown("hunt", "paxos-one-proposer", "--seeds", "3", "--output", tmp_path / "minimal.json")
    assert flat(text).startswith("✓ No invariant was violated in 3 seeds. Assumptions: Random faults.") and not list(tmp_path.iterdir())
    assert suggested(text) == [["hunt", "paxos-one-proposer", "--first-seed", "4", "--seeds", "30"]]


@pytest.mark.proof
def test_a_hunt_that_stops_at_the_first_violation_reports_the_seeds_that_ran():
    found = as_json(*HUNT, "--stop-at-first")
    ran = found["earliest"][0]["seed"]
    assert ran < 60 and (found["done"], found["violations"], found["rate"]) == (ran, 1, 1 / ran)
    assert found | {"report": None} == as_json(*HUNT, "--seeds", ran) | {"report": None}
    text = flat(shown(*HUNT, "--stop-at-first"))
    assert f"1 of {ran} seed" in text and "to 60" not in text and "stopped at the first failing seed" in text


@pytest.mark.proof
def test_the_output_of_a_hunt_does_not_depend_on_jobs(monkeypatch):
    monkeypatch.setattr("simulator.python_api.pool.START_AFTER_S", 0)
    assert piped(*HUNT, "--jobs", "1") == piped(*HUNT, "--jobs", "2")


@pytest.mark.parametrize(
    ("words", "sentence"),
    [
        (["--jobs", "0"], "--jobs must be from 1"),
        (["--token", "x"], "Add --server"),
        (["--server", "nowhere"], "--server must be a URL"),
        (["--server", "nowhere", "--stop-at-first"], "--stop-at-first cannot be combined"),
        (["--server", "nowhere", "--jobs", "2"], "cannot be combined"),
        (["--output", "no/such/folder.json"], "does not exist"),
    ],
)
def test_wrong_options_of_a_hunt_get_one_sentence(words, sentence):
    with pytest.raises(CommandError, match=sentence):
        piped(*HUNT, *words)


def test_judge_shows_every_model_and_the_conflicting_operations(tmp_path):
    path = history(tmp_path, [*WRITES, (1, "read", "nil", 1)])
    [answer], text = as_json("judge", path), shown("judge", path)
    assert flat(text).startswith("✗ The history violates linearizability.")
    for one in answer["verdicts"]:
        mark, word = {"yes": ("✓", "holds"), "no": ("✗", "violated"), "unknown": ("!", "undecided")}[one["verdict"]]
        assert row(text, f"{mark} {one['title']}") == [word]
    assert all(line.strip() in text for line in piped("judge", path).splitlines() if line.startswith("    operation"))
    assert "Stale reads: 1" in text
    with pytest.raises(SystemExit, match="1"):
        call_command("judge", path, stdout=StringIO())


def test_judge_sums_up_several_histories(tmp_path):
    history(tmp_path, [*WRITES, (1, "read", "nil", 1)], "stale.edn")
    sound = history(tmp_path, [*WRITES, (1, "read", "nil", 2)], "sound.edn")
    text = shown("judge", tmp_path)
    assert flat(text).startswith("✗ A model is violated in 1 of 2 histories.") and "✓ sound.edn: The history satisfies" in text
    assert flat(shown("judge", sound, "--model", "linearizable")).startswith(
        "✓ The history satisfies linearizability in 3 successful operations."
    )


def test_several_histories_hold_with_a_warning_if_one_has_no_read(tmp_path):
    history(tmp_path, WRITES, "unread.edn")
    history(tmp_path, [*WRITES, (1, "read", "nil", 2)], "sound.edn")
    assert flat(shown("judge", tmp_path)).startswith("!")
