"""The processes of one run, all on loopback: starts them, applies the case's faults, and stops them."""

import json
import os
import random
import signal
import socket
import subprocess
import time
from contextlib import suppress
from dataclasses import asdict
from pathlib import Path

from tests.validation.rig.programs import RigError, check_alive
from tests.validation.services.cases import BASELINE, Case, Instances, Pool, Retries, System, Workers
from tests.validation.services.rig.environment import APPS, NODE_FOLDER, PYTHON, program
from tests.validation.setups import HOST

PORTS = 20
DATABASE, CACHE = "postgresql", "redis"
START_TIMEOUT_S = 120
TABLES = "CREATE TABLE speed AS SELECT 1.0::float AS factor; CREATE UNLOGGED TABLE orders (at timestamptz)"
NGINX = """daemon off; master_process off; pid nginx.pid; error_log nginx.log;
events {{ worker_connections 4096; }}
http {{
    access_log off; client_body_temp_path .; proxy_temp_path .; fastcgi_temp_path .; uwsgi_temp_path .; scgi_temp_path .;
    upstream service {{ {servers} }}
    server {{ listen {host}:{port}; location / {{ proxy_pass http://service; }} }}
}}
"""


class Stack:
    """Start a service after those that it calls; the one started last gets the load."""

    def __init__(self, system: System, case: Case, folder: Path, first_port: int) -> None:
        self.system, self.case, self.folder = system, case, folder
        self.ports: dict[str, int] = {}
        self._free_ports = iter(range(first_port, first_port + PORTS))
        self._processes: dict[str, subprocess.Popen] = {}
        cores = sorted(os.sched_getaffinity(0))
        self.first_core, self.last_core = cores[0], cores[-1]
        settings = (*system.setup, *case.changes)
        self.instances = {item.service: item.count for item in settings if isinstance(item, Instances)}
        self.workers = {item.service: item.count for item in settings if isinstance(item, Workers)}
        self._pools = [item for item in settings if isinstance(item, Pool)]

    @property
    def entry_port(self) -> int:
        return list(self.ports.values())[-1]

    def postgresql(self) -> None:
        user = "nobody" if os.geteuid() == 0 else None  # PostgreSQL refuses to run as root
        data = self.folder / "data"
        data.mkdir()
        if user:
            self.folder.chmod(0o755)
            subprocess.run(["chown", user, data], check=True)
        initdb = [program("initdb"), "-D", data, "-U", "postgres", "-A", "trust", "--no-sync", "--no-locale", "-E", "UTF8"]
        subprocess.run(initdb, user=user, cwd=data, capture_output=True, check=True, timeout=START_TIMEOUT_S)
        port = self.ports[DATABASE] = next(self._free_ports)
        options = [f"--listen_addresses={HOST}", f"--port={port}", "--unix_socket_directories=", "--fsync=off", "--autovacuum=off"]
        self._spawn(f"{DATABASE}-0", [program("postgres"), "-D", data, *options], user=user)
        self._wait_for_log(f"{DATABASE}-0", "ready to accept connections")
        self._sql(TABLES)

    def redis(self, reads_per_s: float, ttl_s: int) -> None:
        """Starts with the keys that a long time at this load would have left."""
        port = self.ports[CACHE] = next(self._free_ports)
        self._spawn(f"{CACHE}-0", [program("redis-server"), "--bind", HOST, "--port", port, "--save", ""])
        self._wait_for_log(f"{CACHE}-0", "Ready to accept connections")
        weights, draw = self.system.key_weights(), random.Random(0)
        hits_per_miss = [reads_per_s * ttl_s * weight / sum(weights) for weight in weights]
        cached = [key for key, hits in enumerate(hits_per_miss) if draw.random() < hits / (1 + hits)]
        self._redis("".join(f"SET item:{key} 1 EX {draw.randint(1, ttl_s)}\n" for key in cached))

    def gunicorn(self, service: str, *options: object, instances: int = 1, last_core: bool = False) -> None:
        command = [PYTHON, "-m", "gunicorn", f"{self.system.name}_{service}:app", "--bind", f"{HOST}:PORT", "--keep-alive", 75, *options]
        self._service(service, command, instances, last_core)

    def uvicorn(self, service: str) -> None:
        command = [PYTHON, "-m", "uvicorn", f"{self.system.name}_{service}:app", "--host", HOST, "--port", "PORT", "--no-access-log"]
        self._service(service, [*command, "--timeout-keep-alive", 75], self.instances.get(service, 1))

    def node(self, service: str, last_core: bool = False) -> None:
        command = [program("node"), "--import", NODE_FOLDER / "tracing.js", NODE_FOLDER / f"{service}.js", "PORT"]
        self._service(service, command, self.instances.get(service, 1), last_core)

    @property
    def process_ids(self) -> list[int]:
        return [process.pid for process in self._processes.values()]

    def slow_down(self, component: str, factor: float) -> None:
        if component == DATABASE:
            self._sql(f"UPDATE speed SET factor = {factor}")
            return
        draft = self.folder / "factor.new"
        draft.write_text(str(factor))
        draft.replace(self.folder / f"{component}.factor")

    def flush(self) -> None:
        self._redis("FLUSHALL\n")

    def kill(self, component: str) -> None:
        self._stop(f"{component}-{self.instances.get(component, 1) - 1}")

    def stop(self) -> None:
        for name in reversed(list(self._processes)):
            self._stop(name)

    def _service(self, service: str, command: list[object], instances: int, last_core: bool = False) -> None:
        """Several instances get an NGINX in front of them."""
        self.slow_down(service, 1)
        settings = {
            "service": service,
            "folder": str(self.folder),
            "exports": self.case.name == BASELINE,
            "ports": self.ports,
            "pools": {pool.callee: pool.size for pool in self._pools if pool.caller == service},
            "retries": {retries.callee: asdict(retries) for retries in self.case.of_kind(Retries) if retries.caller == service},
        }
        ports = {f"{service}-{number}": next(self._free_ports) for number in range(instances)}
        for name, port in ports.items():
            variables = {
                "SETTINGS": json.dumps(settings),
                "OTEL_SERVICE_NAME": service,
                "OTEL_RESOURCE_ATTRIBUTES": f"service.instance.id={name}",
                "PYTHONPATH": str(APPS / "python"),
                "PYTHONPYCACHEPREFIX": str(PYTHON.parents[1] / "bytecode"),
            }
            words = [word.replace("PORT", str(port)) if isinstance(word, str) else word for word in command]
            self._spawn(name, words, variables, last_core=last_core)
        for name, port in ports.items():
            self._wait_for_response(name, port)
        self.ports[service] = self._nginx(service, list(ports.values())) if instances > 1 else ports[f"{service}-0"]

    def _nginx(self, service: str, ports: list[int]) -> int:
        name, port = f"nginx-{service}", next(self._free_ports)
        servers = " ".join(f"server {HOST}:{server};" for server in ports)
        (self.folder / f"{name}.conf").write_text(NGINX.format(servers=servers, host=HOST, port=port))
        self._spawn(name, [program("nginx"), "-p", self.folder, "-e", "nginx.log", "-c", f"{name}.conf"])
        self._wait_for_response(name, port)
        return port

    def _spawn(
        self, name: str, command: list[object], variables: dict[str, str] | None = None, *, user: str | None = None, last_core: bool = False
    ) -> None:
        """The process leads a group, so that its workers can be stopped with it. It inherits no proxy or exporter settings."""
        (self.folder / name).mkdir()
        with (self.folder / name / "stderr.log").open("wb") as log:
            self._processes[name] = subprocess.Popen(
                list(map(str, [program("taskset"), "--cpu-list", self.last_core if last_core else self.first_core, *command])),
                env={"PATH": os.defpath, "HOME": str(self.folder / name), **(variables or {})},
                cwd=self.folder,
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                process_group=0,
                user=user,
            )

    def _wait_for_log(self, name: str, text: str) -> None:
        for _attempt in range(10 * START_TIMEOUT_S):
            check_alive(self._processes[name], self.folder / name)
            if text in (self.folder / name / "stderr.log").read_text():
                return
            time.sleep(0.1)
        raise RigError(f"{name} did not start.")

    def _wait_for_response(self, name: str, port: int) -> None:
        for _attempt in range(10 * START_TIMEOUT_S):
            check_alive(self._processes[name], self.folder / name)
            with suppress(ConnectionError), socket.create_connection((HOST, port), START_TIMEOUT_S) as connection:
                connection.sendall(b"GET /ready HTTP/1.0\r\n\r\n")
                if connection.recv(1):
                    return
            time.sleep(0.1)
        raise RigError(f"{name} did not start.")

    def _sql(self, statements: str) -> None:
        command = [program("psql"), "-X", "-h", HOST, "-p", str(self.ports[DATABASE]), "-U", "postgres", "-c", statements]
        subprocess.run(command, capture_output=True, check=True, timeout=START_TIMEOUT_S)

    def _redis(self, commands: str) -> None:
        command = [program("redis-cli"), "-h", HOST, "-p", str(self.ports[CACHE])]
        subprocess.run(command, input=commands.encode(), capture_output=True, check=True, timeout=START_TIMEOUT_S)

    def _stop(self, name: str) -> None:
        """PostgreSQL's backends leave its process group, so it must stop them itself, which SIGQUIT does at once."""
        process = self._processes.pop(name)
        with suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGQUIT if name == f"{DATABASE}-0" else signal.SIGKILL)
        process.wait()
