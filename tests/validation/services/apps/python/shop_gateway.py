"""The shop's entry point."""

import service
from flask_service import Client, create_app

for callee in ("orders", "catalog"):
    service.SETTINGS["retries"].setdefault(callee, {"timeout_s": 5, "attempts": 1, "budget": 0})
app = create_app()
orders, catalog = Client("orders"), Client("catalog")


@app.get("/checkout/<int:key>")
def checkout(key: int) -> str:
    orders.call("POST", "/orders")
    return "ok"


@app.get("/product/<int:key>")
def product(key: int) -> str:
    catalog.call("GET", f"/items/{key}")
    return "ok"
