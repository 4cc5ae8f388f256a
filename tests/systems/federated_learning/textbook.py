"""Textbook softmax regression in plain numpy with BLAS: the reference implementation for the system's arithmetic."""

from importlib.resources import files

import numpy as np

TABLE = np.loadtxt(str(files("simulator.systems.federated_learning") / "digits.csv.gz"), delimiter=",")
X, Y = np.hstack([TABLE[:, :64] / 16, np.ones((len(TABLE), 1))]), TABLE[:, 64].astype(int)


def training(seed: int) -> np.ndarray:
    return np.random.default_rng(seed).permutation(1797)[:1347]


def held_out(seed: int) -> np.ndarray:
    return np.random.default_rng(seed).permutation(1797)[1347:]


def probabilities(weights: np.ndarray, rows) -> np.ndarray:
    scores = X[rows] @ weights.reshape(65, 10)
    odds = np.exp(scores - scores.max(axis=1, keepdims=True))
    return odds / odds.sum(axis=1, keepdims=True)


def gradient(weights: np.ndarray, rows) -> np.ndarray:
    return (X[rows].T @ (probabilities(weights, rows) - np.eye(10)[Y[rows]])).ravel() / len(rows)


def descended(rows, steps: int, rate: float) -> np.ndarray:
    """The weights after gradient descent from 0 on all of `rows`."""
    weights = np.zeros(650)
    for _ in range(steps):
        weights = weights - rate * gradient(weights, rows)
    return weights
