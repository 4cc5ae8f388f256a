"""Secure aggregation gives the sum and nothing else; noise is as large as it is counted, and the budget stops the training."""

from itertools import combinations
from random import Random

import numpy as np
import pytest

from simulator.scenarios.play import prepare
from simulator.systems.federated_learning import masking, privacy
from simulator.systems.federated_learning.messages import Reveal, Survivors, numbers
from tests.systems.federated_learning.learning import SMALL, S, document, server, summary

MASKED = SMALL | {"clients": 6, "rounds": 2, "secure": {"enabled": True, "threshold": 0.6}, "stagger_ms": 0,
                  "network": {"delay": {"law": "constant", "delay_ms": 10}}}
"""4 of 6 must stay. Clients send keys at 10 ms, shares at 30 ms, and train from 50 ms on; all updates are sent at 0.7 s."""
NOISY = SMALL | {"clients": 20, "privacy": {"protection": "noise", "noise": 2.0}}
CHANCE = Random(1)


def draw() -> int:
    return CHANCE.randrange(masking.PRIME)


def test_any_threshold_of_shares_gives_the_secret_and_fewer_do_not():
    shares = masking.split(12345, 3, range(1, 6), draw)
    for count in (2, 3, 4):
        for holders in combinations(shares, count):
            found = sum(factor * shares[holder] for holder, factor in masking.lagrange(holders).items()) % masking.PRIME
            assert (found == 12345) == (count >= 3)


def test_masked_vectors_look_like_noise_and_their_sum_is_that_of_the_survivors():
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
    assert learnt == {me: mine.self_mask if me in plain else mine.pairwise
                      for me, mine in secrets.items()}, "one secret of each, never both"
    assert not any(reveals[holder][me] in letters[me][holder] for holder in reveals for me in keys), "the server can read no share"


@pytest.mark.parametrize("at_s", [0.005, 0.025, 0.045, 0.2], ids=["before keys", "before shares", "after shares", "in training"])
def test_masks_change_nothing_whenever_clients_drop_out(at_s):
    gone = [(at_s, "crash", "client-1"), (at_s, "crash", "client-4")]
    masked, plain = server(MASKED, actions=gone), server(MASKED | {"secure": {}}, actions=gone)
    assert [score.answers for score in masked.curve] == [0, 4, 4] and masked.directions == ()
    assert np.abs(masked.weights.content - plain.weights.content).max() < 1e-9


@pytest.mark.parametrize(("gone", "rounds"), [(2, 1), (3, 0)])
def test_the_masks_come_off_only_if_a_threshold_stays_to_the_end(gone, rounds):
    late = [(0.1, "delay_link", f"server-0->client-{number}", {"ms": 5000}) for number in range(gone)]
    found = server(MASKED | {"rounds": 1}, 1.85, late)
    assert (len(found.answered), found.round, found.repeats) == (6, rounds, 1 - rounds)


def test_a_client_that_has_lost_its_secrets_sits_the_round_out():
    found = server(MASKED, actions=[(0.015, "crash", "client-2"), (0.02, "restart", "client-2")])
    assert [score.answers for score in found.curve] == [0, 5, 6]


def test_a_client_reveals_once_whatever_it_is_told_later():
    playing = prepare(document(MASKED | {"rounds": 1}), keep=False)
    playing.live(S)
    world = playing._simulation.cluster
    assert world.sent_kinds()[Reveal.__name__] == 6
    world.nodes["client-0"].on_survivors(Survivors(1, world.nodes["server-0"].began_ns, numbers((1, 2, 3, 4), 4)), "server-0")
    assert world.sent_kinds()[Reveal.__name__] == 6


@pytest.mark.parametrize(("rounds", "noise", "sampled", "delta", "renyi", "tight"), [
    (1, 1.0, 1.0, 1e-5, 4.728507, 4.377), (20, 1.0, 1.0, 1e-5, 30.126631, 28.373), (50, 4.0, 1.0, 1e-5, 9.234959, 8.596),
    (10, 1.0, 0.5, 1e-5, 11.544492, 10.460), (100, 2.0, 0.1, 1e-5, 2.580571, 2.337), (500, 1.1, 0.01, 1e-5, 1.320867, 1.083),
    (50, 3.0, 0.25, 1e-6, 3.237096, 2.989), (20, 0.7, 0.25, 1e-3, 12.446228, 10.453)])
def test_epsilon_is_that_of_another_accountant(rounds, noise, sampled, delta, renyi, tight):
    """Google's dp-accounting 0.6.0: its RdpAccountant, and its PLDAccountant, which is all but exact."""
    assert tight < renyi - 1e-6 <= privacy.epsilon(rounds, noise, sampled, delta) <= renyi * (1.000001 if sampled == 1 else 1.02)


@pytest.mark.parametrize(("order", "noise", "sampled"), [(2, 1.0, 0.5), (5, 1.5, 0.1), (16, 4.0, 0.3)])
def test_the_divergence_of_a_round_is_its_integral(order, noise, sampled):
    x = np.linspace(-60, 60, 100_001)
    without, within = (np.exp(-((x - mean) ** 2) / (2 * noise**2)) / (noise * np.sqrt(2 * np.pi)) for mean in (0, 1))
    ratio = 1 - sampled + sampled * np.divide(within, without, out=np.zeros_like(x), where=without > 0)
    integral = np.trapezoid(without * ratio**order, x)
    assert privacy._sampled_divergence(order, noise, sampled) == pytest.approx(np.log(integral) / (order - 1))


@pytest.mark.parametrize("secure", [False, True])
def test_the_noise_is_as_large_as_it_is_counted(secure):
    config = NOISY | {"rounds": 1, "secure": {"enabled": secure}, "privacy": {"protection": "noise", "noise": 2.0, "clip": 0.1}}
    assert server(config).weights.content.std() == pytest.approx(2.0 * 0.1 / 20, rel=0.1)


@pytest.mark.parametrize("secure", [False, True])
def test_one_client_moves_the_sum_by_the_clip_and_no_more(secure):
    config = NOISY | {"rounds": 1, "secure": {"enabled": secure}, "privacy": {"protection": "noise", "clip": 0.1}}
    moved = server(config).weights.content - server(config, actions=[(0, "crash", "client-7")]).weights.content
    assert np.linalg.norm(moved) * 20 == pytest.approx(0.1)


def test_clipping_takes_the_weight_from_a_liar():
    lying = SMALL | {"attack": {"attackers": 1}}
    assert server(lying).accuracy < 0.2 < 0.7 < server(lying | {"privacy": {"protection": "clip", "clip": 0.4}}).accuracy


@pytest.mark.proof
def test_with_noise_each_client_has_a_coin_and_even_an_empty_round_counts():
    found = server(NOISY | {"fraction": 0.1, "rounds": 40})
    answers = [score.answers for score in found.curve[1:]]
    assert (min(answers), found.repeats) == (0, 0) and np.mean(answers) == pytest.approx(2, abs=0.5)
    assert found.epsilon == round(privacy.epsilon(40, 2.0, 0.1, 1e-5), 4)


@pytest.mark.parametrize("actions", [[], [(1, "crash", "server-0"), (2, "restart", "server-0"), (20, "crash", "server-0"),
                                          (21, "restart", "server-0"), (30, "train", "server-0")]], ids=["calm", "crashes"])
def test_training_stops_before_the_budget_is_passed(actions):
    found = summary(NOISY | {"rounds": 50, "privacy": NOISY["privacy"] | {"budget": 5}}, 40, actions)
    assert found["rounds"] == 4 and found["epsilon"] <= 5 < privacy.epsilon(5, 2.0, 1.0, 1e-5) and not found["breaches"]
