"""Lays a report out with Rich. All text is shown literally, and every tone has a mark of its own besides its colour.

Only the terminal's own palette is used, and yellow only for marks, so that a page is readable on light and dark backgrounds.
"""

from collections.abc import Iterable, Sequence
from enum import Enum
from io import StringIO
from itertools import zip_longest
from typing import NamedTuple

from rich.cells import cell_len
from rich.console import Console
from rich.text import Text

from simulator.terminal.screen import Screen

MARGIN, GAP = 2, 2
PROSE_WIDTH = 110
"""Sentences wrap here even if the terminal is wider."""
_LEAST_TEXT_WIDTH = 20


class Tone(Enum):
    """A mark, its ASCII replacement, and its colour."""

    GOOD = "✓", "+", "green"
    BAD = "✗", "x", "red"
    WARNING = "!", "!", "bold yellow"
    UNDECIDED = "?", "?", "bold yellow"
    NOTE = "·", "-", "dim"


class Styled(NamedTuple):
    """Text with a Rich style."""

    text: str
    style: str


Cell = str | Styled


class Figure(NamedTuple):
    """A line such as "Failed ..... 12  0.2 %"."""

    label: str
    value: Cell
    note: str = ""


class Page:
    """A report that is built from top to bottom. A section without content is left out."""

    def __init__(self, screen: Screen) -> None:
        self.screen = screen
        self._console = Console(
            file=StringIO(),
            width=screen.width,
            height=25,
            color_system="standard" if screen.styled else None,
            force_terminal=False,
            force_jupyter=False,
            no_color=False,
            legacy_windows=False,
        )
        self._has_symbols = screen.is_terminal and screen.can_show("✓✗·█─")
        self._lines: list[Text] = []
        self._heading: Text | None = None
        self._needs_space = screen.is_terminal
        self._indent = MARGIN if screen.is_terminal else 0

    def __len__(self) -> int:
        return len(self._lines)

    def render(self) -> str:
        """The page as text for the screen."""
        for line in self._lines:
            line.rstrip()
        with self._console.capture() as captured:
            self._console.print(Text("\n").join(self._lines), soft_wrap=True, end="\n\n" if self.screen.is_terminal else "\n")
        return captured.get()

    def section(self, title: str = "") -> None:
        """Start a section. Without a title, what follows is set at the margin like the verdict."""
        self._needs_space = self.screen.is_terminal or bool(self._lines)
        margin = MARGIN if self.screen.is_terminal else 0
        self._indent = margin + GAP * bool(title)
        block = Text("█ ", "cyan") if self._has_symbols else Text("")
        self._heading = Text.assemble(" " * margin, block, self._text(Styled(title, "bold"))) if title else None

    def space(self) -> None:
        """Leave an empty line before whatever follows in this section."""
        self._needs_space = self._needs_space or bool(self._lines)

    def verdict(self, tone: Tone, sentence: str, *details: str) -> None:
        """A sentence that stands out, and below it those `details` that are not empty."""
        self.item(tone, Styled(sentence, f"bold {tone.value[2]}" if tone in (Tone.GOOD, Tone.BAD) else "bold"))
        for line in filter(None, details):
            self.prose(line, indent=2)

    def items(self, tone: Tone, sentences: Iterable[str], title: str = "") -> None:
        """Sentences with the same mark. With a `title`, they are a section."""
        if title:
            self.section(title)
        for sentence in sentences:
            self.item(tone, sentence)

    def aside(self, *paragraphs: str, indent: int = 0) -> None:
        """Dimmed paragraphs. Empty ones are left out."""
        for paragraph in filter(None, paragraphs):
            self.prose(Styled(paragraph, "dim"), indent)

    def legend(self, *parts: str) -> None:
        """Dimmed parts on one line if they fit, and otherwise each on its own."""
        line = "   ".join(filter(None, parts))
        self.aside(*([line] if cell_len(line) <= self._room(PROSE_WIDTH) else parts))

    def item(self, tone: Tone, sentence: Cell) -> None:
        """A sentence after its mark."""
        if isinstance(sentence, str):
            sentence = self._name_words(sentence)
        self._row([self._mark(tone), self._text(sentence)], [1, self._room(PROSE_WIDTH) - 2], gap=1)

    def prose(self, sentence: Cell, indent: int = 0) -> None:
        """A paragraph."""
        self._row([self._text(sentence)], [self._room(PROSE_WIDTH) - indent], indent=indent)

    def code(self, line: Cell, indent: int = 0) -> None:
        """A line that is never broken, so that it can be copied."""
        self._add(Text.assemble(" " * (self._indent + indent), self._text(line)))

    def command(self, purpose: str, line: str) -> None:
        """A command to type, below what it is for."""
        self.aside(purpose)
        self.code(line, indent=GAP)

    def symbol(self, tone: Tone) -> str:
        """The tone's mark, or its replacement if the screen cannot show it."""
        symbol, replacement, _colour = tone.value
        return symbol if self._has_symbols else replacement

    def checks(self, rows: Iterable[tuple[Tone, str, Cell]]) -> None:
        """Marked sentences, each with its outcome on the right."""
        cells = [(self._mark(tone), self._text(sentence), self._text(outcome)) for tone, sentence, outcome in rows]
        if not cells:
            return
        last = min(max(row[2].cell_len for row in cells), self._room() // 2)
        middle = min(max(row[1].cell_len for row in cells), self._room(PROSE_WIDTH) - last - 4)
        for mark, sentence, outcome in cells:
            self._row([mark, sentence, Text(), outcome], [1, middle, 0, last], gap=1)

    def figures(self, figures: Iterable[Figure]) -> None:
        """Labels, dotted leaders, right-aligned values and notes."""
        rows = [(self._text(figure.label), self._text(figure.value), self._text(Styled(figure.note, "dim"))) for figure in figures]
        if not rows:
            return
        room = self._room(PROSE_WIDTH)
        values = min(max(10, *(row[1].cell_len for row in rows)), room // 2)
        notes = min(max(row[2].cell_len for row in rows), room // 4)
        labels = max(8, min(max(24, *(row[0].cell_len + 3 for row in rows)), room - values - notes - 3))
        for label, value, note in rows:
            *above, last = self._wrapped(label, labels - 3)
            for line in above:
                self._row([line], [labels])
            first, *below = self._wrapped(value, values)
            leader = Text(" " + "." * (labels + values - last.cell_len - first.cell_len - 1) + " ", "dim")
            self._row([Text.assemble(last, leader, first), note], [labels + values + 1, max(1, room - labels - values - 3)])
            for line in below:
                self._row([line], [labels + values + 1], right=[True])

    def table(self, head: Sequence[str], rows: Iterable[Sequence[Cell]], align: str = "", keys: int = 1) -> None:
        """`align` has "<" for each column of text and ">" for numbers; by default only the first is text. An empty `head` is not shown.

        If the screen is too narrow, a last column of text moves below its row, and numbers continue in a second table,
        which repeats the first `keys` columns.
        """
        body = [[self._text(cell) for cell in row] for row in rows]
        if body:
            titles = [self._text(Styled(title, "dim")) for title in head or [""] * len(body[0])]
            self._table(titles, body, [side == ">" for side in align or "<".ljust(len(titles), ">")], max(1, keys))

    def _table(self, head: list[Text], body: list[list[Text]], right: list[bool], keys: int) -> None:
        room = self._room()
        least = [min(_least_width(title, [row[index] for row in body], right[index]), room) for index, title in enumerate(head)]
        shown = _count_fitting(least, room)
        # A second table repeats the keys, so splitting helps only if there are at least two other columns.
        if shown < len(head) and right[-1] and len(head) > keys + 1:
            self._split_table(head, body, right, keys, shown)
            return
        natural = [min(room, max(row[index].cell_len for row in (head, *body))) for index in range(shown)]
        widths = _shrink_widths(natural, least, right, room)
        if any(head[:shown]):
            self._row(head[:shown], widths, right)
        for row in body:
            self._row(row[:shown], widths, right)
            for cell in filter(None, row[shown:]):  # what does not fit beside its row goes below it
                self._row([cell], [room - GAP], indent=GAP)

    def _split_table(self, head: list[Text], body: list[list[Text]], right: list[bool], keys: int, fitting: int) -> None:
        """Write two tables that both begin with the `keys` columns. Each may be split again."""

        def write(columns: Sequence[int]) -> None:
            self._table([head[at] for at in columns], [[row[at] for at in columns] for row in body], [right[at] for at in columns], keys)

        # The first takes at most half of the other columns, so that the second is not a small remainder, but at least one.
        half = (len(head) + keys + 1) // 2
        first_count = max(keys + 1, min(fitting, half))
        write(range(first_count))
        self.space()
        write([*range(keys), *range(first_count, len(head))])

    def _row(self, cells: Sequence[Text], widths: Sequence[int], right: Sequence[bool] = (), gap: int = GAP, indent: int = 0) -> None:
        for parts in zip_longest(*map(self._wrapped, cells, widths), fillvalue=Text()):
            line = Text(" " * (self._indent + indent))
            for index, (part, width) in enumerate(zip(parts, widths, strict=True)):
                is_right = index < len(right) and right[index]
                padding = " " * (width - part.cell_len) if is_right or index < len(widths) - 1 else ""
                line.append(padding * is_right).append_text(part).append(padding * (not is_right) + " " * gap)
            self._add(line)

    def _wrapped(self, text: Text, width: int) -> list[Text]:
        if text.cell_len <= width:
            return [text]
        lines = list(text.wrap(self._console, max(2, width), overflow="fold"))
        for line in lines:
            line.rstrip()
        return lines

    def _add(self, line: Text) -> None:
        self._lines += [Text()] * self._needs_space + ([self._heading] if self._heading else []) + [line]
        self._needs_space, self._heading = False, None

    def _room(self, most: int | None = None) -> int:
        return min(self.screen.width, most if most and self.screen.is_terminal else self.screen.width) - self._indent

    def _name_words(self, sentence: str) -> str:
        """A warning may be a part of the sentence, as after the name of its pool."""
        for hiding, naming in self.screen.wordings.items():
            sentence = sentence.replace(hiding, naming)
        return sentence

    def _mark(self, tone: Tone) -> Text:
        return Text(self.symbol(tone), tone.value[2])

    def _text(self, cell: Cell) -> Text:
        return Text(self.screen.safe(cell.text), cell.style) if isinstance(cell, Styled) else Text(self.screen.safe(cell))


def _least_width(title: Text, cells: list[Text], is_number: bool) -> int:
    """Titles and text wrap between words, and numbers do not wrap."""
    longest = max(cell.cell_len for cell in cells)
    words = [word for text in ([title] if is_number else [title, *cells]) for word in text.plain.split()]
    return max(longest if is_number else min(longest, _LEAST_TEXT_WIDTH), *map(cell_len, words), 1)


def _total_width(widths: Sequence[int]) -> int:
    return sum(widths) + GAP * (len(widths) - 1)


def _count_fitting(least: Sequence[int], room: int) -> int:
    """How many of the first columns fit at their least widths. The first one is always shown."""
    count = len(least)
    while count > 1 and _total_width(least[:count]) > room:
        count -= 1
    return count


def _shrink_widths(natural: Sequence[int], least: Sequence[int], right: Sequence[bool], room: int) -> list[int]:
    """Narrow the widest column, one character at a time, until all fit."""
    widths = list(natural)
    while _total_width(widths) > room:
        shrinkable = [at for at, width in enumerate(widths) if width > least[at]]
        # Columns of numbers go first: only their title wraps, whereas text would wrap in every row.
        chosen = max(shrinkable, key=lambda at: (right[at], widths[at], at))
        widths[chosen] -= 1
    return widths
