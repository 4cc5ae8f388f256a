"""Models of a cluster for each workload: correct, or with the planted bug named by `bug`."""

from collections import defaultdict
from itertools import count

BUGS = [
    ("echo", "lower case", 'but replied with "please echo'),
    ("echo", "error", "replied with error 13"),
    ("unique-ids", "unreplicated", 'both generated the ID {"n": [1]}'),
    ("broadcast", "drops", "but the last read on n"),
    ("broadcast", "strings", 'returned "0", which no client had added'),
    ("broadcast", "first node lags", "the last read on n0 misses it. Missing elements: 1."),
    ("g-set", "unreplicated", "misses it"),
    ("g-counter", "miscounts", "but the acknowledged adds sum to"),
    ("pn-counter", "unreplicated", "but the acknowledged adds sum to"),
    ("lin-kv", "unreplicated", "Stale read: n0 returned 4"),
    ("lin-kv", "blind cas", " cas ["),
    ("kafka", "unreplicated", "saw record"),
    ("kafka", "negative", "consumers start at offset 0"),
    ("kafka", "descending", "but appears after it"),
    ("kafka", "duplicates", "and again at"),
    ("kafka", "rejects but stores", "was rejected, but"),
    ("kafka", "skips", "skipped offset"),
    ("kafka", "repeats", "and then"),
    ("txn-list-append", "unreplicated", "incompatible-order"),
    ("txn-list-append", "aborts but applies", "G1a"),
    ("txn-rw-register", "asynchronous", "lost-update"),
]


class Model:
    def __init__(self, bug=None):
        self.bug = bug
        self.ticks = count(1)
        self.stores = defaultdict(dict)

    def __call__(self, node, body):
        return getattr(self, body["type"])(node, body) or {}

    def store(self, node):
        return self.stores[node if self.bug == "unreplicated" else "shared"]

    def strikes(self, bug, every=10):
        return self.bug == bug and next(self.ticks) % every == 0


class Echo(Model):
    def echo(self, node, body):
        return {"code": 13} if self.strikes("error") else {"echo": body["echo"].lower() if self.strikes("lower case") else body["echo"]}


class Ids(Model):
    def generate(self, node, body):
        store = self.store(node)
        store["next"] = store.get("next", 0) + 1
        return {"id": {"n": [store["next"]]}}


class Set(Model):
    def add(self, node, body):
        if not self.strikes("drops"):
            self.store(node)[body.get("element", body.get("message"))] = True

    broadcast = add

    def read(self, node, body):
        elements = list(self.store(node))[::-1]
        if self.bug == "strings":
            elements = list(map(str, elements))
        if self.bug == "first node lags" and node == "n0":
            elements = elements[1:]
        return dict.fromkeys(("value", "messages"), elements or None)


class Counter(Model):
    def add(self, node, body):
        self.store(node)["sum"] = self.store(node).get("sum", 0) + body["delta"] + self.strikes("miscounts")

    def read(self, node, body):
        return {"value": self.store(node).get("sum", 0)}


class Registers(Model):
    def read(self, node, body):
        store = self.store(node)
        return {"value": store[body["key"]]} if body["key"] in store else {"code": 20}

    def write(self, node, body):
        self.store(node)[body["key"]] = body["value"]

    def cas(self, node, body):
        current = self.read(node, body)
        if current.get("value") != body["from"] and not self.strikes("blind cas"):
            return {"code": current.get("code", 22)}
        return self.write(node, body | {"value": body["to"]})


class Log(Model):
    """Offsets have gaps, and a poll returns at most three records of a key."""

    def send(self, node, body):
        log = self.store(node).setdefault(body["key"], [])
        offset = {"negative": len(log) - 1000, "descending": 1000 - len(log)}.get(self.bug, 10**12 + 3 * len(log))
        log.append([offset, body["msg"]])
        if self.strikes("duplicates"):
            log.append([offset + 3, body["msg"]])
        return {"code": 11} if self.strikes("rejects but stores") else {"offset": offset}

    def poll(self, node, body):
        found = {}
        for key, offset in body["offsets"].items():
            log = sorted(self.store(node).get(key, []))
            log = {"hides the last": log[:-1], "skips": log[::2]}.get(self.bug, log)
            found[key] = [pair for pair in log if pair[0] >= offset - (self.bug == "repeats")][:3] or None
        return {"msgs": found}

    def commit_offsets(self, node, body):
        if self.strikes("commit conflicts", 3):
            return {"code": 22}
        return self.stores["committed"].update(body["offsets"])

    def list_committed_offsets(self, node, body):
        return {"offsets": {key: self.stores["committed"][key] for key in body["keys"] if key in self.stores["committed"]}}


class Database(Model):
    """With the bug "asynchronous", each node applies transactions locally, and the last write wins when they are exchanged."""

    def txn(self, node, body):
        tick = next(self.ticks)
        store = self.stores[node] if self.bug == "asynchronous" else self.store(node)
        completed = []
        for f, key, value in body["txn"]:
            current = store.get(key, (0, 0 if self.bug == "zero" else None))[1]
            completed.append([f, key, current if f == "r" else value])
            if f != "r":
                store[key] = (tick, value if f == "w" else [*(current or []), *[value] * (1 + (self.bug == "appends twice"))])
        if self.bug == "asynchronous" and tick % 7 == 0:
            for other in self.stores.values():
                other.update({key: store[key] for key in list(store)[-40:] if key not in other or other[key][0] < store[key][0]})
        return {"code": 30} if self.bug == "aborts but applies" and tick % 10 == 0 else {"txn": completed}


MODELS = {
    "echo": Echo,
    "unique-ids": Ids,
    "broadcast": Set,
    "g-set": Set,
    "g-counter": Counter,
    "pn-counter": Counter,
    "lin-kv": Registers,
    "kafka": Log,
    "txn-list-append": Database,
    "txn-rw-register": Database,
}
