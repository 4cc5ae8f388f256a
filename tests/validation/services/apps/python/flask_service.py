"""A traced Flask application, and its calls to other services."""

import threading

import requests
import service
from flask import Flask
from opentelemetry.instrumentation.flask import FlaskInstrumentor
from opentelemetry.instrumentation.psycopg import PsycopgInstrumentor
from opentelemetry.instrumentation.requests import RequestsInstrumentor
from tenacity import RetryCallState, Retrying, stop_after_attempt, wait_random_exponential

QUERY = "SELECT pg_sleep(%s * factor) FROM speed"


def create_app() -> Flask:
    service.start_tracing()
    app = Flask(service.SETTINGS["service"])
    FlaskInstrumentor().instrument_app(app)
    PsycopgInstrumentor().instrument()
    RequestsInstrumentor().instrument()
    app.register_error_handler(requests.RequestException, lambda _error: ("upstream failed", 504))
    return app


class Client:
    """Keep-alive calls with a timeout, retries with jittered backoff, and optionally gRPC's retry throttling."""

    def __init__(self, callee: str) -> None:
        self._callee, self._policy = callee, service.retries(callee)
        self._tokens, self._lock = self._policy["budget"], threading.Lock()
        self._session = requests.Session()
        self._session.trust_env = False
        self._session.mount("http://", requests.adapters.HTTPAdapter(pool_maxsize=128))

    def call(self, method: str, path: str) -> None:
        stop = stop_after_attempt(self._policy["attempts"]) | self._is_throttled
        Retrying(stop=stop, wait=wait_random_exponential(0.1, max=1), reraise=True)(self._attempt, method, path)

    def _attempt(self, method: str, path: str) -> None:
        earned = -1.0
        try:
            self._session.request(method, service.url(self._callee, path), timeout=self._policy["timeout_s"]).raise_for_status()
            earned = 0.1
        finally:
            with self._lock:
                self._tokens = max(0, min(self._tokens + earned, self._policy["budget"]))

    def _is_throttled(self, _state: RetryCallState) -> bool:
        return self._policy["budget"] > 0 and 2 * self._tokens <= self._policy["budget"]
