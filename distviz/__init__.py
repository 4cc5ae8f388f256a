"""distviz, a deterministic simulator of distributed systems: `simulate`, `compare`, `experiment`, `stress`, `fix`, `ask`, `hunt` and `check`.

Importing this package has no side effects, and each name is loaded on first use. Its modules are the Django project of the server.
"""

from importlib import import_module as _import_module

_API = "simulator.python_api"


def __getattr__(name: str) -> object:
    if name == "__version__":
        return _import_module("distviz.version").number()
    if name == "celery":
        return _import_module("distviz.celery")
    try:
        api = _import_module(_API)
    except ModuleNotFoundError as error:
        if error.name != "simulator":
            raise
        raise AttributeError(name) from error  # in a checkout, `celery --app distviz` looks here before it has extended the path
    if name == "__all__":
        return list(api.__all__)
    if name in api.__all__:
        return getattr(api, name)
    raise AttributeError(f"module {__name__!r} has no attribute {name!r}")


def __dir__() -> list[str]:
    return sorted({*globals(), "__all__", "__version__", *_import_module(_API).__all__})
