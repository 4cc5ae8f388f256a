"""The stores under test, and the checker's verdict for each isolation level."""

from simulator.judges.transactions.anomaly import VIOLATED_LEVELS
from tests.judges.transactions import stores

YES = {True: "yes", False: "no"}
STORES = [store for store in vars(stores).values() if isinstance(store, type) and issubclass(store, stores.Store)]


def levels(judged):
    """{model: verdict}. Asserts that each reported anomaly violates the levels listed for it."""
    found = {verdict.model: verdict.verdict for verdict in judged.verdicts}
    assert all(found[model] == "no" for anomaly in judged.anomalies for model in VIOLATED_LEVELS[anomaly.name])
    return found
