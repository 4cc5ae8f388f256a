"""Random requests through random services, for property-based tests."""

from itertools import count

from hypothesis import strategies as st

from tests.importers.traces.written import Piece

SERVICES = ["shop", "cart", "payment", "stock", "mail"]


@st.composite
def requests(draw, named_apart: bool = True) -> Piece:
    """A request: each service does some work, calls others over a network, sequentially or in parallel, and does more work."""
    names, left = count(), [8]

    def name(service: str) -> str:
        return f"ask {'abcdefghijklmnopqrstuvwxyz'[next(names) % 26]}{next(names)}" if named_apart else f"ask {service}"

    def work() -> int:
        return draw(st.integers(0, 3000))

    def server(service: str, start: int) -> Piece:
        piece = Piece(service, name(service), start, start, "server", draw(st.booleans()))
        at = start + work()
        for _step in range(draw(st.integers(0, max(0, min(left[0], 3))))):
            wide = draw(st.sampled_from([1, 1, 2, 3]))
            left[0] -= wide
            calls = [call(service, at) for _branch in range(wide)]
            piece.children += calls
            at = max(call.end for call in calls) + work()
        piece.end = max(at, start + 1)
        return piece

    def call(service: str, start: int) -> Piece:
        there, network = draw(st.sampled_from([candidate for candidate in SERVICES if candidate != service])), draw(st.integers(1, 400))
        if draw(st.integers(0, 4)) == 0:  # on a separate thread, with work before and after
            inner = call(service, start + 1 + work())
            return Piece(service, name(service), start, inner.end + 1 + work(), "internal", False, [inner])
        served = server(there, start + network)
        return Piece(service, served.name, start, served.end + network, "client", False, [served])

    return server(draw(st.sampled_from(SERVICES)), 0)
