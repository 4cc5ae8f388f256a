"""Seeded client histories of a partitioned log: a correct log, and variants with planted bugs."""

import random

from simulator.judges.consistency.history import of_rows


class Log:
    """Two producers, and two consumers in one group that occasionally rebalances."""

    def __init__(self, seed):
        self.chance, self.rows, self.now = random.Random(seed), [], 0
        self.records = {"a": [], "b": []}
        self.places = {"a": 0, "b": 0}

    def told(self, client, f, key, value, result, outcome="ok"):
        """Record an operation. Operations are sequential and take 1 ns each."""
        self.now += 2
        self.rows.append(
            {
                "id": len(self.rows),
                "client": client,
                "f": f,
                "key": key,
                "value": value,
                "result": result,
                "invoked_ns": self.now - 1,
                "completed_ns": self.now,
                "outcome": outcome,
            }
        )

    def append(self, key, record):
        """Return the record's offset."""
        self.records[key].append(record)
        return len(self.records[key]) - 1

    def send(self, client, key):
        record = f"{key}{len(self.rows)}"
        if self.chance.random() < 0.1:
            self.refuse(client, key, record)
        else:
            self.told(client, "send", key, record, self.append(key, record))

    def refuse(self, client, key, record):
        self.told(client, "send", key, record, None, "fail")

    def poll(self, client, key):
        first = self.places[key]
        until = min(len(self.records[key]), first + self.chance.randint(1, 3))
        self.told(client, "poll", key, "group", [[offset, self.records[key][offset]] for offset in range(first, until)])
        self.places[key] = until

    def hand_over(self):
        self.told("consumer-1", "seek", "a", self.places["a"], None)

    def history(self, count=80):
        for _ in range(count):
            key = self.chance.choice("ab")
            if self.chance.random() < 0.5:
                self.send(self.chance.choice(["producer-1", "producer-2"]), key)
            else:
                self.poll({"a": "consumer-1", "b": "consumer-2"}[key], key)
        for key in "ab":
            while self.places[key] < len(self.records[key]):
                self.poll({"a": "consumer-1", "b": "consumer-2"}[key], key)
        return of_rows(self.rows)


class Loses(Log):
    """Acknowledges a record without storing it, so the next record gets the same offset."""

    def append(self, key, record):
        if self.chance.random() < 0.1:
            return len(self.records[key])
        return super().append(key, record)


class Repeats(Log):
    """Appends a retried record twice."""

    def append(self, key, record):
        place = super().append(key, record)
        if self.chance.random() < 0.2:
            self.records[key].append(record)
        return place


class ReadsAgain(Log):
    """Reassigns a partition to a consumer that starts before the last record read."""

    def hand_over(self):
        self.places["a"] = max(0, self.places["a"] - 2)
        super().hand_over()

    def poll(self, client, key):
        if key == "a" and self.chance.random() < 0.2:
            self.hand_over()
        super().poll(client, key)


class LeavesOut(Log):
    """A consumer skips unread records."""

    def poll(self, client, key):
        if self.chance.random() < 0.2 and self.places[key] < len(self.records[key]) - 1:
            self.places[key] += 1
        super().poll(client, key)


class Overtakes(Log):
    """Inserts a record before an acknowledged one."""

    def append(self, key, record):
        place = super().append(key, record)
        if place > self.places[key] and self.chance.random() < 0.3:
            records = self.records[key]
            records[place - 1], records[place] = records[place], records[place - 1]
            return place - 1
        return place


class KeepsRefused(Log):
    """Rejects a record but stores it."""

    def refuse(self, client, key, record):
        self.append(key, record)
        super().refuse(client, key, record)
