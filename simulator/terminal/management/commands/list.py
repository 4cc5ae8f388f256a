"""Lists scenarios, systems, strategies, planted bugs, invariants and options."""

import json
import re
from argparse import ArgumentParser
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path

from simulator.scenarios.spelling import did_you_mean
from simulator.terminal.arguments import add_set, add_systems, texts, use_systems
from simulator.terminal.command import CommandError, TerminalCommand
from simulator.terminal.list_rows import Row
from simulator.terminal.process import command_line

KINDS = ("scenarios", "systems", "strategies", "bugs", "invariants", "options")
SINGULARS = dict(zip(("scenario", "system", "strategy", "bug", "invariant", "option"), KINDS, strict=True))


class Command(TerminalCommand):
    """Prints a catalogue."""

    help = "List the scenarios by system, or the systems, load-balancing strategies, planted bugs, invariants or options."
    epilog = """examples:
  distviz list                    all scenarios
  distviz list raft election      those that mention both words
  distviz list systems
  distviz list strategies hash
  distviz list bugs raft          the values for --set faulty=...
  distviz list invariants paxos
  distviz list options raft       the keys for --set, with defaults and units
  distviz list options calm retr  a scenario's values, filtered

exit codes:
  0  something was listed
  1  nothing matches, or invalid input
  2  invalid command line"""

    def add_arguments(self, parser: ArgumentParser) -> None:
        """See --help."""
        parser.add_argument(
            "what",
            nargs="?",
            metavar="WHAT",
            help=(
                "scenarios (the default), systems, strategies, bugs [SYSTEM], invariants [SYSTEM] or options SYSTEM; "
                "a scenario can stand for its system"
            ),
        )
        parser.add_argument("words", nargs="*", metavar="FILTER", help="list only the entries that contain all of these words")
        add_set(parser, "with options: change one first, to see those that depend on it, e.g. strategy.name=ring_hash")
        add_systems(parser)
        parser.add_argument("--json", action="store_true", help="print the entries with all fields as JSON")

    def handle(self, *args: object, what: str | None = None, systems: Path | None = None, **options: object) -> None:
        """Print the entries that match."""
        use_systems(systems, self.stderr)
        words, what = texts(options, "words"), SINGULARS.get(what or "", what)
        kind, words = (what, words) if what in KINDS else ("scenarios", [what, *words] if what else words)
        if options["pairs"] and kind != "options":
            raise CommandError("--set applies only to `list options`.")
        with self.start():
            subject, rows = self._rows(kind, words)
        found = _matching(kind, rows, words[bool(subject) :], subject)
        self.stdout.write(json.dumps(found, indent=1, ensure_ascii=False) if options["json"] else self._text(kind, subject, found))

    def _rows(self, kind: str, words: Sequence[str]) -> tuple[str, list[Row]]:
        """The system or scenario that the first word names, if `kind` takes one, and the rows."""
        from simulator.terminal import catalogue

        if kind in ("bugs", "invariants"):
            return "".join(words[:1]), getattr(catalogue, kind)([catalogue.system_named(word) for word in words[:1]])
        if kind != "options":
            return "", getattr(catalogue, kind)()
        if not words:
            raise CommandError("Name a system or a scenario, such as `list options raft`. `list systems` shows the systems.")
        from simulator.inputs.overrides import overridden

        return words[0], list(catalogue.options(overridden(catalogue.document_named(words[0]), texts(self.options, "pairs"))))

    def _text(self, kind: str, subject: str, rows: Sequence[Row]) -> str:
        from simulator.engine.system import system_keys
        from simulator.terminal.list_report import write_list
        from simulator.terminal.page import Page

        page = Page(self.screen)
        write_list(page, kind, rows, subject.replace("-", "_") in system_keys() and not self.options["pairs"])
        if self.screen.is_terminal:
            page.section("Next")
            for purpose, words in _next(kind, rows[0]):
                page.command(purpose, command_line([*words, *self.flags("systems")]))
        return page.render()


def _matching(kind: str, rows: Sequence[Row], words: Sequence[str], subject: str) -> list[Row]:
    """The rows that contain every word. Raises CommandError if there are none."""
    from simulator.terminal.catalogue import search_terms

    if not rows:
        raise CommandError(f"{subject} has no {'planted bugs' if kind == 'bugs' else kind}.")
    terms = search_terms() if words and kind == "scenarios" else {}
    contents = [_build_search_text(kind, row, terms) for row in rows]
    systems = {_folded(row["system"]) for row in rows} if kind == "scenarios" else set()

    def has_word(row: Row, content: str, word: str) -> bool:
        # A system's key selects exactly its scenarios: "paxos" must not also find Multi-Paxos.
        if word in systems:
            return word == _folded(row["system"])
        return word in content

    wanted = [_folded(word) for word in words]
    found = [row for row, content in zip(rows, contents, strict=True) if all(has_word(row, content, word) for word in wanted)]
    if not found:
        hint = _suggest_spelling(kind, rows, words, contents)
        raise CommandError(f"No {kind} match {' '.join(words)}. {hint}".rstrip())
    return found


def _build_search_text(kind: str, row: Row, terms: Mapping[str, list[str]]) -> str:
    """The text in which words are looked for. terms: the other names of each concept."""
    if kind == "options":  # a description often names other options, which would match too
        return _folded(f"{row['key']} {row['title']}")
    other_names = [terms.get(concept, "") for concept in row.get("concepts", [])]
    return _folded(" ".join(map(str, [*row.values(), *other_names])))


def _suggest_spelling(kind: str, rows: Sequence[Row], words: Sequence[str], contents: Sequence[str]) -> str:
    """A correction of the first word that no row contains. Empty if each word occurs, only not all in one row."""
    missing = next((word for word in words if not any(_folded(word) in content for content in contents)), "")
    if not missing:
        return ""
    # A misspelt kind, as in `list stratgies`, arrives here as a filter for scenarios.
    keys = [*KINDS] if kind == "scenarios" else []
    keys += [row["system"] for row in rows if "system" in row]
    keys += [row["key"] for row in rows]
    known_words = sorted(set(re.findall(r"\w{3,}", " ".join(contents))))
    return did_you_mean(missing, keys) or did_you_mean(missing, known_words)


def _folded(text: str) -> str:
    return re.sub(r"[-_]", " ", text.casefold())


def _next(kind: str, first: Row) -> Iterator[tuple[str, list[str]]]:
    key = first["key"]
    if kind == "scenarios":
        yield "Run a scenario:", ["simulate", key]
        yield "See what --set can change in it:", ["list", "options", key]
    elif kind == "systems":
        yield "List a system's scenarios:", ["list", key]
    elif kind == "strategies":
        yield "Compare a strategy with a scenario's own:", ["compare", "one-slow-server", key]
    elif kind == "bugs":
        from simulator.terminal.catalogue import scenarios

        keys = [row["key"] for row in scenarios() if row["system"] == first["system"]]
        if keys:
            yield "Hunt for a planted bug:", ["hunt", min(keys, key=lambda name: "bug" not in name), "--set", f"faulty={key}"]
