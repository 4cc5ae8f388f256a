"""Seeded random diagrams within what `simpy_model.py` covers.

An *exact* diagram has no randomness left when it runs: constant times, even arrivals, shares of 0 or 1 and no back-off. Its times are
arbitrary numbers of nanoseconds, so that no two events tie, and two implementations have to agree on every count.

A third of the seeds are *flaky*, with many errors and a retry on every link, and a third are *hurried*, with short deadlines.
"""

import random

from simulator.systems.architecture.options.links import POOLING_KINDS

RATE_PER_S = 100


class Generator:
    """Draws components from the clients downwards; each is sized for the rate of calls that it will get, roughly."""

    def __init__(self, seed, exact):
        self.rng, self.exact, self.parts, self.links, self.leaves = random.Random(seed), exact, [], {}, []
        self.flaky, self.hurried = seed % 3 == 1, seed % 3 == 2

    def maybe(self, share, value, otherwise=None):
        return value if self.rng.random() < share else otherwise

    def between(self, low, high):
        return round(self.rng.uniform(low, high), 6)

    def share(self, low, high):
        return self.maybe((low + high) / 2, 1.0, 0.0) if self.exact else self.between(low, high)

    def time(self, low_ms, high_ms):
        law = "deterministic" if self.exact else self.rng.choice(["exponential", "exponential", "deterministic", "erlang"])
        return {"law": law, "mean_ms": self.between(low_ms, high_ms)}

    def work(self, rate, cores):
        """A service time for 20 to 70 % utilisation, or up to 110 % in an exact diagram, where nothing else makes calls queue."""
        full_ms = min(1000 * cores / rate, 40)
        return self.time(0.2 * full_ms, (1.1 if self.exact else 0.7) * full_ms)

    def link(self, source, target, depth):
        delays = [{"law": "constant", "delay_ms": self.between(0.1, 3)}]
        if not self.exact:
            delays += [{"law": "none"}, {"law": "uniform", "minimum_ms": 1, "maximum_ms": 4}, {"law": "exponential", "mean_ms": 2}]
        self.links[source, target] = {
            "source": source,
            "target": target,
            "delay": self.rng.choice(delays),
            "tries": self.rng.choice([1, 2, 2, 3]),
            "timeout_ms": self.maybe(0.5, self.between(30, 90) * (depth + 1)),
            "backoff_ms": 0 if self.exact else self.between(5, 40),
            "backoff_most_ms": self.between(20, 100),
            "multiplier": self.between(1, 3),
            "grpc_jitter": self.maybe(0.5, True, False),
            "budget": self.maybe(0.3, self.rng.randint(3, 12), 0),
            "ratio": self.rng.choice([0.1, 0.25, 0.5]),
        }
        if self.flaky:
            self.links[source, target] |= {"tries": 2, "budget": 0}

    def callee(self, source, rate, depth, kinds=None):
        """A new component that `source` calls, or sometimes a leaf that others call already."""
        if not kinds and self.leaves and self.rng.random() < 0.2:
            name = self.rng.choice(self.leaves)
        else:
            others = ["cache", "queue", "function", "balancer"] if depth else ["store", "function"]
            kind = self.rng.choice(kinds or ["service"] * (8 if self.flaky else 2) + others)
            name = f"{kind}{len(self.parts)}"
            self.parts.append(part := {"kind": kind, "name": name})
            part |= getattr(self, kind)(name, rate * (1.5 if self.flaky else 1), depth)
            if not depth:
                self.leaves.append(name)
        self.link(source, name, depth)
        return name

    def call(self, source, rate, depth):
        times, share = self.maybe(0.2, 2, 1), self.maybe(0.25, self.share(0.5, 0.9), 1.0)
        name = self.callee(source, rate * times * (share or 1), self.rng.randint(max(depth - 2, 0), depth - 1))
        return {
            "do": "call",
            "part": name,
            "endpoint": self.maybe(0.3, "write", "read") if name.startswith("store") else "",
            "times": times,
            "share": share,
            "needed": self.maybe(0.2, False, True),
        }

    def steps(self, name, rate, depth, work):
        steps = [{"do": "work", "time": work}, *self.maybe(0.3, [{"do": "pause", "time": self.time(2, 15)}], [])]
        if depth:
            calls = [self.call(name, rate, depth) for _ in range(self.rng.choice([1, 1, 2]))]
            branches = [[call, *self.maybe(0.3, [{"do": "work", "time": self.time(0.5, 2)}], [])] for call in calls]
            steps += [{"do": "together", "branches": branches}] if len(calls) > 1 and self.rng.random() < 0.6 else calls
        return steps + self.maybe(0.3, [{"do": "work", "time": self.time(0.5, 2)}], [])

    def service(self, name, rate, depth):
        instances, cores, speed = self.rng.choice([1, 1, 2, 3]), self.rng.choice([1, 1, 2]), self.maybe(0.2, 2, 1)
        threads = self.maybe(0.5, self.rng.randint(cores, cores + 2) + 5 * depth)
        steps = self.steps(name, rate, depth, self.work(rate, instances * cores * speed))
        errors = self.share(0.4, 0.6) if self.flaky and not depth else self.maybe(0.4, self.share(0.05, 0.3), 0.0)
        return {
            "instances": instances,
            "cores": cores,
            "speed": speed,
            "threads": threads,
            "backlog": self.maybe(0.7, self.rng.randint(0, 4)) if threads else None,
            "endpoints": [{"steps": steps, "errors": errors}],
        }

    def store(self, name, rate, depth):
        cores = self.rng.randint(1, 3)
        return {
            "instances": self.rng.randint(1, 2),
            "cores": cores,
            "read": self.work(rate, cores),
            "write": self.work(rate, cores),
            "reads": self.rng.choice(["leader", "any"]),
            "connections": self.maybe(0.5, cores + self.rng.randint(0, 3)),
        }

    def balancer(self, name, rate, depth):
        return {"work": self.time(0.1, 1), "target": self.callee(name, rate, depth - 1, ["service"])}

    def cache(self, name, rate, depth):
        by_key = {
            "capacity": self.maybe(0.7, self.rng.randint(3, 30)),
            "ttl_s": self.maybe(0.7, self.between(0.02, 0.5)),
            "shared": self.maybe(0.5, True, False),
        }
        return {
            "work": self.time(0.1, 1),
            "target": self.callee(name, rate * 0.7, depth - 1, ["service", "store"]),
            **self.maybe(0.7, by_key, {"hit_share": self.share(0.2, 0.8)}),
        }

    def queue(self, name, rate, depth):
        return {
            "work": self.time(0.1, 1),
            "target": self.callee(name, rate, depth - 1, ["service", "service", "function"]),
            "at_once": self.rng.randint(2, 8),
            "tries": self.rng.randint(1, 3),
        }

    def function(self, name, rate, depth):
        return {
            "steps": self.steps(name, rate, depth, self.time(5, 30)),
            "start": self.time(10, 60),
            "limit": self.rng.randint(2, 6) + 5 * depth,
            "keep_alive_s": self.maybe(0.5, self.between(0.02, 0.3), 600),
            "wait_s": self.maybe(0.4, self.between(0.005, 0.05)),
        }

    def clients(self, name, rate, front, depth):
        arrivals = (
            {"law": "deterministic", "rate_per_s": 1e9 / round(1e9 / rate)}
            if self.exact
            else self.maybe(0.7, {"law": "poisson", "rate_per_s": rate}, {"law": "closed", "clients": 8, "think_ms": 6000 / rate})
        )
        patience_ms = self.between(8, 25) * (depth + 1) if self.hurried else self.maybe(0.4, self.between(25, 70) * (depth + 1))
        self.link(name, front, depth)
        return {
            "kind": "clients",
            "name": name,
            "arrivals": arrivals,
            "asks": [{"part": front}],
            "things": 1 if self.exact else 50,
            "skew": self.between(0, 1.2),
            "patience_ms": patience_ms,
        }


class PatternGenerator(Generator):
    """Adds routes, cache-aside and callbacks. It is separate so that the seeds of the plain generator keep their diagrams."""

    def __init__(self, seed, exact):
        super().__init__(seed, exact)
        self.callers = []  # the services above the component that is being drawn

    def routes(self, name, rate, depth):
        """In an exact diagram only one route of a path has a weight."""
        weights = self.rng.sample([1, 0, 0], 3) if self.exact else [self.between(0.2, 3) for _ in range(self.rng.randint(2, 3))]
        return [
            {
                "target": self.callee(name, rate * max(weight / sum(weights), 0.1), self.rng.randint(0, depth - 1), ["service"]),
                "weight": weight,
            }
            for weight in weights
        ]

    def balancer(self, name, rate, depth):
        by_path = {"target": self.callee(name, rate, 0, ["service"]), "path": "/path"}
        return {"work": self.time(0.1, 1), "routes": [*self.routes(name, rate, depth), by_path]}

    def queue(self, name, rate, depth):
        return {
            "work": self.time(0.1, 1),
            "routes": self.routes(name, rate, depth),
            "at_once": self.rng.randint(2, 8),
            "tries": self.rng.randint(1, 3),
        }

    def call(self, source, rate, depth):
        if self.rng.random() < 0.3:
            name = self.callee(source, rate, 1, ["balancer", "queue"])
            return {"do": "call", "part": name, "endpoint": self.maybe(0.3, "/path", "") if name.startswith("balancer") else ""}
        return super().call(source, rate, depth)

    def cache_aside(self, source, rate):
        """A read, and sometimes a write, with a new look-aside cache and a new database or service."""
        cache = f"aside{len(self.parts)}"
        by_key = {"capacity": self.maybe(0.7, self.rng.randint(3, 30)), "ttl_s": self.maybe(0.7, self.between(0.02, 0.5))}
        self.parts.append(
            {
                "kind": "cache",
                "name": cache,
                "work": self.time(0.1, 1),
                "instances": self.rng.randint(1, 3),
                "forgets": self.maybe(0.8, True, False),
                "passed_over": self.maybe(0.7, True, False),
                **self.maybe(0.7, by_key, {"hit_share": self.share(0.2, 0.8)}),
            }
        )
        self.link(source, cache, 0)
        if self.rng.random() < 0.3:  # lookups time out
            self.links[source, cache]["timeout_ms"] = self.between(1, 6)
        target = self.callee(source, rate, 0, ["store", "store", "service"])
        read = {
            "do": "call",
            "part": target,
            "cache": cache,
            "times": self.maybe(0.3, 2, 1),
            "needed": self.maybe(0.3, False, True),
            "share": self.maybe(0.3, self.share(0.5, 0.9), 1.0),
        }
        return [read, *[read | {"endpoint": "write", "share": self.share(0.1, 0.5)}] * target.startswith("store")]

    def steps(self, name, rate, depth, work):
        steps = super().steps(name, rate, depth, work)
        if depth and self.rng.random() < 0.6:
            steps += self.cache_aside(name, rate)
        if self.callers and self.rng.random() < 0.3:
            self.link(name, caller := self.rng.choice(self.callers), 0)
            steps.append({"do": "call", "part": caller, "endpoint": "callback"})
        return steps

    def service(self, name, rate, depth):
        self.callers.append(name)
        options = super().service(name, rate, depth)
        self.callers.pop()
        options["endpoints"].append({"name": "callback", "steps": [{"do": "work", "time": self.time(0.2, 1)}]})
        return options


def diagram(seed, exact=False, patterns=False):
    """The options of an architecture with about 100 requests a second, from one or two groups of clients."""
    generator = (PatternGenerator if patterns else Generator)(seed, exact)
    depth, groups = generator.rng.choice([1, 2, 2, 3]), generator.rng.choice([1, 2])
    front = generator.callee("users0", RATE_PER_S, depth)
    clients = [
        generator.clients(f"users{group}", RATE_PER_S / groups * generator.between(0.8, 1.2), front, depth) for group in range(groups)
    ]
    return {
        "parts": clients + generator.parts,
        "links": list(generator.links.values()),
        **generator.maybe(0.3, {"finishes_late_work": True}, {}),
    }


def diagram_with_limits(seed, exact=False):
    """The diagram of a seed, with what `simpy_limits.py` covers added from a random stream of its own."""
    config, draw = diagram(seed, exact, patterns=seed % 2 == 0), Generator(seed + 10**6, exact)
    parts = {part["name"]: part for part in config["parts"]}
    of_functions = {each["target"] for each in config["links"] if parts[each["source"]]["kind"] == "function"}
    for name, part in parts.items():
        if part["kind"] == "clients":
            part["propagates_deadline"] = draw.maybe(0.5, True, False)
        elif part["kind"] in ("service", "store"):
            part["time_slice_ms"] = draw.maybe(0.5, draw.between(1, 6))
        elif part["kind"] == "cache" and part.get("ttl_s") and name not in of_functions:  # the model's functions have no background tasks
            part |= {"stale_s": draw.maybe(0.7, draw.between(0.01, 0.3)), "ttl_jitter": 0 if exact else draw.between(0, 1)}
    pooled = set()
    for each in config["links"]:
        if parts[each["source"]]["kind"] in POOLING_KINDS and draw.rng.random() < 0.6:
            is_contested = each["target"] in pooled  # who connects first at time 0 is a convention
            pooled.add(each["target"])
            each["pool_size"], each["pool_timeout_ms"] = draw.rng.randint(1, 4), draw.maybe(0.7, draw.between(3, 40))
            each["pool_lazy"] = is_contested or draw.maybe(0.4, True, False)
    return config
