"""A client of a deployed stack. It connects to loopback, and sends what the reverse proxy would pass on from https://lab.example."""

import json
import re
from contextlib import closing
from dataclasses import dataclass
from http.client import HTTPConnection, HTTPMessage
from http.cookies import SimpleCookie
from pathlib import Path
from urllib.parse import urlencode

from tests.stack import COMPILE_S, WAIT_S, Stack, wait_until

HOST = "lab.example"
SITE = f"https://{HOST}"
PASSWORD = "correct-horse-battery-9"


def deploy(var: Path, **environment: str) -> Stack:
    """Start a stack with the settings of deploy/distviz.env."""
    return Stack(var, DISTVIZ_OPEN="", DISTVIZ_BEHIND_PROXY="1", ALLOWED_HOSTS=HOST, DISTVIZ_WORKERS="1", **environment).start()


@dataclass(frozen=True)
class Reply:
    status: int
    headers: HTTPMessage
    text: str

    def json(self) -> dict:
        return json.loads(self.text)


class Client:
    """A browser with cookies or, given a token, a script without them. It follows no redirect."""

    def __init__(self, stack: Stack, token: str = "") -> None:
        self.stack, self.token, self.cookies = stack, token, SimpleCookie()

    def send(self, method: str, path: str, body: str | None = None, media: str = "application/json", **headers: str) -> Reply:
        usual = {"Host": HOST, "X-Forwarded-Proto": "https", "X-Forwarded-For": "192.0.2.1", "Content-Type": media}
        with closing(HTTPConnection("127.0.0.1", self.stack.port, timeout=WAIT_S)) as connection:
            connection.request(method, path, body, usual | self._credentials() | headers)
            response = connection.getresponse()
            for cookie in response.headers.get_all("Set-Cookie", ()):
                self.cookies.load(cookie)
            return Reply(response.status, response.headers, response.read().decode(errors="replace"))

    def get(self, path: str, **headers: str) -> Reply:
        return self.send("GET", path, **headers)

    def post(self, path: str, **body: object) -> Reply:
        return self.send("POST", path, json.dumps(body))

    def patch(self, path: str, **body: object) -> Reply:
        return self.send("PATCH", path, json.dumps(body))

    def submit(self, path: str, **fields: object) -> Reply:
        """Post a form."""
        return self.send("POST", path, urlencode(fields), "application/x-www-form-urlencoded")

    def sign_in(self, name: str, password: str = PASSWORD) -> "Client":
        self.get("/accounts/login/")
        assert self.submit("/accounts/login/", username=name, password=password).status == 302
        return self

    def create_token(self, scope: str) -> str:
        return re.search(r"distviz_\w{64}", self.submit("/accounts/tokens/", name="script", scope=scope, days=90).text)[0]

    def wait_until_done(self, path: str) -> None:
        wait_until(lambda: self.get(path).json()["state"] == "done", COMPILE_S, path, every_s=0.2)

    def _credentials(self) -> dict[str, str]:
        if self.token:
            return {"Authorization": f"Bearer {self.token}"}
        values = {name: cookie.value for name, cookie in self.cookies.items() if cookie.value}
        jar = "; ".join(f"{name}={value}" for name, value in values.items())
        return {"Cookie": jar, "X-CSRFToken": values.get("csrftoken", ""), "Origin": SITE}


def create_accounts(stack: Stack, *names: str) -> list[Client]:
    """Add members in the admin, and sign each of them in."""
    password = next(found[1] for line in stack.lines if (found := re.search(r"with the password (\S+)", line)))
    admin = Client(stack).sign_in("admin", password)
    for name in names:
        added = admin.submit("/admin/auth/user/add/", username=name, usable_password="true", password1=PASSWORD, password2=PASSWORD)
        assert added.status == 302, added.text
    return [Client(stack).sign_in(name) for name in names]
