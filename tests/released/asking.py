"""Requests every GET operation and every page for every object in a copy of the data."""

import json
import re
from collections.abc import Iterator
from io import BytesIO
from urllib.parse import parse_qs, urlencode, urlsplit

from django.urls import resolve

PAGES = {
    "runs": "/runs/{}/",
    "comparisons": "/compare/{}/",
    "hunts": "/hunts/{}/",
    "experiments": "/experiments/{}/",
    "recordings": "/recordings/{}/",
    "scenarios": "/scenarios/{}/",
    "systems": "/systems/{}/",
    "challenges": "/challenges/{}/",
    "assignments": "/assignments/{}/",
    "questions": "/experiments/{}/",
    "repeats": "/experiments/{}/",
    "stress-tests": "/experiments/{}/",
    "fixes": "/experiments/{}/",
    "classes": "/classes/{}/",
}
LINK = re.compile(r'href="(/[^"#]*)"')
LEFT_OUT = re.compile(r"^/(static|admin|accounts|jsi18n)/")
"""Links that do not depend on stored data."""


def post(client, address: str, body: dict, form: bool = False) -> dict:
    """The response to a POST, which must succeed."""
    answer = client.post(address, body) if form else client.post(address, json.dumps(body), content_type="application/json")
    assert answer.status_code < 300, (address, answer.status_code, answer.content)
    return answer.json()


def upload(client, address: str, name: str, content: bytes) -> dict:
    """The response to the upload of a file, which must succeed."""
    file = BytesIO(content)
    file.name = name
    return post(client, address, {"file": file}, form=True)


def download(client, address: str) -> bytes:
    """The body of the response to a GET, which must succeed."""
    response = client.get(address)
    assert response.status_code == 200, (address, response.status_code, response.content[:300])
    return _body(response)


def _body(response) -> bytes:
    """Exports are streamed: they are computed only while they are read."""
    return b"".join(response) if response.streaming else response.content


def operations(openapi: dict, known: dict[str, list[str]]) -> Iterator[tuple[str, str]]:
    """(path in the OpenAPI document, address) of every GET operation, for each object in `known` that it applies to."""
    asked = {"event": "0", "scenario": "one-slow-server", "key": "settings"}
    for path, methods in openapi["paths"].items():
        if "get" in methods:
            needed = [
                parameter["name"]
                for parameter in methods["get"].get("parameters", ())
                if parameter["in"] == "query" and parameter.get("required")
            ]
            query = {name: asked[name] for name in needed} | ({"confirm": "true"} if path.endswith(("file.html", "report.html")) else {})
            if path == "/api/repeats/" and known.get("runs"):  # it needs one of two optional parameters
                query["run"] = known["runs"][0]
            for identifier in known.get(path.split("/")[2], ()) if "{" in path else [""]:
                yield path, re.sub(r"\{\w+\}", identifier, path.replace("{number}", "0")) + ("?" + urlencode(query) if query else "")


def pages(client, addresses: list[str]) -> dict[str, str]:
    """{address: status and content type} for these pages and their links, one link per route and set of query fields."""
    said, routes = {}, {}
    for address in addresses:
        page = client.get(address)
        said[address] = _told(page)
        for link in LINK.findall(page.content.decode()):
            if not LEFT_OUT.match(link):
                parts = urlsplit(link.replace("&amp;", "&"))
                if parts.path.endswith("report.html"):  # the page asks for consent if the report is derived from a log
                    parts = parts._replace(query="confirm=true")
                routes.setdefault((resolve(parts.path).route, *sorted(parse_qs(parts.query))), parts.geturl())
    return {link: answer(client, link) for link in routes.values() if link not in said} | said


def answer(client, address: str) -> str:
    """Status and content type of a GET."""
    return _told(client.get(address))


def _told(response) -> str:
    _body(response)
    return f"{response.status_code} {response.headers.get('Content-Type', '').split(';')[0]}"


def commands() -> dict[str, dict[str, str]]:
    """{manage.py command: {flag or argument name: number of values}}, without the options common to all Django commands."""
    from django.core.management import BaseCommand, get_commands, load_command_class

    own = {name: load_command_class(app, name) for name, app in sorted(get_commands().items()) if str(app).startswith("simulator.")}
    everywhere = _arguments(BaseCommand())
    return {name: {word: words for word, words in _arguments(command).items() if word not in everywhere} for name, command in own.items()}


def _arguments(command) -> dict[str, str]:
    return {
        word: str(1 if action.nargs is None else action.nargs)
        for action in command.create_parser("manage.py", "it")._actions
        for word in action.option_strings or [action.dest]
    }
