"""Locates the browser files of a system. Names are those of static files, such as `distviz/systems/raft/raft.js`.

A system's folder, `static/distviz/systems/<key>/`, may hold these entry points:

    <key>.js, stage.css             the stage (see static/distviz/stage/adapters.js)
    workbench.js, workbench.css     replaces <key>.js for a single run whose setup the viewer may edit on the stage
    thumbnail.js, thumbnail.css     the picture and the facts on a scenario's card
    editor.js, editor.css           custom controls of the setup form

The single file `static/distviz/systems/<key>.js` takes precedence over `<key>/<key>.js`.
"""

from simulator.rendering import static_files

STAGES = {"actors": "distviz/stage/stage_actors.js", "traffic": "distviz/systems/load_balancer/stage.js"}
"""The module that starts the stage of each kernel, as in main.js. The traffic kernel runs only the load balancer."""


def system_file(key: str, filename: str) -> str | None:
    """The name of a file in the system's folder, or None if there is none."""
    return _existing(f"distviz/systems/{key}/{filename}")


def system_entry(key: str, editable: bool = False) -> str | None:
    """The name of the module that adapts the stage to the system, or None if it uses the stage of its kernel unchanged."""
    workbench = system_file(key, "workbench.js") if editable else None
    return workbench or _existing(f"distviz/systems/{key}.js") or system_file(key, f"{key}.js")


def system_styles(key: str, editable: bool = False) -> list[str]:
    """The names of the stylesheets that go with `system_entry`."""
    sheets = ["stage", "editor", "workbench"] if editable and system_file(key, "workbench.js") else ["stage"]
    return [name for sheet in sheets if (name := system_file(key, f"{sheet}.css"))]


def _existing(name: str) -> str | None:
    return name if static_files.exists(name) else None
