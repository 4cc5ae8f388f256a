"""The command: starts the product and Chromium, and runs the chosen recipes."""

import sys
import tempfile
from pathlib import Path

from playwright.sync_api import Error, sync_playwright

from tests.stack import Stack
from tests.tools import chromium
from tests.tools.doc_pictures.catalogue import FOLDER, RECIPES, choose_pictures
from tests.tools.doc_pictures.visit import HOST, Visit


def take_pictures(names: list[str]) -> list[str]:
    """Write these files of docs/images, and return those whose recipe failed."""
    with tempfile.TemporaryDirectory() as folder, sync_playwright() as playwright:
        stack = Stack(Path(folder), ALLOWED_HOSTS=f"127.0.0.1,{HOST}").start()
        try:
            # Pages show links with the host that they were opened under, so the browser knows the server by the manual's example name.
            arguments = ["--no-sandbox", "--disable-gpu", "--no-proxy-server", f"--host-resolver-rules=MAP {HOST} 127.0.0.1:{stack.port}"]
            browser = playwright.chromium.launch(executable_path=chromium.find(), args=arguments)
            return [name for name in names if not _take_picture(name, Visit(browser, stack))]
        finally:
            stack.stop()


def _take_picture(name: str, visit: Visit) -> bool:
    """A recipe that a changed page has broken must not cost the other pictures."""
    try:
        picture = RECIPES[name](visit)
    except (Error, AssertionError) as error:
        screen = Path(tempfile.gettempdir()) / f"distviz-failed-{Path(name).stem}.png"
        visit.page.screenshot(path=screen)
        print(f"{name} failed, with the screen in {screen}: {error}", file=sys.stderr)
        return False
    finally:
        visit.close()
    (FOLDER / name).write_bytes(picture)
    print(f"{name}: {len(picture) // 1000} kB", flush=True)
    return True


if __name__ == "__main__":
    try:
        chosen = choose_pictures(sys.argv[1:])
    except ValueError as unknown:
        sys.exit(str(unknown))
    sys.exit(1 if take_pictures(chosen) else 0)
