"""An NGINX file with many pools of ten routes each: the scaled CPU time to read, import and stress test it."""

import random
import tempfile
from pathlib import Path

import distviz
from tests.bench._meter import Yardstick, cpu_s

SIZES, ROUTES = (50, 500), 10


def write_file(pools: int) -> str:
    """Pools have one to six servers, and a few routes a timeout of their own."""
    rng = random.Random(1)
    blocks = []
    for pool in range(pools):
        servers = "".join(f"  server 10.{pool // 250}.{pool % 250}.{number}:80;\n" for number in range(rng.randint(1, 6)))
        timeouts = rng.choices((60, 30, 300), (30, 1, 1), k=ROUTES)
        paths = ["/", *(f"/part{number}/" for number in range(1, ROUTES))]
        routes = zip(paths, timeouts, strict=True)
        locations = "".join(f"  location {path} {{ proxy_pass http://app{pool}; proxy_read_timeout {time}s; }}\n" for path, time in routes)
        blocks.append(f"upstream app{pool} {{\n{servers}}}\nserver {{\n  server_name site{pool}.example;\n{locations}}}\n")
    return "".join(blocks)


def main() -> None:
    """Print a line for each size."""
    yardstick = Yardstick()
    with tempfile.TemporaryDirectory(prefix="distviz-bench-") as folder:
        for pools in SIZES:
            file = Path(folder, "nginx.conf")
            file.write_text(write_file(pools))
            speed, start = yardstick.speed(), cpu_s()
            config = distviz.read_proxy_config(file)
            read = cpu_s()
            scenario = distviz.load_scenario(config)
            imported = cpu_s()
            distviz.stress(scenario, jobs=1)
            times = [speed * (end - begin) for begin, end in ((start, read), (read, imported), (imported, cpu_s()))]
            print("{} pools: read in {:.1f} s, imported in {:.1f} s, tested in {:.0f} s".format(pools, *times), flush=True)
