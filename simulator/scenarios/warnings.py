"""Warnings about a scenario that is valid but does not do all that it says."""

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from fnmatch import fnmatchcase
from functools import reduce

from simulator.engine.words import N_
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.ignored_options import Setting, alternative_to, settings_of
from simulator.scenarios.mistake import Phrase

IGNORED = N_("{option} has no effect with {settings}.")
IGNORED_WITHOUT = N_("{option} has no effect without {settings}.")
INSTEAD = N_("{warning} Use {other} instead.")
MORE_ITEMS = N_("{warning} Other items of the list that also ignore it: {count}.")

EXEMPT = ("nemesis.*", "*.min_threads", "*.min_*cores", "*.min_pool_size", "parts.*.m??_speed", "*.traced_processes", "parts.*.reads")
"""A hunt uses the nemesis's options even if its rate is 0. The lower bounds are notes of an import, not settings.
The workbench sets `reads` on every database, so that a replica serves reads as soon as it is added."""


def setup_warnings(document: ScenarioDocument, used: Collection[str] = ()) -> list[Phrase]:
    """A sentence for each setting of the scenario that has no effect.

    used: the options that other configurations of its experiment use. They are reported only if another option applies instead.
    """
    warnings, covered = [], [*EXEMPT]
    for sentence, values, *options in document.facts.ignored_settings(document.options):
        warnings.append(Phrase(sentence, **{name: Phrase(text) for name, text in values.items()}))
        covered += options
    settings = settings_of(document.options)
    ignored = [setting for setting in settings if _is_lost(setting) and not any(fnmatchcase(setting.name, pattern) for pattern in covered)]
    if not ignored:
        return warnings
    supplied = dict(_supplied(document))
    chosen = [
        setting for setting in ignored if setting.name not in supplied or supplied[setting.name] != _at(document.config, setting.name)
    ]
    return [
        *warnings,
        *_sentences([setting for setting in chosen if setting.name not in used or alternative_to(setting, settings)], settings),
    ]


def _is_lost(setting: Setting) -> bool:
    """Whether the option is set in order to have an effect. Turning off a detail of a feature that is off loses nothing."""
    is_off = setting.value is None or setting.value is False
    return setting.is_set and bool(setting.obstacles) and not (is_off and all(not term.test for term in setting.obstacles))


def _supplied(document: ScenarioDocument) -> Iterator[tuple[str, object]]:
    """(path, value) of the options that come from a product's defaults, a proxy configuration or a challenge, not from the user.

    A scenario does not name its preset, so a preset counts if most of its values are there. A challenge prepares the details of the
    features that its player may turn on.
    """
    from simulator.scenarios.challenges.library import challenge_titled  # most runs never get here

    if challenge := challenge_titled(document.told("en")["title"]):
        yield from _leaves(challenge.with_options({}).config, "")
    for preset in document.facts.presets:
        values = [(path, value) for path, value, _source in preset.values]
        if not preset.option and 2 * sum(_at(document.config, path) == value for path, value in values) > len(values):
            yield from values
    if document.proxy:
        yield from _leaves(document.proxy.options, "")


def _leaves(value: object, path: str) -> Iterator[tuple[str, object]]:
    yield path, value
    for name, inner in _members(value):
        yield from _leaves(inner, f"{path}.{name}" if path else name)


def _at(config: object, path: str) -> object:
    return reduce(lambda value, step: dict(_members(value)).get(step), path.split("."), config)


def _members(value: object) -> Iterable[tuple[str, object]]:
    if isinstance(value, Mapping):
        return value.items()
    return [(str(index), item) for index, item in enumerate(value)] if isinstance(value, list) else ()


def _sentences(ignored: Sequence[Setting], settings: Sequence[Setting]) -> Iterator[Phrase]:
    """One sentence for each option. The items of a list share one."""
    counts = Counter(setting.pattern for setting in ignored)
    for setting in ignored:
        if count := counts.pop(setting.pattern, 0):
            warning = _sentence(setting)
            if other := alternative_to(setting, settings):
                warning = Phrase(INSTEAD, warning=warning, other=other.name)
            yield warning if count == 1 else Phrase(MORE_ITEMS, warning=warning, count=count - 1)


def _sentence(setting: Setting) -> Phrase:
    single = [term.setting for term in setting.obstacles if "*" not in term.path]
    if single:
        return Phrase(IGNORED, option=setting.name, settings=", ".join(dict.fromkeys(single)))
    return Phrase(IGNORED_WITHOUT, option=setting.name, settings=setting.obstacles[0].path + setting.obstacles[0].test)
