"""The mean number of requests in a component, as a queueing system. A span's self time includes queueing for a core."""

MAX_CORES = 1000


def busy_cores(cores: int, concurrency: float, scv: float) -> float:
    """The mean number of busy cores at this concurrency."""
    low, high = 0.0, min(concurrency, cores * (1 - 1e-9))
    for _halving in range(50):
        middle = (low + high) / 2
        low, high = (middle, high) if middle + queue_length(cores, middle, scv) < concurrency else (low, middle)
    return high


def queue_length(cores: int, busy: float, scv: float) -> float:
    """The mean queue length: Erlang C, with the Allen-Cunneen correction for non-exponential service times."""
    blocked = 1.0
    for number in range(1, cores + 1):
        blocked = busy * blocked / (number + busy * blocked)
    load = busy / cores
    waits = blocked / (1 - load * (1 - blocked))
    return waits * load / (1 - load) * (1 + scv) / 2
