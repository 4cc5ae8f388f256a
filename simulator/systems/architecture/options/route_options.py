"""The options of the routes with which a load balancer, a gateway or a queue serves several targets."""

from simulator.engine.words import N_
from simulator.parts.options import Option, quantity

MAX_ROUTES = 50


class Route(Option, title=N_("Route")):
    __doc__ = N_("Sends some of the calls to one component.")

    target: str = quantity("", N_("Component"), max_length=40)
    weight: float = quantity(
        1.0, N_("Weight"), ge=0, le=1_000_000, about=N_("Routes with the same path share its calls in proportion to their weights.")
    )
    path: str = quantity(
        "", N_("Path"), max_length=80, about=N_("The route takes the calls that name this path as their endpoint. Empty: all other calls.")
    )
    endpoint: str = quantity(
        "",
        N_("Endpoint"),
        max_length=80,
        about=N_("Empty: the endpoint that the caller named if the component has it, otherwise its first endpoint."),
    )


def routes_option() -> list[Route]:
    """The field `routes` of a component."""
    return quantity(
        [],
        N_("Routes"),
        max_length=MAX_ROUTES,
        only_set=True,
        about=N_("Several targets instead of one. A target whose instances are all known to be down is skipped."),
    )
