"""`distviz maelstrom serve`: lists the saved tests on a loopback port, or opens one of them as a file."""

import errno
import webbrowser
from pathlib import Path
from threading import Thread

from simulator.programs import store
from simulator.programs.command import ProgramError
from simulator.programs.replay import replay
from simulator.programs.store_browser.http_server import StoreServer
from simulator.programs.store_browser.listing import file_within, saved_folders
from simulator.terminal.browser import show
from simulator.terminal.maelstrom_command import MaelstromCommand

DEFAULT_PORT = 8080


def run_serve(command: MaelstromCommand) -> None:
    """With a PATH, or with neither a terminal nor an address, return once a page is open. Otherwise serve until Ctrl-C."""
    options = command.options
    is_plain = options["port"] is None and options["host"] is None
    if not options["run"]:
        _serve_store(command, Path(options["store"]), _port(command), is_plain)
    elif is_plain:
        _open_as_file(command, Path(options["run"]))
    else:
        raise ProgramError("serve PATH opens a file and uses no port. To list the tests of a folder, pass --store DIR instead of PATH.")


def _port(command: MaelstromCommand) -> int:
    port = DEFAULT_PORT if command.options["port"] is None else command.options["port"]
    if not 0 <= port <= 65535:
        raise ProgramError("--port must be from 1 to 65535, or 0 for any free port.")
    if command.options["host"] not in (None, "127.0.0.1", "localhost"):
        raise ProgramError(
            "--host must be 127.0.0.1 or localhost, because the pages have no login. "
            f"From another machine, forward the port: ssh -L {port}:127.0.0.1:{port} HOST"
        )
    return port


def _serve_store(command: MaelstromCommand, folder: Path, port: int, is_plain: bool) -> None:
    """A plain `serve` always shows the latest test, even if the port is busy."""
    shows_latest = is_plain and file_within(folder, f"{store.LATEST}/{store.RUN}")
    if not (shows_latest or saved_folders(folder.resolve())):
        raise ProgramError(f"There are no saved tests in {folder}. Run distviz maelstrom test first, or name another folder with --store.")
    if shows_latest and not command.stdout.stream.isatty():  # a script would wait forever
        command.say("There is no terminal, so only the latest test is opened. To list the tests, pass --port.")
        _open_as_file(command, folder / store.LATEST)
        return
    try:
        server = StoreServer(folder, port)
    except OSError as error:
        reason = "is already in use" if error.errno == errno.EADDRINUSE else f"cannot be used: {error.strerror}"
        message = f"Port {port} {reason}. To list the tests, choose another with --port."
        if not shows_latest:
            raise ProgramError(message) from None
        command.say(message)
        _open_as_file(command, folder / store.LATEST)
        return
    with server:
        url = f"http://127.0.0.1:{server.server_port}/"
        command.stdout.write(f"Listening on {url} with the list of saved tests. Press Ctrl-C to stop.")
        command.stdout.flush()
        if shows_latest:  # in a thread, because some browsers return only when they are closed
            Thread(target=webbrowser.open, args=[f"{url}files/{store.LATEST}/{store.PAGE}"], daemon=True).start()
        server.serve_forever()


def _open_as_file(command: MaelstromCommand, path: Path) -> None:
    recorded = store.load(path)
    show(command, lambda: replay(recorded, with_trace=True).html(), recorded.recording.header.config.workload)
