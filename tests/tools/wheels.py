"""Checks that the lock files install from wheels alone on every supported platform and Python: `make wheels`. Only resolves."""

from distviz.install import CEILING, FLOOR, WHEELS
from tests.tools.lock import RUNTIME, TESTS, uv

PLATFORMS = [
    ("x86_64-manylinux_2_28", ""),
    ("aarch64-manylinux_2_28", ""),
    *((f"{machine}-apple-darwin", macos) for machine in ("aarch64", "x86_64") for macos in ("13.0", "14.0", "15.0")),
]
"""uv's name of each platform, and the version of macOS."""

PYTHONS = [f"3.{minor}" for minor in range(FLOOR[1], CEILING[1] + 1)]


def main() -> None:
    """Print a line for each platform; exit at the first that lacks a wheel."""
    for platform, macos in PLATFORMS:
        for python in PYTHONS:
            uv(
                "compile",
                RUNTIME,
                TESTS,
                *WHEELS,
                "--python-platform",
                platform,
                "--python-version",
                python,
                **({"MACOSX_DEPLOYMENT_TARGET": macos} if macos else {}),
            )
        print(f"{platform} {macos}".strip() + f": wheels for Python {', '.join(PYTHONS)}", flush=True)


if __name__ == "__main__":
    main()
