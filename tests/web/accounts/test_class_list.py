"""Importing a teacher's class list creates accounts without duplicates."""

import csv
import io
import re

import pytest
from django.contrib.auth.models import Group, User
from django.core.files.base import ContentFile

from simulator.runs import Mistake
from simulator.web.accounts.class_list import read

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
ADA, JOSE = ["ada", "ada@example.org", "Ada", "Lovelace"], ["jose", "jose@example.org", "José", "Núñez"]
ROWS = [["Username", "E-Mail", "First name", "Last name"], ADA, JOSE]


def text(rows=ROWS, separator=",", end="\n"):
    """The rows as CSV text."""
    file = io.StringIO()
    csv.writer(file, delimiter=separator, lineterminator=end).writerows(rows)
    return file.getvalue()


def people(content: bytes):
    """The username, e-mail address, first name and last name of each user in a file."""
    return [tuple(person)[:4] for person in read(ContentFile(content))]


LISTS = {
    "plain": text(),
    "semicolons": text(separator=";", end="\r\n"),
    "bars": text(separator="|"),
    "Excel's hint": "sep=;\r\n" + text(separator=";"),
    "a title": text([["Distributed Systems, summer"], [], *ROWS]),
    "empty rows": text([*ROWS[:2], ["", "", "", ""], [], JOSE]),
    "letter case": text([["USERNAME ", "email address", "Given Name", "SURNAME"], ADA, JOSE]),
    "numbers": text([["No.", *ROWS[0]], ["1", *ADA], ["2", *JOSE]]),
    "somebody twice": text([ROWS[0], ["ADA", *ADA[1:]], ADA, JOSE]),
    "one name": text([["username", "email", "Name"], [*ADA[:2], "Lovelace, Ada"], [*JOSE[:2], "José Núñez"]]),
}


@pytest.mark.parametrize("content", LISTS.values(), ids=LISTS)
def test_common_list_layouts_are_parsed(content):
    assert people(content.encode()) == [tuple(ADA), tuple(JOSE)]


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "utf-16-le", "cp1252"])
def test_spreadsheet_encodings_are_decoded(encoding):
    assert people(text(separator="\t").encode(encoding)) == [tuple(ADA), tuple(JOSE)]


def test_a_chinese_list_is_read():
    assert people(text([["学号", "姓", "名", "邮箱"], ["20260001", "王", "小明", "wang@example.cn"]]).encode("gb18030")) == [
        ("20260001", "wang@example.cn", "", "王小明")
    ]


def test_addresses_alone_are_enough():
    assert people(b"Ada Lovelace <Ada@example.org>;\nbob@example.org") == [
        ("ada@example.org", "Ada@example.org", "Ada", "Lovelace"),
        ("bob@example.org", "bob@example.org", "", ""),
    ]


@pytest.mark.parametrize(
    ("content", "words"),
    [
        (b"points,grade\n1,2\n", "a column called username or email"),
        (b"username,email\n,\n", "The list contains no users"),
        (b"PK\x03\x04 [Content_Types].xml", "spreadsheet"),
    ],
)
def test_invalid_file_is_rejected_with_a_reason(content, words):
    with pytest.raises(Mistake, match=words):
        read(ContentFile(content))


def test_invalid_row_has_an_error_message():
    found = read(ContentFile(b"username,email,name\nada lovelace,ada@example.org,\nbob,nowhere,\n,,Carol\n"))
    assert [bool(person.wrong) for person in found] == [True] * 3


def sent(client, content=None, **more):
    """Upload a list and confirm the preview."""
    page = client.post("/admin/auth/user/import/", {"file": ContentFile(content or text().encode(), "class.csv"), **more})
    return page, client.post("/admin/auth/user/import/", {"people": page.context["kept"]})


def test_import_creates_accounts_and_links_idempotently(boss, person, client_of):
    person("Jose")
    page, done = sent(boss, group="Summer")
    assert [(person.username, person.known) for person in page.context["people"]] == [("ada", ""), ("jose", "Jose")] and page.context[
        "fresh"
    ] == 1
    assert set(User.objects.values_list("username", flat=True)) == {"boss", "Jose", "ada"}
    assert set(Group.objects.get(name="Summer").user_set.values_list("username", flat=True)) == {"Jose", "ada"}
    (link,) = re.findall(r"http://testserver(/accounts/reset/[^<]+)", done.content.decode())
    form = client_of().get(link, follow=True)
    assert "Set your password" in form.content.decode() and "ada" in form.content.decode()
    again = [boss.post("/admin/auth/user/import/", {"people": page.context["kept"]}), sent(boss)[1]]
    assert User.objects.count() == 3, "neither the same page nor the same file makes anybody twice"
    assert [[row["person"].username for row in response.context["people"]] for response in again] == [["ada"]] * 2, (
        "who has no password yet"
    )


def test_links_are_downloaded_for_a_mail_merge(boss):
    _page, done = sent(boss, text([ROWS[0], [*ADA[:2], "=1+1", "Lovelace"]]).encode())
    file = boss.post("/admin/auth/user/links/", {"people": done.context["kept"]})
    (row,) = csv.DictReader(io.StringIO(file.content.decode("utf-8-sig")))
    assert row["username"] == "ada" and row["first_name"] == "'=1+1" and "/accounts/reset/" in row["link"]


def test_administrator_can_issue_password_reset_link(boss, person, client_of):
    ada = person("ada")
    page = boss.post("/admin/auth/user/", {"action": "links", "_selected_action": [ada.pk]})
    (link,) = re.findall(r"http://testserver(/accounts/reset/[^<]+)", page.content.decode())
    client = client_of()
    form = client.get(link, follow=True)
    client.post(form.request["PATH_INFO"], {"new_password1": "nine lives of a cat", "new_password2": "nine lives of a cat"})
    assert client.get("/accounts/").status_code == 200


def test_import_and_links_need_permission(person, client_of):
    client = client_of(person("helper", is_staff=True))
    assert client.get("/admin/auth/user/import/").status_code == client.post("/admin/auth/user/links/").status_code == 403


def test_the_preview_shows_conflicts_and_skipped_lines_and_imports_the_rest(boss):
    page, _done = sent(boss, b"Summer term\nusername,email,points\nada,ada@example.org,1\nada,other@example.org,2\n,,3\n")
    for words in (
        "Conflict: line 3 has the same username",
        "1 row cannot be imported",
        "The header is on line 2",
        "Columns ignored: “points”",
        "contain no student: 5.",
    ):
        assert words in page.content.decode()
    assert list(User.objects.exclude(username="boss").values_list("username", "email")) == [("ada", "ada@example.org")]


def test_existing_account_with_different_email_is_reported(person):
    person("Ünal", email="old@example.org")
    found = read(ContentFile("username,email\nünal,new@example.org".encode()))
    assert found[0].known == "Ünal" and "a different e-mail address: 2. The existing addresses were not changed." in found.notes[-1]


def test_links_csv_escapes_formulas_and_round_trips(boss):
    _page, done = sent(boss, b"username,email,first name,last name\n-1-1,=1+1@example.org,@ada,'=2\n")
    file = boss.post("/admin/auth/user/links/", {"people": done.context["kept"]}).content
    assert list(csv.reader(io.StringIO(file.decode("utf-8-sig"))))[1][:4] == ["'-1-1", "'=1+1@example.org", "'@ada", "'=2"]
    assert [tuple(person)[:5] for person in read(ContentFile(file))] == [("-1-1", "=1+1@example.org", "@ada", "=2", "-1-1")]


@pytest.mark.parametrize("count", [100, pytest.param(5000, marks=pytest.mark.soak)])
def test_accounts_are_created_in_batches(boss, count, django_assert_max_num_queries):
    content = text([ROWS[0], *([f"s{number}", f"s{number}@example.org", "Ada", f"L{number}"] for number in range(count))]).encode()
    with django_assert_max_num_queries(30 + count // 50):
        _page, done = sent(boss, content, group="Summer")
    assert len(done.context["people"]) == Group.objects.get().user_set.count() == count


def test_a_list_that_would_not_fit_the_confirmation_form_is_refused(boss, monkeypatch):
    monkeypatch.setattr("simulator.web.accounts.admin_pages.SIGNED_MAX_BYTES", 10)
    page = boss.post("/admin/auth/user/import/", {"file": ContentFile(text().encode(), "class.csv")})
    assert "Split it into several files" in page.content.decode()
