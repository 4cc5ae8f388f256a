"""Sentences and texts between the floors below, the database and a person: kept whole, told in the language in force."""

from simulator.engine.words import N_
from simulator.scenarios.mistake import Phrase
from simulator.reports.language import get_language, gettext
from simulator.scenarios.mistake import restored

STORED_ONLY = (N_("Time limit reached: {most} s of compute time."), N_("The run needs more memory than the worker has available."),
               N_("Time limit reached: one seed takes more than {most} s to compute. Reduce duration_s."),
               N_("Time limit reached: one replication takes more than {most} s to compute. Reduce duration_s."),
               N_("With a provisioned concurrency of {count}, cold starts go from {cold} % to {still} % of invocations and p99 from {before} to "
                  "{after}. The hourly cost goes from {cost} to {new_cost}."))
"""Texts that released versions stored. Listing them keeps their translations in the catalogue."""


ADVICE = "advice"
"""The key under which a Run's summary holds its warnings, prediction and lines to change, by language (advice/simulation_advice.py)."""


def said(sentence: str) -> str:
    """`sentence` in the language in force."""
    return sentence.say(gettext) if isinstance(sentence, Phrase) else sentence


def told(stored: dict | str) -> str:
    """What `kept` made, as a sentence in the language in force."""
    return restored(stored).say(gettext) if isinstance(stored, dict) else stored


def told_summary(summary: dict | None) -> dict | None:
    """A Run's summary with what the judges say, or the titles of its system's numbers, in the language in force."""
    if summary and "recording" in summary:
        summary = {**summary, "recording": told_reading(summary["recording"])}
    if summary and ADVICE in summary:
        summary = {name: value for name, value in summary.items() if name != ADVICE} | in_language(summary[ADVICE])
    if summary and "metrics" in summary:
        summary = {**summary, "metrics": [{**metric, "title": gettext(metric["title"])} for metric in summary["metrics"]]}
    if summary and isinstance(output := summary.get("output"), dict) and output.keys() >= {"workload", "checks", "warnings"}:
        summary = {**summary, "output": _with_translated_checks(output)}
    if not summary or "stability_template" not in summary:
        return summary
    sentences = {name: Phrase(summary[f"{name}_template"], **summary[f"{name}_values"]).say(gettext)
            for name in ("stability", "service", "failures", "bottleneck_sentence", "unused_link")
            if f"{name}_template" in summary}  # older versions say nothing of the service
    objective = summary.get("objective")
    if objective:
        sentences["objective"] = {**objective, "sentence": Phrase(objective["template"], **objective["values"]).say(gettext)}
    return _with_guess_note({**summary, **sentences}) if "guess_note" in summary else {**summary, **sentences}


def _with_translated_checks(output: dict) -> dict:
    """The results of a program's test, with translated titles, and with each sentence as `said`."""
    checks = [{**check, "title": gettext(check["title"]), "said": told(check)} for check in output["checks"]]
    return {**output, "checks": checks, "warnings": [{**warning, "said": told(warning)} for warning in output["warnings"]]}


def _with_guess_note(summary: dict) -> dict:
    """Append the translated note about guessed values to the translated verdicts that rest on them."""
    note = told({"template": summary["guess_note_template"], "values": summary["guess_note_values"]})
    joined = gettext("{verdict} {note}")
    noted = {name: {**summary[name], "sentence": joined.format(verdict=summary[name]["sentence"], note=note)} if name == "objective"
             else joined.format(verdict=summary[name], note=note) for name in summary["guess_note_on"]}
    return {**summary, **noted, "guess_note": note}


def told_reading(reading: dict | None) -> dict | None:
    """How a recorded log was read (importers/logs/provenance.py), its sentences in the language in force."""
    if not reading:
        return None
    return _told_within(reading)


def with_log_warnings(reading: dict | None, warnings: list[str]) -> list[str]:
    """`warnings` after those of a log's translated reading, which begin with the calibration's verdict if that is negative."""
    calibration = reading and reading["calibration"]
    verdict = [calibration["sentence"]] if calibration and not calibration["trusted"] else []
    return list(dict.fromkeys([*verdict, *(reading["warnings"] if reading else ()), *warnings]))


def told_each(texts: dict[str, str]) -> dict[str, str]:
    """Texts marked with N_, by key, in the language in force."""
    return {key: gettext(text) for key, text in texts.items()}


def in_language(text: dict | str) -> str:
    """A title or text in the language in force, English where it has no other."""
    if not isinstance(text, dict):
        return text
    return text.get(get_language()) or text["en"]


def _told_within(value):
    """JSON with every sentence that `kept` made in the language in force."""
    if isinstance(value, dict):
        return told(value) if value.keys() == {"template", "values"} else {name: _told_within(inner) for name, inner in value.items()}
    return [_told_within(inner) for inner in value] if isinstance(value, list) else value
