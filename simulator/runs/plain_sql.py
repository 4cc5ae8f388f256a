"""Loads and inserts model instances without the ORM's compiler, for the queries that are repeated for every viewer and every branch.

The ORM takes longer to compile such a query than the database takes to run it.
"""

import json
from collections.abc import Callable, Collection, Sequence
from functools import cache, lru_cache, partial
from typing import TypeVar
from uuid import UUID

import orjson
from django.db import DEFAULT_DB_ALIAS, connections
from django.db.models import Field, JSONField, Model
from django.db.models.options import Options

Row = TypeVar("Row", bound=Model)
Converter = Callable[[object], object]

SHARED_COLUMNS = ("document", "summary")
"""A class has hundreds of runs in which these are equal. They are decoded once, so the loaded values must not be changed."""

MAX_SHARED_CHARACTERS = 64_000


def rows(sql: str, *parameters: object) -> list[tuple[object, ...]]:
    """The raw result of a query. SQLite stores a UUID as 32 hex digits, and PostgreSQL accepts them."""
    with connections[DEFAULT_DB_ALIAS].cursor() as cursor:
        cursor.execute(sql, [value.hex if isinstance(value, UUID) else value for value in parameters])
        return list(cursor.fetchall())


def load(model: type[Row], condition: str, *parameters: object) -> list[Row]:
    """The instances for `SELECT ... WHERE condition`."""
    select, converters = _reader(model._meta)
    found = []
    for row in rows(f"{select} WHERE {condition}", *parameters):
        values = list(row)
        for place, convert in converters:
            values[place] = convert(values[place])
        found.append(model.from_db(DEFAULT_DB_ALIAS, None, values))
    return found


def insert(instance: Model) -> None:
    """Like `instance.save(force_insert=True)`, without signals. A primary key that the database assigns is not read back."""
    connection, meta = connections[DEFAULT_DB_ALIAS], instance._meta
    values = {
        connection.ops.quote_name(field.column): _encoded(value)
        if isinstance(field, JSONField)
        else field.get_db_prep_save(value, connection)
        for field in meta.concrete_fields
        if (value := getattr(instance, field.attname)) is not None
    }
    with connection.cursor() as cursor:
        cursor.execute(f"INSERT INTO {meta.db_table} ({', '.join(values)}) VALUES ({', '.join(['%s'] * len(values))})", [*values.values()])
    instance._state.adding, instance._state.db = False, DEFAULT_DB_ALIAS


def by_key(model: type[Row], keys: Collection[object]) -> list[Row]:
    """The instances with these primary keys, as far as they exist."""
    return load(model, among(keys), *keys) if keys else []


def among(keys: Collection[object]) -> str:
    """The condition for a primary key that is one of `keys`."""
    return f"id IN ({', '.join(['%s'] * len(keys))})"


@cache
def _reader(meta: Options) -> tuple[str, Sequence[tuple[int, Converter]]]:
    quote, fields = connections[DEFAULT_DB_ALIAS].ops.quote_name, meta.concrete_fields
    select = f"SELECT {', '.join(quote(field.column) for field in fields)} FROM {quote(meta.db_table)}"
    return select, [(place, convert) for place, field in enumerate(fields) for convert in _converters(field)]


def _converters(field: Field) -> list[Converter]:
    """What the ORM would apply to this column."""
    if field.name in SHARED_COLUMNS:
        return [_shared_json]
    connection, column = connections[DEFAULT_DB_ALIAS], field.get_col(field.model._meta.db_table)
    steps = connection.ops.get_db_converters(column) + column.get_db_converters(connection)
    return [partial(step, expression=column, connection=connection) for step in steps]


def _encoded(value: object) -> str:
    try:
        return orjson.dumps(value).decode()
    except TypeError:  # such as an integer beyond 64 bits
        return json.dumps(value)


def _shared_json(text: object) -> object:
    if not isinstance(text, str):
        return text
    return _decoded(text) if len(text) <= MAX_SHARED_CHARACTERS else json.loads(text)


_decoded = lru_cache(maxsize=64)(json.loads)
