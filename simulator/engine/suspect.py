"""The mechanisms of a system that may cause a run's problem. One is named as a cause only if the run with it changed is better."""

from collections.abc import Mapping
from dataclasses import dataclass, field


@dataclass(frozen=True, slots=True)
class Suspect:
    """A mechanism that a config has switched on or lacks, with the change to try.

    key: names the change, and is the same for every config. To combine two changes, apply one and list the suspects of the result.
    phrase: begins a sentence and titles a lane, such as "Without retries". It may have placeholders for `values`.
    config: the options that change, as in a lane of a comparison: objects are merged, and lists are replaced whole.
    lane: a name for the lane, where the phrase would read badly as the subject of a sentence.
    """

    key: str
    phrase: str
    config: Mapping[str, object]
    values: Mapping[str, str] = field(default_factory=dict)
    lane: str = ""
