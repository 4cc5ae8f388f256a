"""Plays a Scenario: the same Scenario, seed and journal give the same Trace, byte for byte."""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager

from simulator.engine import ENGINE_VERSION
from simulator.engine.runtime import standstill
from simulator.engine.action import Action, ActionRefused
from simulator.engine.chronicle import Chronicle
from simulator.engine.runtime.garbage import GARBAGE_AFTER as GARBAGE_AFTER, rare_collections
from simulator.engine.rows import FATES, IN_FLIGHT, OUTSIDE, WAITING
from simulator.engine.simulation import Measuring, Plan, Segment, Simulation, plan, record, record_steps
from simulator.engine.metrics.timeline import Timeline
from simulator.engine.words import N_
from simulator.scenarios.action_validation import check_action
from simulator.scenarios.document import FORMAT, MAX_SEED, ScenarioDocument
from simulator.scenarios.late_limit import late_limit_ms
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.probing import Probing
from simulator.scenarios.program_replay import check_unchanged, recording_of
from simulator.scenarios.replayed import replayed
from simulator.scenarios.size import check_size


class Playing:
    """One execution that has been set up: take its Segments, then ask for its summary and digest."""

    def __init__(self, simulation: Simulation, deeds: list[tuple[str, Action]], cut: Plan, chancy: bool = False, about: dict | None = None,
                 late_limit_ms: Callable[[], float | None] | None = None):
        """deeds: the Actions in order of time, each with the field that it came from. about: the `header` of the Trace, for `digest_of`.

        chancy: whether the state that a scheduled Action meets is a matter of chance (a protocol that
        crashes by itself, a nemesis), so that one which makes no sense then is no slip of who wrote it.
        """
        self.plan = cut
        self._about = about or {}
        self._deeds = deeds
        self._chancy, self._lenient = chancy, False
        self._simulation = simulation
        self._done = 0
        self._probing = Probing(simulation, cut.duration_ns, late_limit_ms)
        # If set before `segments`, small ones cost less: lived() is called once a window, and now_ns may be some windows ahead of them.
        self.batched = False
        self.refused: list[Action] = []
        self.skipped: list[tuple[Action, str]] = []  # what `segments` recorded as refused, with the reason

    @property
    def actions(self) -> list[Action]:
        """Scheduled and journal Actions, in the order in which they are done."""
        return [action for _field, action in self._deeds]

    @property
    def events(self) -> int:
        """Events run so far; what budgets count."""
        return self._simulation.events

    @property
    def measuring(self) -> Measuring | None:
        """The Simulation, where it can measure a part of itself."""
        return self._simulation if hasattr(self._simulation, "since") else None

    @property
    def now_ns(self) -> int:
        """How far it has been computed."""
        return self._simulation.now_ns

    @property
    def breaches(self) -> dict[str, dict]:
        """The first breach of every promise broken so far, by property; only a system of actors promises anything."""
        return self._simulation.cluster.telling.breaches

    @property
    def warnings(self) -> list[Phrase]:
        """The rules of the node API that a custom system has broken so far."""
        findings = getattr(getattr(self._simulation, "cluster", None), "findings", None)
        return [Phrase(finding.template, **finding.values) for finding in findings.warnings.values()] if findings else []

    @property
    def told(self) -> list[dict]:
        """Every operation of the clients so far, in the order of invocation, also where nothing is kept; only actors have any."""
        return [operation.row() for operation in self._simulation.cluster.operations]

    @property
    def quorums(self):
        """The Quorums by which theory says how stale reads are; None where it says nothing of this system and Config."""
        facts = self._simulation.facts
        return facts.reporting.quorums and facts.reporting.quorums(self._simulation.config)

    def segments(self, first: int = 0, lived: Callable[[], None] | None = None) -> Iterator[Segment]:
        """Run to the end and yield Segments from number `first` on; once only. lived() is called after each sample.

        Mistake names an Action that the system refused. One that something done by hand before it has
        made meaningless (a scheduled crash of a server that is down already) is a row in the Trace instead.
        """
        with self._naming_mistakes():
            yield from record(_Counting(self._simulation, self, self._probing), self.actions, self.plan, first, lived)

    def steps(self, first: int = 0) -> Iterator[Segment | None]:
        """Like `segments`, but also yields None after each sample, so that a single thread can do other work in between."""
        with self._naming_mistakes():
            yield from record_steps(_Counting(self._simulation, self, self._probing), self.actions, self.plan, first, self.plan.sample_ns)

    @contextmanager
    def _naming_mistakes(self) -> Iterator[None]:
        try:
            yield
        except ActionRefused as refused:
            field = f"{self._deeds[self._done][0]}.{refused.field}"
            raise Mistake(field, Phrase("{field}: {said}", field=field, said=str(refused))) from None
        except standstill.StandstillError as stopped:
            raise Mistake("config", Phrase(standstill.SENTENCE, at_s=stopped.at_s)) from None

    def segment(self, number: int, lived: Callable[[], None] | None = None) -> Segment | None:
        """Segment `number` alone, or None unless the system has a quick way to it. Nothing can be asked afterwards."""
        return next(self.segments(number, lived)) if self.skip_to(number) else None

    def skip_to(self, number: int) -> bool:
        """Before anything is computed: only the Segments from `number` on will be asked. Returns whether that saves much time."""
        skip_to = getattr(self._simulation, "skip_to", None)
        return bool(skip_to and skip_to(number * self.plan.window_ns))

    def rush(self, stop: Callable[[], bool | None] = lambda: False) -> None:
        """Run to the end without Segments, or until `stop()`, which is asked a hundred times on the way. Once only.

        What the system refuses is in `refused`, also where `segments` would have raised.
        """
        for _from_ns, until_ns in self.plan.windows():
            self.live(until_ns)
            if stop():
                return

    def live(self, until_ns: int) -> None:
        """Run to `until_ns` without Segments, with the Actions that are due before; those of that very time wait."""
        while self._done < len(self._deeds) and self._deeds[self._done][1].at_ns < until_ns:
            action = self._deeds[self._done][1]
            self._simulation.advance(action.at_ns)
            try:
                self._simulation.apply(action)
            except ActionRefused:
                self.refused.append(action)
            self._done += 1
        self._simulation.advance(until_ns)
        self._simulation.tables()

    def readings(self, times: Sequence[int]) -> Iterator[tuple[int, int]]:
        """`live` to each of these ascending times, and yield Measuring.open_and_failed. A system may take all in one step, which is cheaper."""
        at_once = getattr(self._simulation, "open_and_failed_at", None)
        is_action_due = self._done < len(self._deeds) and self._deeds[self._done][1].at_ns < times[-1]
        if at_once and not is_action_due and (found := at_once(times)):
            self._simulation.tables()
            yield from found
            return
        for until_ns in times:
            self.live(until_ns)
            yield self._simulation.open_and_failed()

    def columns(self, table: str) -> Iterator[dict[str, list]]:
        """Run to the end and yield all rows of `table` as columns, some thousands at a time; once only.

        In the order in which they ended; those that never did come last.
        """
        blocks = []
        self._simulation.trace.watch(table, lambda rows: blocks.append(rows.copy()))
        for _segment in self.segments():
            yield from (self._simulation.columns(table, rows) for rows in blocks)
            blocks.clear()
        yield self._simulation.columns(table, self._simulation.unfinished(table))

    def watch(self, table: str) -> Callable[[], list[dict[str, list]]]:
        """Before anything is computed: returns a function that gives, after `segments`, what `columns` would have yielded."""
        simulation, blocks = self._simulation, []
        simulation.trace.watch(table, lambda rows: blocks.append(rows.copy()))
        return lambda: [simulation.columns(table, rows) for rows in (*blocks, simulation.unfinished(table))]

    def messages(self) -> Iterator[dict[str, list]]:
        """Run to the end and yield every message of a protocol as columns, a window at a time; once only.

        In the order in which they were settled; those still on their way at the end come last.
        """
        self._simulation.recording.at_most = None
        facts = self._simulation.facts
        nodes: list[str] = []
        for segment in self.segments():
            nodes = [node["id"] for node in segment.keyframe["nodes"]] + [row["node"]["id"] for row in segment.tables["joined"]]
            last = segment.until_ns == self.plan.duration_ns
            tables = segment.tables
            if facts.replays_program:  # its kinds appear as it runs, and one type may have several sets of fields
                pairs = zip(tables["messages"]["kind"], tables["bodies"], strict=True)
                tables = tables | {"bodies": [dict(zip(facts.actors.messages[kind]._fields, body, strict=True)) for kind, body in pairs]}
            yield _settled(tables, [kind.__name__ for kind in facts.actors.messages], nodes, last)

    def operations(self) -> list[dict]:
        """Run to the end and return every operation of the clients, in the order of invocation; once only."""
        found = {}
        for segment in self.segments():
            found |= {row["id"]: row for row in segment.tables["operations"]}
        return [found[number] for number in sorted(found)]

    def story(self, until: Callable[[Chronicle], bool] = lambda _story: False) -> Chronicle:
        """Run to the end, or until `until` (asked after every window), and return the whole story; once only."""
        self._simulation.recording.at_most = None
        story = Chronicle(self._simulation.facts)
        for segment in self.segments():
            story.add(segment.keyframe, segment.tables)
            if until(story):
                break
        return story.finish()

    def digest(self) -> str:
        """64 hex digits over everything computed so far."""
        return self._simulation.trace.digest()

    def spell_as_before(self) -> None:
        """Before anything is computed: `digest_of` will be asked."""
        self._simulation.trace.older = {}

    def digest_of(self, engine_version: str, config: dict) -> str:
        """The digest that another engine, which knew the Config as `config`, has given to the same Trace."""
        engine, _plus, _code = engine_version.partition("+")  # what follows stands for code of somebody's own
        return self._simulation.trace.digest(self._about | {"engine": engine, "config": config})

    def summary(self) -> dict:
        """The Run's numbers so far, as JSON, with its digest."""
        return self._simulation.summary() | {
            "events": self.events, "engine_version": ENGINE_VERSION, "digest": self.digest()}

    def timeline(self) -> Timeline | None:
        """What a report needs besides the summary, of what `segments` has run so far; None if the system has no probe."""
        skipped = [index for index, action in enumerate(self.actions) if any(action is one for one, _reason in self.skipped)]
        return self._probing.timeline(skipped, lambda: [] if self._simulation.facts.reporting.unjudged else self.told)

    def skip_refused(self) -> None:
        """Before anything is computed: the Actions were chosen for another seed, so any of them may be meaningless."""
        self._lenient = True

    def check_only(self) -> None:
        """Before anything is computed: `summary` will not be asked, so a system may skip what only the summary needs."""
        if hasattr(self._simulation, "check_only"):
            self._simulation.check_only()

    def checks(self) -> dict:
        """At least "events", "breaches" and "reached" of the summary, also after `check_only`."""
        return self._simulation.checks() if hasattr(self._simulation, "checks") else self.summary()

    def close(self) -> None:
        """Free the run's memory now instead of leaving it to the cycle collector. Nothing can be asked afterwards."""
        if hasattr(self._simulation, "close"):
            self._simulation.close()
        del self._simulation, self._probing

    def count(self) -> None:
        """One more of the Actions has been done."""
        self._done += 1

    def overtaken(self) -> bool:
        """Whether chance, or something done by hand before it, may have made the Action that is due meaningless.

        Not so for the newest of the journal: who did it saw what there was.
        """
        by_hand = [field for field, _action in self._deeds if field.startswith("journal.")]
        before = [field for field, _action in self._deeds[: self._done] if field.startswith("journal.")]
        return self._lenient or ((self._chancy or bool(before)) and self._deeds[self._done][0] != f"journal.{len(by_hand) - 1}")


class _Counting:
    """A Simulation that tells its Playing of every Action done, so that a refused one can be named or noted."""

    def __init__(self, simulation: Simulation, playing: Playing, probing: Probing):
        self._simulation, self._playing = simulation, playing
        self.advance, self.keyframe, self.tables = probing.advance, simulation.keyframe, simulation.tables
        self.pass_over = getattr(simulation, "pass_over", None)
        self.batched_tables = getattr(simulation, "batched_tables", None) if playing.batched else None
        self.step_ns = getattr(simulation, "step_ns", None) if playing.batched else None

    def apply(self, action: Action) -> None:
        try:
            self._simulation.apply(action)
        except ActionRefused as refused:
            if not self._playing.overtaken():
                raise
            self._simulation.trace.row("actions", action.document() | {
                "refused": True, "said": str(refused), "values": refused.values})
            self._playing.skipped.append((action, Phrase(refused.template, **refused.values)))
        self._playing.count()


def prepare(document: ScenarioDocument, seed: int | None = None, journal: Iterable[Action] = (),
            inputs: Mapping | None = None, keep: bool = True) -> Playing:
    """Set up an execution of `document`.

    seed: instead of the document's. journal: Actions done by hand, after the scheduled ones where
    times are equal. inputs: {recording key: Recording}; Mistake where one that the Config names is missing.
    keep: False where only the numbers are wanted: nothing is kept for a viewer, Segments are empty.
    """
    program = recording_of(document, inputs or {}) if document.facts.replays_program else None
    inputs = {key: _recording(key, inputs or {}) for key in document.recordings()}
    seed = document.seed if seed is None else _seed(seed)
    deeds = _merged(document, journal)
    cut = plan(document.duration_ns)
    actions = [action for _field, action in deeds]
    if program:
        check_unchanged(document, seed, actions, program)
    about = header(document, seed, actions, inputs)
    simulation = _built(document, seed, cut, actions, inputs, about, keep)
    return Playing(simulation, deeds, cut, about=about, chancy=document.facts.kernel == "actors",
                   late_limit_ms=lambda: late_limit_ms(document, inputs))


def simulate(document: ScenarioDocument, seed: int | None = None, journal: Iterable[Action] = (),
             inputs: Mapping | None = None) -> dict:
    """Run `document` to its end and return its summary, which holds the digest. Needs no service."""
    with rare_collections():
        return finish(prepare(document, seed, journal, inputs))


def finish(playing: Playing, lived: Callable[[], None] | None = None) -> dict:
    """Run `playing` to its end and return its summary. lived() is called after each sample."""
    with rare_collections():
        for _segment in playing.segments(first=playing.plan.count, lived=lived):
            pass
        return playing.summary()


def act(document: ScenarioDocument, raw: dict, journal: Iterable[Action] = (), field: str = "action") -> Action:
    """A click's Action {"at_ns","kind","target","params"}, checked against what there is; Mistake below `field`."""
    others = [action.document() for action in (*document.deeds(), *journal)]
    return check_action(document.facts, document.options, raw, document.duration_ns, others, field)


def _settled(tables: dict, names: list[str], nodes: list[str], last: bool) -> dict[str, list]:
    """The messages of a window that are over at its end (all, in the last one), as columns of JSON values."""
    columns, bodies = tables["messages"], tables["bodies"]
    places = [place for place, fate in enumerate(columns["fate"]) if last or fate not in (IN_FLIGHT, WAITING)]
    ends = {"src": [None if index == OUTSIDE else nodes[index] for index in columns["src"]],
            "dst": [nodes[index] for index in columns["dst"]], "kind": [names[kind] for kind in columns["kind"]],
            "fate": [FATES[fate] for fate in columns["fate"]]}
    whole = {name: [int(columns[name][place]) for place in places] for name in ("id", "sent_ns", "arrive_ns", "cause")}
    return whole | {name: [column[place] for place in places] for name, column in ends.items()} | {
        "values": [bodies[place] for place in places]}


def header(document: ScenarioDocument, seed: int, actions: list[Action], inputs: Mapping) -> dict:
    """All that decides what a Run computes; the Trace hashes it first."""
    return {
        "format": FORMAT, "engine": ENGINE_VERSION, "system": document.system, "config": document.config, "seed": seed,
        "duration_ns": document.duration_ns, "warm_up_ns": document.warm_up_ns,
        "actions": [action.document() for action in actions],
        "recording": {key: recording.digest for key, recording in sorted(inputs.items())},
    }


def _built(document: ScenarioDocument, seed: int, cut: Plan, actions: list[Action], inputs: Mapping, about: dict, keep: bool) -> Simulation:
    try:
        check_size(document, actions, inputs)
        simulation = document.facts.build(document.options, seed, cut, replayed(document, inputs, seed, actions), about, keep)
        if document.objective is not None:
            simulation.objective = document.objective  # it changes no Trace, so it is none of what the header tells
        return simulation
    except ValueError as wrong:
        # A system names the field of the Config that its inputs do not suit, and says why as ActionRefused does.
        field = getattr(wrong, "field", None)
        if field is None or isinstance(wrong, Mistake):
            raise
        said = Phrase(wrong.template, **wrong.values)
        raise Mistake(field, Phrase("{field}: {said}", field=field, said=said)) from None


def _merged(document: ScenarioDocument, journal: Iterable[Action]) -> list[tuple[str, Action]]:
    """Scheduled and journal Actions in order of time, as the engine will do them, each with its field."""
    journal = list(journal)
    deeds = [(f"actions.{index}", action) for index, action in enumerate(document.deeds())]
    for index, action in enumerate(journal):
        deeds.append((f"journal.{index}", act(document, action.document(), journal, f"journal.{index}")))
    return sorted(deeds, key=lambda deed: deed[1].at_ns)  # stable: ties as they were given


def _recording(key: str, inputs: Mapping):
    if key not in inputs:
        sentence = N_("config.arrivals.recording: there is no recording {key}; import it, or choose another.")
        raise Mistake("config.arrivals.recording", Phrase(sentence, key=key))
    return inputs[key]


def _seed(seed: int) -> int:
    if isinstance(seed, bool) or not isinstance(seed, int) or not 0 <= seed <= MAX_SEED:
        raise Mistake("seed", Phrase(N_("seed must be an integer from 0 to {most:,}."), most=MAX_SEED))
    return seed
