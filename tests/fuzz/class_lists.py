"""Fuzz target for the reader of class lists."""

import gzip
import os

import django
from django.apps import apps
from django.contrib.auth.validators import UnicodeUsernameValidator
from django.core.validators import validate_email

if not apps.ready:
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "tests.settings")
    django.setup()

from simulator.runs import Mistake, Phrase
from simulator.web.accounts.class_list import MAX_PEOPLE, parse
from simulator.web.accounts.class_list.columns import TITLES

_LISTS = [
    "username,email,first name,last name\nada,ada@example.org,Ada,Lovelace\njose,jose@example.org,José,Núñez\n",
    'Student,ID,SIS User ID,SIS Login ID\n    Points Possible,,,\n"Roe, Sam",1,S1,sroe\n"Student, Test",2,,\n',
    "Kurs 7\r\n\r\nName;Vorname;E-Mail\r\nvon Test;Max;max@example.org\r\n;;\r\nMüller;Eva;eva@example.org\r\n",
    'OrgDefinedId\tUsername\tName\tRemark\n#007\t#bond\tBOND James\t"two\nlines"\n',
    "Name,Reach at,Advisor Email\nPat O'Sample,pat.o'sample@example.org,advisor@example.org\n",
    'Roe, Sam <sam@example.org>; "Doe, Jo" <jo@example.org>\nbob@example.org\n',
]
SEEDS: list[bytes] = [
    *(text.encode(encoding) for text in _LISTS for encoding in ("utf-8", "cp1252", "utf-16")),
    *("学号,姓名,邮箱\n2026,王小明,wang@example.cn\n".encode(encoding) for encoding in ("utf-8-sig", "gbk", "utf-16-be")),
    gzip.compress(_LISTS[0].encode(), mtime=0),
]
TOKENS: list[bytes] = [
    *(title.encode() for titles in TITLES.values() for title in titles.split()[:3]),
    *(
        token.encode()
        for token in (
            *",;\t|，\"'<>@#= \n\r\0/(é王ß\ufeff\xa0\u0130\ufdfa",
            '""',
            '="',
            "\r\n",
            "sep=;",
            "mailto:",
            "von ",
            ", Jr.",
            "a@example.org",
            "Points Possible",
            "N/A",
            "1.0",
            "2.03E+07",
            "Advisor ",
            "{line}",
        )
    ),
    b"\xff\xfe",
    b"\xfe\xff",
    b"\x1f\x8b",
    b"\x81",
    b"\xe9",
    b"\xcd\xf5",
]


def read(data: bytes) -> None:
    """The parser either raises Mistake or returns rows that are each a valid, distinct account or carry an error message."""
    try:
        people = parse(data)
    except Mistake as refusal:
        assert refusal.field == "file" and refusal.status in (400, 413) and refusal.say(str)
        return
    assert 0 < len(people) <= MAX_PEOPLE
    assert [person.line for person in people] == sorted(person.line for person in people) and people[0].line > 0
    for sentence in [*people.notes, *(person.wrong for person in people if person.wrong)]:
        assert isinstance(sentence, Phrase) and sentence.say(str) == sentence
    valid = [person for person in people if not person.wrong]
    addresses = [person.email.lower() for person in valid if person.email]
    assert len({person.username for person in valid}) == len(valid) and len(set(addresses)) == len(addresses)
    for person in valid:
        UnicodeUsernameValidator()(person.username)
        if person.email:
            validate_email(person.email)
        assert max(map(len, (person.username, person.first_name, person.last_name))) <= 150 and len(person.email) <= 254
        assert not {"\0", "\n"} & set("".join(person[:4]))
