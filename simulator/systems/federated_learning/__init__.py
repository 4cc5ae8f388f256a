"""Federated learning: clients train one model on data that never leaves them, and a server puts their updates together.

H. B. McMahan et al., Communication-efficient learning of deep networks from decentralized data, AISTATS 2017.

digits, splits   the data, and who has which of it            model, arithmetic   softmax regression, the same bits everywhere
client, local    a client, and what it computes               server, rounds      the server, and what it decides
aggregation      mean, median, trimmed mean, Krum             directions          updates as arrows in a plane
masking          secure aggregation                           privacy             what noise buys, as an epsilon
"""

from simulator.engine.action import ActionSpec, Param
from simulator.engine.actor import Node
from simulator.engine.protocol import actors
from simulator.engine.words import N_
from simulator.systems.federated_learning.client import SERVER, Client
from simulator.systems.federated_learning.config import ROUNDS_AT_MOST, TWINS, Config
from simulator.systems.federated_learning.costs import costs, estimate
from simulator.systems.federated_learning.measures import GAUGES, MEASURES, STUDIED, metrics
from simulator.systems.federated_learning.messages import MESSAGES
from simulator.systems.federated_learning.properties import PROPERTIES
from simulator.systems.federated_learning.server import Server
from simulator.systems.federated_learning.story import STORY

_UP = ("up",)
_NOT_UP = N_("{target} is {state}: it can do nothing.")

ACTIONS = (
    ActionSpec("attack", N_("Have it lie"), "client", _UP, _NOT_UP,
               (Param("how", N_("How it lies"), "reverse", choices=("reverse", "noise", "labels", "none")),
                Param("scale", N_("Times as long as the true update"), 10.0, 0.0, 100.0)), "l",
               N_("from now on, lies of {target}: {how}")),
    ActionSpec("pace", N_("Change its speed"), "client", _UP, _NOT_UP, (Param("factor", N_("Times as long as usual"), 5.0, 0.01, 1000.0),),
               "", N_("{target} now needs {factor} times as long")),
    ActionSpec("train", N_("Train for more rounds"), "server", _UP, _NOT_UP,
               (Param("rounds", N_("Rounds of training"), 5, 1, ROUNDS_AT_MOST, integer=True),), "",
               N_("{target} trains for more rounds: {rounds}")),
)


@actors(
    title=N_("Federated learning"),
    summary=N_("Clients train one model on handwritten digits that never leave them. See what uneven data, stragglers, liars and "
               "privacy cost."),
    config=Config,
    actions=ACTIONS,
    estimate=estimate,
    costs=costs,
    roles={"server": N_("Server"), "client": N_("Client")},
    sources=(
        "H. B. McMahan et al., Communication-efficient learning of deep networks from decentralized data, AISTATS 2017",
        "T. Li et al., Federated optimization in heterogeneous networks, MLSys 2020",
        "S. P. Karimireddy et al., SCAFFOLD: stochastic controlled averaging for federated learning, ICML 2020",
        "P. Blanchard et al., Machine learning with adversaries: Byzantine tolerant gradient descent, NIPS 2017",
        "D. Yin et al., Byzantine-robust distributed learning: towards optimal statistical rates, ICML 2018",
        "K. Bonawitz et al., Practical secure aggregation for privacy-preserving machine learning, CCS 2017",
        "H. B. McMahan et al., Learning differentially private recurrent language models, ICLR 2018",
        "I. Mironov, K. Talwar, L. Zhang, Rényi differential privacy of the sampled Gaussian mechanism, arXiv:1908.10530",
        "Flower, serverapp/strategy",
        "E. Alpaydin, C. Kaynak, Optical Recognition of Handwritten Digits, UCI Machine Learning Repository, 1998, doi:10.24432/C50P49 "
        "(CC BY 4.0), as scikit-learn ships it",
    ),
    modelled=(
        N_("Real training: softmax regression with 650 weights on 1,347 handwritten digits, tested on 450 others after every round."),
        N_("Clients whose digits are alike, sorted into shards, uneven by a Dirichlet law, or with one digit that only stragglers have."),
        N_("FedSGD, FedAvg, FedProx and SCAFFOLD; the weighted mean, the median, the trimmed mean and Krum."),
        N_("Stragglers, drop-outs and a deadline. An answer to an earlier round is dropped; a round with too few answers is repeated."),
        N_("A server that stores the model after every round, and repeats the round in which it crashed."),
        N_("Liars that reverse their update, send noise, or train on false labels."),
        N_("Secure aggregation with drop-outs: key agreement, pairwise and own masks, and Shamir's shares with a threshold."),
        N_("Differential privacy for each client: clipping, Gaussian noise, Rényi accounting, and a budget that stops the training."),
        N_("The bytes of models, keys and shares, and the energy that clients use to train, send and receive."),
        N_("The same bits on every machine: matrices are multiplied in whole numbers, and sums have a fixed order."),
    ),
    left_out=(
        N_("Deep networks: this model is linear and its loss convex, so uneven data harms it less. Updates are not compressed."),
        N_("The server tests the model on digits of its own; in practice it has none, and asks the clients."),
        N_("The server picks among all clients, also those that are down. No client joins later, and rounds do not overlap."),
        N_("Liars do not collude or adapt to the aggregator, and tell the truth about their examples and control variates."),
        N_("In secure aggregation the server is curious but follows the protocol: there are no signatures. Keys have only 61 bits."),
        N_("The server is trusted to add the noise. The epsilon holds against those who see only the models, and not who was picked."),
        N_("Where clients are sampled, the accounting uses whole Rényi orders, so a large epsilon is somewhat overstated. With masks it "
           "takes no credit for sampling."),
        N_("A node that loses its disk forgets its control variate; the server also forgets the model and the privacy it has spent."),
        N_("Speeds and powers of devices are chosen, not measured. Keys and shares take no time to compute or to send, headers have no "
           "bytes, and the server's bandwidth is unlimited."),
    ),
    messages=MESSAGES,
    story=STORY,
    timers=("deadline", "rest", "trained", "sent"),
    points={"collecting": N_("after an answer has come"), "aggregated": N_("before the new model is stored")},
    properties=PROPERTIES,
    twins=TWINS,
    status=("phase", "doing"),
    committed=(),
    cards={"server": ("round", "accuracy", "answered"), "client": ("round", "examples", "attack")},
    gauges=GAUGES,
    metrics=metrics,
    measures=MEASURES,
    experiment_metrics=STUDIED,
    default_axes={"aggregator": ("mean", "median", "trimmed_mean", "krum"), "attack.attackers": (0, 2, 4),
           "algorithm": ("fedavg", "fedprox", "scaffold")},
    unjudged=N_("The operations here are rounds of training, not reads and writes of keys. Consistency models do not apply."),
    check_nodes=False,
)
def cast(config: Config) -> dict[str, type[Node]]:
    """The server and its clients."""
    return {SERVER: Server} | {f"client-{number}": Client for number in range(config.clients)}
