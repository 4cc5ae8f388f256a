"""`distviz ask`: its list of questions, its exit codes, and the files that it imports."""

import json

import pytest

import distviz
from simulator.terminal.command import CommandError
from tests.studies.questions import single
from tests.terminal.screens import as_json, call, flat, piped, shown, suggested

pytestmark = pytest.mark.slow

COMPOSE = "services:\n  web:\n    image: shop\n    ports: ['80:80']\n    depends_on: [db]\n  db:\n    image: postgres\n"


@pytest.fixture
def diagram(tmp_path):
    (path := tmp_path / "my shop.json").write_text(json.dumps(single(30, options={"guessed": ["cores"]})))
    return path


@pytest.fixture
def compose(tmp_path):
    (path := tmp_path / "compose.yaml").write_text(COMPOSE)
    return path


@pytest.fixture
def traces(tmp_path):
    """Zipkin's format: 20 requests per second that take 10 ms each."""
    common = {"name": "GET /", "kind": "SERVER", "duration": 10_000, "localEndpoint": {"serviceName": "api"}}
    spans = [common | {"traceId": f"{n:032x}", "id": f"{n:016x}", "timestamp": 1_700_000_000 * 10**6 + n * 50_000} for n in range(1, 201)]
    (path := tmp_path / "traces.json").write_text(json.dumps(spans))
    return path


@pytest.mark.parametrize(
    ("words", "code", "text"),
    [
        (["slower", "api", "--set", "parts.1.cores=16"], 0, "within the SLO"),
        (["down", "api"], 1, "100 % of requests fail"),
        (["capacity"], 1, "can take between"),
        (["down", "apx"], 2, "Name one of: api."),
        ([], 0, "How much load can it take?"),
    ],
)
def test_the_exit_code_tells_a_good_answer_from_a_bad_or_open_one_and_from_invalid_input(diagram, words, code, text):
    result = call("ask", diagram, *words, "--jobs", "1")
    assert result.code == code, result.err
    assert text in flat(result.err if code == 2 else result.out)


def test_the_examples_in_the_list_keep_the_options_and_can_be_run(compose):
    examples = suggested(shown("ask", compose, "--rate", "7", "--jobs", "1"))
    assert [words[2] for words in examples] == [offer["question"] for offer in as_json("ask", compose)]
    answer = as_json(*next(words for words in examples if words[2] == "down"))
    assert answer["heading"] == "What if web is down?" and "Load: 7 req/s." in answer["report"]["basis"]


def test_traces_give_the_answer_of_their_import_with_the_calibration_below_it(traces, tmp_path):
    flags, saved = ("--sampling-rate", "50%", "--threads", "4", "--cores", "2"), tmp_path / "saved.json"
    assert f"distviz ask {saved}" in piped("import", traces, *flags, "-o", saved)
    imported = distviz.read_traces(traces, sampling_rate=0.5, threads=4, cores=2)
    answer = distviz.ask(imported, "slower", "api", objective="p99 <= 90 ms", seed=4, jobs=1)
    words = ("slower", "api", "--objective", "p99 <= 90 ms", "--seed", "4", "--jobs", "1")
    assert as_json("ask", saved, *words) == answer.summary
    text = flat(piped("ask", traces, *words, *flags, "-o", tmp_path / "cases.csv"))
    assert text.index(answer.verdict) < text.index(answer.calibration["sentence"]) < text.index("Simulated cases")
    assert (tmp_path / "cases.csv").read_text() == answer.csv() and "edited" not in text


def test_a_file_that_is_no_scenario_gets_the_message_of_import(tmp_path):
    (path := tmp_path / "export.bin").write_bytes(bytes(range(256)))
    with pytest.raises(CommandError) as of_import:
        piped("import", path)
    with pytest.raises(CommandError) as of_ask:
        piped("ask", path, "capacity")
    assert str(of_ask.value) == str(of_import.value)


def test_a_scenario_is_recognised_with_its_format_at_the_end(tmp_path):
    (path := tmp_path / "sorted.json").write_text(json.dumps(single(30), sort_keys=True, indent=100))
    assert path.read_text().index("distviz-scenario") > 4096
    assert as_json("ask", path)[0]["question"] == "capacity"


def test_options_that_do_not_apply_are_refused(diagram, compose):
    for words, message in [
        ((diagram, "capacity", "--threads", "3"), "--threads applies to a file that is imported"),
        ((compose, "capacity", "--threads", "3"), "--threads applies only to traces"),
        ((diagram, "--mitigation", "load_shedding"), "--mitigation needs a question"),
        ((diagram, "capacity", "-o", diagram.with_suffix(".html")), "must end in .csv or .json"),
        (("paxos-duel",), "only to the diagram of an architecture"),
    ]:
        with pytest.raises(CommandError, match=message) as raised:
            piped("ask", *words)
        assert raised.value.returncode == 2


def test_a_wrong_file_or_option_is_explained(traces, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "g.log").write_text("[2027-01-04 20:10:35 +0000] [21961] [INFO] Starting gunicorn 27.0.1\n")
    (tmp_path / "broken.json").write_text('[{"a": 1} {"b": 2}]')
    for words, message in [
        (("trace.txt",), "No such file"),
        (("g.log",), "has no spans, and is not a scenario.*import-traces.md"),
        (("broken.json",), "Invalid JSON at line 1"),
        ((traces, "--rate", "150"), "--set parts.0.arrivals.rate_per_s=150$"),
        ((traces, "--workers", "2"), "Use --threads N"),
    ]:
        with pytest.raises(CommandError, match=message):
            piped("ask", *words)


def test_python_names_its_own_reader_for_a_file_that_needs_an_import(traces, compose):
    for path, reader in ((traces, "read_traces"), (compose, "read_compose")):
        with pytest.raises(distviz.DistvizError, match=rf"with distviz\.{reader}\(\)"):
            distviz.ask(str(path), "capacity")
