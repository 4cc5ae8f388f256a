"""How the kinds of request rank. The web server imports this too, so it needs none of the simulation."""

SEARCHES = ("note", "fix")
"""These take many times as long as a table, and give way to one."""


def supersedes(kind: str, earlier: str) -> bool:
    """Whether a request cancels an earlier one. A patch needs no base. static/distviz/editor/requests.js has the same rule."""
    return kind == earlier or (kind == "open" and earlier != "patch") or (kind, earlier) == ("edit", "fix")
