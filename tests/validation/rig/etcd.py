"""etcd's failover: three members with default timeouts, from SIGKILL of the leader until another member reports that it leads."""

import os
import random
import select
import subprocess
import tempfile
import time

from tests.validation.rig.programs import RigError, find
from tests.validation.setups import HOST

MEMBERS = 3
ROUNDS = 60
ELECTION_LIMIT_S = 30


class Cluster:
    def __init__(self, port: int, folder: str) -> None:
        self.port, self.folder = port, folder
        self.members: dict[int, subprocess.Popen] = {}
        self.leader: int | None = None

    def start(self, number: int) -> None:
        peer, client = self._url(number), self._url(MEMBERS + number)
        command = [
            find("etcd"),
            "--name",
            f"m{number}",
            "--data-dir",
            f"m{number}",
            "--listen-peer-urls",
            peer,
            "--initial-advertise-peer-urls",
            peer,
            "--listen-client-urls",
            client,
            "--advertise-client-urls",
            client,
            "--initial-cluster",
            ",".join(f"m{other}={self._url(other)}" for other in range(MEMBERS)),
        ]
        self.members[number] = subprocess.Popen(command, cwd=self.folder, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE)

    def kill(self, number: int) -> None:
        with self.members.pop(number) as member:
            member.kill()

    def follow_logs(self, seconds: float, until_elected: bool = False) -> None:
        """Read the members' logs, and note who last became the leader."""
        end = time.monotonic() + seconds
        while (left := end - time.monotonic()) > 0:
            pipes = {member.stderr: number for number, member in self.members.items()}
            for pipe in select.select(list(pipes), [], [], left)[0]:
                if not (output := os.read(pipe.fileno(), 1 << 16)):
                    raise RigError("A member of etcd exited.")
                if b"became leader at term" in output:
                    self.leader = pipes[pipe]
                    if until_elected:
                        return
        if until_elected:
            raise RigError(f"etcd elected no leader in {seconds} s.")

    def _url(self, offset: int) -> str:
        return f"http://{HOST}:{self.port + offset}"


def run(port: int) -> list[int]:
    """The time of each failover, in ms."""
    failover_ms = []
    with tempfile.TemporaryDirectory(prefix="distviz-validate-") as folder:
        cluster = Cluster(port, folder)
        try:
            for number in range(MEMBERS):
                cluster.start(number)
            cluster.follow_logs(ELECTION_LIMIT_S, until_elected=True)
            for _ in range(ROUNDS):
                cluster.follow_logs(2.5 + random.random())
                victim, killed_at = cluster.leader, time.monotonic()
                cluster.kill(victim)
                cluster.follow_logs(ELECTION_LIMIT_S, until_elected=True)
                failover_ms.append(round((time.monotonic() - killed_at) * 1000))
                cluster.start(victim)
        finally:
            for number in list(cluster.members):
                cluster.kill(number)
    return failover_ms
