"""Submits the load balancer's setup form."""

from simulator.systems.load_balancer.config import Config

STARTED = {"/api/runs/": (201, {"url": "/runs/1/"})}


def submitted(page, asked) -> Config:
    page.get_by_role("button", name="Run", exact=True).click()
    page.wait_for_url("**/runs/1/")
    return Config.model_validate(asked[-1][2]["document"]["config"])
