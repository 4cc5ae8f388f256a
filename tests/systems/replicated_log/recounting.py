"""A naive recount of a trace. It shares no code with the system's counters, and keeps every record in a set."""

from collections import Counter, defaultdict

from simulator.scenarios.play import prepare

OUTCOMES = ("processed", "lag", "deleted_unread", "skipped", "skipped_at_start", "passed_over", "compacted_unread", "filtered")


def assert_conserved(figures, groups=1):
    """Every written record has one response, and every readable one has one outcome for each group."""
    assert figures["written"] == figures["acknowledged"] + figures["refused"] + figures["unanswered"]
    assert sum(figures.get(key, 0) for key in OUTCOMES) == groups * (figures["stored"] - figures["above_high_watermark"]), figures
    assert min(value for value in figures.values() if value is not None) >= 0, figures
    assert figures["lag_peak"] >= figures["lag"] >= figures["lag_max"]
    assert (figures["lag_gone_in"] == 0) == (figures["lag"] == 0)


def size(name):
    """The number of records in a batch with a name such as 0.17-26."""
    numbers = [int(number) for number in name.split(".")[1].split("-")]
    return numbers[-1] - numbers[0] + 1


class Recount:
    """Runs a scenario. lags: (time, lag) after every change; samples: (time, gauges, lag at that time); figures: the summary's metrics.

    committed_lags: (time, committed lag) after every change.
    """

    def __init__(self, document, seed=None):
        playing = prepare(document, seed)
        self.config = document.config
        self.nodes, self.lags, self.samples, self.operations = {}, [(0, 0)], [], {}
        self.committed_lags = [(0, 0)]
        for segment in playing.segments():
            self._read(segment)
        self.figures = {row["key"]: row["value"] for row in playing._simulation.summary()["metrics"]}
        self.breaches = playing.breaches

    def _read(self, segment):
        tables = segment.tables
        if not self.nodes:
            self.nodes = {node["id"]: node["fields"] | {"up": "up"} for node in segment.keyframe["nodes"]}
        self.nodes |= {row["node"]["id"]: row["node"]["fields"] | {"up": "up"} for row in tables["joined"]}
        self.operations |= {row["id"]: row for row in tables["operations"]}
        instants = defaultdict(list)
        for row in tables["changes"]:
            if row["field"] not in ("logs", "records"):
                instants[row["at_ns"]].append((row["node"], row["field"], row["value"]))
        for row in tables["health"]:
            instants[row["at_ns"]].append((row["node"], "up", row["state"]))
        for at_ns in sorted(instants):
            for node, field, value in instants[at_ns]:
                self.nodes[node][field] = value
            self.lags.append((at_ns, sum(len(offsets) for offsets in self.backlog().values())))
            self.committed_lags.append((at_ns, self.committed_lag()))
        acted = [row["at_ns"] for row in tables["actions"]]
        for nth, at_ns in enumerate(tables["samples"]["t_ns"]):
            if at_ns not in acted:
                lag = next(lag for when, lag in reversed(self.lags) if when <= at_ns)
                self.samples.append((at_ns, {name: column[nth] for name, column in tables["samples"].items()}, lag))

    def _of(self, role):
        return [fields for name, fields in self.nodes.items() if name.startswith(role)]

    def log(self, partition):
        """(log start offset, high watermark)."""
        brokers = self._of("broker")
        leaders = sorted((broker for broker in brokers if partition in broker["leads"]), key=lambda broker: broker["leads"][partition])
        if leaders and leaders[-1]["up"] in ("up", "paused"):
            brokers = leaders[-1:]
        broker = max(brokers, key=lambda broker: broker["high_watermarks"].get(partition, 0))
        return broker["log_starts"].get(partition, 0), broker["high_watermarks"].get(partition, 0)

    def backlog(self):
        """(group, partition) -> the offsets that the group has not yet processed and that are still available to it."""
        consumers, found = self.config["consumers"], {}
        for group in [f"group-{nth}" for nth in range(1 if consumers["protocol"] == "none" else consumers["groups"])]:
            for partition in [f"t0-{nth}" for nth in range(self.config["topics"]["partitions"])]:
                start, end = self.log(partition)
                offset, fetched = self._position(group, partition)
                found[group, partition] = [record for record in range(offset, end) if record >= start or record < fetched]
        return found

    def _position(self, group, partition):
        members = [fields for fields in self._of("consumer") if fields["group"] == group]
        owners = [fields for fields in members if fields["up"] in ("up", "paused") and fields["positions"].get(partition, -1) >= 0]
        if owners:
            owner = max(owners, key=lambda fields: fields["positions"][partition])
            return owner["positions"][partition], owner["fetch_positions"][partition]
        known = self._committed(group, partition)
        return max(known or [fields["resets"].get(partition, 0) for fields in members] or [0]), 0

    def committed_lag(self):
        """The offsets from each committed offset up to the high watermark; the backlog where nothing is committed."""
        return sum(
            len(range(max(known), self.log(place[1])[1]) if (known := self._committed(*place)) else offsets)
            for place, offsets in self.backlog().items()
        )

    def _committed(self, group, partition):
        if self.config["consumers"]["protocol"] == "none":
            stored = [fields["committed"] for fields in self._of("consumer") if fields["group"] == group]
        else:
            coordinators = [broker for broker in self._of("broker") if broker["up"] == "up" and group in broker["groups"]]
            stored = [broker["offsets"].get(group, {}) for broker in coordinators or self._of("broker")]
        return [offsets[partition] for offsets in stored if partition in offsets]

    def sent(self):
        """Record counts by the outcome of their send operation."""
        found = Counter()
        for row in self.operations.values():
            if row["f"] == "send":
                found[row["outcome"]] += size(row["value"])
        return found

    def polled(self):
        """(group, partition, offset) -> how often it was processed, for batches that were processed to their end."""
        return Counter(
            (row["value"] or "group-0", row["key"], first + nth)
            for row in self.operations.values()
            if row["f"] == "poll" and row["outcome"] == "ok"
            for first, name in row["result"]
            for nth in range(size(name))
        )
