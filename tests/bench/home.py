"""Home page with every built-in scenario: server CPU time and response size."""

import gzip
import os
import statistics
import tempfile
import time

REQUESTS = 50


def main() -> dict[str, float]:
    """Request the page repeatedly. Print and return the measurements."""
    with tempfile.TemporaryDirectory(prefix="distviz-bench-") as folder:
        os.environ |= {"DJANGO_SETTINGS_MODULE": "distviz.settings", "DISTVIZ_VAR": folder, "DISTVIZ_OPEN": "1"}
        os.environ.pop("DATABASE_URL", None)
        import django

        django.setup()
        from django.core.management import call_command
        from django.db import connection

        from simulator.runs.shelf import load_builtin

        call_command("migrate", verbosity=0)
        load_builtin()
        try:
            return _measured()
        finally:
            connection.close()


def _measured() -> dict[str, float]:
    from django.test import Client

    visitor = Client(headers={"host": "127.0.0.1"})
    page, timings = visitor.get("/").content, []
    for _request in range(REQUESTS):
        begun = time.process_time()
        visitor.get("/")
        timings.append(1000 * (time.process_time() - begun))
    stats = {"ms": statistics.median(timings), "kb": len(page) / 1000, "compressed_kb": len(gzip.compress(page)) / 1000}
    print(f"{stats['ms']:.0f} ms of CPU time (median of {REQUESTS}), {stats['kb']:.0f} kB, {stats['compressed_kb']:.0f} kB compressed")
    return stats
