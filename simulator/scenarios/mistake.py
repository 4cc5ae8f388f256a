"""What is said to a person: sentences that can be told in another language, and the user's slips."""

import re
from collections.abc import Callable

HAN = re.compile(r"[\u4e00-\u9fff]")
UNSPACED = re.compile(r"[\u4e00-\u9fff“”（）]")
"""What needs no space beside a Chinese character."""


class Phrase(str):
    """A sentence made of a template and values. As a str it is English.

    `template` is a text marked with N_; `values` may hold Phrases themselves.
    """

    template: str
    values: dict

    def __new__(cls, template: str, **values):
        """`template` with {name} replaced by values[name]."""
        phrase = super().__new__(cls, template.format(**values) if values else template)
        phrase.template, phrase.values = template, values
        return phrase

    def say(self, translate: Callable[[str], str]) -> str:
        """The sentence in the language of `translate` (gettext, say)."""
        values = {name: _said(value, translate) for name, value in self.values.items()}
        template = translate(self.template)
        for name, value in self.values.items():
            if isinstance(value, str):
                template = _without_spaces(template, name, str(values[name]))
        return template.format(**values) if values else template

    def __reduce__(self):
        """Copies and pickles keep template and values."""
        return _phrase, (self.template, self.values)


class Mistake(ValueError):
    """The user's slip: `field` is the dotted path of what is wrong, `sentence` says what would be right.

    `status` is the HTTP status that fits (400; 413 for what is too large).
    """

    def __init__(self, field: str, sentence: str, status: int = 400):
        self.field = field
        self.sentence = sentence if isinstance(sentence, Phrase) else Phrase(sentence)
        self.status = status
        super().__init__(self.sentence)

    def say(self, translate: Callable[[str], str]) -> str:
        """The sentence in the language of `translate`."""
        return self.sentence.say(translate)

    def __reduce__(self):
        """Copies and pickles keep field and status."""
        return Mistake, (self.field, self.sentence, self.status)


class TooMuchWork(Mistake):
    """The work is refused for its size. Every command reports this with the exit code 2."""

    def __init__(self, field: str, sentence: str, status: int = 413):
        super().__init__(field, sentence, status)

    def __reduce__(self):
        """It may be raised in a worker process."""
        return TooMuchWork, (self.field, self.sentence, self.status)


def kept(sentence: str) -> dict | str:
    """`sentence` as JSON that still knows its template and values."""
    if not isinstance(sentence, Phrase):
        return str(sentence)
    values = {name: kept(value) if isinstance(value, str) else value for name, value in sentence.values.items()}
    return {"template": sentence.template, "values": values}


def restored(stored: dict) -> Phrase:
    """The Phrase that was stored as {"template", "values"}. A value may be stored in the same way."""
    values = {name: restored(value) if isinstance(value, dict) and "template" in value else value
              for name, value in stored["values"].items()}
    return Phrase(stored["template"], **values)


def counted(count: int, noun: str) -> str:
    """Such as "1 seed" or "1,000 seeds", for text that is only in English."""
    return f"{count:,} {noun}{'' if count == 1 else 's'}"


def _without_spaces(template: str, name: str, text: str) -> str:
    """Chinese sets a placeholder off with spaces. Drop them where `text` puts a Chinese character or punctuation there."""
    if UNSPACED.match(text):
        template = re.sub(rf"(?<={HAN.pattern}) (?=\{{{name}\}})", "", template)
    if UNSPACED.match(text[-1:]):
        template = re.sub(rf"(?<=\{{{name}\}}) (?={HAN.pattern})", "", template)
    return template


def _said(value, translate):
    return value.say(translate) if isinstance(value, Phrase) else value


def _phrase(template: str, values: dict) -> Phrase:
    return Phrase(template, **values)
