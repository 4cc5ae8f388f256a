"""A run or a comparison as text for a URL's fragment: `<system>.<Link as JSON, zlib-compressed, in base64url>`.

The system comes first so that a page can load its modules while the engine starts. A link is untrusted input.
"""

import json
import re
import zlib
from base64 import urlsafe_b64decode, urlsafe_b64encode
from collections.abc import Mapping, Sequence
from functools import cache, lru_cache
from hashlib import sha256
from typing import Literal, Self

from pydantic import Field, ValidationError

from simulator.browser_engine.changes import Changes, applied, changes_between
from simulator.challenges.hidden_bug import asks_for_bug
from simulator.engine import ENGINE_VERSION
from simulator.engine.words import N_
from simulator.scenarios.checked import MAX_BYTES, loaded
from simulator.scenarios.content import Part, ScheduledAction
from simulator.scenarios.document import MAX_ACTIONS as MAX_SCHEDULED
from simulator.scenarios.document import MAX_SEED, ScenarioDocument, bare, parse
from simulator.scenarios.files import builtin_files
from simulator.scenarios.library import builtin_scenario
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.proxy_names import anonymise
from simulator.stage.data import JsonObject

MAX_ACTIONS = 200
MAX_LENGTH = 100_000
"""Characters. Browsers take longer URLs, but little else does."""

SETUP = ("system", "config", "actions", "duration_s", "warm_up_s", "objective")
"""The fields of a scenario that decide its results, apart from the seed."""

DAMAGED = N_("This link is incomplete or damaged. Check that all of it was copied.")
NEWER = N_("This link was made by a newer version of distviz. Open it where it was made, or update distviz.")
OTHER_ENGINE = N_("This link was made with engine version {made}, and this is version {current}. The run may differ from the original.")
OTHER_SCENARIO = N_("The built-in scenario {key} is not the same here as when this link was made. The run may differ from the original.")
TOO_LONG = N_("This run is too large for a link: the limit is {most:,} characters.")


class LinkedLane(Part):
    """A lane of a comparison, with its changes to the scenario's config. `actions`, if given, replace the scenario's."""

    title: str = Field(min_length=1, max_length=100)
    changes: Changes = Field(default_factory=list)
    actions: list[ScheduledAction] | None = Field(default=None, max_length=MAX_SCHEDULED, fail_fast=True)


class Link(Part):
    """`changes` apply to the built-in `scenario`, or else to an empty document. Each of `actions` made a branch, in this order.

    `base` is the fingerprint that the built-in scenario or challenge had when the link was made.
    """

    format: Literal["distviz-link/1"]
    engine: str = Field(pattern=r"^[0-9]{1,4}$")
    scenario: str | None = Field(default=None, max_length=100)
    base: str | None = Field(default=None, pattern=r"^[0-9a-f]{8}$")
    changes: Changes = Field(default_factory=list)
    seed: int = Field(ge=0, le=MAX_SEED)
    actions: list[ScheduledAction] = Field(default_factory=list, max_length=MAX_ACTIONS, fail_fast=True)
    lanes: list[LinkedLane] | None = Field(default=None, min_length=2, max_length=4, fail_fast=True)
    challenge: str | None = Field(default=None, max_length=100)
    """The key of a built-in challenge. Its setup takes the place of `scenario`, so the link does not name a hidden bug."""
    options: dict[str, bool | int | float | str] = Field(default_factory=dict, max_length=12)
    """The player's options for the challenge, by path. They take the place of `changes`."""

    def but(self, **fields: object) -> Self:
        """A copy with other `fields`, made by this version."""
        base = _fingerprint(fields.get("scenario", self.scenario), fields.get("challenge", self.challenge))
        return self.model_copy(update={"engine": ENGINE_VERSION, "base": base, **fields})

    def notice(self) -> Phrase | None:
        """Why the run may not be the one that the link was made for."""
        if (base := _fingerprint(self.scenario, self.challenge)) and base != self.base:
            return Phrase(OTHER_SCENARIO, key=self.challenge or self.scenario)
        return Phrase(OTHER_ENGINE, made=self.engine, current=ENGINE_VERSION) if self.engine != ENGINE_VERSION else None

    def document(self, lane: int | None = None) -> ScenarioDocument:
        """The scenario with its changes, or that of one lane. Raises Mistake if it is invalid."""
        if self.challenge:
            return self._attempted(self.challenge)
        base = builtin(self.scenario) if self.scenario else None
        whole = base if base and not self.changes else parsed(applied(base.document() if base else {}, self.changes))
        if lane is None or self.lanes is None:
            return whole
        own = self.lanes[lane].model_dump(mode="json", include={"actions"}, exclude_none=True)
        return parsed(bare(whole.document()) | own | {"config": applied(whole.config, self.lanes[lane].changes)})

    def _attempted(self, key: str) -> ScenarioDocument:
        from simulator.scenarios.challenges import library, rules  # most links need neither

        challenge = library.builtin_challenge(key)
        # Even a change without effect is refused: accepting it would confirm a guess at the hidden bug.
        if self.scenario or self.changes or self.lanes or self.seed != challenge.played.seed:
            raise Mistake("link", rules.OTHER_SETUP)
        return challenge.with_options(self.options)

    def hides_bug(self) -> bool:
        """Whether this is an attempt at a challenge that asks for the name of its planted bug."""
        if not self.challenge:
            return False
        from simulator.scenarios.challenges.library import builtin_challenge

        challenge = builtin_challenge(self.challenge)
        return asks_for_bug((goal.kind for goal in challenge.goals), (option.path for option in challenge.rules.options))

    def journal(self) -> list[JsonObject]:
        """`actions` as JSON."""
        return [action.model_dump() for action in self.actions]

    def parent(self) -> Self | None:
        """What this is a branch of."""
        return self.but(actions=self.actions[:-1]) if self.actions else None

    def with_lanes(self, lanes: Sequence[tuple[str, ScenarioDocument]]) -> Self:
        """A comparison of these titles and setups."""
        whole, linked = self.document(), []
        for title, setup in lanes:
            actions = None if setup.actions == whole.actions else setup.actions
            linked.append(LinkedLane(title=title, changes=changes_between(whole.config, setup.config), actions=actions))
        return self.but(lanes=linked)

    def encoded(self) -> str:
        """The text that `decoded` reads. Raises Mistake if it is too long."""
        content = json.dumps(loaded(self.model_dump(mode="json", exclude_defaults=True)), ensure_ascii=False, separators=(",", ":"))
        return within_limit(f"{self.document().system}.{urlsafe_b64encode(zlib.compress(content.encode(), 9)).decode().rstrip('=')}")


def link_to(document: ScenarioDocument, seed: int | None = None, scenario: str | None = None) -> Link:
    """The link to a run of `document`. It holds only what differs from `scenario`, by default the built-in one with the same title."""
    raw = anonymise(document.document())  # a link is made to be passed on
    scenario = scenario or next((key for key, title in _titles(document.system).items() if title == raw["title"]), None)
    changes = changes_between(builtin(scenario).document() if scenario else {}, raw)
    seed = document.seed if seed is None else seed
    return Link(format="distviz-link/1", engine=ENGINE_VERSION, scenario=scenario, changes=changes, seed=seed).but()


def decoded(text: str) -> Link:
    """Raises Mistake unless `text` is a link to a valid scenario. Its actions and lanes are checked when it is run."""
    system, _dot, payload = within_limit(text).partition(".")
    link = _shaped(_inflated(payload))
    try:
        document = link.document()
    except Mistake as mistake:
        if mistake.status == 404 or not link.notice():
            raise
        sentence = N_("This link is from another version of distviz, and is not valid in this one: {reason}")
        raise Mistake("link", Phrase(sentence, reason=mistake.sentence), mistake.status) from None
    if document.system != system:
        raise Mistake("link", DAMAGED)
    return link


def with_lane(run_id: str) -> tuple[Link, int | None]:
    """Like `decoded`, for a text that may end in `.<number>` to name one lane of a comparison."""
    if run_id.count(".") < 2:
        return decoded(run_id), None
    text, _dot, lane = run_id.rpartition(".")
    link = decoded(text)
    if lane not in map(str, range(len(link.lanes or ()))):
        raise Mistake("link", DAMAGED)
    return link, int(lane)


def within_limit(text: str) -> str:
    """`text`, or Mistake if it is too long for a link."""
    if len(text) > MAX_LENGTH:
        raise Mistake("link", Phrase(TOO_LONG, most=MAX_LENGTH), status=413)
    return text


@lru_cache(maxsize=16)
def builtin(key: str) -> ScenarioDocument:
    """Raises Mistake if there is no such built-in scenario."""
    document = builtin_scenario(key)
    if document is None:
        raise Mistake("scenario", Phrase(N_("There is no built-in scenario {key} in this version of distviz."), key=key), status=404)
    return document


def parsed(raw: Mapping[str, object]) -> ScenarioDocument:
    """`parse`, cached, because every request about a run begins with its link."""
    return _parsed(json.dumps(loaded(dict(raw))))


_parsed = lru_cache(maxsize=16)(parse)


@cache
def _titles(system: str) -> dict[str, object]:
    return {key: json.loads(file.read_bytes()).get("title") for key, file in builtin_files([system]).items()}


@lru_cache(maxsize=16)
def _fingerprint(scenario: str | None, challenge: str | None) -> str | None:
    """Of the file as written, so that neither a reworded story nor a new option changes it. A changed default is a new engine version."""
    if challenge:
        from simulator.scenarios.challenges.library import FOLDER

        file = next((file for file in FOLDER.glob("*.json") if file.stem == challenge), None)
    else:
        file = builtin_files().get(scenario) if scenario else None
    if file is None:
        return None
    content = loaded(file.read_bytes())
    raw = loaded(content["scenario"]) if challenge else content
    return sha256(json.dumps([raw.get(name) for name in SETUP], sort_keys=True).encode()).hexdigest()[:8]


def _inflated(payload: str) -> bytes:
    """At most one byte more than `loaded` accepts."""
    if not re.fullmatch(r"[A-Za-z0-9_-]+", payload):  # the decoder would skip other characters, and they would stay in the run's id
        raise Mistake("link", DAMAGED)
    inflater = zlib.decompressobj()
    try:
        content = inflater.decompress(urlsafe_b64decode(payload + "=="), MAX_BYTES + 1)
    except (ValueError, zlib.error):
        raise Mistake("link", DAMAGED) from None
    if inflater.unused_data or (not inflater.eof and len(content) <= MAX_BYTES):
        raise Mistake("link", DAMAGED)
    return content


def _shaped(content: bytes) -> Link:
    """Nobody writes a link by hand, so an error names no field. That also keeps the link's own words out of the message."""
    try:
        raw = loaded(content)
    except Mistake as mistake:
        raise Mistake("link", mistake.sentence if mistake.status == 413 else DAMAGED, mistake.status) from None
    try:
        return Link.model_validate_json(json.dumps(raw), strict=True)
    except ValidationError:
        version = re.fullmatch(r"distviz-link/([0-9]{1,4})", str(raw.get("format")))
        raise Mistake("link", NEWER if version and int(version[1]) > 1 else DAMAGED) from None
