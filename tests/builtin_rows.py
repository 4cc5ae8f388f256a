"""The built-in scenarios in a test's database. The product loads them once; later tests get a copy of those rows."""

from django.db import connection

from simulator.runs import shelf
from simulator.runs.models import Scenario

_rows: list[tuple] = []


def load_builtin() -> None:
    """Equivalent to `shelf.load_builtin` on a database without built-in scenarios, but 100 times faster."""
    table = Scenario._meta.db_table
    columns = [connection.ops.quote_name(field.column) for field in Scenario._meta.concrete_fields if not field.primary_key]
    with connection.cursor() as cursor:
        if _rows:
            cursor.executemany(f"INSERT INTO {table} ({', '.join(columns)}) VALUES ({', '.join(['%s'] * len(columns))})", _rows)
        else:
            shelf.load_builtin()
            cursor.execute(f"SELECT {', '.join(columns)} FROM {table} WHERE builtin")
            _rows.extend(cursor.fetchall())
