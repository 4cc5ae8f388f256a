"""A teacher, students who join a class, and the class's results."""

import csv
import io
import re

import pytest

FORM = {"title": "Spring", "assign-balancing": "on", "due-balancing": "2030-03-01", "assign-copies": "on"}


@pytest.fixture
def teacher(person, client_of):
    """The client of a teacher who is not staff. `.link` is the URL of their class, and `.csv` that of its export."""
    client = client_of(person("teacher"))
    client.link = client.post("/classes/new/", FORM).url
    client.csv = f"/api{client.link}progress.csv"
    return client


@pytest.fixture
def join(teacher, client_of):
    def joined(name: str = "", user=None):
        client = client_of(user)
        assert client.post(f"{teacher.link}join/", {"name": name}).url == "/learn/"
        return client

    return joined


def exported(teacher) -> list[dict[str, str]]:
    return list(csv.DictReader(io.StringIO(teacher.get(teacher.csv).content.decode("utf-8-sig"), newline="")))


def table(teacher) -> list[list[str]]:
    """The text of each cell of the page's only table, by row."""
    (html,) = re.findall(r"<table.*?</table>", teacher.get(teacher.link).content.decode(), re.DOTALL)
    return [
        [" ".join(re.sub("<[^>]+>", " ", cell).split()) for cell in re.findall(r"<t[hd][ >].*?</t[hd]>", row, re.DOTALL)]
        for row in html.split("<tr>")[1:]
    ]
