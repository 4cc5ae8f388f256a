"""Federated learning: clients train one model on data that never leaves them, and a server aggregates their updates.

H. B. McMahan et al., Communication-efficient learning of deep networks from decentralized data, AISTATS 2017.

digits, splits   the data set and its partitioning            model, arithmetic   softmax regression, bit-identical everywhere
client, local    the client node and local training           server, rounds      the server node and its per-round decisions
aggregation      mean, median, trimmed mean, Krum             directions          2-D projection of updates, for display
masking          secure aggregation                           privacy             differential privacy accounting
"""

from simulator.engine.action import Param, node_action
from simulator.engine.actor import Node
from simulator.engine.protocol import actors
from simulator.engine.words import N_
from simulator.parts.forced_writes import unused_writeback
from simulator.systems.federated_learning.client import SERVER, Client
from simulator.systems.federated_learning.comparison import CLIENT_MEASURES
from simulator.systems.federated_learning.config import MAX_ROUNDS, PLANTED_BUGS, Config
from simulator.systems.federated_learning.costs import costs, estimate
from simulator.systems.federated_learning.findings import FINDINGS
from simulator.systems.federated_learning.measures import EXPERIMENT_METRICS, GAUGES, MEASURES, metrics
from simulator.systems.federated_learning.messages import MESSAGES
from simulator.systems.federated_learning.properties import PROPERTIES
from simulator.systems.federated_learning.server import Server
from simulator.systems.federated_learning.story import STORY
from simulator.systems.federated_learning.suspects import list_suspects

ACTIONS = (
    node_action(
        "attack",
        N_("Send poisoned updates"),
        "client",
        N_("set the attack type of {target} to: {how}"),
        Param("how", N_("Attack type"), "reverse", choices=("reverse", "noise", "labels", "none")),
        Param("scale", N_("Scale factor of the poisoned update"), 10.0, 0.0, 100.0),
        shortcut="l",
    ),
    node_action(
        "pace",
        N_("Change speed"),
        "client",
        N_("set the slowdown factor of {target} to {factor}"),
        Param("factor", N_("Slowdown factor"), 5.0, 0.01, 1000.0),
    ),
    node_action(
        "train",
        N_("Train for more rounds"),
        "server",
        N_("added training rounds on {target}: {rounds}"),
        Param("rounds", N_("Training rounds"), 5, 1, MAX_ROUNDS, integer=True),
    ),
)


@actors(
    title=N_("Federated learning"),
    summary=N_(
        "Clients jointly train a model on handwritten digits without sharing their data. See how non-IID data, stragglers, "
        "poisoning and privacy protection affect training."
    ),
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
        N_(
            "Real training: a softmax regression model with 650 weights is trained on 1,347 handwritten digits and tested on another 450 "
            "after every round."
        ),
        N_("Data partitioning: IID, label-sorted shards, Dirichlet, or one digit held only by stragglers."),
        N_("Algorithms: FedSGD, FedAvg, FedProx and SCAFFOLD. Aggregators: weighted mean, median, trimmed mean and Krum."),
        N_(
            "Stragglers, dropouts and a round deadline. Stale updates from earlier rounds are dropped; a round with too few updates is "
            "repeated."
        ),
        N_("A server that checkpoints the model after every round and repeats a round interrupted by a crash."),
        N_("Malicious clients that poison the model by flipping the sign of their update, sending noise or training on flipped labels."),
        N_("Secure aggregation with dropouts: key agreement, pairwise masks and self-masks, and Shamir threshold secret sharing."),
        N_("Client-level differential privacy: clipping, Gaussian noise, Rényi accounting, and a privacy budget that stops training."),
        N_("Network traffic from models, keys and secret shares, and the energy that clients use for training and communication."),
        N_("Bit-identical results on every machine: matrix multiplication uses integers, and sums are computed in a fixed order."),
    ),
    left_out=(
        N_(
            "Deep neural networks. The model here is linear and has a convex loss, so it suffers less from non-IID data than a deep "
            "network would. Updates are not compressed."
        ),
        N_(
            "The server evaluates the model on its own test set. In real deployments the server has no data, and evaluation runs on the "
            "clients."
        ),
        N_("The server samples from all clients, including those that are down. No client joins later, and rounds do not overlap."),
        N_(
            "Malicious clients do not collude or adapt their attack to the aggregator, and they report their example counts and control "
            "variates truthfully."
        ),
        N_("Secure aggregation assumes an honest-but-curious server, so there are no signatures. Keys are only 61 bits long."),
        N_(
            "The server is trusted to add the differential privacy noise. The epsilon guarantee holds against observers who see the "
            "models but do not know which clients were sampled."
        ),
        N_(
            "When clients are sampled, the privacy accountant uses only integer Rényi orders, so it somewhat overestimates large values "
            "of epsilon. With secure aggregation, it ignores privacy amplification by sampling."
        ),
        N_(
            "A node that loses its disk loses its SCAFFOLD control variate. If that node is the server, it also loses the model and the "
            "record of the privacy budget spent."
        ),
        N_(
            "Device speeds and power draw are assumed, not measured. Keys and shares take no time to compute or send, headers have zero "
            "size, and the server's bandwidth is unlimited."
        ),
    ),
    messages=MESSAGES,
    story=STORY,
    timers=("deadline", "rest", "trained", "sent"),
    points={"collecting": N_("after receiving an update"), "aggregated": N_("before the new model is saved")},
    properties=PROPERTIES,
    planted_bugs=PLANTED_BUGS,
    findings=FINDINGS,
    ignored_settings=unused_writeback(),
    status=("phase", "doing"),
    committed=(),
    cards={"server": ("round", "accuracy", "answered"), "client": ("round", "examples", "attack")},
    gauges=GAUGES,
    metrics=metrics,
    client_measures=CLIENT_MEASURES,
    suspects=list_suspects,
    measures=MEASURES,
    experiment_metrics=EXPERIMENT_METRICS,
    default_axes={
        "aggregator": ("mean", "median", "trimmed_mean", "krum"),
        "attack.attackers": (0, 2, 4),
        "algorithm": ("fedavg", "fedprox", "scaffold"),
    },
    unjudged=N_("Operations here are training rounds, not reads and writes of keys, so consistency models do not apply."),
    check_nodes=False,
)
def cast(config: Config) -> dict[str, type[Node]]:
    """The server and its clients."""
    return {SERVER: Server} | {f"client-{number}": Client for number in range(config.clients)}
