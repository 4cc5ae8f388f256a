"""Class lists that were misread."""

import csv

import pytest

from simulator.web.accounts.class_list import parse
from tests.regressions import CASES

pytestmark = pytest.mark.slow

STUDENTS = {
    "class-unknown-head.csv": [("Ada", "Example", "ada@example.org"), ("Pat", "O'Sample", "pat.o'sample@example.org")],
    "class-name-vorname.csv": [("Erika", "Muster", "erika@example.org"), ("Max", "von Test", "max@example.org")],
}


@pytest.mark.parametrize("name", STUDENTS)
def test_names_and_addresses_are_complete(name):
    students = parse((CASES / "imports" / name).read_bytes())
    assert [(student.first_name, student.last_name, student.email) for student in students] == STUDENTS[name]
    assert not any(student.wrong for student in students)


def test_formulas_are_escaped_in_the_downloaded_links(admin_client):
    with (CASES / "imports/class-formula.csv").open("rb") as file:
        preview = admin_client.post("/admin/auth/user/import/", {"file": file})
    imported = admin_client.post("/admin/auth/user/import/", {"people": preview.context["kept"]})
    links = admin_client.post("/admin/auth/user/links/", {"people": imported.context["kept"]})
    (row,) = csv.DictReader(links.content.decode("utf-8-sig").splitlines())
    assert (row["username"], row["email"]) == ("'-1-1", "'=1+1@example.org")
