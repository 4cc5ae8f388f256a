"""Turns the lanes of `compare` into option sets, and the --vary options of `experiment` into axes."""

from collections.abc import Mapping, Sequence
from itertools import product
from math import prod

from simulator.python_api.comparisons import CURRENT, named_lane
from simulator.python_api.experiment_axes import expanded_axis
from simulator.scenarios.document import ScenarioDocument
from simulator.terminal.arguments import split_commas, value_of
from simulator.terminal.command import CommandError

MAX_LANES = 4
Options = dict[str, object]


def lanes_of(
    document: ScenarioDocument, words: Sequence[str], varied: Mapping[str, Sequence[str]], suggesting: ScenarioDocument
) -> dict[str, Options]:
    """The options of each lane by its label: every combination of `words` and `varied`, or else the lanes that `suggesting` has.

    A single lane is compared with the unchanged scenario.
    """
    if not words and not varied:
        if not suggesting.compare:
            raise CommandError("This scenario suggests no comparison. Name 2 to 4 strategies or option sets, or add --vary KEY=A,B.")
        return {lane["title"]: lane["config"] for lane in suggesting.lanes("en")}
    if len(set(words)) < len(words):
        raise CommandError(f"The lane {next(word for word in words if words.count(word) > 1)} is named twice.")
    axes = [[(word, _named(document, word)) for word in words]] * bool(words)
    axes += [[(_label(key, text), _option(document, key, text)) for text in values] for key, values in varied.items()]
    if (count := prod(map(len, axes))) > MAX_LANES:
        raise CommandError(f"A comparison has at most {MAX_LANES} lanes, and this one would have {count}. For more, use experiment.")
    lanes = {
        ", ".join(label for label, _options in lane): {key: value for _label, options in lane for key, value in options.items()}
        for lane in product(*axes)
    }
    if list(lanes) == [CURRENT]:
        raise CommandError("Name another lane to compare the current setup with.")
    return lanes if count > 1 else {CURRENT: {}, **lanes}


def axis_of(document: ScenarioDocument, key: str, typed: Sequence[str]) -> tuple[str, list[object]]:
    """The path and values of an experiment's axis for --vary KEY=A,B."""
    key = key.removeprefix("config.")
    if key.endswith(".law"):  # the other options of a distribution depend on it, so the whole object is replaced
        return key.removesuffix(".law"), [{"law": text} for text in typed]
    path = "strategy" if document.system == "load_balancer" and key == "strategy.name" else key
    return expanded_axis(document, path, [value_of(text) for text in typed])


def _named(document: ScenarioDocument, word: str) -> Options:
    """KEY=VALUE,KEY=VALUE, or the name of a strategy or, in a system without strategies, of a planted bug."""
    if "=" not in word:
        return named_lane(document, word)
    pairs = [pair.partition("=") for pair in split_commas(word)]
    if not all(key and equals for key, equals, _text in pairs):
        raise CommandError(f"A lane is a name or KEY=VALUE,KEY=VALUE, not {word}. For several values of one option, use --vary {word}.")
    return {path: value for key, _equals, text in pairs for path, value in _option(document, key, text).items()}


def _option(document: ScenarioDocument, key: str, text: str) -> Options:
    """For a load balancer, `strategy` may be a name and `servers` a number, as with --servers."""
    if document.system == "load_balancer" and key == "servers" and not text.startswith("["):
        from simulator.inputs.proxy_terms import resized

        return {key: resized(document, text).config[key]}
    is_name = document.system == "load_balancer" and key == "strategy" and not text.startswith("{")
    return {"strategy.name" if is_name else key: value_of(text)}


def _label(key: str, text: str) -> str:
    return text if key in ("strategy", "strategy.name") else f"{key}={text}"
