"""Makes .venv and installs requirement files into it: `python3 -I distviz/install.py requirements.txt ...`.

Runs under whatever Python is there, and looks for one that has wheels of all packages, unless the variable PYTHON names it: no syntax
here is newer than Python 3.6. Nothing is done where the files are what they were at the last success.
"""

import ast
import hashlib
import os
import subprocess
import sys

FLOOR, CEILING = (3, 11), (3, 14)
"""The oldest and the newest Python for which the lock files have wheels; `make wheels` checks it."""

SUPPORTED = ("import sys, sysconfig; sys.exit(not (%r <= sys.version_info[:2] <= %r and sys.implementation.name == 'cpython' "
             "and sys.maxsize > 2 ** 32 and not sysconfig.get_config_var('Py_GIL_DISABLED')))" % (FLOOR, CEILING))
CANDIDATES = ["python3"] + ["python3.%d" % minor for minor in range(FLOOR[1], CEILING[1] + 1)] + ["python"]
WHEELS = ["--only-binary", ":all:"]
ROOT = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
VENV = os.path.join(ROOT, ".venv")
PYTHON = os.path.join(VENV, "bin", "python")
PIP = [PYTHON, "-m", "pip"]
QUIET = ["--quiet", "--disable-pip-version-check", "--no-input"]
UV = "uv==0.13.15"
"""Installs the same packages in a fifth of the time. Where it cannot be had, or fails, pip does it."""

SAME = {"index-url": "--default-index", "extra-index-url": "--index", "find-links": "--find-links", "constraint": "--constraint"}
"""What pip's settings are called by uv."""

HARMLESS = {"timeout", "default-timeout", "disable-pip-version-check", "no-input", "quiet", "cache-dir", "no-cache-dir", "root-user-action",
            "retries"}


def main(files):
    """Install what is not installed yet; SystemExit with one sentence where that cannot be."""
    missing = [name for name in files if not os.path.exists(stamp(name))]
    if not missing and works("sys"):
        return
    if not works("pip"):
        make_venv(choose_python())
    print("Installing %s into .venv (about 30 s the first time) ..." % " and ".join(missing or files), flush=True)
    arguments = WHEELS + [part for name in files for part in ("-r", os.path.join(ROOT, name))]
    if not quickly(arguments) and subprocess.call(PIP + ["install"] + QUIET + arguments) != 0:
        sys.exit("The packages could not be installed; see pip's output above. Only wheels are used: they exist for Linux with glibc 2.28 or "
                 "newer and for macOS 13 or newer, on x86-64 and ARM64 (docs/operations/install.md). It is safe to retry `make run`.")
    for name in files:
        open(stamp(name), "w").close()


def choose_python():
    """The command of a supported Python, preferably one that can make an environment with pip; SystemExit where there is none."""
    named = os.environ.get("PYTHON")
    candidates = [named] if named else CANDIDATES
    for check in ("import ensurepip; " + SUPPORTED, SUPPORTED):
        for python in candidates:
            if passes(python, check):
                return python
    sys.exit("distviz needs Python %d.%d to %d.%d (64-bit CPython, not free-threaded), the versions its packages have wheels for; %s. "
             "Install one, or specify its path: `make run PYTHON=/path/to/python3.13`."
             % (FLOOR + CEILING + ("%s is not supported" % named if named else "none was found on the PATH",)))


def pip_settings():
    """The lines of `pip config list`."""
    return subprocess.run(PIP + ["config", "list"], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL).stdout.decode().splitlines()


def quickly(arguments):
    """Whether uv has installed what `arguments` name, from where pip would take it."""
    found = like_pip(pip_settings())
    if found is None or subprocess.call(PIP + ["install"] + WHEELS + [UV] + QUIET, stderr=subprocess.DEVNULL) != 0:
        return False
    options, certificates = found
    environment = dict(os.environ, UV_NO_CONFIG="1", **certificates)
    command = [os.path.join(VENV, "bin", "uv"), "pip", "install", "--quiet", "--python", PYTHON, "--index-strategy", "unsafe-best-match"]
    return subprocess.call(command + options + arguments, env=environment, stderr=subprocess.DEVNULL) == 0


def like_pip(lines):
    """(options, variables) that have uv do what pip's settings say, as `pip config list` tells them; None where uv knows no such setting."""
    options, variables = [], {}
    for line in lines:
        name, _, value = line.partition("=")
        name, value = name.rpartition(".")[2], ast.literal_eval(value)
        if name == "cert":
            variables["SSL_CERT_FILE"] = value
        elif name in SAME:
            options += [part for one in value.split() for part in (SAME[name], one)]
        elif name not in HARMLESS:
            return None
    return options, variables


def works(module):
    """Whether there is a .venv whose Python starts, is supported and has `module`."""
    return passes(PYTHON, "import %s; %s" % (module, SUPPORTED))


def passes(python, check):
    """Whether `python` starts and runs the program `check` successfully."""
    try:
        return subprocess.call([python, "-I", "-c", check], stderr=subprocess.DEVNULL) == 0
    except OSError:
        return False


def make_venv(python):
    """A new .venv in place of a broken or missing one."""
    if subprocess.call([python, "-m", "venv", "--clear", VENV]) != 0:
        sys.exit("Python's venv module does not work here; on Debian and Ubuntu install the package python3-venv.")


def stamp(name):
    """The file that says that the requirement file `name` is installed as it is now."""
    with open(os.path.join(ROOT, name), "rb") as file:
        digest = hashlib.sha256(file.read()).hexdigest()[:16]
    return os.path.join(VENV, "installed-%s-%s" % (name.replace("/", "-"), digest))


if __name__ == "__main__":
    main(sys.argv[1:])
