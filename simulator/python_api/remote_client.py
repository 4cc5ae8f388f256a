"""A REST client for one distviz server. Every failure is a DistvizError with one sentence, which never contains the token."""

import json
import re
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from urllib.parse import urljoin, urlsplit

import requests
from requests.adapters import HTTPAdapter
from urllib3 import Retry

from simulator.python_api.errors import DistvizError
from simulator.python_api.tables import printable

CONNECT_S, RESPONSE_S = 10, 900
"""Creating a large experiment or reading a large upload takes minutes."""
RETRIES = Retry(6, status_forcelist=(429, 502, 503, 504), backoff_factor=1, backoff_max=30, retry_after_max=120, raise_on_status=False)
"""The pauses add up to a minute, so that a restart of the server does not lose a job."""
NO_RETRIES = Retry(0, read=False)
MAX_MESSAGE = 500


class ServerError(DistvizError):
    """A request failed. `status` is the HTTP status, or 0 without a response."""

    def __init__(self, message: str, field: str = "server", status: int = 0) -> None:
        super().__init__(message, field)
        self.status = status


class Client:
    """A context manager for requests to `server`. Without a token it uses a session, as a browser does on a single-user server."""

    def __init__(self, server: str, token: str | None) -> None:
        self.url, self._token = _checked_url(server), _checked_token(token)
        self._session, self._adapter = requests.Session(), HTTPAdapter()
        self._session.mount(f"{urlsplit(self.url).scheme}://", self._adapter)
        self._session.auth = self._authorize  # also keeps requests from using ~/.netrc
        self._session.headers.update({"Accept-Language": "en", "Referer": f"{self.url}/"})

    def __enter__(self) -> "Client":
        return self

    def __exit__(self, *_exception: object) -> None:
        self._session.close()

    def __repr__(self) -> str:
        return f"<Client {self.url}>"

    def get(self, path: str, retries: Retry = NO_RETRIES) -> object:
        """The JSON at `path`, or None if the server does not have it."""
        try:
            return self.request("GET", path, retries=retries)
        except ServerError as error:
            if error.status != 404:
                raise
            return None

    def get_with_retries(self, path: str) -> object:
        """Like `get`, but waits for a server that is restarting or limits the request rate."""
        return self.get(path, RETRIES)

    def request(
        self,
        method: str,
        path: str,
        body: bytes | None = None,
        headers: Mapping[str, str] | None = None,
        timeout_s: float = RESPONSE_S,
        retries: Retry = NO_RETRIES,
    ) -> object:
        """Send a JSON `body` and return the JSON response; None if that is empty."""
        sent = {**(headers or {}), **({} if body is None else {"Content-Type": "application/json"})}
        self._adapter.max_retries = retries
        with self._connected():
            if method != "GET" and self._token is None:
                sent["X-CSRFToken"] = self._csrf_token()
            # Redirects are not followed: the token and the scenario are only for the server that the user named.
            response = self._session.request(
                method, self.url + path, data=body, headers=sent, timeout=(CONNECT_S, timeout_s), allow_redirects=False
            )
        if response.status_code == 204:
            return None
        try:
            content = json.loads(response.content)
        except ValueError:
            content = None
        if 200 <= response.status_code < 300 and content is not None:
            return content
        raise self._error(response, content if isinstance(content, dict) else {})

    def safe(self, text: object) -> str:
        """A text from the server, made fit for a message."""
        return printable(str(text).replace(self._token, "[token]") if self._token else str(text))[:MAX_MESSAGE]

    def _authorize(self, request: requests.PreparedRequest) -> requests.PreparedRequest:
        if self._token is not None:
            request.headers["Authorization"] = f"Bearer {self._token}"
        return request

    def _csrf_token(self) -> str:
        if "csrftoken" not in self._session.cookies:
            self._session.get(f"{self.url}/", timeout=(CONNECT_S, RESPONSE_S), allow_redirects=False)
        return self._session.cookies.get("csrftoken") or ""

    @contextmanager
    def _connected(self) -> Iterator[None]:
        try:
            yield
        except requests.RequestException as error:
            problem = (
                "has an invalid TLS certificate, or does not speak HTTPS"
                if isinstance(error, requests.exceptions.SSLError)
                else "did not respond in time"
                if isinstance(error, requests.Timeout)
                else "cannot be reached"
            )
            raise ServerError(f"The server {self.url} {problem}.") from None

    def _error(self, response: requests.Response, content: Mapping[str, object]) -> ServerError:
        status, header = response.status_code, response.headers.get("Retry-After", "")
        wait_s = int(header) if re.fullmatch(r"[0-9]{1,9}", header) else None
        sentence = self.safe(content["error"]) if "error" in content and "field" in content else ""
        if response.is_redirect:
            target = urlsplit(urljoin(self.url, response.headers["Location"]))
            origin = self.safe(f"{target.scheme}://{target.netloc.rpartition('@')[2]}")
            return ServerError(f"The server {self.url} redirects to {origin}; if you trust that address, pass it as server.", status=status)
        if status in (401, 403) and self._token is None:
            return ServerError(
                f"The server {self.url} needs an API token with the write scope: create one under your name in its page "
                "header, and pass it as token.",
                "token",
                status,
            )
        if status == 429 and wait_s is not None:
            return ServerError(f"The server {self.url} limits the request rate: try again in {wait_s:,} s.", "server", status)
        if sentence:
            verb = "rejected the token" if status == 401 else "failed" if status >= 500 else "refused the request"
            field = "token" if status in (401, 403) else self.safe(content["field"]) or "server"
            return ServerError(f"The server {self.url} {verb}: {sentence}", field, status)
        if status in (401, 403, 413, 429) or status >= 500:
            return ServerError(f"The server {self.url} responded with {status} {self.safe(response.reason)}.", "server", status)
        # A 404 that is not distviz's own must not look like a missing object.
        return ServerError(f"{self.url} is not a distviz server: its response (status {status}) is not that of the REST API.", status=-1)


def _checked_url(server: object) -> str:
    """The URL is not quoted in errors: it may hold a password, or be the token in the wrong argument."""
    try:
        parts = urlsplit(server.strip() if isinstance(server, str) else "")
        valid = parts.scheme in ("http", "https") and bool(parts.hostname) and parts.port != 0 and parts.geturl().isprintable()
    except ValueError:
        valid = False
    if not valid or parts.query or parts.fragment:
        raise DistvizError("server must be a URL such as https://distviz.example or http://127.0.0.1:8000.", "server")
    if "@" in parts.netloc:
        raise DistvizError("server must not contain a user name or password. Pass an API token as token.", "server")
    return parts.geturl().rstrip("/").removesuffix("/api")


def _checked_token(token: object) -> str | None:
    if token is None:
        return None
    if not isinstance(token, str) or not re.fullmatch(r"[!-~]+", token.strip()):
        raise DistvizError("token must be an API token: a non-empty string of ASCII characters without spaces.", "token")
    return token.strip()
