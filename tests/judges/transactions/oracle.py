"""Brute-force oracle for the isolation levels: applies their definitions to every order. Only for a handful of transactions."""

from itertools import combinations, pairwise, permutations, product

from simulator.judges.transactions.transaction import READ

DIRTY = object()


def levels(transactions):
    """{level: whether it holds} for Transactions; None if that depends on whether a transaction must see its own writes."""
    sure = [transaction for transaction in transactions if transaction.outcome == "ok"]
    open_ = [transaction for transaction in transactions if transaction.outcome == "info" and transaction.steps]
    choices = [[*sure, *some] for size in range(len(open_) + 1) for some in combinations(open_, size)]
    found = {
        "strict-serializable": any(_serial(choice, {}, [], True) for choice in choices),
        "serializable": any(_serial(choice, {}, [], False) for choice in choices),
        "snapshot-isolation": any(_snapshots(choice) for choice in choices),
        "repeatable-read": any(_versions(choice, True) for choice in choices),
        "read-committed": any(_versions(choice, False) for choice in choices),
    }
    blind = any(_blind(txn) for txn in sure)
    return {level: None if blind and level in ("repeatable-read", "read-committed") else holds for level, holds in found.items()}


def ordered_levels(transactions):
    """Like `levels`, for those with session or real-time order. A client's name must change after an indeterminate transaction."""
    sure = [transaction for transaction in transactions if transaction.outcome == "ok"]
    open_ = [transaction for transaction in transactions if transaction.outcome == "info"]
    choices = [[*sure, *some] for size in range(len(open_) + 1) for some in combinations(open_, size)]

    def in_time(earlier, later):
        return earlier.outcome == "ok" and earlier.ends < later.begins

    def in_session(earlier, later):
        return earlier.client == later.client and in_time(earlier, later)

    return {
        "strong-session-serializable": any(_snapshots(choice, in_session, serial=True) for choice in choices),
        "strong-snapshot-isolation": any(_snapshots(choice, in_time) for choice in choices),
        "strong-session-snapshot-isolation": any(_snapshots(choice, in_session) for choice in choices),
    }


def _play(txn, state):
    """The state after a transaction, or None if its reads are impossible in this state."""
    state = dict(state)
    for f, key, value in txn.steps:
        if f == READ:
            there = state.get(key, ())
            if there != (() if value is None else tuple(value) if isinstance(value, list) else value):
                return None
        else:
            state[key] = (*state.get(key, ()), value) if f == "append" else value
    return state


def _serial(rest, state, done, timed):
    if not rest:
        return True
    for txn in rest:
        if timed and any(other.ends is not None and other.ends < txn.begins for other in rest if other is not txn):
            continue
        after = _play(txn, state)
        if after is not None and _serial([other for other in rest if other is not txn], after, [*done, txn], timed):
            return True
    return False


def _snapshots(choice, precedes=lambda _earlier, _later: False, serial=False):
    """Try every order of start and commit points."""
    writes = {txn.id: {key for f, key, _value in txn.steps if f != READ} for txn in choice}

    def go(waiting, running, state):
        if not waiting and not running:
            return True
        for txn in running:
            left = [other for other in running if other is not txn]
            after = dict(state)
            for f, key, value in txn.steps:
                if f != READ:
                    after[key] = (*after.get(key, ()), value) if f == "append" else value
            if go(waiting, left, after):
                return True
        for txn in waiting:
            if (serial and running) or any(precedes(other, txn) for other in (*waiting, *running)):
                continue
            if any(writes[txn.id] & writes[other.id] for other in running) or _play(txn, state) is None:
                continue
            if go([other for other in waiting if other is not txn], [*running, txn], state):
                return True
        return False

    return go(choice, [], {})


def _blind(txn):
    """Whether a transaction fails to read its own writes."""
    own = {}
    for f, key, value in txn.steps:
        if f == "append":
            own.setdefault(key, []).append(value)
        elif f != READ:
            own[key] = value
        elif key in own:
            mine = own[key]
            if (value or [])[-len(mine) :] != mine if isinstance(mine, list) else value != mine:
                return True
    return False


def _versions(choice, repeatable):
    """Whether some version order of each key allows the reads and has no dependency cycle."""
    writers = {}
    for txn in choice:
        for f, key, value in txn.steps:
            if f != READ:
                writers.setdefault(key, {}).setdefault(txn.id, []).append(value)
    orders = [[(key, order) for order in permutations(of_key)] for key, of_key in writers.items()]
    return any(_allowed(choice, writers, dict(order), repeatable) for order in product(*orders))


def _allowed(choice, writers, orders, repeatable):
    edges = {(source, target) for order in orders.values() for source, target in pairwise(order)}
    for txn in choice:
        own = set()
        for f, key, value in txn.steps:
            if f != READ:
                own.add(key)
                continue
            order = orders.get(key, ())
            place = _version(txn, key, value, writers.get(key, {}), order, key in own)
            if place is None:
                return False
            if place is DIRTY:
                continue
            edges |= {(order[place - 1], txn.id)} if place else set()
            later = [writer for writer in order[place:] if writer != txn.id][:1]
            edges |= {(txn.id, writer) for writer in later if repeatable}
    return _acyclic({(source, target) for source, target in edges if source != target})


def _version(txn, key, value, writers, order, own):
    """The number of other transactions' versions visible to a read; None if the version order forbids it, DIRTY if it saw only its own
    writes.
    """
    if value is None or value == []:
        return 0 if not own else DIRTY
    if not isinstance(value, list):
        if own:
            return DIRTY
        return next((place + 1 for place, writer in enumerate(order) if writers[writer][-1] == value and writer != txn.id), None)
    whole, place = [], 0
    for turn, writer in enumerate(order):
        if writer == txn.id:
            whole += writers[writer][: len([step for step in _before(txn, key, value) if step.f == "append" and step.key == key])]
            return place if whole == value else None
        if len(whole) == len(value):
            return place if whole == value else None
        whole += writers[writer]
        place = turn + 1
    return place if whole == value else None


def _before(txn, key, value):
    return txn.steps[: next(number for number, step in enumerate(txn.steps) if step.f == READ and step.key == key and step.value is value)]


def _acyclic(edges):
    while edges:
        targets = {target for _source, target in edges}
        free = {source for source, _target in edges} - targets
        if not free:
            return False
        edges = {(source, target) for source, target in edges if source not in free}
    return True
