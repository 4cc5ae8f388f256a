"""Frame rate of the stage with an architecture of 100 components and 2,000 messages in flight."""

from tests.bench._browser import frame_rate, static_page
from tests.front.large_runs import open_architecture, play


def main() -> None:
    for speed in ("0.1", "1"):
        with static_page() as (page, site):
            in_flight = open_architecture(page, site)
            play(page, speed)
            print(f"{in_flight:,} messages in flight, at {speed}x: {frame_rate(page)}")
