"""The server: selects clients, collects updates until a deadline, aggregates them and checkpoints the model."""

from dataclasses import dataclass
from typing import Any, NamedTuple

import numpy as np

from simulator.engine import chance
from simulator.engine.actor import Node
from simulator.engine.clock import ns_from_s
from simulator.engine.words import N_
from simulator.systems.federated_learning import masking, rounds
from simulator.systems.federated_learning.arithmetic import Floats, total
from simulator.systems.federated_learning.config import ROUNDS_AT_MOST
from simulator.systems.federated_learning.directions import Arrow, Direction, projected
from simulator.systems.federated_learning.messages import (
    KeyList,
    MaskedUpdate,
    Parcel,
    PublicKeys,
    Reveal,
    Shares,
    SharesOfOthers,
    Survivors,
    Train,
    Update,
    number,
    numbers,
    size,
    vector,
)
from simulator.systems.federated_learning.model import snapshot, untrained

CHECKPOINT = ("round", "accuracy", "curve", "model", "weights", "directions", "step", "epsilon", "_releases", "_control", "_counted_ns",
              "_open", "_answers")
"""The fields written atomically after each round."""
KEPT = ("tally",)
"""Working state, held in slots and not traced."""


@dataclass(slots=True)
class Tally:
    """The server's counters. They are measured externally, so a crash does not reset them.

    selected: clients, counted once per attempt at a round. pending: those in the current attempt that have not missed a deadline.
    discarded: those whose attempt was repeated. aggregated: updates applied to the model, including rounds later lost in a crash.
    """

    sent_bytes: int = 0
    missed: int = 0
    stale: int = 0
    repeats: int = 0
    selected: int = 0
    pending: int = 0
    discarded: int = 0
    aggregated: int = 0


class Answer(NamedTuple):
    """An update and its sender."""

    client: str
    update: Any


class Closed(NamedTuple):
    """A completed round, for the invariants: the previous weights, the responses, and the total bytes of requests and responses."""

    before: Parcel
    answers: tuple[Answer, ...]
    bytes: int


class Server(Node):
    """The server node.

    phase: "keys", "shares", "training" or "unmasking" in a round, "resting" between rounds, finally "done" or "spent" (privacy budget).
    round: completed rounds, out of `rounds`. began_ns: identifies the current attempt, whose clients are `picked`.
    curve: a Score for each round from 0. weights: the model; `model` is its snapshot for display. directions, step: of the last round.
    """

    role = "server"
    durable = (*CHECKPOINT, "rounds", "began_ns")
    __slots__ = KEPT
    tally: Tally

    def begin(self) -> None:
        """Start with an untrained model."""
        if not hasattr(self, "tally"):
            self.tally = Tally()
        first = rounds.scored(self.cluster.seed, 0, untrained(), 0, rounds.guarantee(self.options, 0))
        self.phase, self.round, self.rounds, self.accuracy, self.epsilon = "", 0, self.options.rounds, first.accuracy, first.epsilon
        self.began_ns = self.deadline_ns = 0
        self.picked: tuple[str, ...] = ()
        self.answered: tuple[str, ...] = ()
        self.stale, self.repeats = self.tally.stale, self.tally.repeats
        self.weights, self.model = vector(untrained()), snapshot(0, untrained())
        self.curve: tuple[rounds.Score, ...] = (first,)
        self.directions: tuple[Direction, ...] = ()
        self.step: Arrow | None = None
        self._control = vector(untrained()) if self.options.algorithm == "scaffold" else None
        self._counted_ns: dict[str, int] = {}
        self._releases = self._tries = self._operation = self._asked_bytes = 0
        self._open = False
        self._expected: tuple[str, ...] = ()  # the clients that have yet to respond in this phase
        self._answers: tuple[Answer, ...] = ()
        self._keys: dict[str, Parcel] = {}
        self._letters: dict[str, Parcel] = {}
        self._reveals: dict[str, Parcel] = {}
        self._closed: Closed | None = None

    def on_start(self) -> None:
        """Resume from the last checkpoint. An interrupted round is repeated."""
        self._discard_pending()
        if self._releases and self.lacks("budget_is_not_stored"):
            self._releases = 0
        if self._open:
            self._count_repeat()
            self.note(N_("Round {round} was lost in the crash and is restarted."), round=self.round + 1)
        self._next(self._answers if self._answers and self.lacks("answers_outlive_a_crash") else ())

    def on_rest_timeout(self) -> None:
        """Start the next round."""
        self._next()

    def do_train(self, rounds: int) -> None:
        """Action: train for additional rounds."""
        self.rounds = min(ROUNDS_AT_MOST, self.rounds + rounds)
        self.persist("rounds")
        if self.phase == "done":
            self._next()

    # Starting a round

    def _next(self, answers: tuple[Answer, ...] = ()) -> None:
        if self._stops():
            return
        self.began_ns, self._open, self._answers = max(self.began_ns + 1, self.clock()), True, answers
        self.persist("began_ns", "_open", "_answers")
        stream = chance.key(self.cluster.seed, f"picks/{self.round + 1}/{self._tries}")
        self.picked, self.answered = rounds.picked(self.options, self.roster["client"], stream), ()
        self.tally.selected += len(self.picked)
        self.tally.pending = len(self.picked)
        self._keys, self._letters, self._reveals = {}, {}, {}
        self._operation = self.invoke("round", value=self.round + 1)
        requests = {client: Train(*self._attempt(), self.weights, self._control, self._counted_ns.get(client, 0)) for client in self.picked}
        self._asked_bytes = sum(map(size, requests.values()))
        self._ask("keys" if self.options.secure.enabled else "training", requests)

    def _stops(self) -> bool:
        budget = self.options.privacy.budget
        if self.round >= self.rounds:
            self.phase = "done"
        elif budget is not None and rounds.spent(self.options, self._releases + 1) > budget:
            self.phase = "spent"
            self.note(N_("Training stops: round {round} would exceed the privacy budget."), round=self.round + 1)
        else:
            return False
        return True

    def _attempt(self) -> tuple[int, int]:
        return self.round + 1, self.began_ns

    def _ask(self, phase: str, messages: dict[str, Any]) -> None:
        """Send each client its message, and wait for those clients until the deadline."""
        wait_ns = ns_from_s(self.options.deadline_s) if messages else 0
        self.phase, self._expected, self.deadline_ns = phase, tuple(messages), self.clock() + wait_ns
        self.set_timer("deadline", wait_ns)
        for client, message in messages.items():
            self.tally.sent_bytes += size(message)
            self.send(client, message)

    # Collecting responses

    def on_update(self, m: Update | MaskedUpdate, src: str) -> None:
        """Accept an update once, and only in the attempt that requested it."""
        awaited = self.phase == "training" and src in self._expected
        if m.began_ns != self.began_ns or self.phase != "training":
            if not (awaited and m.round <= self.round and self.lacks("stale_answers_count")):
                self.stale = self.tally.stale = self.tally.stale + 1
                return
        elif not awaited:
            return
        self._answers, self.answered = (*self._answers, Answer(src, m)), (*self.answered, src)
        if self.options.faulty == "answers_outlive_a_crash":
            self.persist("_answers")
        self.reach("collecting")
        self._heard(src)

    def on_masked_update(self, m: MaskedUpdate, src: str) -> None:
        """Accept a masked update like an unmasked one."""
        self.on_update(m, src)

    def on_public_keys(self, m: PublicKeys, src: str) -> None:
        """Register a participant's public keys."""
        if self._awaits("keys", m.began_ns, src):
            self._keys = self._keys | {src: m.keys}
            self._heard(src)

    def on_shares(self, m: Shares, src: str) -> None:
        """Store encrypted shares to forward them later. The server cannot read them."""
        if self._awaits("shares", m.began_ns, src):
            self._letters = self._letters | {src: m.letters}
            self._heard(src)

    def on_reveal(self, m: Reveal, src: str) -> None:
        """Collect revealed shares, and unmask the sum as soon as the threshold is reached."""
        if self._awaits("unmasking", m.began_ns, src):
            self._reveals = self._reveals | {src: m.shares}
            if len(self._reveals) == self.options.threshold:
                self._close(rounds.of_sum(self.options, self._unmasked()))

    def on_deadline_timeout(self) -> None:
        """Continue without the clients that have not responded."""
        if self._expected and self.phase != "unmasking":
            self.tally.missed += len(self._expected)
            self.tally.pending -= len(self._expected)
            self.note(N_("Round {round} has reached its deadline. Clients that have not responded: {count}."), round=self.round + 1,
                      count=len(self._expected))
        self._go_on()

    def _awaits(self, phase: str, began_ns: int, src: str) -> bool:
        return self.phase == phase and began_ns == self.began_ns and src in self._expected

    def _heard(self, src: str) -> None:
        self._expected = tuple(client for client in self._expected if client != src)
        if not self._expected:
            self._go_on()

    def _go_on(self) -> None:
        """Advance to the next phase, or abort the round if too few clients are left."""
        heard = {"keys": self._keys, "shares": self._letters, "training": self.answered, "unmasking": ()}[self.phase]
        left = sorted(heard, key=number)
        if len(left) < self.options.enough:
            self._give_up()
        elif self.phase == "keys":
            keys = numbers(self._by_number(self._keys), 2 * len(left))
            self._ask("shares", dict.fromkeys(left, KeyList(*self._attempt(), keys)))
        elif self.phase == "shares":
            self._ask("training", {client: SharesOfOthers(*self._attempt(), self._inbox(client)) for client in left})
        elif self.options.secure.enabled:
            self._ask("unmasking", dict.fromkeys(left, Survivors(*self._attempt(), numbers(tuple(map(number, left)), len(left)))))
        else:
            self._close(self._aggregate())

    # Ending a round

    def _aggregate(self) -> Floats:
        """Compute the step. Responses are sorted by client, so that the order of arrival cannot change any bit of it."""
        answers = sorted(self._answers, key=lambda answer: number(answer.client))
        if not answers:
            self.directions, self.step = (), None
            return untrained()
        clients, counts = [answer.client for answer in answers], [answer.update.examples for answer in answers]
        if min(counts) < max(counts) and self.lacks("unweighted_mean"):
            counts = [1] * len(counts)
        updates = np.array([answer.update.weights.content for answer in answers]) - self.weights.content
        made = rounds.aggregated(self.options, updates, counts)
        self.directions, self.step = projected(clients, updates, made, chooses=self.options.aggregator != "mean")
        if self._control is not None:
            changes = np.array([answer.update.control.content for answer in answers])
            self._control = vector(self._control.content + total(changes) / self.options.clients)
            self._counted_ns = self._counted_ns | dict.fromkeys(clients, self.began_ns)
        return made.step

    def _inbox(self, client: str) -> Parcel:
        letters = {writer: written[number(client)] for writer, written in self._by_number(self._letters).items()}
        return numbers(letters, 2 * len(letters))

    def _unmasked(self) -> Floats:
        vectors = {number(answer.client): answer.update.masked.content for answer in self._answers if answer.client in self.answered}
        dropped = [client for client in self._by_number(self._letters) if client not in vectors]
        if dropped and self.lacks("masks_of_dropouts_stay"):
            dropped = []
        return masking.unmasked(vectors, dropped, self._by_number(self._keys), self._by_number(self._reveals))

    @staticmethod
    def _by_number(parcels: dict[str, Parcel]) -> dict[int, Any]:
        return {number(client): parcels[client].content for client in sorted(parcels, key=number)}

    def _close(self, step: Floats) -> None:
        """Apply the step. The model and the privacy spent are on disk before any client receives the model."""
        self.reach("aggregated")
        seed, self.round = self.cluster.seed, self.round + 1
        weights = self.weights.content + step
        if self.options.noisy:
            weights += rounds.noise(self.options, chance.stream(seed, f"noise/{self.round}"))
            self._releases += 1
        score = rounds.scored(seed, self.round, weights, len(self._answers), rounds.guarantee(self.options, self._releases))
        self._closed = Closed(self.weights, self._answers, self._asked_bytes + sum(size(answer.update) for answer in self._answers))
        self.weights, self.model, self.curve = vector(weights), snapshot(self.round, weights), (*self.curve, score)
        self.accuracy, self.epsilon, self._tries = score.accuracy, score.epsilon, 0
        self.tally.aggregated += self.tally.pending
        self.tally.pending = 0
        self._rest("ok", score.accuracy)
        self.persist(*CHECKPOINT)

    def _give_up(self) -> None:
        self._tries += 1
        self._discard_pending()
        self._count_repeat()
        self.note(N_("Too few clients remain in round {round}, so it is repeated."), round=self.round + 1)
        self._rest("fail", None)
        self.persist("_open", "_answers")

    def _rest(self, outcome: str, accuracy: float | None) -> None:
        self.cancel_timer("deadline")
        self.complete(self._operation, outcome, accuracy)
        self.phase, self.deadline_ns, self._open, self._expected, self._answers = "resting", 0, False, (), ()
        if not self._stops():
            self.set_timer("rest", ns_from_s(self.options.pause_s))

    def _discard_pending(self) -> None:
        self.tally.discarded += self.tally.pending
        self.tally.pending = 0

    def _count_repeat(self) -> None:
        self.repeats = self.tally.repeats = self.tally.repeats + 1
