"""The server: selects clients, collects updates until a deadline, aggregates them and checkpoints the model."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Literal, NamedTuple

import numpy as np

from simulator.engine import chance
from simulator.engine.actor import Node
from simulator.engine.clock import ns_from_s
from simulator.engine.words import N_
from simulator.parts.occurrences import record_occurrence
from simulator.systems.federated_learning import masking, rounds
from simulator.systems.federated_learning.arithmetic import Floats, total
from simulator.systems.federated_learning.config import MAX_ROUNDS, Config
from simulator.systems.federated_learning.directions import Arrow, Direction, projected
from simulator.systems.federated_learning.messages import (
    Content,
    KeyList,
    MaskedUpdate,
    Payload,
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

CHECKPOINT = (
    "round",
    "accuracy",
    "curve",
    "model",
    "weights",
    "directions",
    "step",
    "epsilon",
    "_releases",
    "_control",
    "_counted_ns",
    "_open",
    "_answers",
)
"""The fields written atomically after each round."""
UNTRACED = ("tally",)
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


class Response(NamedTuple):
    """An update and its sender."""

    client: str
    update: Update | MaskedUpdate


class ClosedRound(NamedTuple):
    """A completed round, for the invariants: the previous weights, the responses, and the total bytes of requests and responses."""

    before: Payload[Floats]
    responses: tuple[Response, ...]
    bytes: int


class Server(Node[Config]):
    """The server node.

    phase: "keys", "shares", "training" or "unmasking" in a round, "resting" between rounds, finally "done" or "spent" (privacy budget).
    round: completed rounds, out of `rounds`. began_ns: identifies the current attempt, whose clients are `picked`.
    curve: a Score for each round from 0. weights: the model; `model` is its snapshot for display. directions, step: of the last round.
    """

    role = "server"
    durable = (*CHECKPOINT, "rounds", "began_ns")
    __slots__ = UNTRACED
    tally: Tally

    def begin(self) -> None:
        """Start with an untrained model."""
        if not hasattr(self, "tally"):
            self.tally = Tally()
        first = rounds.scored(self.cluster.seed, 0, untrained(), 0, rounds.guarantee(self.options, 0))
        self.phase, self.round, self.rounds = "", 0, self.options.rounds
        self.accuracy, self.epsilon = first.accuracy, first.epsilon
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
        self._releases = self._retries = 0
        self._operation = self._request_bytes = 0
        self._open = False
        self._expected: tuple[str, ...] = ()  # the clients that have yet to respond in this phase
        self._answers: tuple[Response, ...] = ()
        self._keys: dict[str, Payload[masking.Keys]] = {}
        self._shares: dict[str, Payload[dict[int, masking.Pair]]] = {}
        self._reveals: dict[str, Payload[dict[int, int]]] = {}
        self._closed: ClosedRound | None = None

    def on_start(self) -> None:
        """Resume from the last checkpoint. An interrupted round is repeated."""
        self._discard_pending()
        if self._releases and self.lacks("budget_is_not_stored"):
            self._releases = 0
        if self._open:
            self._count_repeat()
            record_occurrence(self.cluster, "checkpoint", self.round)
            self.note(N_("Round {round} was lost in the crash and is restarted."), round=self.round + 1)
        self._start_round(self._answers if self._answers and self.lacks("answers_outlive_a_crash") else ())

    def on_rest_timeout(self) -> None:
        """Start the next round."""
        self._start_round()

    def do_train(self, rounds: int) -> None:
        """Action: train for additional rounds."""
        self.rounds = min(MAX_ROUNDS, self.rounds + rounds)
        self.persist("rounds")
        if self.phase == "done":
            self._start_round()

    # Starting a round

    def _start_round(self, responses: tuple[Response, ...] = ()) -> None:
        if self._stop_if_finished():
            return
        self.began_ns, self._open, self._answers = max(self.began_ns + 1, self.clock()), True, responses
        self.persist("began_ns", "_open", "_answers")
        stream = chance.key(self.cluster.seed, f"picks/{self.round + 1}/{self._retries}")
        self.picked, self.answered = rounds.picked(self.options, self.roster["client"], stream), ()
        self.tally.selected += len(self.picked)
        self.tally.pending = len(self.picked)
        self._keys, self._shares, self._reveals = {}, {}, {}
        self._operation = self.invoke("round", value=self.round + 1)
        requests = {client: Train(*self._attempt(), self.weights, self._control, self._counted_ns.get(client, 0)) for client in self.picked}
        self._request_bytes = sum(map(size, requests.values()))
        self._start_phase("keys" if self.options.secure.enabled else "training", requests)

    def _stop_if_finished(self) -> bool:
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

    def _start_phase(self, phase: str, messages: Mapping[str, Train | KeyList | SharesOfOthers | Survivors]) -> None:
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
        self._answers, self.answered = (*self._answers, Response(src, m)), (*self.answered, src)
        if self.options.faulty == "answers_outlive_a_crash":
            self.persist("_answers")
        self.reach("collecting")
        self._mark_responded(src)

    on_masked_update = on_update

    def on_public_keys(self, m: PublicKeys, src: str) -> None:
        """Register a participant's public keys."""
        if self._awaits("keys", m.began_ns, src):
            self._keys = self._keys | {src: m.keys}
            self._mark_responded(src)

    def on_shares(self, m: Shares, src: str) -> None:
        """Store encrypted shares to forward them later. The server cannot read them."""
        if self._awaits("shares", m.began_ns, src):
            self._shares = self._shares | {src: m.letters}
            self._mark_responded(src)

    def on_reveal(self, m: Reveal, src: str) -> None:
        """Collect revealed shares, and unmask the sum as soon as the threshold is reached."""
        if self._awaits("unmasking", m.began_ns, src):
            self._reveals = self._reveals | {src: m.shares}
            if len(self._reveals) == self.options.threshold:
                self._close(rounds.step_from_sum(self.options, self._unmasked()))

    def on_deadline_timeout(self) -> None:
        """Continue without the clients that have not responded."""
        if self._expected and self.phase != "unmasking":
            self.tally.missed += len(self._expected)
            self.tally.pending -= len(self._expected)
            self.note(
                N_("Round {round} has reached its deadline. Clients that have not responded: {count}."),
                round=self.round + 1,
                count=len(self._expected),
            )
        self._end_phase()

    def _awaits(self, phase: str, began_ns: int, src: str) -> bool:
        return self.phase == phase and began_ns == self.began_ns and src in self._expected

    def _mark_responded(self, src: str) -> None:
        self._expected = tuple(client for client in self._expected if client != src)
        if not self._expected:
            self._end_phase()

    def _end_phase(self) -> None:
        """Advance to the next phase, or abort the round if too few clients are left."""
        responded: dict[str, Iterable[str]] = {"keys": self._keys, "shares": self._shares, "training": self.answered, "unmasking": ()}
        left = sorted(responded[self.phase], key=number)
        if len(left) < self.options.min_updates:
            self._abort_round()
        elif self.phase == "keys":
            keys = numbers(self._by_number(self._keys), 2 * len(left))
            self._start_phase("shares", dict.fromkeys(left, KeyList(*self._attempt(), keys)))
        elif self.phase == "shares":
            self._start_phase("training", {client: SharesOfOthers(*self._attempt(), self._inbox(client)) for client in left})
        elif self.options.secure.enabled:
            self._start_phase("unmasking", dict.fromkeys(left, Survivors(*self._attempt(), numbers(tuple(map(number, left)), len(left)))))
        else:
            self._close(self._aggregate())

    # Ending a round

    def _aggregate(self) -> Floats:
        """Compute the step. Responses are sorted by client, so that the order of arrival cannot change any bit of it."""
        responses = sorted(self._answers, key=lambda response: number(response.client))
        if not responses:
            self.directions, self.step = (), None
            return untrained()
        clients = [response.client for response in responses]
        received = [update for _client, update in responses if isinstance(update, Update)]
        counts = [update.examples for update in received]
        if min(counts) < max(counts) and self.lacks("unweighted_mean"):
            counts = [1] * len(counts)
        updates = np.array([update.weights.content for update in received]) - self.weights.content
        aggregate = rounds.aggregated(self.options, updates, counts)
        self.directions, self.step = projected(clients, updates, aggregate, robust=self.options.aggregator != "mean")
        if self._control is not None:
            changes = np.array([update.control.content for update in received if update.control is not None])
            self._control = vector(self._control.content + total(changes) / self.options.clients)
            self._counted_ns = self._counted_ns | dict.fromkeys(clients, self.began_ns)
        return aggregate.step

    def _inbox(self, client: str) -> Payload[dict[int, masking.Pair]]:
        shares = {writer: encrypted[number(client)] for writer, encrypted in self._by_number(self._shares).items()}
        return numbers(shares, 2 * len(shares))

    def _unmasked(self) -> Floats:
        vectors = {
            number(client): update.masked.content
            for client, update in self._answers
            if client in self.answered and isinstance(update, MaskedUpdate)
        }
        dropped = [client for client in self._by_number(self._shares) if client not in vectors]
        if dropped and self.lacks("masks_of_dropouts_stay"):
            dropped = []
        for client in dropped:
            record_occurrence(self.cluster, "unmasking", client)
        reveals = self._by_number(self._reveals)
        return masking.unmasked(vectors, dropped, self._by_number(self._keys), reveals)

    @staticmethod
    def _by_number(payloads: dict[str, Payload[Content]]) -> dict[int, Content]:
        return {number(client): payloads[client].content for client in sorted(payloads, key=number)}

    def _close(self, step: Floats) -> None:
        """Apply the step. The model and the privacy spent are on disk before any client receives the model."""
        self.reach("aggregated")
        seed, self.round = self.cluster.seed, self.round + 1
        weights = self.weights.content + step
        if self.options.noisy:
            weights += rounds.noise(self.options, chance.stream(seed, f"noise/{self.round}"))
            self._releases += 1
        score = rounds.scored(seed, self.round, weights, len(self._answers), rounds.guarantee(self.options, self._releases))
        self._closed = ClosedRound(
            self.weights, self._answers, self._request_bytes + sum(size(response.update) for response in self._answers)
        )
        self.weights, self.model, self.curve = vector(weights), snapshot(self.round, weights), (*self.curve, score)
        self.accuracy, self.epsilon, self._retries = score.accuracy, score.epsilon, 0
        self.tally.aggregated += self.tally.pending
        self.tally.pending = 0
        self._end_attempt("ok", score.accuracy)
        self.persist(*CHECKPOINT)

    def _abort_round(self) -> None:
        self._retries += 1
        self._discard_pending()
        self._count_repeat()
        self.note(N_("Too few clients remain in round {round}, so it is repeated."), round=self.round + 1)
        self._end_attempt("fail", None)
        self.persist("_open", "_answers")

    def _end_attempt(self, outcome: Literal["ok", "fail"], accuracy: float | None) -> None:
        self.cancel_timer("deadline")
        self.complete(self._operation, outcome, accuracy)
        self.phase, self.deadline_ns, self._open = "resting", 0, False
        self._expected, self._answers = (), ()
        if not self._stop_if_finished():
            self.set_timer("rest", ns_from_s(self.options.pause_s))

    def _discard_pending(self) -> None:
        self.tally.discarded += self.tally.pending
        self.tally.pending = 0

    def _count_repeat(self) -> None:
        self.repeats = self.tally.repeats = self.tally.repeats + 1
