"""Generated class lists round-trip exactly, and arbitrary bytes are parsed or rejected in linear time."""

import csv
import io
import sys
import tracemalloc

import pytest
from hypothesis import given, seed, settings
from hypothesis import strategies as st

from simulator.web.accounts.class_list import parse
from tests.fuzz import class_lists

pytestmark = pytest.mark.slow

EXAMPLES = [15, pytest.param(1000, marks=pytest.mark.soak)]
HEADERS = [
    ("Username", "Email address", "First name", "Last name"),
    ("SIS Login ID", "Student Email", "given_name", "Surname"),
    ("Anmeldename", "E-Mail-Adresse", "Vorname", "Name"),
    ("Nom d’utilisateur", "Adresse de courriel", "Prénom", "Nom"),
    ("Nombre de usuario", "Correo electrónico", "Nombre", "Apellido(s)"),
]
WESTERN = ["Ada", "José", "Núñez", "O'Neil", "von Test", "Müller-Weiß", "Anne Marie", "Roe, Jr.", 'Al "Red"', "Émile", "Åsa", "Null"]
CHINESE = ["王", "小明", "欧阳", "李", "芳", "Ada"]
UNICODE = ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "utf-32"]


@st.composite
def lists(draw):
    """(file content, the users in it)."""
    chinese = draw(st.booleans())
    header = ("用户名", "电子邮件", "名", "姓") if chinese else draw(st.sampled_from(HEADERS))
    names = st.sampled_from(CHINESE if chinese else WESTERN)
    logins = draw(st.lists(st.text("abz019._", max_size=6).map("s{}x".format), min_size=1, max_size=6, unique=True))
    people = [
        (login, f"{login.replace('.', '-')}{draw(st.sampled_from(['', '+a', chr(39) + 'b']))}@example.org", draw(names), draw(names))
        for login in logins
    ]
    case, pad = draw(st.sampled_from([str, str.upper, str.lower])), draw(st.sampled_from(["", " "]))
    order = draw(st.permutations(range(6)))
    rows = [[*map(case, header), "Advisor email", "Remark"]]
    for person in people:
        rows.append([*person, "advisor@example.org", draw(st.sampled_from(["", "a;b,c|d", "two\nlines", '5"']))])
    rows = [[row[place] + pad for place in order] for row in rows]
    for _ in range(draw(st.integers(0, 2))):
        rows.insert(draw(st.integers(0, len(rows))), draw(st.sampled_from([[], [""] * 6])))
    title = draw(st.sampled_from([[], [["Systems; summer, 2026"]], [["Students"], ["Email", "prof@example.org"], []]]))
    file = io.StringIO()
    end = draw(st.sampled_from(["\n", "\r\n", "\r"]))
    quoting = csv.QUOTE_ALL if end == "\r" else draw(st.sampled_from([csv.QUOTE_MINIMAL, csv.QUOTE_ALL]))
    csv.writer(file, delimiter=draw(st.sampled_from(",;\t|")), lineterminator=end, quoting=quoting).writerows(title + rows)
    return file.getvalue().encode(draw(st.sampled_from([*UNICODE, *["gbk" if chinese else "cp1252"] * 3]))), [*map(as_stored, people)]


def as_stored(person):
    """A wholly Chinese name begins with the family name."""
    login, email, first, last = person
    return (login, email, "", last + first) if {first, last} <= set(CHINESE) - set(WESTERN) else person


@pytest.mark.parametrize("examples", EXAMPLES)
def test_a_generated_list_reads_back_exactly(examples):
    @seed(31)
    @settings(max_examples=examples, deadline=None, database=None)
    @given(lists())
    def check(drawn):
        content, people = drawn
        assert [(*person[:4], person.wrong) for person in parse(content)] == [(*person, "") for person in people]

    check()


def calls(content):
    """The number of function calls, built-in ones included, with which the fuzz target reads `content`."""
    count = 0

    def counter(_frame, event, _argument):
        nonlocal count
        count += event in ("call", "c_call")

    sys.setprofile(counter)
    try:
        class_lists.read(content)
    finally:
        sys.setprofile(None)
    return count


@pytest.mark.parametrize("examples", EXAMPLES)
def test_any_bytes_give_a_result_or_a_refusal_within_linear_work(examples):
    for content in class_lists.SEEDS:  # loads codecs and compiles patterns
        class_lists.read(content)
    pieces = st.lists(st.sampled_from(class_lists.TOKENS) | st.binary(max_size=4), max_size=30).map(b"".join)

    @seed(31)
    @settings(max_examples=examples, deadline=None, database=None)
    @given(st.sampled_from([b"", *class_lists.SEEDS]), st.integers(0, 120), pieces, st.sampled_from([1, 1, 40]))
    def check(start, cut, inserted, times):
        content = start[:cut] + inserted * times + start[cut:]
        assert calls(content) < 20_000 + 300 * len(content)

    check()


@pytest.mark.parametrize("length", [10_000, pytest.param(60_000, marks=pytest.mark.soak)])
@pytest.mark.parametrize("start", [b"", b"username,email,name\n"], ids=["bare", "header"])
@pytest.mark.parametrize("piece", [b"x", b",", b"ab,", b'"', b'","', b"@", b"a@b.cc,", b"<", b"'", b"\xe9", b"\xe9 ", b"a,b;c|d\t"])
def test_large_files_are_read_in_bounded_work_and_memory(start, piece, length):
    line = piece * (length // len(piece)) + b"x\n"
    content = start + line * 8
    tracemalloc.start()
    try:
        assert calls(content) < 3 * len(content)
        assert tracemalloc.get_traced_memory()[1] < 20 * len(content)
    finally:
        tracemalloc.stop()
