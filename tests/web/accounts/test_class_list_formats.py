"""Class lists exported by learning platforms and spreadsheets: each is parsed exactly, or rejected with the reason."""

import gzip

import pytest

from simulator.runs import Mistake
from simulator.web.accounts.class_list import MAX_BYTES, parse

pytestmark = pytest.mark.slow

MAIL = "max@example.org"
BY_LOGIN, BY_MAIL, WITHOUT_MAIL = ("mtest", MAIL, "Max", "von Test"), (MAIL, MAIL, "Max", "von Test"), ("mtest", "", "Max", "von Test")
READ = {
    "Canvas": (
        "Student,ID,SIS User ID,SIS Login ID,Section,Quiz (1)\n,,,,,Manual Posting\n    Points Possible,,,,,10\n"
        f'"von Test, Max",7,S7,mtest,A,9\n"Student, Test",8,,{"ab" * 20},A,',
        WITHOUT_MAIL,
    ),
    "Moodle": (f'"First name","Last name","ID number",Institution,"Email address"\nMax,"von Test",7,,{MAIL}', BY_MAIL),
    "Moodle, German": (f"Vorname,Nachname,ID-Nummer,E-Mail-Adresse\nMax,von Test,,{MAIL}", BY_MAIL),
    "Moodle, French": (f"Prénom,Nom,Numéro d’identification,Adresse de courriel\nMax,von Test,,{MAIL}", BY_MAIL),
    "Moodle, Spanish": (f"Nombre,Apellido(s),Número de ID,Dirección de correo\nMax,von Test,,{MAIL}", BY_MAIL),
    "Moodle, Portuguese": (f"Nome,Sobrenome,Endereço de email\nMax,von Test,{MAIL}", BY_MAIL),
    "Google Forms": (f"Timestamp,Email Address,What is your full name?\n2026/10/01,{MAIL},Max von Test", BY_MAIL),
    "a suffix before the first name": (f'name,email\n"Roe, Jr., Sam",{MAIL}', (MAIL, MAIL, "Sam", "Roe, Jr.")),
    "a total beside the user names": ("序号,学号,姓名\n1,2026,王小明\n合计,1人,", ("2026", "", "", "王小明")),
    "a total in the column of the names": ("Name,Email,Student ID\nMax von Test,,7\nTotal,,3", ("7", "", "Max", "von Test")),
    "an indented total": ("No,Name,Student ID\n1,Max von Test,7\n,Total students:,1", ("7", "", "Max", "von Test")),
    "a student called Sum": ("First name,Last name,Username\nSum,Lee,slee", ("slee", "", "Sum", "Lee")),
    "a Chinese name with a comma": ('name,username\n"张, 伟",zw', ("zw", "", "", "张伟")),
    "a Chinese name in two columns": ("名,姓,学号\n伟,张,7", ("7", "", "", "张伟")),
    "a Japanese name with a space": ("name,username\n山田 さくら,ys", ("ys", "", "", "山田 さくら")),
    "Blackboard": (
        '"Last Name"\t"First Name"\t"Student ID"\t"Username"\n"von Test"\t"Max"\t"7"\t"mtest"\nP\tQ\t\tp_previewuser',
        WITHOUT_MAIL,
    ),
    "Brightspace": (f"OrgDefinedId,Username,Last Name,First Name,Email,End-of-Line Indicator\n#007,#mtest,von Test,Max,{MAIL},#", BY_LOGIN),
    "Brightspace, id only": ("OrgDefinedId,Last Name,First Name\n#007,von Test,Max", ("007", "", "Max", "von Test")),
    "Google Classroom": (f"Last Name,First Name,Email Address,Quiz\nDate,,,1 May\nPoints,,,100\nvon Test,Max,{MAIL},9", BY_MAIL),
    "Stud.IP": (f"Status;Anrede;Titel;Vorname;Nachname;Nutzernamen;Privatadr;E-Mail\nautor;Herr;;Max;von Test;mtest;;{MAIL}", BY_LOGIN),
    "ILIAS": (f"Rolle/Status;Name;Anmeldename;E-Mail;Matrikelnummer\nMitglied;von Test, Max;mtest;{MAIL};7", BY_LOGIN),
    "Name is the last name": (f"Name;Vorname;E-Mail\nvon Test;Max;{MAIL}", BY_MAIL),
    "Name is the first name": (f"Name,Surname,Email\nMax,von Test,{MAIL}", BY_MAIL),
    "Name is the whole name": (f"Name,First name,Email\nMax von Test,Max,{MAIL}", BY_MAIL),
    "French capitals": (f"Nom;Courriel\nDE GAULLE Marie Anne;{MAIL}", (MAIL, MAIL, "Marie Anne", "DE GAULLE")),
    "two last names": (f"Nombre;Primer apellido;Segundo apellido;Correo\nAna;Gil;Paz;{MAIL}", (MAIL, MAIL, "Ana", "Gil Paz")),
    "a suffix": (f'name,email\n"Sam Roe, Jr.",{MAIL}', (MAIL, MAIL, "Sam", "Roe, Jr.")),
    "Chinese": (f"序号，学号，姓名，学生邮箱\n1，２０２６，王小明，{MAIL}", ("2026", MAIL, "", "王小明")),
    "an advisor": (
        "Advisor Email,Student Name,Student Email\nadvisor@example.org,Pat O'Sample,pat.o'sample@example.org",
        ("pat.o_sample@example.org", "pat.o'sample@example.org", "Pat", "O'Sample"),
    ),
    "a private address": (f"Name,Personal Email,University Email\nMax von Test,home@example.org,{MAIL}", BY_MAIL),
    "a title with a quote": (f'"Systems, by prof@example.org\n\nName,Email\nMax von Test,{MAIL}', BY_MAIL),
    "a repeated header": (f"username,email,name\nmtest,{MAIL},Max von Test\nName,Email,Username\nMax von Test,,mtest\nTotal,,", BY_LOGIN),
    "line breaks in cells": (f'"First\nname",Last name,Email,Remark\nMax,"von\nTest",{MAIL},"late,\nill"', BY_MAIL),
    "a number with a point": ("student id,name\n2026.0,Max von Test", ("2026", "", "Max", "von Test")),
    "Excel's text formula": ('student id,name\n="007",Max von Test', ("007", "", "Max", "von Test")),
    "the last name first": (f"Nom Prénom;Courriel\nGil Ana;{MAIL}", (MAIL, MAIL, "Ana", "Gil")),
    "Outlook": (f"von Test, Max <{MAIL}>;", BY_MAIL),
    "an apostrophe without a header": ("o'b@example.org", ("o_b@example.org", "o'b@example.org", "", "")),
}


@pytest.mark.parametrize(("content", "expected"), READ.values(), ids=READ)
def test_exports_are_read_exactly(content, expected):
    assert [(*person[:4], person.wrong) for person in parse(content.encode())] == [(*expected, "")]


@pytest.mark.parametrize(
    ("encoding", "name"),
    [
        ("gbk", "王"),
        ("gbk", "欧阳小明"),
        ("cp1252", "Müller"),
        ("cp1252", "Größe"),
        ("cp1252", "O’Neil"),
        ("cp1252", "MÜLLER"),
    ],
)
def test_a_code_page_is_recognised_from_one_name_and_reported(encoding, name):
    found = parse(f"username,last name\nada,{name}\n".encode(encoding))
    assert found[0].last_name == name and "was read as" in found.notes[0]


def test_the_encoding_is_chosen_from_the_whole_file():
    rows = "".join(f"s{number},Ada,{'x' * 400}\n" for number in range(200))
    assert parse(f"username,name,remark\n{rows}last,José,".encode("cp1252"))[-1].last_name == "José"


@pytest.mark.parametrize("content", [b"a@example.org, b@example.org", b'A <a@example.org>, "B, C" <b@example.org>\n\n'])
def test_addresses_may_share_a_line(content):
    assert [person.email for person in parse(content)] == ["a@example.org", "b@example.org"]


def test_gzip_is_read():
    assert parse(gzip.compress(b"username\nada"))[0].username == "ada"


REFUSED = {
    "a long open quote": (b'username,email\n"a,\n' + b"bob,bob@example.org\n" * 9000, "Unclosed quotation mark on line 2"),
    "a short open quote": (b'username,email\nada,\n"a,\nbob,bob@example.org', "Unclosed quotation mark on line 3"),
    "an open quote at the end": (b'username\nada\n"bob', "Unclosed quotation mark on line 3"),
    "two stray quotes": (b'name,email\n"A,a@example.org\nB,b@example.org\nC",c@example.org', "Unclosed quotation mark on line 2"),
    "long lines": ((b"x" * 60000 + b"\n") * 60, "a column called username or email"),
    "a longer line": (b"email\n" + b"x" * 70000, "65,536 characters"),
    "too many bytes": (b"x" * (MAX_BYTES + 1), "at most 4 MB"),
    "too many bytes in gzip": (gzip.compress(b"x" * (MAX_BYTES + 1), 1), "at most 4 MB"),
    "too many lines": (b"username\n" + b"a\n" * 20000, "at most 20,000 lines"),
    "too many people": (b"username\n" + b"".join(b"s%d\n" % number for number in range(5001)), "5,000 users"),
    "two address columns": (b"Name,One,Two\nAda,a@example.org,b@example.org", "a column called username or email"),
    "only an advisor": (b"Name,Advisor Email\nAda,a@example.org", "a column called username or email"),
    "unknown titles": (b"Imie,Nazwisko,Adres\nAda,Nowak,a@example.org", "a column called username or email"),
    "pairs of addresses": (b"a@example.org,x@example.org\nb@example.org,x@example.org", "line 1 must be one e-mail address"),
    "a table without a header": (b"a@example.org\n2,Bob Roe,b@example.org", "line 2 must be one e-mail address"),
    "stray quotes in an ignored column": (b'username,remark\nada,"late\nbob,ill"', "Unclosed quotation mark on line 2"),
    "two encodings": ("username,name\na,Álvaro\n".encode() + "b,José".encode("cp1252"), "known encoding"),
    "an old workbook": (b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1", "spreadsheet"),
    "an image": (b"\xff\xd8\xff\xe0\0\x10JFIF\0\1\1", "not text"),
}


@pytest.mark.parametrize(("content", "words"), REFUSED.values(), ids=REFUSED)
def test_a_refusal_names_the_cause(content, words):
    with pytest.raises(Mistake, match=words):
        parse(content)


@pytest.mark.parametrize(
    ("row", "words"),
    [
        ("ada,other@example.org,Ada", "line 2 has the same username"),
        ("ada,,Bob", "line 2 has the same username"),
        ("bob,ADA@example.org,Bob", "line 2 has the same e-mail address"),
        ("bob,bob@example.org,Roe, Bob", "more cells than the header"),
        ("2.03E+07,,Bob", "rounded this number"),
        (f"bob,,{'B' * 151}", "at most 150 characters"),
        (f"bob,{'b' * 250}@example.org,Bob", "not a valid e-mail address"),
    ],
    ids=lambda value: value[:30],
)
def test_a_row_that_cannot_be_imported_is_listed_with_the_reason(row, words):
    first, second = parse(f"username,email,name\nada,ada@example.org,Ada\n{row}".encode())
    assert not first.wrong and words in second.wrong and second.line == 3
