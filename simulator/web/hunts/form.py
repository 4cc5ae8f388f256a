"""The form that starts a Hunt, read out of the JSON Schema of the system's Config.

FORM: {"seeds", "first_seed" (as typed), "models": [{"key", "title", "chosen"}], "bugs": [{"key", "sentence", "chosen"}], "numbers": [{"name", "title", "unit",
 "about", "value", "bounds"}], "spares": [{"key", "title", "chosen"}], "faults": [{"key", "title", "chosen", "refused"}],
 "strategies": [{"key", "title", "chosen"}]}; a number also has "varies": whether each seed draws its own while it is left as proposed.
 The page adds "secret": whether the bug is for the reader to find, so that its sentence is told on demand only.
"""

from django.utils.translation import gettext as _

from simulator.scenarios.typed_numbers import read_field
from simulator.stage.systems import VARIED
from simulator.web.sheet import bounds, resolved
from simulator.rendering.words import after_number

NUMBERS = ("rate_per_s", "mean_duration_ms", "until_share")
STRATEGIES = ("guided", "uniform")


def form_of(system: dict, proposal: dict, values: dict | None) -> dict:
    """The FORM for a SYSTEM. proposal: as runs/hunts/creation.py gives it; `values`, of `asked`, win where given."""
    now = values or proposal
    nemesis = proposal["config"]["nemesis"] | (now["config"].get("nemesis", {}))
    chosen = now["config"].get("faulty", "none")
    options = resolved(system["schema"]["properties"]["nemesis"], system["schema"])["properties"]
    bugs = [{"key": "none", "sentence": _("None (correct implementation)"), "chosen": chosen == "none"}]
    bugs += [{**twin, "chosen": twin["key"] == chosen} for twin in system["twins"]]
    spare, strategy = options["spare"], options["strategy"]
    varied = [VARIED[name] for name in proposal["config"]["nemesis"].get("vary", ())]
    return {
        "seeds": now["seeds"], "first_seed": now["first_seed"], "bugs": bugs,
        "models": [{"key": key, "title": title, "chosen": key == now["model"]} for key, title in proposal["models"].items()],
        "numbers": [_number(name, options[name], nemesis[name]) | {"varies": name in varied} for name in NUMBERS],
        "strategies": [{"key": key, "title": strategy["labels"][key], "chosen": key == nemesis.get("strategy")} for key in STRATEGIES],
        "spare_title": spare["title"], "spare_about": spare["description"],
        "spares": [{"key": key, "title": spare["labels"][key], "chosen": key == nemesis["spare"]} for key in spare["enum"]],
        "faults": _faults(system, options["faults"]["items"], nemesis["faults"]),
    }


def asked(post, system: dict, proposal: dict | None = None) -> dict:
    """{"seeds", "first_seed", "model", "config": what differs from the scenario's} as a form was filled in, numbers where they are some."""
    numbers = {name: read_field(post[name]) for name in NUMBERS if name in post}
    choices = {name: post[name] for name in ("spare", "strategy") if name in post}
    proposed = proposal["config"]["nemesis"] if proposal else {}
    unchanged = [name for name, option in VARIED.items() if option not in numbers or numbers[option] == proposed.get(option)]
    vary = [name for name in proposed.get("vary", ()) if name in unchanged and post.get("strategy") != "uniform"]
    config = {"nemesis": {**numbers, **choices, "vary": vary, "faults": post.getlist("faults")}}
    if system["twins"] and "faulty" in post:
        config["faulty"] = post["faulty"]
    seeds = {name: read_field(post.get(name, default), expects_integer=True) for name, default in (("seeds", ""), ("first_seed", "1"))}
    return {**seeds, "model": post.get("model", ""), "config": config}


def label_numbers(system: dict) -> dict[str, str]:
    """The labels of the nemesis's number fields, by name."""
    options = resolved(system["schema"]["properties"]["nemesis"], system["schema"])["properties"]
    return {name: options[name]["title"] for name in NUMBERS}


def label_fields(system: dict) -> dict[str, str]:
    """The labels of all fields that an error may name, including the scenario's duration."""
    return {**label_numbers(system), "seeds": _("Seeds"), "first_seed": _("First seed"), "model": _("Properties to check"),
            "faults": _("Fault types"), "duration_s": _("Duration")}


def _number(name: str, node: dict, value) -> dict:
    about = node.get("description", "")
    return {"name": name, "title": node["title"], "unit": after_number(node.get("unit", "")), "about": "" if about == node["title"] else about,
            "value": f"{value:.12g}" if isinstance(value, (int, float)) else value, "bounds": bounds(node)}


def _faults(system: dict, node: dict, chosen) -> list[dict]:
    """The palette; a fault that the system refuses, or has no use for, is shown with the reason."""
    kinds = {spec["kind"] for spec in system["actions"]}
    labels = node.get("labels", {})
    return [{
        "key": key, "title": labels.get(key, key), "chosen": key in chosen,
        "refused": system["refuses"].get(key) or ("" if key in kinds else _("This system does not support that fault.")),
    } for key in node["enum"]]
