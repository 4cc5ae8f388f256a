"""Frame rate of the stage with 1,000 DataNodes in 100 racks."""

from tests.bench._browser import frame_rate, static_page
from tests.front.large_runs import open_racks, play


def main() -> None:
    for speed in ("0.1", "1"):
        with static_page() as (page, site):
            open_racks(page, site)
            play(page, speed)
            print(f"at {speed}x: {frame_rate(page)}")
