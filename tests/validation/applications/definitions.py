"""The applications, how each is set up, and the requests that it gets."""

import json
import random
import sqlite3
from collections.abc import Callable
from contextlib import closing
from dataclasses import dataclass
from urllib.request import ProxyHandler, Request, build_opener

from tests.validation.applications.site import NODE_MODULES, PYTHON_SOURCES, Site
from tests.validation.services.rig.environment import program
from tests.validation.setups import HOST

WORDS = ("alpha", "bravo", "charlie", "delta", "echo", "foxtrot", "golf", "hotel", "india", "juliett", "kilo", "lima")
NODE_TRACING = ("--require", "@opentelemetry/auto-instrumentations-node/register")
KINTO_SETTINGS = """[app:main]
use = egg:kinto
kinto.storage_backend = kinto.core.storage.postgresql
kinto.storage_url = {database}
kinto.permission_backend = kinto.core.permission.postgresql
kinto.permission_url = {database}
kinto.cache_backend = kinto.core.cache.memory
kinto.userid_hmac_secret = validation
kinto.bucket_create_principals = system.Everyone
kinto.bucket_write_principals = system.Everyone
multiauth.policies = basicauth

[server:main]
use = egg:waitress#main
listen = {host}:{port}
threads = 4
connection_limit = 1000
"""


@dataclass(frozen=True)
class Application:
    """paths: `{}` becomes a number below 50. threads, cores: the true limits; an event loop has no limit on requests in progress."""

    name: str
    description: str
    start: Callable[[Site], None]
    paths: tuple[str, ...]
    slo_ms: int
    threads: int | None
    cores: int = 1
    held_out: bool = False
    traced_s: int = 40


def _books(count: int) -> list[dict]:
    draw = random.Random(0)
    return [{"id": number, "author": number % 50, "title": " ".join(draw.choices(WORDS, k=4))} for number in range(count)]


def _start_wagtail(site: Site) -> None:
    site.run("wagtail", "start", "website", ".")
    settings = "from .dev import *\nDEBUG = False\n"
    (site.folder / "website" / "settings" / "measured.py").write_text(settings)
    site.variables["DJANGO_SETTINGS_MODULE"] = "website.settings.measured"
    site.run("python", "manage.py", "migrate")
    site.run("python", "manage.py", "collectstatic", "--no-input")
    site.run("python", "manage.py", "shell", "--command", (PYTHON_SOURCES / "wagtail_pages.py").read_text())
    site.run("python", "manage.py", "update_index")
    site.serve("opentelemetry-instrument", "gunicorn", "website.wsgi", "--workers", 3, "--bind", f"{HOST}:{site.port}")


def _start_kinto(site: Site) -> None:
    site.start_postgresql()
    database = f"postgresql+psycopg2://postgres@{HOST}:{site.database_port}/postgres"
    (site.folder / "kinto.ini").write_text(KINTO_SETTINGS.format(database=database, host=HOST, port=site.port))
    site.run("kinto", "migrate", "--ini", "kinto.ini")
    site.serve("opentelemetry-instrument", "pserve", "kinto.ini")
    bucket = f"http://{HOST}:{site.port}/v1/buckets/library"
    _put(bucket, {})
    _put(f"{bucket}/collections/books", {})
    for book in _books(200):
        _put(f"{bucket}/collections/books/records/{book.pop('id')}", book)


def _put(url: str, data: dict) -> None:
    request = Request(url, json.dumps({"data": data}).encode(), {"Content-Type": "application/json"}, method="PUT")
    build_opener(ProxyHandler({})).open(request, timeout=30).close()


def _start_json_server(site: Site) -> None:
    authors = [{"id": number, "name": f"Author {number}"} for number in range(50)]
    (site.folder / "db.json").write_text(json.dumps({"books": _books(5000), "authors": authors}))
    server = NODE_MODULES / ".bin" / "json-server"
    site.serve(program("node"), *NODE_TRACING, server, "db.json", "--quiet", "--host", HOST, "--port", site.port)


def _start_datasette(site: Site) -> None:
    with closing(sqlite3.connect(site.folder / "books.db")) as database, database:
        database.execute("CREATE TABLE books (id INTEGER PRIMARY KEY, author INTEGER, title TEXT)")
        database.executemany("INSERT INTO books VALUES (:id, :author, :title)", _books(2000))
    site.serve("opentelemetry-instrument", "uvicorn", "traced_datasette:app", "--no-access-log", "--host", HOST, "--port", site.port)


def _start_verdaccio(site: Site) -> None:
    """Without uplinks, it serves only what is in its storage."""
    for number in range(50):
        name, folder = f"package-{number}", site.folder / "storage" / f"package-{number}"
        folder.mkdir(parents=True)
        (folder / "package.json").write_text(json.dumps(_describe_package(name, 20 + 4 * number)))
    settings = {"storage": "./storage", "packages": {"**": {"access": "$all"}}, "log": {"type": "stdout", "level": "warn"}}
    (site.folder / "config.yaml").write_text(json.dumps(settings))
    site.serve(program("node"), *NODE_TRACING, NODE_MODULES / ".bin" / "verdaccio", "-c", "config.yaml", "-l", f"{HOST}:{site.port}")


def _describe_package(name: str, count: int) -> dict:
    versions = {
        f"1.0.{book['id']}": {
            "name": name,
            "version": f"1.0.{book['id']}",
            "description": book["title"],
            "dependencies": dict.fromkeys(WORDS, "^1.0.0"),
            "dist": {"tarball": f"http://{HOST}/{name}/-/{name}-1.0.{book['id']}.tgz"},
        }
        for book in _books(count)
    }
    return {"name": name, "versions": versions, "dist-tags": {"latest": "1.0.0"}, "time": {}, "_attachments": {}, "_uplinks": {}}


_KINTO_RECORDS = "/v1/buckets/library/collections/books/records"
_ALL = (
    Application(
        "wagtail",
        "Wagtail 8.1 on gunicorn, 3 worker processes, SQLite",
        _start_wagtail,
        ("/", "/article-{}/", "/search/?query=article+{}"),
        slo_ms=300,
        threads=3,
    ),
    Application(
        "kinto",
        "Kinto 26.5 on Waitress, 4 threads, PostgreSQL",
        _start_kinto,
        (_KINTO_RECORDS + "/{}", _KINTO_RECORDS + "?author={}", _KINTO_RECORDS + "?_limit=100&min_author={}"),
        slo_ms=200,
        threads=4,
    ),
    Application(
        "json-server",
        "JSON Server 0.17 on Express and Node.js, an event loop",
        _start_json_server,
        ("/books/{}", "/books?author={}", "/books?q=alpha&_sort=title&_page={}"),
        slo_ms=200,
        threads=None,
    ),
    Application(
        "datasette",
        "Datasette 0.65 on Uvicorn, an event loop with SQLite in threads",
        _start_datasette,
        ("/books/books/{}", "/books/books.json?author={}", "/books/books?author={}"),
        slo_ms=500,
        threads=None,
        held_out=True,
    ),
    Application(
        "verdaccio",
        "Verdaccio 6.0 on Express and Node.js, an event loop that reads files",
        _start_verdaccio,
        ("/package-{}", "/package-{}/1.0.1", "/-/package/package-{}/dist-tags"),
        slo_ms=200,
        threads=None,
        held_out=True,
        traced_s=20,  # for the limit on spans
    ),
)
APPLICATIONS = {application.name: application for application in _ALL}
