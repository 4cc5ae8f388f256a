"""The processes of one application, on loopback. It gets the last core, and everything else shares the first."""

import os
import shutil
import signal
import subprocess
import sys
from contextlib import suppress
from pathlib import Path

from tests.validation.rig.programs import RigError, wait_for_port
from tests.validation.services.rig import environment
from tests.validation.setups import HOST

SOURCES = Path(__file__).parent
PYTHON_SOURCES, NODE_SOURCES = SOURCES / "python-applications", SOURCES / "node-applications"
PROGRAMS = environment.FOLDER / PYTHON_SOURCES.name / "bin"
NODE_MODULES = environment.FOLDER / NODE_SOURCES.name / "node_modules"
SETUP_TIMEOUT_S = 300


def install() -> None:
    wanted = PYTHON_SOURCES / "requirements.txt"
    environment.install(wanted, [sys.executable, "-m", "venv", "."], [str(PROGRAMS / "pip"), "install", "--quiet", "-r", str(wanted)])
    shutil.copytree(NODE_SOURCES, NODE_MODULES.parent, dirs_exist_ok=True)
    environment.install(NODE_SOURCES / "package.json", [environment.program("npm"), "install", "--no-audit", "--ignore-scripts"])


class Site:
    """The application listens at `port`, and exports its spans to `receiver_port`."""

    def __init__(self, name: str, folder: Path, first_port: int) -> None:
        self.folder = folder
        self.port, self.receiver_port, self.database_port = range(first_port, first_port + 3)
        cores = sorted(os.sched_getaffinity(0))
        self.first_core, self.last_core = cores[0], cores[-1]
        self._servers: list[subprocess.Popen] = []
        self.variables = {
            "PATH": os.pathsep.join([str(PROGRAMS), os.environ["PATH"]]),
            "HOME": str(folder),
            "PYTHONPATH": os.pathsep.join([str(folder), str(PYTHON_SOURCES)]),
            "PYTHONPYCACHEPREFIX": str(PROGRAMS.parent / "bytecode"),
            "NODE_PATH": str(NODE_MODULES),
            "OTEL_SERVICE_NAME": name,
            "OTEL_EXPORTER_OTLP_ENDPOINT": f"http://{HOST}:{self.receiver_port}",
            "OTEL_EXPORTER_OTLP_PROTOCOL": "http/protobuf",
            "OTEL_METRICS_EXPORTER": "none",
            "OTEL_LOGS_EXPORTER": "none",
            "OTEL_NODE_RESOURCE_DETECTORS": "env,host,process,serviceinstance",  # the others ask cloud metadata services
        }

    def run(self, *command: object, user: str | None = None) -> None:
        """A step of the setup."""
        words = list(map(str, command))
        options = {"cwd": self.folder, "env": self.variables, "user": user, "timeout": SETUP_TIMEOUT_S}
        result = subprocess.run(words, capture_output=True, text=True, check=False, **options)
        if result.returncode:
            raise RigError(f"{' '.join(words)} failed: {result.stderr.strip()[-500:]}")

    def serve(self, *command: object) -> None:
        self._start(command, self.last_core, self.port)

    def start_postgresql(self) -> None:
        user = "nobody" if os.geteuid() == 0 else None  # PostgreSQL refuses to run as root
        data = self.folder / "data"
        data.mkdir()
        if user:
            self.folder.chmod(0o755)
            shutil.chown(data, user)
        self.run(environment.program("initdb"), "-D", data, "-U", "postgres", "-A", "trust", "--no-sync", "-E", "UTF8", user=user)
        options = [f"--listen_addresses={HOST}", f"--port={self.database_port}", "--unix_socket_directories=", "--fsync=off"]
        self._start([environment.program("postgres"), "-D", data, *options], self.first_core, self.database_port, user)

    def stop(self) -> None:
        """PostgreSQL's backends leave its process group, so it must stop them itself, which SIGQUIT does at once."""
        for server in reversed(self._servers):
            server.send_signal(signal.SIGQUIT if server.args[3].endswith("postgres") else signal.SIGKILL)
            server.wait()
            with suppress(ProcessLookupError):
                os.killpg(server.pid, signal.SIGKILL)

    def _start(self, command: tuple[object, ...] | list[object], core: int, port: int, user: str | None = None) -> None:
        words = list(map(str, [environment.program("taskset"), "--cpu-list", core, *command]))
        with (self.folder / "stderr.log").open("ab") as log:
            streams = {"stdin": subprocess.DEVNULL, "stdout": subprocess.DEVNULL, "stderr": log}
            server = subprocess.Popen(words, cwd=self.folder, env=self.variables, process_group=0, user=user, **streams)
        self._servers.append(server)
        wait_for_port(server, self.folder, port)
