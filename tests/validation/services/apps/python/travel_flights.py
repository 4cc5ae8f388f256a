"""Quotes fares. It only waits, so it has no limit of its own."""

import asyncio

import service
from fastapi import FastAPI
from opentelemetry.instrumentation.fastapi import FastAPIInstrumentor

service.start_tracing()
app = FastAPI()
FastAPIInstrumentor.instrument_app(app, exclude_spans=["receive", "send"])


@app.get("/fares/{key}")
async def fares(key: int) -> str:
    await asyncio.sleep(service.lognormal_s(244, sigma=0.4) * service.slowdown())
    return "ok"
