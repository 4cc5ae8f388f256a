"""A lecture hall: 200 students watch a run over real sockets, and each crashes a server in a branch of their own.

`python -m tests.bench.classroom --help` selects installations, subjects, rounds and the number of students.
"""

import argparse
import asyncio
import random
import resource
import statistics
import time
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass, field
from functools import partial

from simulator.scenarios.home import home
from simulator.scenarios.library import builtin_scenario
from tests.bench import _installations
from tests.bench._installations import Installation
from tests.bench._peers import simpy_pattern
from tests.bench._students import UNFINISHED, Outcome, Student
from tests.stack import COMPILE_S, resident_mb, wait_until

INSTALLATIONS = {
    "sqlite": _installations.shared,
    "postgres": partial(_installations.shared, postgres=True),
    "deployed": _installations.deployed,
}
SUBJECTS = ("raft", "comparison")
ROUNDS = ("together", "apart")
RAFT = "raft-first-election"
SERVERS = 5
SPREAD_S = 60
"""The students of the round `apart` act within this time."""
NEW_RUNS = 60
"""Runs that other users start during a round, one a second while it lasts."""
ROUND_S = 900
SIMPY_PER_S = 30_000


@dataclass
class Round:
    """The measurements of one round. CPU times are per process."""

    outcomes: list[Outcome] = field(default_factory=list)
    web_s: list[float] = field(default_factory=list)
    worker_s: list[float] = field(default_factory=list)
    home_s: list[float] = field(default_factory=list)
    statuses: list[int] = field(default_factory=list)
    expired: int = 0


class Hall:
    """The students of one installation. `slowness` is how many seconds this machine needs for one of the reference machine."""

    def __init__(self, installation: Installation, students: int):
        self.installation, self.slowness = installation, 1.0
        self.teacher, *self.cookies = installation.sessions(1 + students)
        self.random = random.Random(1)
        self.seed = 1000

    def publish(self, subject: str) -> list[dict]:
        """The finished runs of a public subject. Its seed is new, so no branch of it has been computed before."""
        self.seed += 1
        request = partial(self.installation.json, cookies=self.teacher)
        if subject == "raft":
            path, body = "/api/runs/", {"scenario": RAFT}
        else:
            chosen = home().demonstration
            lanes = builtin_scenario(chosen.scenario).lanes("en")
            path, body = "/api/comparisons/", {"scenario": chosen.scenario, "lanes": [lanes[place] for place in chosen.lanes]}
        path += request(path, body=body | {"seed": self.seed})["id"] + "/"
        request(path, body={"visibility": "public"}, method="PATCH")

        def finished() -> list[dict] | None:
            runs = (found := request(path)).get("runs", [found])
            return runs if all(run["state"] == "done" for run in runs) else None

        return wait_until(finished, COMPILE_S, every_s=0.2)

    async def play(self, runs: list[dict], name: str, bystanders: bool, count: int | None = None) -> tuple[float, Round]:
        """The web CPU time per student for watching `runs`, and the round that follows."""
        ports = self.installation.ports
        students = [Student(ports[number % len(ports)], cookies) for number, cookies in enumerate(self.cookies[:count])]
        for student in students:
            await student.enter()
        before = sum(self.installation.web_cpu_s())
        await asyncio.gather(*(student.view(runs) for student in students))
        shared_s = (sum(self.installation.web_cpu_s()) - before) / len(students)
        spread_s = SPREAD_S * self.slowness * len(students) / len(self.cookies) if name == "apart" else 0
        acts = [self._act(student, number, runs[0]["duration_ns"], spread_s) for number, student in enumerate(students)]
        measured = await asyncio.wait_for(self._measure(acts, bystanders), ROUND_S * self.slowness)
        for student in students:
            await student.leave()
        return shared_s, measured

    async def _act(self, student: Student, number: int, duration_ns: int, spread_s: float) -> Outcome:
        target = f"server-{number % SERVERS}"
        if not spread_s:
            return await student.crash(target, duration_ns // 10)
        # Before the scenario's own crash at a third of the run, so that every server is up.
        at_ns, delay_s = self.random.randrange(duration_ns // 30, duration_ns // 3), self.random.uniform(0, spread_s)
        await asyncio.sleep(delay_s)
        return await student.crash(target, at_ns)

    async def _measure(self, acts: Sequence[Awaitable[Outcome]], bystanders: bool) -> Round:
        found, installation = Round(), self.installation
        web, workers, expired = installation.web_cpu_s(), installation.worker_cpu_s(), self._expired()
        acting = asyncio.gather(*acts)
        others = [asyncio.to_thread(work, found, acting.done) for work in (self._open_home, self._start_runs) if bystanders]
        found.outcomes, *_none = await asyncio.gather(acting, *others)
        found.web_s = [now - then for now, then in zip(installation.web_cpu_s(), web, strict=True)]
        found.worker_s = [now - then for now, then in zip(installation.worker_cpu_s(), workers, strict=True)]
        found.expired = self._expired() - expired
        return found

    def _open_home(self, found: Round, is_over: Callable[[], bool]) -> None:
        while not is_over():
            began = time.monotonic()
            found.statuses.append(self.installation.request("/", server=len(found.home_s))[0])
            found.home_s.append(time.monotonic() - began)
            time.sleep(self.slowness)

    def _start_runs(self, found: Round, is_over: Callable[[], bool]) -> None:
        owners = []
        for cookies in self.cookies[:NEW_RUNS]:
            if is_over():
                break
            self.seed += 1
            owners.append(cookies)
            body = {"scenario": RAFT, "seed": self.seed}
            found.statuses.append(self.installation.request("/api/runs/", cookies, body, server=self.seed)[0])
            time.sleep(self.slowness)
        wait_until(is_over, ROUND_S * self.slowness, every_s=0.2)
        for cookies in owners:
            wait_until(partial(self._is_idle, cookies), ROUND_S * self.slowness, every_s=1)

    def _is_idle(self, cookies: str) -> bool:
        return all(run["state"] not in UNFINISHED for run in self.installation.json("/api/runs/", cookies)["results"])

    def _expired(self) -> int:
        return self.installation.log().count("expired lease")


def main(names: Sequence[str] = (*INSTALLATIONS,), subjects: Sequence[str] = SUBJECTS, rounds: Sequence[str] = ROUNDS, count: int = 200):
    """Print each round. Times are scaled to the reference machine."""
    resource.setrlimit(resource.RLIMIT_NOFILE, (4096, resource.getrlimit(resource.RLIMIT_NOFILE)[1]))
    for name in names:
        with INSTALLATIONS[name]() as installation:
            hall = Hall(installation, count)
            for subject in subjects:
                asyncio.run(hall.play(hall.publish(subject), "together", bystanders=False, count=10))  # every process loads its kernel
                for kind in rounds:
                    _report(hall, f"{name}, {count} students, {subject}, {kind}", subject, kind)
            print(f"  web server memory: {', '.join(f'{resident_mb(pid):.0f} MB' for pid in installation.web)}", flush=True)


def _slowness() -> float:
    return SIMPY_PER_S * simpy_pattern(16, 45_000)[0] / 45_000


def _report(hall: Hall, title: str, subject: str, kind: str) -> None:
    """Without bystanders, all CPU time belongs to the branches. A backlog of 200 takes minutes, so `apart` then has 50 students."""
    runs = hall.publish(subject)
    hall.slowness = _slowness()
    shared_s, busy = asyncio.run(hall.play(runs, kind, bystanders=True))
    between = _slowness()
    _shared_s, alone = asyncio.run(hall.play(hall.publish(subject), kind, bystanders=False, count=None if kind == "together" else 50))
    slowness = statistics.mean([hall.slowness, between, _slowness()])  # the speed of a shared host changes by the minute

    def percentile(name: str, share: float) -> str:
        values = sorted(getattr(outcome, name) for outcome in busy.outcomes)
        return f"{values[min(int(share * len(values)), len(values) - 1)] / slowness:.1f}"

    def each(seconds: list[float]) -> str:
        return " + ".join(f"{1000 * part / len(alone.outcomes) / slowness:.1f}" for part in seconds)

    refused = [status for status in busy.statuses if status not in (200, 201)]
    print(
        f"{title} (SimPy: {SIMPY_PER_S / slowness:,.0f} requests/CPU-s)\n"
        f"  first frame p50 {percentile('first_s', 0.5)} s, p95 {percentile('first_s', 0.95)} s; "
        f"all frames p50 {percentile('all_s', 0.5)} s, max {percentile('all_s', 1)} s; results max {percentile('done_s', 1)} s\n"
        f"  longest wait that was not shown as queued {percentile('unexplained_s', 1)} s; "
        f"frames sent twice {sum(outcome.repeated for outcome in busy.outcomes)}\n"
        f"  CPU ms per student: shared run {1000 * shared_s / slowness:.1f}, own branch {each(alone.web_s)} "
        f"({sum(alone.web_s) / len(alone.outcomes) / shared_s:.1f} times), workers {each(alone.worker_s)}\n"
        f"  meanwhile: home page max {max(busy.home_s) / slowness:.2f} s; {len(refused)} of {len(busy.statuses)} requests refused"
        f"{f' {sorted({*refused})}' if refused else ''}; {busy.expired + alone.expired} expired leases",
        flush=True,
    )


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--installation", nargs="+", choices=INSTALLATIONS, default=[*INSTALLATIONS])
    parser.add_argument("--subject", nargs="+", choices=SUBJECTS, default=SUBJECTS)
    parser.add_argument("--round", nargs="+", choices=ROUNDS, default=ROUNDS)
    parser.add_argument("--students", type=int, default=200)
    main(*vars(parser.parse_args()).values())
