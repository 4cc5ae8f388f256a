"""Seeded histories of a correct transactional log in Jepsen's format, and functions that plant one anomaly in such a history."""

from random import Random

from simulator.judges.consistency.entries import history as of_entries

KEYS = ("a", "b", "c")


class Kafka:
    """Producers with transactions, aborts and timeouts, and consumers with assigned partitions. Commit markers leave gaps in the offsets.

    A send that timed out commits at once, much later or never, and its client goes on. unseen: the true number of unread records
    that are known to be committed.
    """

    def __init__(self, seed):
        self.random, self.entries, self.count = Random(seed), [], 0
        self.log, self.ends = {key: [] for key in KEYS}, dict.fromkeys(KEYS, 0)
        self.positions, self.delayed, self.transactions, self.read = {}, [], [], set()
        for consumer in (10, 11):
            self.operation(consumer, "assign", list(KEYS))
        for _ in range(40):
            self.random.choice([self.produce, self.produce, self.consume, self.deliver])()
        self.consume(10, everything=True)
        for _ in range(self.random.randrange(4)):
            self.produce()
        self.consume()
        known = [records for kind, records in self.transactions if kind == "ok" or (kind == "info" and self.read & records)]
        self.unseen = sum(len(records - self.read) for records in known)

    def operation(self, process, f, value, result=None, kind="ok"):
        self.entries += [
            {"type": "invoke", "process": process, "f": f, "value": value},
            {"type": kind, "process": process, "f": f, "value": result or value},
        ]

    def new(self):
        self.count += 1
        return self.count

    def append(self, key, record):
        self.log[key].append([self.ends[key], record])
        self.ends[key] += self.random.choice([1, 1, 2])
        return self.log[key][-1]

    def produce(self):
        steps = [["send", self.random.choice(KEYS), self.new()] for _ in range(self.random.randint(1, 3))]
        kind, result = self.random.choice(["ok", "ok", "ok", "fail", "info", "info"]), None
        fate = self.random.choice(["now", "now, offsets unknown", "later", "never", "aborted"]) if kind == "info" else kind
        if fate in ("ok", "now", "now, offsets unknown"):
            result = [["send", key, self.append(key, record)] for _f, key, record in steps]
        elif fate in ("fail", "aborted"):  # the records took offsets, but no consumer gets them
            result = [["send", key, self.append(key, record) and self.log[key].pop()] for _f, key, record in steps]
        elif fate == "later":
            self.delayed.append(steps)
        self.transactions.append((kind, {record for _f, _key, record in steps}))
        self.operation(self.random.randrange(3), self.random.choice(["send", "txn"]), steps, None if "unknown" in fate else result, kind)

    def deliver(self):
        for _f, key, record in self.delayed.pop() if self.delayed else ():
            self.append(key, record)

    def consume(self, consumer=None, everything=False):
        consumer, got = consumer or self.random.choice([10, 11]), {}
        for key in KEYS:
            first = self.positions.get((consumer, key), 0)
            got[key] = self.log[key][first : None if everything else first + self.random.randrange(4)]
            self.positions[consumer, key] = first + len(got[key])
            self.read |= {record for _offset, record in got[key]}
        self.operation(consumer, "poll", [["poll"]], [["poll", got]])

    def send(self, *placed, kind="ok", offsets=True, process=5):
        """One transaction; placed: (key, offset, record), ..."""
        result = [["send", key, [offset, record]] for key, offset, record in placed] if offsets else None
        self.operation(process, "txn", [["send", key, record] for key, _offset, record in placed], result, kind)

    def poll(self, process=10, kind="ok", **records):
        self.operation(process, "poll", [["poll"]], [["poll", records]], kind)

    def history(self):
        return of_entries(list(enumerate(self.entries)))


def planted(seed, plant):
    """A correct history, continued by `plant(kafka, a, b, x, y, z)`: a, b are the next offsets of those partitions, x to z new records."""
    kafka = Kafka(seed)
    kafka.consume(10, everything=True)
    plant(kafka, kafka.ends["a"], kafka.ends["b"], kafka.new(), kafka.new(), kafka.new())
    return kafka.history()


def overwritten(kafka, a, _b, x, y, _z):
    kafka.send(("a", a, x))
    kafka.send(("a", a, y))
    kafka.poll(a=[[a, y]])


def skipped(kafka, a, _b, x, y, z):
    kafka.send(("a", a, x), ("a", a + 1, y), ("a", a + 2, z))
    kafka.poll(a=[[a, x], [a + 2, z]])


def skipped_by_one_consumer(kafka, a, b, x, y, z):
    skipped(kafka, a, b, x, y, z)
    kafka.poll(12, a=[[a + 1, y]])


def torn(kafka, a, b, x, y, z, offsets=True):
    kafka.send(("a", a, x), ("b", b, y), kind="info", offsets=offsets)
    kafka.poll(a=[[a, x]])
    kafka.send(("b", b + 1, z), process=6)
    kafka.poll(b=[[b + 1, z]])


def torn_without_offsets(*arguments):
    torn(*arguments, offsets=False)


def torn_within_a_partition(kafka, a, _b, x, y, _z):
    kafka.send(("a", a, x), ("a", a + 1, y), kind="info", offsets=False)
    kafka.poll(a=[[a + 1, y]])


def skipped_without_offsets(kafka, a, _b, x, y, z):
    for place, record in enumerate((x, y, z)):
        kafka.send(("a", a + place, record), offsets=False)
    kafka.poll(a=[[a, x], [a + 1, z]])


def skipped_within_a_transaction_without_offsets(kafka, a, _b, x, y, _z):
    kafka.send(("a", a, x), ("a", a + 1, y), offsets=False)
    kafka.poll(a=[[a, y]])


def overtaken_by_another_producer_without_offsets(kafka, a, _b, x, y, _z):
    kafka.send(("a", a, x), offsets=False)
    kafka.send(("a", a, y), offsets=False, process=6)
    kafka.poll(a=[[a, y]])


def never_sent(kafka, a, _b, x, _y, _z):
    kafka.poll(a=[[a, x]])


def in_the_wrong_partition(kafka, a, b, x, _y, _z):
    kafka.send(("b", b, x))
    kafka.poll(a=[[a, x]])


def read_before_sent(kafka, a, _b, x, _y, _z):
    kafka.poll(a=[[a, x]])
    kafka.send(("a", a, x))


def aborted(kafka, a, _b, x, _y, _z):
    kafka.send(("a", a, x), kind="fail")
    kafka.poll(a=[[a, x]])


def read_by_its_own_transaction(kafka, a, _b, x, _y, _z):
    kafka.operation(10, "txn", [["send", "a", x], ["poll"]], [["send", "a", [a, x]], ["poll", {"a": [[a, x]]}]])


def read_each_other(kafka, a, b, x, y, _z):
    kafka.operation(12, "txn", [["send", "a", x], ["poll"]], [["send", "a", [a, x]], ["poll", {"b": [[b, y]]}]])
    kafka.operation(13, "txn", [["send", "b", y], ["poll"]], [["send", "b", [b, y]], ["poll", {"a": [[a, x]]}]])
    kafka.entries[-3:-1] = kafka.entries[-2], kafka.entries[-3]


def one_offset_acknowledged_twice(kafka, a, _b, x, y, _z):
    kafka.send(("a", a, x))
    kafka.send(("a", a, y))


def duplicated(kafka, a, _b, x, _y, _z):
    kafka.send(("a", a, x))
    kafka.poll(a=[[a, x], [a + 1, x]])


def twice_in_one_poll(kafka, a, _b, x, _y, _z):
    kafka.send(("a", a, x))
    kafka.poll(a=[[a, x], [a, x]])


def polled_backwards(kafka, a, _b, x, y, _z):
    kafka.send(("a", a, x), ("a", a + 1, y))
    kafka.poll(12, a=[[a + 1, y]])
    kafka.poll(12, a=[[a, x]])


def sends_swapped(kafka, a, _b, x, y, _z):
    kafka.send(("a", a + 1, x))
    kafka.send(("a", a, y))


def sends_swapped_in_a_transaction(kafka, a, _b, x, y, _z):
    kafka.send(("a", a + 1, x), ("a", a, y))


def consumed_by_an_indeterminate_poll(kafka, a, _b, x, y, _z):
    kafka.send(("a", a, x), ("a", a + 1, y))
    kafka.poll(kind="info", a=[[a, x]])
    kafka.poll(a=[[a + 1, y]])


def sent_again_after_an_abort(kafka, a, _b, x, y, _z):
    kafka.send(("a", a, x), kind="fail")
    kafka.send(("a", a + 1, y))
    kafka.send(("a", a + 2, x))
    kafka.poll(a=[[a + 1, y], [a + 2, x]])


def assigned_consumers_seek(kafka, a, _b, x, _y, _z):
    kafka.send(("a", a, x))
    for consumer in (10, 11):
        kafka.operation(consumer, "seek", a)
        kafka.poll(consumer, a=[[a, x]])
