"""Seeded history generators for correct objects and variants with planted bugs, and a brute-force oracle that tries every order."""

import random
from itertools import chain, combinations

from simulator.judges.consistency.history import History, Operation


class Lock:
    """An acquire blocks until the lock is free."""

    kind = "lock"

    def __init__(self, chance):
        self.chance, self.held = chance, False

    def asked(self, _number):
        return self.chance.choice([("acquire", None), ("release", None)])

    def may(self, f):
        return self.held == (f == "release")

    def done(self, f, value):
        self.held = f == "acquire"


class LockHeldTwice(Lock):
    """Sometimes grants the lock to a second holder."""

    def may(self, f):
        return super().may(f) or (f == "acquire" and self.chance.random() < 0.3)


class Set:
    kind = "set"

    def __init__(self, chance):
        self.chance, self.elements = chance, []

    def asked(self, number):
        return ("read", None) if self.chance.random() < 0.5 else ("add", number if self.chance.random() < 0.8 else self.chance.randrange(3))

    def may(self, f):
        return True

    def done(self, f, value):
        if f == "read":
            return self.chance.sample(self.elements, len(self.elements))
        if value not in self.elements:
            self.elements.append(value)


class SetThatLoses(Set):
    """Loses an acknowledged element."""

    def done(self, f, value):
        if f == "read" and self.elements and self.chance.random() < 0.3:
            self.elements.pop(self.chance.randrange(len(self.elements)))
        return super().done(f, value)


class Counter:
    kind = "counter"

    def __init__(self, chance):
        self.chance, self.value = chance, 0

    def asked(self, _number):
        return ("read", None) if self.chance.random() < 0.4 else ("add", self.chance.choice([1, 1, 1, 2, 5, -1]))

    def may(self, f):
        return True

    def done(self, f, value):
        if f == "read":
            return self.value
        self.value += value


class CounterThatLoses(Counter):
    """Lost update: one of two concurrent adds has no effect."""

    def done(self, f, value):
        return super().done(f, 0 if f == "add" and self.chance.random() < 0.3 else value)


class Text:
    kind = "text"

    def __init__(self, chance):
        self.chance, self.value = chance, ""

    def asked(self, number):
        piece = self.chance.choice(["a", "b", f"{number}."])
        return self.chance.choice([("read", None), ("append", piece), ("append", piece), ("write", piece)])

    def may(self, f):
        return True

    def done(self, f, value):
        if f == "read":
            return self.value
        self.value = value if f == "write" else self.value + value


class TextThatForgets(Text):
    """Some appends are acknowledged and lost."""

    def done(self, f, value):
        return super().done(f, "" if f == "append" and self.chance.random() < 0.4 else value)


class Queue:
    kind = "queue"
    repeats = 0.0
    empties = False

    def __init__(self, chance):
        self.chance, self.content = chance, []

    def asked(self, number):
        value = self.chance.randrange(2) if self.chance.random() < self.repeats else number
        return ("enqueue", value) if self.chance.random() < 0.5 else ("dequeue", None)

    def may(self, f):
        return f == "enqueue" or self.empties or bool(self.content)

    def done(self, f, value):
        if f == "enqueue":
            self.content.append(value)
        else:
            return self.content.pop(self.place()) if self.content else None

    def place(self):
        return 0


class QueueThatRepeats(Queue):
    """Sometimes returns an element without removing it."""

    def done(self, f, value):
        if f == "dequeue" and self.content and self.chance.random() < 0.4:
            return self.content[0]
        return super().done(f, value)


class OvertakingQueue(Queue):
    """Dequeues a random element: not FIFO, but a correct unordered queue."""

    def place(self):
        return self.chance.randrange(len(self.content))


class SeenEmpty(Queue):
    empties = True


class OvertakingSeenEmpty(OvertakingQueue):
    empties = True


class RepeatingValues(Queue):
    repeats, empties = 0.6, True


class OvertakingValues(OvertakingQueue):
    repeats, empties = 0.6, True


def history(seed, kind, count=7, clients=3, lost=0.15):
    """`count` operations by `clients`. Each takes effect atomically between invocation and completion; some outcomes are indeterminate."""
    chance = random.Random(seed)
    thing, made, running, place = kind(chance), [], [], 0
    idle = [f"c{n}" for n in range(clients)]
    while (len(made) < count and idle) or running:
        ready = [candidate for candidate in running if candidate["done"] or thing.may(candidate["f"])]
        if len(made) < count and idle and (not ready or chance.random() < 0.45):
            f, value = thing.asked(len(made))
            made.append(
                {
                    "id": len(made),
                    "client": idle.pop(0),
                    "f": f,
                    "value": value,
                    "result": None,
                    "begins": place,
                    "ends": None,
                    "done": False,
                }
            )
            running.append(made[-1])
            place += 1
        elif not ready:
            break
        else:
            current = chance.choice(ready)
            if not current["done"]:
                current["result"], current["done"] = thing.done(current["f"], current["value"]), True
                if chance.random() < lost:
                    running.remove(current)
                    idle.append(current["client"] + "+")
            else:
                running.remove(current)
                idle.append(current["client"])
                current["ends"], place = place, place + 1
    return History(tuple(map(operation, made)), kind=thing.kind)


def operation(entry):
    begins, ends = entry["begins"], entry["ends"]
    outcome, result = ("info", None) if ends is None else ("ok", entry["result"])
    return Operation(entry["id"], entry["client"], entry["f"], None, entry["value"], result, begins, ends, outcome, begins, ends)


# Sequential specifications


def after(kind, state, operation):
    """The possible states after an operation: none if its result is illegal, possibly several after an indeterminate dequeue."""
    known = operation.outcome == "ok"
    if kind == "lock":
        return [operation.f == "acquire"] if state == (operation.f == "release") else []
    if operation.f == "read":
        same = sorted(state) == sorted(operation.result) if kind == "set" else state == operation.result
        return [state] if same else []
    if kind == "set":
        return [tuple({*state, operation.value})]
    if kind in ("counter", "text"):
        return [operation.value if operation.f == "write" else state + operation.value]
    if operation.f == "enqueue":
        return [(*state, operation.value)]
    places = range(len(state)) if kind == "unordered-queue" else range(min(1, len(state)))
    if known and operation.result is None:
        return [] if state else [state]
    return [(*state[:place], *state[place + 1 :]) for place in places if not known or state[place] == operation.result]


FIRST = {"lock": False, "set": (), "counter": 0, "text": "", "queue": (), "unordered-queue": ()}


def explained(history, operations=None, may=()):
    """Linearizability (Herlihy and Wing): some order of the completed operations and a subset of the indeterminate ones is legal and
    respects real time.
    """
    told = [operation for operation in (history.operations if operations is None else operations) if operation.outcome != "fail"]
    sure = [operation for operation in told if operation.outcome == "ok"]
    perhaps = [operation for operation in (*told, *may) if operation not in sure and operation.f != "read"]
    some = chain.from_iterable(combinations(perhaps, count) for count in range(len(perhaps) + 1))
    return any(_fits(history.kind, FIRST[history.kind], (*sure, *chosen)) for chosen in some)


def _fits(kind, state, operations):
    if not operations:
        return True
    for operation in operations:
        if not any(other.ends is not None and other.ends < operation.begins for other in operations):
            rest = tuple(other for other in operations if other is not operation)
            if any(_fits(kind, new, rest) for new in after(kind, state, operation)):
                return True
    return False
