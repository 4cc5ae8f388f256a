"""A story of three beats, and locators for its panel."""

from tests.front.synthetic import S

PLAIN = {"servers": 4, "rate": 60, "service_s": 0.06, "seconds": 4}


def beats(turn):
    texts = [("Round robin", "All servers are busy."), ("The queue grows", "server-2 has a long line."), ("Your turn", "Does it help?")]
    return [
        {"at_ns": at_ns, "title": title, "text": text, "turn": None if at_ns < 2 * S else turn}
        for at_ns, (title, text) in zip((S // 2, S, 2 * S), texts, strict=True)
    ]


def next_button(page):
    """The story's button; the transport bar also has "Next sample" and "Next event"."""
    return page.get_by_role("region", name="What is happening").get_by_role("button", name="Next")


def present(page):
    return page.locator(".story [aria-current=step]")
