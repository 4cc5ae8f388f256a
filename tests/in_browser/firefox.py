"""Drives a stock Firefox with Playwright, over WebDriver BiDi. `python -m tests.in_browser.firefox` installs one where there is none."""

import os
import shutil
import subprocess
import sys

import pytest
from playwright.sync_api import Browser, Playwright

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


def launch(playwright: Playwright) -> Browser:
    """A headless Firefox without background networking."""
    path = find()
    if path is None:
        (pytest.fail if required() else pytest.skip)(SENTENCE)
    environment = {**os.environ, "MOZ_REMOTE_SETTINGS_DEVTOOLS": "1"}  # a release ignores services.settings.server without it
    return playwright.firefox.launch(channel="moz-firefox", executable_path=path, firefox_user_prefs=PREFERENCES, env=environment)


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
