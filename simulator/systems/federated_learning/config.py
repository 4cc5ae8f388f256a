"""Options of federated learning, with the source of each default."""

from math import ceil
from typing import Literal

from pydantic import model_validator

from simulator.engine.words import N_
from simulator.parts.options import ActorConfig, Option, option_group, quantity

FEDAVG = "McMahan et al., AISTATS 2017"
FLOWER = "Flower, serverapp/strategy"
MAX_ROUNDS = 500
MAX_SECURE_CLIENTS = 100
"""The maximum number of clients per round with secure aggregation, whose work is cubic in that number."""

PLANTED_BUGS = {
    "unweighted_mean": N_("The server takes the unweighted mean of the updates, ignoring how many examples each client has."),
    "stale_answers_count": N_("The server accepts stale updates from earlier rounds."),
    "test_data_in_training": N_("Clients also train on the test set (data leakage)."),
    "answers_outlive_a_crash": N_(
        "When it repeats a round after a crash, the server keeps the updates it already had and also requests new ones from every client."
    ),
    "budget_is_not_stored": N_(
        "The server keeps its record of the privacy budget spent only in memory, so a crash resets the recorded epsilon to 0."
    ),
    "masks_of_dropouts_stay": N_("Secure aggregation does not remove the pairwise masks of a client that dropped out."),
}


class Data(Option, title=N_("Data")):
    __doc__ = N_("How the 1,347 handwritten digits are partitioned among the clients. Another 450 form the test set.")

    split: Literal["equal", "shards", "dirichlet", "late_label"] = quantity(
        "equal",
        N_("Data partitioning"),
        labels={
            "equal": N_("IID (evenly mixed)"),
            "shards": N_("non-IID: shards sorted by digit"),
            "dirichlet": N_("non-IID: Dirichlet"),
            "late_label": N_("one digit held only by stragglers"),
        },
    )
    shards: int = quantity(
        2,
        N_("Shards per client"),
        when="split=shards",
        ge=1,
        le=6,
        source=FEDAVG + ", 3",
        about=N_("The examples are sorted by digit and split into shards, so most shards contain only one digit."),
    )
    alpha: float = quantity(
        0.5,
        N_("Dirichlet concentration (alpha)"),
        when="split=dirichlet",
        ge=0.01,
        le=1000,
        source="Yurochkin et al., ICML 2019",
        about=N_("Smaller values concentrate each digit on fewer clients."),
    )
    digit: int = quantity(
        9,
        N_("Tracked digit"),
        ge=0,
        le=9,
        about=N_(
            'The results report the accuracy on this digit. With the partitioning "one digit held only by '
            'stragglers", this is the digit that they hold.'
        ),
    )


class Training(Option, title=N_("Local training")):
    __doc__ = N_("How a client trains the model it receives. FedSGD instead takes a single full-batch gradient step.")

    learning_rate: float = quantity(0.1, N_("Learning rate"), gt=0, le=10)
    batch: int | None = quantity(
        10,
        N_("Batch size"),
        ge=1,
        le=2000,
        source=FEDAVG + ", 3: B = 10",
        about=N_("Empty: all of the client's examples."),
        when="/algorithm!=fedsgd",
    )
    epochs: int = quantity(
        5,
        N_("Epochs"),
        ge=1,
        le=50,
        source=FEDAVG + ", 3: E = 5",
        about=N_("Passes over a client's examples in each round."),
        when="/algorithm!=fedsgd",
    )
    mu: float = quantity(
        0.0,
        N_("FedProx proximal term (mu)"),
        when="/algorithm=fedprox",
        ge=0,
        le=100,
        source=FLOWER + ", FedProx: proximal_mu",
        about=N_("How strongly local weights are pulled towards the global model. At 0, FedProx is the same as FedAvg."),
    )


class Devices(Option, title=N_("Client devices")):
    __doc__ = N_("Speed, reliability and energy use of the clients.")

    example_ms: float = quantity(1.5, N_("Training time per example"), "ms", ge=0, le=60_000)
    spread: float = quantity(
        0.5,
        N_("Max random slowdown"),
        ge=0,
        le=100,
        about=N_("The maximum extra time, as a fraction of the training time. The actual slowdown is chosen at random in each round."),
    )
    stragglers: int = quantity(
        0, N_("Stragglers"), ge=0, le=200, about=N_("The number of slow clients. The highest-numbered clients are chosen.")
    )
    straggler_factor: float = quantity(10.0, N_("Straggler slowdown factor"), when="stragglers", ge=1, le=1000)
    dropout: float = quantity(
        0.0,
        N_("Dropout probability per round"),
        ge=0,
        le=1,
        about=N_("A client that drops out neither trains nor responds. It is available again in the next round."),
    )
    download_kb_s: float = quantity(125.0, N_("Client download bandwidth"), "kB/s", ge=0.001, le=1e9)
    upload_kb_s: float = quantity(50.0, N_("Client upload bandwidth"), "kB/s", ge=0.001, le=1e9)
    compute_w: float = quantity(2.0, N_("Power draw while training"), "W", ge=0, le=10_000)
    radio_w: float = quantity(1.0, N_("Power draw while sending or receiving"), "W", ge=0, le=10_000)


class Attack(Option, title=N_("Poisoning attack")):
    __doc__ = N_("Some clients send updates designed to corrupt the model.")

    attackers: int = quantity(0, N_("Poisoning clients"), ge=0, le=200, about=N_("The nodes with the lowest numbers are chosen."))
    how: Literal["reverse", "noise", "labels"] = quantity(
        "reverse",
        N_("Attack type"),
        when="attackers",
        labels={"reverse": N_("sign flipping"), "noise": N_("random noise"), "labels": N_("label flipping")},
        about=N_("With label flipping, a client trains with 0 labelled as 9, 1 as 8, and so on."),
    )
    scale: float = quantity(
        10.0,
        N_("Scale factor of the poisoned update"),
        ge=0,
        le=100,
        about=N_("Applies to sign flipping and random noise."),
        when="attackers & how!=labels",
    )
    from_round: int = quantity(1, N_("First round of the attack"), when="attackers", ge=1, le=MAX_ROUNDS)


class Secure(Option, title=N_("Secure aggregation")):
    __doc__ = N_("Clients mask their updates so that the server learns only the sum.")

    enabled: bool = quantity(False, N_("Mask updates"))
    threshold: float = quantity(
        0.67,
        N_("Survivor threshold"),
        when="enabled",
        gt=0.5,
        le=1,
        about=N_(
            "The fraction of a round's clients that must stay online until the round ends. If fewer "
            "remain, the sum cannot be unmasked and the round is repeated."
        ),
    )


class Privacy(Option, title=N_("Differential privacy")):
    __doc__ = N_("Updates are clipped and noise is added to their sum, so that the model reveals little about any single client.")

    protection: Literal["none", "clip", "noise"] = quantity(
        "none",
        N_("Privacy mechanism"),
        labels={"none": N_("none"), "clip": N_("clipping"), "noise": N_("clipping and noise")},
        about=N_(
            "When noise is added, all clients have equal weight. Each client is also sampled independently (Poisson sampling), "
            "unless secure aggregation is on."
        ),
    )
    clip: float = quantity(
        1.0,
        N_("Clipping norm"),
        gt=0,
        le=1000,
        about=N_("An update whose L2 norm exceeds this value is scaled down to it."),
        when="protection!=none",
    )
    noise: float = quantity(
        1.0,
        N_("Noise multiplier"),
        when="protection=noise",
        ge=0.05,
        le=1000,
        about=N_("The standard deviation of the noise added to the sum, divided by the clipping norm."),
    )
    delta: float = quantity(
        1e-5, N_("Delta"), ge=1e-12, le=0.5, about=N_("The probability that the epsilon bound does not hold."), when="protection=noise"
    )
    budget: float | None = quantity(
        None,
        N_("Privacy budget (epsilon)"),
        when="protection=noise",
        gt=0,
        le=1e6,
        about=N_("Training stops before a round that would exceed the budget. Empty: unlimited."),
    )


class Config(ActorConfig, title=N_("Federated learning")):
    __doc__ = N_("A server and its clients, which jointly train one model.")

    clients: int = quantity(20, N_("Clients"), ge=1, le=200)
    rounds: int = quantity(3, N_("Training rounds"), ge=1, le=MAX_ROUNDS, source=FLOWER + ": num_rounds")
    algorithm: Literal["fedsgd", "fedavg", "fedprox", "scaffold"] = quantity(
        "fedavg",
        N_("Algorithm"),
        source=FEDAVG,
        labels={"fedsgd": N_("FedSGD"), "fedavg": N_("FedAvg"), "fedprox": N_("FedProx"), "scaffold": N_("SCAFFOLD")},
    )
    aggregator: Literal["mean", "median", "trimmed_mean", "krum"] = quantity(
        "mean",
        N_("Aggregator"),
        source=FEDAVG,
        about=N_("How the server combines client updates into one model update."),
        labels={
            "mean": N_("weighted mean"),
            "median": N_("coordinate-wise median"),
            "trimmed_mean": N_("trimmed mean"),
            "krum": N_("Krum"),
        },
    )
    trimmed_share: float = quantity(
        0.2, N_("Fraction trimmed from each end"), ge=0, lt=0.5, source=FLOWER + ", FedTrimmedAvg: beta", when="aggregator=trimmed_mean"
    )
    malicious: int = quantity(
        0, N_("Byzantine clients assumed by Krum (f)"), ge=0, le=98, source=FLOWER + ", Krum: num_malicious_nodes", when="aggregator=krum"
    )
    fraction: float = quantity(1.0, N_("Fraction of clients per round"), ge=0, le=1, source=FLOWER + ", FedAvg: fraction_train")
    minimum: int = quantity(2, N_("Min clients per round"), ge=1, le=200, source=FLOWER + ", FedAvg: min_train_nodes")
    needed: int = quantity(
        1,
        N_("Min updates per round"),
        ge=1,
        le=200,
        about=N_(
            "A round that receives fewer updates than this is repeated. Exception: with differential privacy "
            "noise but no secure aggregation, the round proceeds with any number of updates."
        ),
    )
    deadline_s: float = quantity(
        3600.0,
        N_("Round deadline"),
        "s",
        ge=0.01,
        le=86_400,
        source=FLOWER + ": timeout",
        about=N_(
            "Clients that have not responded by the deadline are left out of the round. With secure "
            "aggregation, the deadline applies separately to each step of the protocol."
        ),
    )
    pause_s: float = quantity(0.2, N_("Time between rounds"), "s", ge=0, le=86_400)
    target: float = quantity(
        0.9, N_("Target accuracy"), gt=0, le=1, about=N_("The results report how long it took to reach this accuracy.")
    )
    data: Data = option_group(Data())
    training: Training = option_group(Training())
    devices: Devices = option_group(Devices())
    attack: Attack = option_group(Attack())
    secure: Secure = option_group(Secure())
    privacy: Privacy = option_group(Privacy())
    faulty: Literal["none", *PLANTED_BUGS] = quantity(  # type: ignore[valid-type]
        "none", N_("Planted bug"), about=N_("Introduces a bug by removing one rule from the implementation.")
    )

    @property
    def clients_per_round(self) -> int:
        """The number of clients selected per round; with Poisson sampling, the expected number."""
        return min(self.clients, max(int(self.fraction * self.clients + 1e-9), self.minimum))

    @property
    def noisy(self) -> bool:
        """Whether noise is added and privacy is accounted for."""
        return self.privacy.protection == "noise"

    @property
    def poisson_sampling(self) -> bool:
        """Whether each client is sampled independently, as amplification by sampling assumes."""
        return self.noisy and not self.secure.enabled

    @property
    def threshold(self) -> int:
        """The number of shares needed to reconstruct a secret in secure aggregation."""
        return max(2, ceil(self.secure.threshold * self.clients_per_round - 1e-9))

    @property
    def min_updates(self) -> int:
        """The minimum number of updates for a round to count."""
        if self.poisson_sampling:
            return 0  # repeating a round would reveal how many clients took part
        return max(self.needed, 2 * self.malicious + 3 if self.aggregator == "krum" else 0, self.threshold if self.secure.enabled else 0)

    @model_validator(mode="after")
    def _check_client_counts(self) -> "Config":
        if max(self.devices.stragglers, self.attack.attackers) > self.clients:
            raise ValueError(N_("The number of stragglers or poisoning clients cannot exceed the number of clients."))
        if self.data.split == "late_label" and not self.devices.stragglers:
            raise ValueError(N_("This partitioning gives one digit to stragglers only. Add at least one straggler."))
        if self.aggregator == "krum" and self.clients_per_round < 2 * self.malicious + 3:
            raise ValueError(N_("Krum needs at least 2f + 3 clients per round to tolerate f Byzantine clients."))
        if self.secure.enabled and not 2 <= self.clients_per_round <= MAX_SECURE_CLIENTS:
            raise ValueError(N_("Secure aggregation requires 2 to 100 clients per round."))
        if self.needed > self.clients_per_round:
            raise ValueError(N_("The minimum number of updates cannot exceed the number of clients selected per round."))
        return self

    @model_validator(mode="after")
    def _check_compatibility(self) -> "Config":
        if (self.secure.enabled or self.noisy) and self.aggregator != "mean":
            raise ValueError(
                N_("Secure aggregation and differential privacy noise work only on a sum. Choose the weighted mean as the aggregator.")
            )
        if (self.secure.enabled or self.noisy) and self.algorithm == "scaffold":
            raise ValueError(
                N_(
                    "Secure aggregation and differential privacy noise do not protect SCAFFOLD's control variates. Choose "
                    "another algorithm."
                )
            )
        if self.algorithm == "fedprox" and self.training.mu * self.training.learning_rate > 2:
            raise ValueError(
                N_("The product of the proximal term (mu) and the learning rate must be at most 2; otherwise the weights diverge.")
            )
        return self
