"""Reads an item with cache-aside. Each worker process has one database connection, and works without the cache if it is down."""

import time
from contextlib import suppress
from functools import cache

import psycopg
import redis
import service
from flask_service import QUERY, create_app
from opentelemetry.instrumentation.redis import RedisInstrumentor

app = create_app()
RedisInstrumentor().instrument()
items = redis.Redis(service.HOST, service.PORTS["redis"], retry=None, socket_timeout=1)


@cache
def connection() -> psycopg.Connection:
    """Opened on first use, which is after gunicorn has forked."""
    return psycopg.connect(service.DATABASE_URL, autocommit=True)


def is_cached(name: str) -> bool:
    try:
        return items.get(name) is not None
    except redis.RedisError:
        return False


@app.get("/items/<int:key>")
def item(key: int) -> str:
    if not is_cached(f"item:{key}"):
        connection().cursor().execute(QUERY, [service.erlang_s(110)])
        with suppress(redis.RedisError):
            items.set(f"item:{key}", 1, ex=service.TTL_S)
    time.sleep(service.erlang_s(70))
    return "ok"
