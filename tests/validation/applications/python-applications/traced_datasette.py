"""Datasette in OpenTelemetry's ASGI middleware, which `opentelemetry-instrument` does not apply by itself."""

from datasette.app import Datasette
from opentelemetry.instrumentation.asgi import OpenTelemetryMiddleware

app = OpenTelemetryMiddleware(Datasette(["books.db"]).app())
