"""Compiles the catalogues that translate texts which earlier versions stored in runs, hunts and experiments.

simulator/runs/locale/former_texts.json lists them. "reworded" maps a former English text to the current one, so that a stored result
is shown in today's wording in both languages. "retired" has the Chinese of former texts without a successor. The sentences of traces
are in simulator/engine/tracing/recorded_words.json.
"""

import json
from pathlib import Path

import polib

from simulator.engine.tracing.recorded_words import BY_SYSTEM

LOCALE = Path(__file__).parents[2] / "simulator/runs/locale"


def listed(section: str) -> dict[str, str]:
    return json.loads((LOCALE / "former_texts.json").read_bytes())[section]


def reworded() -> dict[str, str]:
    """Former text -> current text."""
    return listed("reworded") | {former: current for texts in BY_SYSTEM.values() for former, current in texts.items()}


def compiled(chinese: polib.POFile) -> dict[Path, bytes]:
    """The content of each .mo file, given the current Chinese catalogue."""
    current = {entry.msgid: entry.msgstr for entry in chinese}
    texts = {"en": reworded(), "zh_Hans": listed("retired") | {former: current.get(text, "") for former, text in reworded().items()}}
    files = {}
    for language, translations in texts.items():
        catalogue = polib.POFile()
        catalogue.metadata = chinese.metadata | {"Language": language}
        if language == "en":
            catalogue.metadata["Plural-Forms"] = "nplurals=2; plural=(n != 1);"
        catalogue.extend(polib.POEntry(msgid=former, msgstr=text) for former, text in translations.items())
        files[LOCALE / language / "LC_MESSAGES/django.mo"] = catalogue.to_binary()
    return files


def write(chinese: polib.POFile) -> None:
    for path, content in compiled(chinese).items():
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content)
