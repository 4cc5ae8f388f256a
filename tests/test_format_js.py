"""The JavaScript formatter of `make lint` and `make format`."""

import json
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest

from tests.tools import browser_outcomes, editor_limits, format_js, status_thresholds
from tests.tools.format_js import formatted, main
from tests.tools.lint_js import exempt_files

pytestmark = pytest.mark.lint


def test_the_check_fails_until_the_file_is_formatted(tmp_path, capsys):
    file = tmp_path / "sum.js"
    file.write_text("export const sum = (a,b)=>a+b", encoding="utf-8")
    assert main(["--check", str(file)]) == 1
    assert "sum.js\nprettier: 1 of 1 files need `make format`" in capsys.readouterr().out
    assert main([str(file)]) == 0
    assert file.read_text(encoding="utf-8") == "export const sum = (a, b) => a + b;\n"
    assert main(["--check", str(file)]) == 0


def test_a_syntax_error_fails_the_check(tmp_path, capsys):
    file = tmp_path / "broken.js"
    file.write_text("export const broken = ;", encoding="utf-8")
    assert main(["--check", str(file)]) == 2
    assert "broken.js: SyntaxError" in capsys.readouterr().err


def test_exempt_files_are_skipped_even_when_named(capsys):
    assert main(["--check", *map(str, exempt_files())]) == 0
    assert "exempt" in capsys.readouterr().out


def test_lines_break_after_100_columns():
    fits, too_long = (f"call({'a' * length});\n" for length in (93, 94))
    assert formatted(fits + too_long) == f"{fits}call(\n  {'a' * 94},\n);\n"


def test_spaces_in_a_template_stay():
    source = f"const line = html`<p>{' '.join(['<b>${word}</b>'] * 12)}</p>`;\n"
    assert formatted(source) == source


@pytest.mark.parametrize("generator", [browser_outcomes, editor_limits, status_thresholds])
def test_a_generated_module_is_current(generator):
    assert generator.MODULE.read_text(encoding="utf-8") == formatted(generator.generated()), "run `make docs`"


@pytest.fixture
def broken_registry(monkeypatch):
    """A registry that answers every request with an error."""

    class NotFound(BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_error(404)

    with HTTPServer(("127.0.0.1", 0), NotFound) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        monkeypatch.setenv("NPM_CONFIG_REGISTRY", f"http://127.0.0.1:{server.server_port}/")
        monkeypatch.setenv("NO_PROXY", "127.0.0.1")
        yield
        server.shutdown()


@pytest.mark.usefixtures("broken_registry")
def test_a_failed_download_says_what_to_check(tmp_path, monkeypatch, capsys):
    monkeypatch.setattr(format_js, "CACHE", tmp_path)
    assert main(["--check"]) == 2
    message = capsys.readouterr().err
    assert "Cannot download npm:prettier@" in message
    assert "npm's registry settings" in message


def test_the_lock_pins_one_version_with_its_hash():
    lock = json.loads(format_js.LOCK.read_text(encoding="utf-8"))
    ((name, package),) = lock["npm"].items()
    assert lock["specifiers"] == {f"npm:{name}": name.removeprefix("prettier@")}
    assert package["integrity"].startswith("sha512-")
