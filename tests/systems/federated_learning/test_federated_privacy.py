"""Secure aggregation reveals only the sum, the noise scale matches the privacy accounting, and the privacy budget stops training."""

from itertools import combinations
from random import Random

import numpy as np
import pytest

from simulator.scenarios.play import prepare
from simulator.systems.federated_learning import masking, privacy
from simulator.systems.federated_learning.messages import Reveal, Survivors, numbers
from tests.systems.federated_learning.learning import SMALL, S, document, server, summary

pytestmark = pytest.mark.slow

MASKED = SMALL | {
    "clients": 6,
    "rounds": 2,
    "secure": {"enabled": True, "threshold": 0.6},
    "stagger_ms": 0,
    "network": {"delay": {"law": "constant", "delay_ms": 10}},
}
"""The threshold is 4 of 6. Clients send keys at 10 ms and shares at 30 ms, and start training at 50 ms; all updates are sent at 0.7 s."""
NOISY = SMALL | {"clients": 20, "privacy": {"protection": "noise", "noise": 2.0}}
CHANCE = Random(1)


def draw() -> int:
    return CHANCE.randrange(masking.PRIME)


def test_secret_recovery_needs_threshold_shares():
    shares = masking.split(12345, 3, range(1, 6), draw)
    for count in (2, 3, 4):
        for holders in combinations(shares, count):
            found = sum(factor * shares[holder] for holder, factor in masking.lagrange(holders).items()) % masking.PRIME
            assert (found == 12345) == (count >= 3)


def test_masked_vectors_look_random_and_unmask_to_survivors_sum():
    secrets = {me: masking.Secrets(draw(), draw(), draw()) for me in range(1, 8)}
    keys = {me: masking.public(mine) for me, mine in secrets.items()}
    letters = {me: masking.encrypted_shares(me, mine, keys, 4, draw) for me, mine in secrets.items()}
    plain = {me: np.random.default_rng(me).normal(size=2000) for me in (1, 2, 4, 5, 7)}
    masked = {me: masking.masked(me, vector, secrets[me], keys) for me, vector in plain.items()}
    reveals = {me: masking.revealed(secrets[me], keys, {other: letters[other][me] for other in keys}, plain) for me in (1, 4, 5, 7)}
    assert masking.unmasked(masked, (3, 6), keys, reveals) == pytest.approx(sum(plain.values()), abs=1e-8)
    for me, words in masked.items():
        assert abs(np.corrcoef(words.view(np.int64), plain[me])[0, 1]) < 0.1
        assert np.unpackbits(words.view(np.uint8)).mean() == pytest.approx(0.5, abs=0.01)
    factors = masking.lagrange(reveals)
    learnt = {me: sum(factor * reveals[holder][me] for holder, factor in factors.items()) % masking.PRIME for me in keys}
    assert learnt == {me: mine.self_mask if me in plain else mine.pairwise for me, mine in secrets.items()}, (
        "one secret of each, never both"
    )
    assert not any(reveals[holder][me] in letters[me][holder] for holder in reveals for me in keys), "the server can read no share"


@pytest.mark.parametrize("at_s", [0.005, 0.025, 0.045, 0.2], ids=["before keys", "before shares", "after shares", "in training"])
def test_masking_preserves_weights_despite_dropouts(at_s):
    gone = [(at_s, "crash", "client-1"), (at_s, "crash", "client-4")]
    masked, plain = server(MASKED, actions=gone), server(MASKED | {"secure": {}}, actions=gone)
    assert [score.answers for score in masked.curve] == [0, 4, 4] and masked.directions == ()
    assert np.abs(masked.weights.content - plain.weights.content).max() < 1e-9


@pytest.mark.parametrize(("gone", "rounds"), [(2, 1), (3, 0)])
def test_unmasking_needs_threshold_of_surviving_clients(gone, rounds):
    late = [(0.1, "delay_link", f"server-0->client-{number}", {"ms": 5000}) for number in range(gone)]
    found = server(MASKED | {"rounds": 1}, 1.85, late)
    assert (len(found.answered), found.round, found.repeats) == (6, rounds, 1 - rounds)


def test_client_that_lost_its_secrets_skips_the_round():
    found = server(MASKED, actions=[(0.015, "crash", "client-2"), (0.02, "restart", "client-2")])
    assert [score.answers for score in found.curve] == [0, 5, 6]


def test_client_reveals_shares_only_once():
    playing = prepare(document(MASKED | {"rounds": 1}), keep=False)
    playing.live(S)
    world = playing._simulation.cluster
    assert world.sent_kinds()[Reveal.__name__] == 6
    world.nodes["client-0"].on_survivors(Survivors(1, world.nodes["server-0"].began_ns, numbers((1, 2, 3, 4), 4)), "server-0")
    assert world.sent_kinds()[Reveal.__name__] == 6


@pytest.mark.parametrize(
    ("rounds", "noise", "sampled", "delta", "renyi", "tight"),
    [
        (1, 1.0, 1.0, 1e-5, 4.728507, 4.377),
        (20, 1.0, 1.0, 1e-5, 30.126631, 28.373),
        (50, 4.0, 1.0, 1e-5, 9.234959, 8.596),
        (10, 1.0, 0.5, 1e-5, 11.544492, 10.460),
        (100, 2.0, 0.1, 1e-5, 2.580571, 2.337),
        (500, 1.1, 0.01, 1e-5, 1.320867, 1.083),
        (50, 3.0, 0.25, 1e-6, 3.237096, 2.989),
        (20, 0.7, 0.25, 1e-3, 12.446228, 10.453),
    ],
)
def test_epsilon_matches_google_dp_accounting(rounds, noise, sampled, delta, renyi, tight):
    """Google's dp-accounting 0.6.0: its RdpAccountant, and its PLDAccountant, which is all but exact."""
    assert tight < renyi - 1e-6 <= privacy.epsilon(rounds, noise, sampled, delta) <= renyi * (1.000001 if sampled == 1 else 1.02)


@pytest.mark.parametrize(("order", "noise", "sampled"), [(2, 1.0, 0.5), (5, 1.5, 0.1), (16, 4.0, 0.3)])
def test_renyi_divergence_matches_integral(order, noise, sampled):
    x = np.linspace(-60, 60, 100_001)
    without, within = (np.exp(-((x - mean) ** 2) / (2 * noise**2)) / (noise * np.sqrt(2 * np.pi)) for mean in (0, 1))
    ratio = 1 - sampled + sampled * np.divide(within, without, out=np.zeros_like(x), where=without > 0)
    integral = np.trapezoid(without * ratio**order, x)
    assert privacy._sampled_divergence(order, noise, sampled) == pytest.approx(np.log(integral) / (order - 1))


@pytest.mark.parametrize("secure", [False, True])
def test_noise_scale_matches_accounting(secure):
    config = NOISY | {"rounds": 1, "secure": {"enabled": secure}, "privacy": {"protection": "noise", "noise": 2.0, "clip": 0.1}}
    assert server(config).weights.content.std() == pytest.approx(2.0 * 0.1 / 20, rel=0.1)


@pytest.mark.parametrize("secure", [False, True])
def test_client_contribution_is_bounded_by_clip_norm(secure):
    config = NOISY | {"rounds": 1, "secure": {"enabled": secure}, "privacy": {"protection": "noise", "clip": 0.1}}
    moved = server(config).weights.content - server(config, actions=[(0, "crash", "client-7")]).weights.content
    assert np.linalg.norm(moved) * 20 == pytest.approx(0.1)


def test_clipping_limits_poisoning_client():
    lying = SMALL | {"attack": {"attackers": 1}}
    assert server(lying).accuracy < 0.2 < 0.7 < server(lying | {"privacy": {"protection": "clip", "clip": 0.4}}).accuracy


@pytest.mark.proof
def test_dp_uses_poisson_sampling_and_counts_empty_rounds():
    found = server(NOISY | {"fraction": 0.1, "rounds": 40})
    answers = [score.answers for score in found.curve[1:]]
    assert (min(answers), found.repeats) == (0, 0) and np.mean(answers) == pytest.approx(2, abs=0.5)
    assert found.epsilon == round(privacy.epsilon(40, 2.0, 0.1, 1e-5), 4)


@pytest.mark.parametrize(
    "actions",
    [
        [],
        [
            (1, "crash", "server-0"),
            (2, "restart", "server-0"),
            (20, "crash", "server-0"),
            (21, "restart", "server-0"),
            (30, "train", "server-0"),
        ],
    ],
    ids=["calm", "crashes"],
)
def test_training_stops_within_privacy_budget(actions):
    found = summary(NOISY | {"rounds": 50, "privacy": NOISY["privacy"] | {"budget": 5}}, 40, actions)
    assert found["rounds"] == 4 and found["epsilon"] <= 5 < privacy.epsilon(5, 2.0, 1.0, 1e-5) and not found["breaches"]
