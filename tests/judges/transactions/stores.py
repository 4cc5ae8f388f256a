"""A small transactional store, variants with one planted bug each, and their client histories.

Each transaction reads from a snapshot and buffers its writes. It commits only if nothing it read or wrote has changed since. This gives
strict serializability; each variant omits one rule.
"""

from random import Random

from simulator.judges.consistency.entries import history as of_entries
from simulator.judges.consistency.history import History


class Store:
    """Strictly serializable. versions: (commit number, value) pairs per key, newest last."""

    def __init__(self, chance, lists):
        self.chance, self.lists = chance, lists
        self.versions, self.commits = {}, 0

    def begin(self, process):
        return {"process": process, "at": self.commits, "reads": {}, "writes": {}, "own": {}}

    def latest(self, key, at=None):
        versions = reversed(self.versions.get(key, []))
        return next((value for number, value in versions if at is None or number <= at), [] if self.lists else None)

    def seen(self, txn, key):
        """Other transactions' writes, as visible to this one."""
        return self.latest(key, txn["at"])

    def own(self, txn, key, there):
        written = txn["own"].get(key)
        return there if written is None else there + written if self.lists else written[-1]

    def read(self, txn, key):
        txn["reads"][key] = True
        return self.own(txn, key, self.seen(txn, key))

    def write(self, txn, key, value):
        txn["own"].setdefault(key, []).append(value)

    def checked(self, txn):
        """The keys that must be unchanged since the transaction began."""
        return {**txn["reads"], **txn["own"]}

    def commit(self, txn):
        if any(self.versions.get(key, [(0, None)])[-1][0] > txn["at"] for key in self.checked(txn)):
            return False
        self.commits += 1
        for key, values in txn["own"].items():
            self.versions.setdefault(key, []).append((self.commits, self.latest(key) + values if self.lists else values[-1]))
        return True

    def abort(self, txn):
        """The client aborts the transaction."""


class Snapshots(Store):
    """Snapshot isolation: the read set is not validated, which allows write skew."""

    def checked(self, txn):
        return txn["own"]


class NoFirstCommitter(Store):
    """Snapshots without first-committer-wins, which allows lost updates."""

    def checked(self, txn):
        return {}


class ReadCommitted(Store):
    """Reads see the latest committed value. Writes take locks, and the second writer aborts."""

    def __init__(self, chance, lists):
        super().__init__(chance, lists)
        self.locks = {}

    def seen(self, txn, key):
        return self.latest(key)

    def write(self, txn, key, value):
        super().write(txn, key, value)
        txn["late"] = txn.get("late") or self.locks.setdefault(key, txn) is not txn

    def commit(self, txn):
        done = not txn.get("late") and super().commit(txn)
        self.abort(txn)
        return done

    def abort(self, txn):
        self.locks = {key: holder for key, holder in self.locks.items() if holder is not txn}

    def checked(self, txn):
        return {}


class Sites(Store):
    """Per-site snapshots in which the other site's commits arrive late, which allows long forks."""

    def __init__(self, chance, lists):
        super().__init__(chance, lists)
        self.log = []

    def begin(self, process):
        here = [commit for commit in self.log if commit["site"] == process % 2 or commit["shown"]]
        for commit in self.log:
            commit["shown"] = commit["shown"] or self.chance.random() < 0.1
        return super().begin(process) | {"there": here}

    def seen(self, txn, key):
        values = [value for commit in txn["there"] for value in commit["own"].get(key, [])]
        return values if self.lists else values[-1] if values else None

    def commit(self, txn):
        known = {commit["number"] for commit in txn["there"]}
        if any(commit["number"] not in known and set(commit["own"]) & set(txn["own"]) for commit in self.log):
            return False
        self.log.append({"number": len(self.log), "site": txn["process"] % 2, "shown": False, "own": txn["own"]})
        return True


class Stale(Store):
    """Read-only transactions get a stale snapshot: correct except for real-time order."""

    def begin(self, process):
        txn = super().begin(process)
        return txn | {"at": max(0, txn["at"] - self.chance.randrange(3))}

    def checked(self, txn):
        return super().checked(txn) if txn["own"] else {}


class Forgetful(Store):
    """A transaction does not see its own writes."""

    def own(self, txn, key, there):
        return there


class Twice(Store):
    """Sometimes applies a commit twice, as after a retry."""

    def commit(self, txn):
        done = super().commit(txn)
        if done and self.lists and self.chance.random() < 0.2:
            for key, values in txn["own"].items():
                number, there = self.versions[key][-1]
                self.versions[key][-1] = (number, there + values)
        return done


class Torn(Store):
    """The writes of a transaction appear one by one while it commits."""

    def begin(self, process):
        return super().begin(process) | {"torn": self.chance.random() < 0.5}

    def seen(self, txn, key):
        there = self.latest(key, txn["at"])
        return there[:-1] if self.lists and txn["torn"] else there


class Dirty(Store):
    """Writes are applied in place and visible at once; an abort does not roll them back in time."""

    def __init__(self, chance, lists):
        super().__init__(chance, lists)
        self.there = {}

    def seen(self, txn, key):
        return self.there.get(key, [] if self.lists else None)

    def own(self, txn, key, there):
        return there

    def write(self, txn, key, value):
        self.there[key] = [*self.there.get(key, []), value] if self.lists else value

    def commit(self, txn):
        return True


class Inventive(Store):
    """A read sometimes returns a value that was never written."""

    def seen(self, txn, key):
        there = super().seen(txn, key)
        return there if self.chance.random() < 0.9 else [*there, 10**6] if self.lists else 10**6


class Hasty(Store):
    """A transaction sees its own future writes."""

    def read(self, txn, key):
        later = [value for f, name, value in txn["steps"] if name == key and f != "r"]
        there = super().read(txn, key)
        return there if key in txn["own"] or not later else [*there, *later] if self.lists else later[-1]


class Wild(Store):
    """A read sees any version of the key, old or new, and everything commits."""

    def seen(self, txn, key):
        return self.latest(key, self.chance.randint(0, self.commits))

    def checked(self, txn):
        return {}


class Reordered(Store):
    """Two replicas of a list append in different orders."""

    def seen(self, txn, key):
        there = super().seen(txn, key)
        return there[:-2] + there[:-3:-1] if self.lists and txn["process"] % 2 and len(there) > 1 else there


def entries(seed, store=Store, lists=True, transactions=8, processes=3, keys=3, longest=4, lost=0.1, most=10**9, values=10**9):
    """The client history of a store, as Jepsen entries.

    lost: the fraction of indeterminate transactions. most: a key is replaced by a new one after this many writes. values: the number of
    distinct values written to a key.
    """
    chance = Random(seed)
    there, written = store(chance, lists), {}
    running, found, begun, names = {}, [], 0, list(range(processes))
    pool = [*"xyzuvw"[:keys], *range(6, keys)]
    while begun < transactions or running:
        slot = chance.randrange(processes)
        if slot not in running:
            if begun == transactions:
                continue
            begun += 1
            steps = []
            for _ in range(chance.randint(1, longest)):
                place = chance.randrange(keys)
                if written.get(pool[place], 0) >= most:
                    pool[place] = len(written) + keys
                key = pool[place]
                written[key] = written.get(key, 0) + 1
                steps.append(["r", key, None] if chance.random() < 0.5 else ["append" if lists else "w", key, written[key] % values])
            running[slot] = (there.begin(slot) | {"steps": steps}, steps, [])
            found.append({"type": "invoke", "process": names[slot], "f": "txn", "value": steps})
            continue
        txn, steps, done = running[slot]
        if len(done) < len(steps):
            f, key, value = steps[len(done)]
            if f == "r":
                value = there.read(txn, key)
            else:
                there.write(txn, key, value)
            done.append([f, key, value])
            continue
        del running[slot]
        if chance.random() < 0.1:
            there.abort(txn)
            kind = "fail"
        else:
            kind = "ok" if there.commit(txn) else "fail"
        if chance.random() < lost:
            kind = "info"
        found.append({"type": kind, "process": names[slot], "f": "txn", "value": done if kind == "ok" else steps})
        names[slot] += processes * (kind == "info")
    return found


def history(*args, **named) -> History:
    """`entries` as a History."""
    return of_entries(list(enumerate(entries(*args, **named))))
