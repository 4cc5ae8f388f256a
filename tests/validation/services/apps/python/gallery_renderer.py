"""Renders a picture, which takes real computation."""

import random
import time
import zlib

import service
from flask_service import create_app

TILE = random.Random(0).randbytes(4096)

app = create_app()


def render(mean_ms: float) -> str:
    """Compresses tiles for a drawn amount of CPU time, so that the work does not depend on the machine's speed."""
    until = time.thread_time() + service.lognormal_s(mean_ms) * service.slowdown()
    while time.thread_time() < until:
        zlib.compress(TILE)
    return "ok"


@app.get("/small/<int:key>")
def small(key: int) -> str:
    return render(19)


@app.get("/large/<int:key>")
def large(key: int) -> str:
    return render(38)
