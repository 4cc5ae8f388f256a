"""The options of federated learning, each default with its source."""

from math import ceil
from typing import Literal

from pydantic import Field, model_validator

from simulator.engine.words import N_
from simulator.parts.options import ActorConfig, Option, quantity

FEDAVG = "McMahan et al., AISTATS 2017"
FLOWER = "Flower, serverapp/strategy"
ROUNDS_AT_MOST = 500
SECURE_AT_MOST = 100
"""Clients in a round of secure aggregation, whose work grows with the third power of their number."""

TWINS = {
    "unweighted_mean": N_("The server takes the plain mean of the answers, however many examples each client has."),
    "stale_answers_count": N_("The server does not look which round an answer is of."),
    "test_data_in_training": N_("Clients also train on the digits by which the model is tested."),
    "answers_outlive_a_crash": N_("A server that repeats a round after a crash keeps the answers it had, and asks everybody again."),
    "budget_is_not_stored": N_("The server counts the privacy it has spent in memory only: after a crash it counts from 0."),
    "masks_of_dropouts_stay": N_("Secure aggregation does not take off the masks that clients share with one that dropped out."),
}


class Data(Option, title=N_("Data")):
    __doc__ = N_("How 1,347 handwritten digits are dealt to the clients. Another 450 test the model.")

    split: Literal["equal", "shards", "dirichlet", "late_label"] = quantity(
        "equal", N_("Who has which digits"),
        labels={"equal": N_("all alike"), "shards": N_("shards sorted by digit"), "dirichlet": N_("uneven, by a Dirichlet law"),
                "late_label": N_("only stragglers know one digit")})
    shards: int = quantity(2, N_("Shards for each client"), ge=1, le=6, source=FEDAVG + ", 3",
                           about=N_("The digits are sorted and cut into shards, so most shards hold one digit only."))
    alpha: float = quantity(0.5, N_("Concentration of the Dirichlet law"), ge=0.01, le=1000, source="Yurochkin et al., ICML 2019",
                            about=N_("The smaller it is, the fewer clients hold most of a digit."))
    digit: int = quantity(9, N_("Digit to follow"), ge=0, le=9,
                          about=N_("The results tell the accuracy on it. Where only stragglers know one digit, it is this one."))


class Training(Option, title=N_("Training on a client")):
    __doc__ = N_("What a client does with the weights it is sent. FedSGD takes one step over all its examples instead.")

    learning_rate: float = quantity(0.1, N_("Learning rate"), gt=0, le=10)
    batch: int | None = quantity(10, N_("Examples in a batch"), ge=1, le=2000, source=FEDAVG + ", 3: B = 10",
                                 about=N_("Empty: all that the client has."))
    epochs: int = quantity(5, N_("Epochs"), ge=1, le=50, source=FEDAVG + ", 3: E = 5",
                           about=N_("How often a client goes through its examples in a round."))
    mu: float = quantity(0.0, N_("Proximal term of FedProx"), ge=0, le=100, source=FLOWER + ", FedProx: proximal_mu",
                         about=N_("How strongly a client is pulled back to the weights it was sent. With 0, FedProx is FedAvg."))


class Devices(Option, title=N_("Devices of the clients")):
    __doc__ = N_("How long clients take, how reliable they are, and what energy they use.")

    example_ms: float = quantity(1.5, N_("Time to train on one example"), "ms", ge=0, le=60_000)
    spread: float = quantity(0.5, N_("Longer by chance, up to"), ge=0, le=100, about=N_("A share of the time, drawn anew in every round."))
    stragglers: int = quantity(0, N_("Stragglers"), ge=0, le=200, about=N_("The last ones."))
    straggler_factor: float = quantity(10.0, N_("They need so many times as long"), ge=1, le=1000)
    dropout: float = quantity(0.0, N_("Chance to drop out of a round"), ge=0, le=1,
                              about=N_("Such a client does not train and says nothing. It is back in the next round."))
    download_kb_s: float = quantity(125.0, N_("Bandwidth to a client"), "kB/s", ge=0.001, le=1e9)
    upload_kb_s: float = quantity(50.0, N_("Bandwidth from a client"), "kB/s", ge=0.001, le=1e9)
    compute_w: float = quantity(2.0, N_("Power while it trains"), "W", ge=0, le=10_000)
    radio_w: float = quantity(1.0, N_("Power while it sends or receives"), "W", ge=0, le=10_000)


class Attack(Option, title=N_("Clients that lie")):
    __doc__ = N_("Some clients send updates that are meant to spoil the model.")

    attackers: int = quantity(0, N_("Liars"), ge=0, le=200, about=N_("The first ones."))
    how: Literal["reverse", "noise", "labels"] = quantity(
        "reverse", N_("How they lie"),
        labels={"reverse": N_("the update reversed"), "noise": N_("a random update"), "labels": N_("trained on false labels")},
        about=N_("With false labels, a client learns 9 for 0, 8 for 1, and so on."))
    scale: float = quantity(10.0, N_("Times as long as the true update"), ge=0, le=100,
                            about=N_("Of an update that is reversed or random."))
    from_round: int = quantity(1, N_("First round with lies"), ge=1, le=ROUNDS_AT_MOST)


class Secure(Option, title=N_("Secure aggregation")):
    __doc__ = N_("Clients mask their updates, so that the server learns only the sum.")

    enabled: bool = quantity(False, N_("Mask the updates"))
    threshold: float = quantity(0.67, N_("Share that must stay to the end"), gt=0.5, le=1,
                                about=N_("Of the clients of a round. With fewer, the masks cannot be taken off and the round is repeated."))


class Privacy(Option, title=N_("Differential privacy")):
    __doc__ = N_("Updates are clipped and noise is added to their sum, so that the model says little of any one client.")

    protection: Literal["none", "clip", "noise"] = quantity(
        "none", N_("What is done to updates"), labels={"none": N_("nothing"), "clip": N_("clipping"), "noise": N_("clipping and noise")},
        about=N_("With noise all clients count alike, and each is picked by a coin of its own unless updates are masked."))
    clip: float = quantity(1.0, N_("Longest update"), gt=0, le=1000, about=N_("A longer one is shortened to this Euclidean norm."))
    noise: float = quantity(1.0, N_("Noise multiplier"), ge=0.05, le=1000,
                            about=N_("The standard deviation of the noise on the sum, over the longest update."))
    delta: float = quantity(1e-5, N_("Delta"), ge=1e-12, le=0.5, about=N_("The probability with which the bound epsilon may fail."))
    budget: float | None = quantity(None, N_("Privacy budget, epsilon"), gt=0, le=1e6,
                                    about=N_("Training stops before a round that would spend more. Empty: unlimited."))


class Config(ActorConfig, title=N_("Federated learning")):
    __doc__ = N_("A server, its clients, and how they train one model together.")

    clients: int = quantity(20, N_("Clients"), ge=1, le=200)
    rounds: int = quantity(3, N_("Rounds of training"), ge=1, le=ROUNDS_AT_MOST, source=FLOWER + ": num_rounds")
    algorithm: Literal["fedsgd", "fedavg", "fedprox", "scaffold"] = quantity(
        "fedavg", N_("Algorithm"), source=FEDAVG,
        labels={"fedsgd": N_("FedSGD"), "fedavg": N_("FedAvg"), "fedprox": N_("FedProx"), "scaffold": N_("SCAFFOLD")})
    aggregator: Literal["mean", "median", "trimmed_mean", "krum"] = quantity(
        "mean", N_("Aggregator"), source=FEDAVG, about=N_("How the server makes one step of many updates."),
        labels={"mean": N_("weighted mean"), "median": N_("median of each weight"), "trimmed_mean": N_("trimmed mean"), "krum": N_("Krum")})
    trimmed_share: float = quantity(0.2, N_("Share trimmed at either end"), ge=0, lt=0.5, source=FLOWER + ", FedTrimmedAvg: beta")
    malicious: int = quantity(0, N_("Liars that Krum reckons with"), ge=0, le=98, source=FLOWER + ", Krum: num_malicious_nodes")
    fraction: float = quantity(1.0, N_("Share of clients in a round"), ge=0, le=1, source=FLOWER + ", FedAvg: fraction_train")
    minimum: int = quantity(2, N_("Fewest clients to pick"), ge=1, le=200, source=FLOWER + ", FedAvg: min_train_nodes")
    needed: int = quantity(1, N_("Fewest answers for a round"), ge=1, le=200,
                           about=N_("With fewer, the round is repeated. With noise on unmasked updates every round counts."))
    deadline_s: float = quantity(3600.0, N_("Deadline of a round"), "s", ge=0.01, le=86_400, source=FLOWER + ": timeout",
                                 about=N_("Who has not answered by then is left out. Each step of secure aggregation has so long."))
    pause_s: float = quantity(0.2, N_("Time between two rounds"), "s", ge=0, le=86_400)
    target: float = quantity(0.9, N_("Accuracy to reach"), gt=0, le=1, about=N_("The results tell how long it took."))
    data: Data = Field(Data(), title=N_("Data"), description=Data.__doc__)
    training: Training = Field(Training(), title=N_("Training on a client"), description=Training.__doc__)
    devices: Devices = Field(Devices(), title=N_("Devices of the clients"), description=Devices.__doc__)
    attack: Attack = Field(Attack(), title=N_("Clients that lie"), description=Attack.__doc__)
    secure: Secure = Field(Secure(), title=N_("Secure aggregation"), description=Secure.__doc__)
    privacy: Privacy = Field(Privacy(), title=N_("Differential privacy"), description=Privacy.__doc__)
    faulty: Literal["none", "unweighted_mean", "stale_answers_count", "test_data_in_training", "answers_outlive_a_crash",
                    "budget_is_not_stored", "masks_of_dropouts_stay"] = quantity(
        "none", N_("Bug to find"), about=N_("One rule that is left out."))

    @property
    def picks(self) -> int:
        """How many clients the server picks for a round; where each has a coin, on average."""
        return min(self.clients, max(int(self.fraction * self.clients + 1e-9), self.minimum))

    @property
    def noisy(self) -> bool:
        """Whether noise is added, and privacy counted."""
        return self.privacy.protection == "noise"

    @property
    def tosses_coins(self) -> bool:
        """Whether each client is picked on its own, as the accounting of sampled rounds assumes."""
        return self.noisy and not self.secure.enabled

    @property
    def threshold(self) -> int:
        """How many shares give a secret of secure aggregation."""
        return max(2, ceil(self.secure.threshold * self.picks - 1e-9))

    @property
    def enough(self) -> int:
        """The fewest answers with which a round counts."""
        if self.tosses_coins:
            return 0  # to repeat a round would tell how many took part
        return max(self.needed, 2 * self.malicious + 3 if self.aggregator == "krum" else 0, self.threshold if self.secure.enabled else 0)

    @model_validator(mode="after")
    def _clients_suffice(self) -> "Config":
        if max(self.devices.stragglers, self.attack.attackers) > self.clients:
            raise ValueError(N_("There cannot be more stragglers or liars than clients."))
        if self.data.split == "late_label" and not self.devices.stragglers:
            raise ValueError(N_("If only stragglers know a digit, there must be a straggler."))
        if self.aggregator == "krum" and self.picks < 2 * self.malicious + 3:
            raise ValueError(N_("Krum needs 2f + 3 clients in a round to stand f liars."))
        if self.secure.enabled and not 2 <= self.picks <= SECURE_AT_MOST:
            raise ValueError(N_("Secure aggregation takes 2 to 100 clients in a round."))
        if self.needed > self.picks:
            raise ValueError(N_("A round cannot need more answers than clients are picked."))
        return self

    @model_validator(mode="after")
    def _methods_go_together(self) -> "Config":
        if (self.secure.enabled or self.noisy) and self.aggregator != "mean":
            raise ValueError(N_("Masks and noise protect a sum: they need the weighted mean as aggregator."))
        if (self.secure.enabled or self.noisy) and self.algorithm == "scaffold":
            raise ValueError(N_("Masks and noise do not cover the control variates of SCAFFOLD: choose another algorithm."))
        if self.algorithm == "fedprox" and self.training.mu * self.training.learning_rate > 2:
            raise ValueError(N_("The proximal term times the learning rate must be at most 2, or the weights grow without bound."))
        return self
