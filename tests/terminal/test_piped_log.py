"""The replay of a log in a pipe reports each thing once."""

import io
import json
import re
from collections import Counter
from pathlib import Path

import pytest
from django.core.management import call_command

ROOT = Path(__file__).parents[2]
CASES = ("fastify-pino.jsonl", "heroku-router.log", "istio-sidecar.log", "nginx-ltsv.log", "rails.log", "status-with-point.csv")
K6 = "metric_name,timestamp,metric_value,check,error,group,method,name,scenario,status,url\n" + "".join(
    f"{metric},{1_700_000_000 + second},{20 + second % 7},,,,GET,home,default,200,http://shop.example/\n"
    for second in range(40)
    for metric in ("http_req_duration", "http_req_waiting")
)


def piped(log, *words):
    call_command("simulate", "--recording", str(log), *words, stdout=(out := io.StringIO()))
    return out.getvalue()


def repeated_sentences(text):
    """The verdict and its findings are left out: they restate the lines that they are drawn from. "Enter it" belongs to its guess."""
    lines = [line for line in text.splitlines() if not line.startswith(("verdict: ", "finding: "))]
    values = [re.sub(r"^[\w.]+: |^  .*?  # ", "", line) for line in lines]
    sentences = Counter(
        sentence for value in values if value.endswith(".") for sentence in re.split(r"(?<=\.) (?=[A-Z])(?!Enter it)", value)
    )
    return [sentence for sentence, count in sentences.items() if count > 1]


@pytest.fixture
def k6(tmp_path):
    (path := tmp_path / "k6.csv").write_text(K6)
    return path


@pytest.mark.proof
@pytest.mark.parametrize("log", [*(f"tests/cases/imports/{name}" for name in CASES), "simulator/terminal/example/access.log.gz"])
def test_no_sentence_is_repeated(log):
    text = piped(ROOT / log)
    assert "\nprediction: " in text and repeated_sentences(text) == []


@pytest.mark.proof
def test_every_note_is_shown_once_and_unread_columns_share_a_line_after_the_used_ones(k6):
    text, document = piped(k6), json.loads(piped(k6, "--json"))
    sentences = [*document["warnings"], *document["prediction"]["notes"], document["recording"]["work"]]
    assert {text.count(sentence) for sentence in sentences} == {1} and repeated_sentences(text) == []
    rows = text.partition("Import report of the log:\n")[2].splitlines()
    assert rows[0].split()[0] == "used" and any(re.fullmatch(r"  ignored +check, .*scenario  # Not read\.", row) for row in rows)
