"""Matches a class list with the existing accounts, and creates the missing ones in batches."""

from typing import BinaryIO

from django.contrib.auth.hashers import make_password
from django.contrib.auth.models import Group, User
from django.db import transaction
from django.utils.translation import gettext_noop as N_

from simulator.runs import Phrase
from simulator.web.accounts.class_list.people import ClassList, Person, line_numbers, parse
from simulator.web.accounts.class_list.table import MAX_BYTES


def read(file: BinaryIO) -> ClassList:
    """The people in the list, matched with their existing accounts. Raises Mistake for a file that cannot be read."""
    listed = parse(file.read(MAX_BYTES + 1))
    existing = _existing(listed)
    differing = [
        person.line for person, (_name, email) in existing.items() if email and person.email and email.lower() != person.email.lower()
    ]
    if differing:
        sentence = N_(
            "On these lines, the username belongs to an existing account with a different e-mail address: {lines}. The "
            "existing addresses were not changed."
        )
        listed.notes.append(Phrase(sentence, lines=line_numbers(sorted(differing))))
    return ClassList((person._replace(known=existing[person][0]) if person in existing else person for person in listed), listed.notes)


@transaction.atomic
def create_accounts(people: list[Person], group: str) -> list[str]:
    """The user names of the accounts of `people`. Missing accounts are created without a password, so a list can be sent twice."""
    people = [person for person in people if not person.wrong]
    existing = _existing(people)
    User.objects.bulk_create(
        (
            User(
                username=person.username,
                email=User.objects.normalize_email(person.email),
                first_name=person.first_name,
                last_name=person.last_name,
                password=make_password(None),
            )
            for person in people
            if person not in existing
        ),
        batch_size=500,
        ignore_conflicts=True,
    )
    names = [existing[person][0] if person in existing else person.username for person in people]
    if group:
        Group.objects.get_or_create(name=group)[0].user_set.add(*User.objects.filter(username__in=names).values_list("pk", flat=True))
    return names


def _existing(people: list[Person]) -> dict[Person, tuple[str, str]]:
    """(user name, address) of each person's account: the one with their user name, else the one with their address."""
    names = {person.username: person for person in people if not person.wrong}
    emails = {person.email.lower(): person for person in people if person.email and not person.wrong}
    by_name, by_email = {}, {}
    for name, email in User.objects.order_by("-pk").values_list("username", "email").iterator():  # SQLite's LOWER knows only ASCII
        if name.lower() in names:
            by_name[names[name.lower()]] = name, email
        if email.lower() in emails:
            by_email[emails[email.lower()]] = name, email
    return by_email | by_name
