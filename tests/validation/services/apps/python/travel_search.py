"""The travel site's entry point: calls flights and hotels in parallel."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import aiohttp
import service
from fastapi import FastAPI, HTTPException
from opentelemetry.instrumentation.aiohttp_client import AioHttpClientInstrumentor
from opentelemetry.instrumentation.fastapi import FastAPIInstrumentor
from tenacity import AsyncRetrying, stop_after_attempt, wait_random_exponential

sessions: dict[str, aiohttp.ClientSession] = {}


@asynccontextmanager
async def lifespan(_app: FastAPI) -> AsyncIterator[None]:
    """aiohttp waits for a free connection inside the client span, and inside the timeout."""
    for callee in ("flights", "hotels"):
        connector = aiohttp.TCPConnector(limit=service.POOLS.get(callee, 0))
        timeout = aiohttp.ClientTimeout(total=service.retries(callee)["timeout_s"])
        sessions[callee] = aiohttp.ClientSession(connector=connector, timeout=timeout, raise_for_status=True)
    yield


service.start_tracing()
AioHttpClientInstrumentor().instrument()
app = FastAPI(lifespan=lifespan)
FastAPIInstrumentor.instrument_app(app)


async def call(callee: str, path: str) -> None:
    stop = stop_after_attempt(service.retries(callee)["attempts"])
    async for attempt in AsyncRetrying(stop=stop, wait=wait_random_exponential(0.1, max=1), reraise=True):
        with attempt:
            async with sessions[callee].get(service.url(callee, path)) as response:
                await response.read()


@app.get("/trips/{key}")
async def trips(key: int) -> str:
    try:
        await asyncio.gather(call("flights", f"/fares/{key}"), call("hotels", f"/rooms/{key}"))
    except (aiohttp.ClientError, TimeoutError):
        raise HTTPException(504) from None
    return "ok"
