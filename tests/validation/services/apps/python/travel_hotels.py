"""Finds rooms: the hotel's description with cache-aside, then its vacancies from the database."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import asyncpg
import service
from fastapi import FastAPI
from opentelemetry.instrumentation.asyncpg import AsyncPGInstrumentor
from opentelemetry.instrumentation.fastapi import FastAPIInstrumentor
from opentelemetry.instrumentation.redis import RedisInstrumentor
from redis.asyncio import Redis

DESCRIPTION = "SELECT pg_sleep($1 * factor) AS description FROM speed"
VACANCIES = "SELECT pg_sleep($1 * factor) AS vacancies FROM speed"


@asynccontextmanager
async def lifespan(app: FastAPI) -> AsyncIterator[None]:
    size = service.POOLS["postgresql"]
    async with asyncpg.create_pool(service.DATABASE_URL, min_size=size, max_size=size) as app.state.pool:
        yield


service.start_tracing()
AsyncPGInstrumentor().instrument()
RedisInstrumentor().instrument()
app = FastAPI(lifespan=lifespan)
FastAPIInstrumentor.instrument_app(app, exclude_spans=["receive", "send"])
descriptions = Redis(host=service.HOST, port=service.PORTS["redis"])


@app.get("/rooms/{key}")
async def rooms(key: int) -> str:
    if await descriptions.get(f"item:{key}") is None:
        await app.state.pool.fetch(DESCRIPTION, service.erlang_s(150))
        await descriptions.set(f"item:{key}", 1, ex=service.TTL_S)
    await app.state.pool.fetch(VACANCIES, service.erlang_s(114))
    return "ok"
