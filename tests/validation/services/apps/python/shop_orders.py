"""Writes an order through a psycopg connection pool."""

import time

import service
from flask_service import create_app
from psycopg_pool import ConnectionPool

INSERT = "INSERT INTO orders SELECT now() FROM speed, pg_sleep(%s * factor)"

app = create_app()
pool = ConnectionPool(service.DATABASE_URL, min_size=service.POOLS["postgresql"], kwargs={"autocommit": True}, open=True)


@app.post("/orders")
def place_order() -> str:
    time.sleep(service.erlang_s(20))
    with pool.connection() as connection:
        connection.cursor().execute(INSERT, [service.erlang_s(118)])
    return "ok"
