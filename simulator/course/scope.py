"""The names of one run of a figure, and the expansion of templates with them.

In a template, a text that starts with = is an expression, and any other may contain {placeholders}. An item of a list is left out
unless its `when` holds, and is repeated for every `it` in its `each`.
"""

import re
from collections.abc import Iterator, Mapping
from math import isfinite

from simulator.course.document import Lesson, Scalar, number_text
from simulator.course.errors import Place
from simulator.course.expressions import MAX_ITEMS, Evaluator, unknown
from simulator.course.run_data import TABLES, RunData
from simulator.course.work import Work
from simulator.engine.words import N_
from simulator.scenarios.mistake import Mistake, Phrase

PLACEHOLDER = re.compile(r"\{(?P<name>[^{}@]+)(?:@(?P<value>[^{}]+))?\}")
DOTTED_NAME = re.compile(r" *[A-Za-z_][\w.]* *", re.ASCII)
CONSTANTS = {"true": True, "false": False, "null": None}
RESERVED = (*TABLES, *CONSTANTS, "it", "t")
LIKE_EXPRESSION = re.compile(rf"(it|{'|'.join(TABLES)})(\.[a-z]|\[)|(state|history|metric|len|round|sum)\(")
SEPARATORS = {"en": (", ", " and "), "zh-hans": ("、", " 和 ")}
Names = Mapping[str, object]


def value_text(value: object) -> str:
    """A control's value as the file writes it."""
    return str(value).lower() if isinstance(value, bool) else str(value)


class Scope:
    """`facts` starts with the controls' values. `others` has the figure's scopes by those values, for `at` and {name@value}."""

    def __init__(self, lesson: Lesson, settings: Mapping[str, Scalar], others: Mapping[str, "Scope"]) -> None:
        self.lesson, self._others = lesson, others
        self.facts: dict[str, object] = dict(settings)
        listed = ", ".join(f"{name} = {value_text(value)}" for name, value in settings.items())
        self.context = Phrase(N_("(With {settings}.)"), settings=listed) if settings else ""
        self._run: RunData | None = None
        self._evaluator = Evaluator({"name": self.name, "at": lambda *values: dict(self._other(*values).facts)})
        self._repeated = 0
        self._output = Work()

    @property
    def run(self) -> RunData:
        """The run, once it is attached."""
        if self._run is None:
            raise Mistake("", N_("There is no run here: a scenario can use only the controls' values, and the lead no names at all."))
        return self._run

    def attach(self, run: RunData) -> None:
        """Make a run's tables and functions available."""
        self._run = run
        self._evaluator.functions.update(run.functions())

    def name(self, value: object) -> str:
        """The displayed name of a node or another value."""
        text = "null" if value is None else value_text(value)
        return self.lesson.header.names.get(text, text)

    def holds(self, condition: object, place: Place, names: Names) -> bool:
        """The value of an expression that must be true or false."""
        if not str(condition).startswith("="):
            raise place.error(N_("A condition must be an expression, which starts with =."))
        value = self._expand(condition, place, names)
        if not isinstance(value, bool):
            self._charged(value, place)
            raise place.error(N_("A condition must be true or false, but this one is {value}."), self.context, value=str(value)[:60])
        return value

    def define(self, name: str, template: object, place: Place) -> None:
        """Add a fact. It may have any size, because only its uses are charged."""
        self.facts[name] = self._expand(template, place, {})

    def expand(self, template: object, place: Place, names: Names) -> object:
        """The value of a template, with `names` in addition to the scope's."""
        return self._charged(self._expand(template, place, names), place)

    def items(self, item: object, place: Place, names: Names) -> Iterator[object]:
        """The values that an item of a list stands for."""
        return (self._charged(value, place) for value in self._items(item, place, names))

    def placeholder(self, found: re.Match[str], names: Names) -> str:
        """The text for a match of PLACEHOLDER. Raises Mistake."""
        if not DOTTED_NAME.fullmatch(found["name"]):
            raise Mistake("", Phrase(N_("{text} is no placeholder: define a fact, and put its name in the braces."), text=found[0][:60]))
        value = (self._other(found["value"].strip()) if found["value"] else self)._evaluate(found["name"], names)
        self._charge(value)
        *others, last = [_text(item, found[0]) for item in (value if isinstance(value, list) and value else [value])]
        comma, conjunction = SEPARATORS[self.lesson.language]
        return f"{comma.join(others)}{conjunction}{last}" if others else last

    def _expand(self, template: object, place: Place, names: Names) -> object:
        if isinstance(template, dict):
            return {field: self._expand(value, place / field, names) for field, value in template.items()}
        if isinstance(template, list):
            return [value for index, item in enumerate(template) for value in self._items(item, place / index, names)]
        if not isinstance(template, str):
            return template
        try:
            if template.startswith("="):
                return self._evaluate(template[1:], names)
            if LIKE_EXPRESSION.match(template):
                raise Mistake("", N_("This text looks like an expression, which must start with =."))
            self._charge(template)
            return PLACEHOLDER.sub(lambda found: self.placeholder(found, names), template)
        except Mistake as mistake:
            raise place.locate(mistake, self.context) from None

    def _items(self, item: object, place: Place, names: Names) -> Iterator[object]:
        if not isinstance(item, dict):
            yield self._expand(item, place, names)
            return
        repetitions = [names]
        if "each" in item:
            values = self._expand(item["each"], place / "each", names)
            if not isinstance(values, list):
                raise (place / "each").error(N_("each must be a list, or an expression that gives one."), self.context)
            self._repeated += len(values)
            if self._repeated > MAX_ITEMS:
                message = N_("A run's templates may repeat at most {limit} items.")
                raise (place / "each").error(message, self.context, limit=f"{MAX_ITEMS:,}")
            repetitions = [{**names, str(item.get("as", "it")): value} for value in values]
        fields = {field: value for field, value in item.items() if field not in ("each", "as", "when")}
        for inner in repetitions:
            if "when" not in item or self.holds(item["when"], place / "when", inner):
                yield self._expand(fields, place, inner)

    def _charged(self, value: object, place: Place) -> object:
        try:
            self._charge(value)
        except Mistake as mistake:
            raise place.locate(mistake, self.context) from None
        return value

    def _charge(self, value: object) -> None:
        """Values that leave the scope are validated and written as text, so they share one budget. Raises Mistake."""
        try:
            self._output.format(value)
        except (ValueError, RecursionError):
            raise Mistake("", N_("The templates of this run produce too much data.")) from None

    def _other(self, *values: object) -> "Scope":
        key = ",".join(map(value_text, values))
        if key not in self._others:
            raise unknown(N_("Unknown control value {name}."), key, self._others)
        return self._others[key]

    def _evaluate(self, expression: str, names: Names) -> object:
        def lookup(name: str) -> object:
            for known in (names, self.facts, CONSTANTS):
                if name in known:
                    return known[name]
            if name in TABLES or not self.facts:  # the lead has no facts, and `run` says why
                return getattr(self.run, name)
            raise unknown(N_("Unknown name {name}."), name, [*names, *self.facts, *(TABLES if self._run else ())])

        return self._evaluator.evaluate(expression, lookup)


def _text(value: object, placeholder: str) -> str:
    if isinstance(value, str):
        return value
    if isinstance(value, bool) or not isinstance(value, int | float) or abs(value) > 1e18 or not isfinite(value):
        message = N_("{placeholder} must be a text, a number or a list of them, but it is {value}.")
        raise Mistake("", Phrase(message, placeholder=placeholder, value=str(value)[:60]))
    return number_text(value)
