"""The client: trains on its local data, one request at a time, and returns the weights."""

from dataclasses import dataclass
from typing import NamedTuple

import numpy as np

from simulator.engine import chance
from simulator.engine.actor import Node
from simulator.engine.clock import ns_from_s
from simulator.engine.words import N_
from simulator.parts.occurrences import record_occurrence
from simulator.systems.federated_learning import local, masking
from simulator.systems.federated_learning.aggregation import clipped
from simulator.systems.federated_learning.arithmetic import Floats
from simulator.systems.federated_learning.config import Config
from simulator.systems.federated_learning.digits import LABELS, examples, held_out_rows
from simulator.systems.federated_learning.messages import (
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
from simulator.systems.federated_learning.model import Snapshot, snapshot, untrained
from simulator.systems.federated_learning.splits import partition_rows

SERVER = "server-0"
UNTRACED = ("meter",)
"""Working state, held in slots and not traced."""


@dataclass(slots=True)
class Meter:
    """A client's energy use and traffic. They are measured externally, so a crash does not reset them.

    updates, upload_s: the number of updates that it has uploaded, and the time that they took.
    """

    energy_j: float = 0.0
    sent_bytes: int = 0
    updates: int = 0
    upload_s: float = 0.0


class Session(NamedTuple):
    """A client's state in one secure aggregation. awaits: the type of the next message expected from the server."""

    began_ns: int
    awaits: str
    secrets: masking.Secrets
    keys: dict[int, masking.Keys]
    inbox: dict[int, masking.Pair]


class Client(Node[Config]):
    """A client node.

    labels: the number of examples of each digit. doing: "idle", "keys", "training", "sending" or "dropped", in `round`.
    from_ns, until_ns: the span of the current training or upload. attack, scale: its poisoning attack.
    lied_from: the first poisoned round. before_attack: the model that it received for that round.
    """

    role = "client"
    durable = ("pace", "attack", "scale", "lied_from", "before_attack", "_turned", "_latest_ns", "_control", "_proposed")
    __slots__ = UNTRACED
    meter: Meter

    def begin(self) -> None:
        """Load the local data and start idle."""
        if not hasattr(self, "meter"):
            self.meter = Meter()
        options, devices, index = self.options, self.options.devices, number(self.id) - 1
        rows = partition_rows(self.cluster.seed, options.data, options.clients, devices.stragglers)[index]
        self.doing, self.round = "idle", 0
        self.from_ns = self.until_ns = 0
        self._set_examples(tuple(rows.tolist()))
        self.pace = devices.straggler_factor if index >= options.clients - devices.stragglers else 1.0
        self.attack, self.scale, self.lied_from = "none", options.attack.scale, 0
        self.before_attack: Snapshot | None = None
        self._record_usage()
        self._turned = index >= options.attack.attackers  # whether the configured attack no longer applies
        self._latest_ns = 0
        self._request: Train | None = None
        self._waiting: Train | None = None
        self._update: Update | None = None
        self._session: Session | None = None
        self._control = vector(untrained())
        self._proposed: tuple[int, Payload[Floats]] | None = None

    def on_start(self) -> None:
        """Wait to be selected."""
        if self.lacks("test_data_in_training"):
            self._set_examples((*self._rows, *held_out_rows(self.cluster.seed)[number(self.id) - 1 :: self.options.clients].tolist()))

    # Training

    def on_train(self, m: Train, src: str) -> None:
        """Start training, or keep the newest request until the current work is done: a client cannot know that its work is stale."""
        if m.began_ns <= self._latest_ns:
            return
        self._latest_ns = m.began_ns
        if self.doing in ("training", "sending"):
            self._waiting = m
        else:
            self._start_round(m)

    def _start_round(self, m: Train) -> None:
        self._request, self._waiting, self.round = m, None, m.round
        if self._proposed is not None and self._proposed[0] == m.counted_ns:
            self._control = self._proposed[1]  # only once counted: the server's variate must remain the mean of the clients'
        if not self._turned and m.round >= self.options.attack.from_round:
            self.do_attack(self.options.attack.how, self.options.attack.scale)
        if not self.options.secure.enabled:
            self._train(m)
            return
        self.doing = "keys"
        secrets = masking.Secrets(self._draw(), self._draw(), self._draw())
        self._session = Session(m.began_ns, "KeyList", secrets, {}, {})
        self._upload(PublicKeys(m.round, m.began_ns, numbers(masking.public(secrets), 2)))

    def _train(self, m: Train) -> None:
        devices = self.options.devices
        if self.uniform() < devices.dropout:
            self.doing = "dropped"
            return
        compute_s = self.examples * local.epochs(self.options) * devices.example_ms / 1000
        compute_s *= self.pace * (1 + devices.spread * self.uniform())
        self._start_work("training", "trained", self._receive(m) + compute_s, compute_s)

    def on_trained_timeout(self, compute_s: float) -> None:
        """Compute the update and start uploading it."""
        m, seed = self._request, self.cluster.seed
        assert m is not None
        self._record_usage(compute_s * self.options.devices.compute_w)
        data, start = examples(np.array(self._rows)), m.weights.content
        result = local.trained(
            self.options,
            m,
            local.mislabelled(data) if self.attack == "labels" else data,
            self._control.content,
            chance.key(seed, f"batches/{self.id}/{m.round}"),
        )
        weights = local.poisoned(start, result.weights, self.attack, self.scale, chance.stream(seed, f"lies/{self.id}/{m.round}"))
        if self.options.secure.enabled and self.options.privacy.protection != "none" and self.attack == "none":
            weights = start + clipped(weights - start, self.options.privacy.clip)  # the server cannot clip a masked update
        if self.attack != "none" and not self.lied_from:
            self.lied_from, self.before_attack = m.round, snapshot(m.round - 1, start)
            self.persist("lied_from", "before_attack")
            record_occurrence(self.cluster, "poisoning", self.id)
            self.note(N_("{client} starts sending poisoned updates in round {round}."), client=self.id, round=m.round)
        change = None
        if result.control is not None:
            self._proposed, change = (m.began_ns, vector(result.control)), vector(result.control - self._control.content)
            self.persist("_latest_ns", "_control", "_proposed")
        self._update = Update(m.round, m.began_ns, vector(weights), self.examples, change)
        self._start_work("sending", "sent", self._upload_s(self._update))

    def on_sent_timeout(self) -> None:
        """Finish the upload and take the next request."""
        assert self._update is not None
        self._upload(self._masked(self._update) if self.options.secure.enabled else self._update)
        self.meter.updates += 1
        self.meter.upload_s += self._upload_s(self._update)
        self.doing = "idle"
        if self._waiting is not None:
            self._start_round(self._waiting)

    # Secure aggregation

    def on_key_list(self, m: KeyList, src: str) -> None:
        """Share the secrets with all listed clients, unless the list has keys that this client lost in a crash."""
        session, me = self._expecting(m), number(self.id)
        if session is None or m.keys.content.get(me) != masking.public(session.secrets):
            return
        self._session = session._replace(awaits="SharesOfOthers", keys=m.keys.content)
        shares = masking.encrypted_shares(me, session.secrets, m.keys.content, self.options.threshold, self._draw)
        self._upload(Shares(m.round, m.began_ns, numbers(shares, 2 * len(shares))))

    def on_shares_of_others(self, m: SharesOfOthers, src: str) -> None:
        """Store the peers' shares, which determine the pairwise masks, and start training."""
        session = self._expecting(m)
        if session is not None and self._request is not None:
            self._session = session._replace(awaits="Survivors", inbox=m.letters.content)
            self._train(self._request)

    def on_survivors(self, m: Survivors, src: str) -> None:
        """Reveal shares only once: both shares of one client would expose its update."""
        session = self._expecting(m)
        if session is not None:
            self._session = None
            shares = masking.revealed(session.secrets, session.keys, session.inbox, m.clients.content)
            self._upload(Reveal(m.round, m.began_ns, numbers(shares, len(shares))))

    def _expecting(self, m: KeyList | SharesOfOthers | Survivors) -> Session | None:
        session = self._session
        if session is None or (session.began_ns, session.awaits) != (m.began_ns, type(m).__name__):
            return None
        self._receive(m)
        return session

    def _masked(self, update: Update) -> MaskedUpdate:
        session = self._session
        assert session is not None and self._request is not None
        change = update.weights.content - self._request.weights.content
        weight = 1 if self.options.noisy or self.lacks("unweighted_mean") else update.examples
        peers = {other: session.keys[other] for other in session.inbox}
        words = masking.masked(number(self.id), np.append(change * weight, weight), session.secrets, peers)
        return MaskedUpdate(update.round, update.began_ns, vector(words))

    def _draw(self) -> int:
        return (self.below(1 << 31) << 30 | self.below(1 << 30)) % masking.PRIME

    # Actions

    def do_attack(self, how: str, scale: float) -> None:
        """Action: start or stop poisoning, from the next update on."""
        self.attack, self.scale, self._turned = how, scale, True
        self.persist("attack", "scale", "_turned")

    def do_pace(self, factor: float) -> None:
        """Action: set the slowdown factor, from the next round on."""
        self.pace = factor
        self.persist("pace")

    # Time, bytes and energy

    def _set_examples(self, rows: tuple[int, ...]) -> None:
        self._rows, self.examples = rows, len(rows)
        self.labels = tuple(np.bincount(examples(np.array(rows)).labels, minlength=LABELS).tolist())

    def _start_work(self, doing: str, timer: str, seconds: float, about: float | None = None) -> None:
        self.doing, self.from_ns = doing, self.clock()
        self.until_ns = self.from_ns + ns_from_s(seconds)
        self.set_timer(timer, ns_from_s(seconds), about)

    def _receive(self, m: tuple[object, ...]) -> float:
        """Record the energy of a download and return its duration in seconds."""
        seconds = size(m) / (1000 * self.options.devices.download_kb_s)
        self._record_usage(seconds * self.options.devices.radio_w)
        return seconds

    def _upload_s(self, m: tuple[object, ...]) -> float:
        return size(m) / (1000 * self.options.devices.upload_kb_s)

    def _upload(self, m: tuple[object, ...]) -> None:
        self._record_usage(self._upload_s(m) * self.options.devices.radio_w, size(m))
        self.send(SERVER, m)

    def _record_usage(self, energy_j: float = 0.0, sent_bytes: int = 0) -> None:
        self.meter.energy_j += energy_j
        self.meter.sent_bytes += sent_bytes
        self.energy_j, self.sent_bytes = round(self.meter.energy_j, 2), self.meter.sent_bytes
