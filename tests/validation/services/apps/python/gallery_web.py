"""The gallery's entry point: looks a picture up, then has it rendered."""

import service
from flask_service import QUERY, Client, create_app
from psycopg_pool import ConnectionPool

app = create_app()
pool = ConnectionPool(service.DATABASE_URL, min_size=service.POOLS["postgresql"], kwargs={"autocommit": True}, open=True)
renderer = Client("renderer")


def show(path: str) -> str:
    with pool.connection() as connection:
        connection.cursor().execute(QUERY, [service.lognormal_s(20)])
    renderer.call("GET", path)
    return "ok"


@app.get("/thumbnail/<int:key>")
def thumbnail(key: int) -> str:
    return show(f"/small/{key}")


@app.get("/poster/<int:key>")
def poster(key: int) -> str:
    return show(f"/large/{key}")
