"""Drives a stock Firefox over WebDriver BiDi. `python -m tests.in_browser.firefox` installs one where there is none.

Playwright needs its own build of Firefox, or BiDi commands that Firefox ESR lacks. The methods here have the names of Playwright's.
"""

import json
import os
import re
import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from threading import Thread

import pytest
from websockets.sync.client import ClientConnection, connect

WAIT_S = int(os.environ.get("BROWSER_WAIT_MS", "60000")) / 1000
CONTROL, ENTER = "\ue009", "\ue007"
NAMES = ("firefox-esr", "firefox", "/Applications/Firefox.app/Contents/MacOS/firefox")
SENTENCE = "The interactive site's proofs need Firefox: install `firefox` or `firefox-esr`, or set FIREFOX=/path/to/it."

PREFERENCES = {
    "network.dns.disabled": True,  # the tests use 127.0.0.1, so this stops whatever the other settings miss
    "network.trr.mode": 5,
    "network.proxy.type": 0,
    "network.captive-portal-service.enabled": False,
    "network.connectivity-service.enabled": False,
    "app.normandy.enabled": False,
    "app.update.disabledForTesting": True,
    "browser.region.network.url": "",
    "browser.safebrowsing.update.enabled": False,
    "datareporting.healthreport.uploadEnabled": False,
    "datareporting.policy.dataSubmissionEnabled": False,
    "dom.push.connection.enabled": False,
    "extensions.systemAddon.update.enabled": False,
    "extensions.update.enabled": False,
    "media.gmp-manager.updateEnabled": False,
    "services.settings.server": "data:,#remote-settings-dummy/v1",
    "dom.ipc.processPrelaunch.enabled": False,
    "ui.prefersReducedMotion": 1,
}


def required() -> bool:
    """Whether a missing Firefox is a failure, as in CI. Elsewhere its tests are skipped."""
    return bool(os.environ.get("REQUIRE_FIREFOX") or os.environ.get("CI"))


def find() -> str | None:
    """The path of FIREFOX, or else of an installed Firefox."""
    named = os.environ.get("FIREFOX")
    return next(filter(None, map(shutil.which, [named] if named else NAMES)), None)


class Page:
    """Firefox's only tab."""

    def __init__(self, socket: ClientConnection) -> None:
        self._socket, self._commands = socket, 0
        self._send("session.new", capabilities={})
        self._context = self._send("browsingContext.getTree")["contexts"][0]["context"]

    def goto(self, url: str) -> None:
        self._send("browsingContext.navigate", context=self._context, url=url, wait="complete")

    def add_init_script(self, script: str) -> None:
        self._send("script.addPreloadScript", functionDeclaration=f"() => {{ {script} }}")

    def evaluate(self, expression: str, argument: object = None) -> object:
        """The JSON value of an expression, or of a function that is called with `argument`. Promises are awaited."""
        value = f'await (typeof it === "function" ? it({json.dumps(argument)}) : it)'
        script = f"(async (it) => JSON.stringify(({value}) ?? null))({expression})"
        reply = self._send("script.evaluate", expression=script, target={"context": self._context}, awaitPromise=True)
        assert reply["type"] == "success", reply["exceptionDetails"]["text"]
        return json.loads(reply["result"]["value"])

    def wait_for_function(self, function: str) -> None:
        self.evaluate(f"async () => {{ while (!({function})()) await new Promise((done) => setTimeout(done, 50)); }}")

    def press(self, *chords: str) -> None:
        """Press the keys of each chord together."""
        keys = [{"type": kind, "value": key} for chord in chords for kind in ("keyDown", "keyUp") for key in chord]
        self._send("input.performActions", context=self._context, actions=[{"type": "key", "id": "keyboard", "actions": keys}])

    def _send(self, method: str, **params: object) -> dict:
        self._commands += 1
        self._socket.send(json.dumps({"id": self._commands, "method": method, "params": params}))
        while (reply := json.loads(self._socket.recv(WAIT_S))).get("id") != self._commands:
            pass
        assert reply["type"] == "success", reply
        return reply["result"]


@contextmanager
def opened() -> Iterator[Page]:
    """The tab of a new headless Firefox without background networking."""
    path = find()
    if path is None:
        (pytest.fail if required() else pytest.skip)(SENTENCE)
    environment = {**os.environ, "MOZ_REMOTE_SETTINGS_DEVTOOLS": "1"}  # a release ignores services.settings.server without it
    with TemporaryDirectory(ignore_cleanup_errors=True) as profile:
        settings = "".join(f'user_pref("{name}", {json.dumps(value)});\n' for name, value in PREFERENCES.items())
        Path(profile, "user.js").write_text(settings, encoding="utf-8")
        command = [path, "--headless", "--no-remote", "--profile", profile, "--remote-debugging-port=0", "about:blank"]
        with subprocess.Popen(command, env=environment, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE) as process:
            try:
                url = next((found[1] for line in process.stderr if (found := re.search(rb"BiDi listening on (\S+)", line))), None)
                assert url, f"{path} ended without starting WebDriver BiDi"
                Thread(target=process.stderr.read, daemon=True).start()  # a full pipe would block Firefox
                with connect(f"{url.decode()}/session", proxy=None, max_size=None, open_timeout=WAIT_S, ping_interval=None) as socket:
                    yield Page(socket)
            finally:
                process.kill()


def act(page: Page, command: str) -> str:
    """Apply an action from a stage's command palette, and return the id of its branch."""
    page.wait_for_function("() => performance.getEntriesByName('first picture').length")
    page.wait_for_function("() => !document.querySelector('.transport-waiting').textContent")
    before = page.evaluate("location.hash")
    page.press(f"{CONTROL}k")
    page.wait_for_function("() => document.activeElement.role === 'combobox'")
    page.press(*command, ENTER)
    page.wait_for_function(f"() => location.hash.startsWith('#run=') && location.hash !== {json.dumps(before)}")
    return page.evaluate("location.hash").removeprefix("#run=")


def install() -> None:
    if os.geteuid() == 0 and shutil.which("apt-get"):
        print("No Firefox found; trying apt-get ...", flush=True)
        subprocess.run(["apt-get", "update", "-qq"], check=False)
        subprocess.run(["apt-get", "install", "-y", "-qq", "--no-install-recommends", NAMES[0]], check=False)


def main() -> int:
    if not find() and not os.environ.get("FIREFOX"):
        install()
    if find():
        return 0
    print(SENTENCE, file=sys.stderr)
    return int(required())


if __name__ == "__main__":
    sys.exit(main())
