"""What a patch changes, for display: from the stored directives, with the servers' names if the scenario has them."""

from collections.abc import Iterator, Mapping
from difflib import SequenceMatcher
from itertools import groupby, pairwise
from math import inf
from textwrap import dedent
from typing import Literal, NamedTuple

from simulator.engine.words import N_
from simulator.importers.proxies.example_names import enter_names
from simulator.importers.proxies.patching.new_servers import COMMENTED, LEFT_OUT, mark_servers, show_servers
from simulator.importers.proxies.plan import Edit, Goal, Plan
from simulator.importers.proxies.products import PRODUCTS
from simulator.importers.proxies.read_back import origin_of, plan_patch
from simulator.importers.proxies.releases import note_requirement
from simulator.importers.proxies.scenario import config_of
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.proxy_origin import ProductKey, ProxyOrigin

_INDENT = "    "
_ALIKE_LISTED = 2


class Line(NamedTuple):
    """A line of a change as it is shown. A gap stands for lines that are left out, and a place is a remark."""

    kind: Literal["context", "add", "remove", "place", "gap"]
    text: str = ""


def list_lines(document: ScenarioDocument, config: Mapping[str, object]) -> list[Line]:
    """The lines that a patch towards `config` removes and adds, below the headers of their blocks."""
    lines = _list_examples(document, config)
    texts = enter_names("\n".join(line.text for line in lines), origin_of(document)).split("\n")  # an endpoint of Envoy has several lines
    return [line if line.kind == "place" else line._replace(text=text) for line, text in zip(lines, texts, strict=False)]


def _list_examples(document: ScenarioDocument, config: Mapping[str, object]) -> list[Line]:
    """Documentation addresses stand for the servers."""
    product, wanted = origin_of(document).product, config_of(config)
    plan, goal = plan_patch(document, wanted)
    edits = PRODUCTS[product].edits(plan)
    if not goal.adds_servers:
        return _list_blocks(product, plan, edits)
    without = PRODUCTS[product].edits(plan_patch(document, wanted, adds_servers=False)[0])
    if (commented := _comment_servers(plan, without, edits)) is not None:
        return _list_blocks(product, plan, commented)
    remark = Line("place", Phrase(N_("With the new servers, which the patch leaves out:")))
    return [*_list_blocks(product, plan, without), remark, *_list_blocks(product, plan, [edit for edit in edits if edit not in without])]


def _comment_servers(plan: Plan, without: list[Edit], edits: list[Edit]) -> list[Edit] | None:
    """`edits` with the lines that `without` lacks as comments. None if the new servers are not lines of their own, or the file is JSON."""
    others = {edit._replace(add=""): edit.add for edit in without if edit not in edits}
    commented = []
    for edit in edits:
        rest = edit.add if edit in without else others.pop(edit._replace(add=""), edit.remove)
        marked = mark_servers(f"{rest}\n".lstrip("\n").encode(), f"{edit.add}\n".encode())
        if marked is None:
            return None
        commented.append(edit._replace(add=show_servers(marked).decode().removesuffix("\n")))
    is_json = any(step.directive.words[2:] == ["json"] for step in plan.find("cluster"))
    places = {edit._replace(add="") for edit in without}
    is_new_block = any(edit.before and edit._replace(add="") not in places for edit in edits)
    return None if others or is_json or is_new_block else commented


def _list_blocks(product: ProductKey, plan: Plan, edits: list[Edit]) -> list[Line]:
    blocks: dict[str, list[Edit]] = {}
    for edit in sorted(edits, key=lambda edit: (edit.file, edit.line)):
        blocks.setdefault(_find_header(product, plan, edit), []).append(edit)
    lines = [line for header, own in blocks.items() for line in (Line("gap"), *_list_block(header, own))]
    return [line for before, line in pairwise(lines) if not before.kind == line.kind == "gap"]


def _find_header(product: ProductKey, plan: Plan, edit: Edit) -> str:
    if product == "caddy":
        is_handler = edit.remove.startswith(("reverse_proxy", "php_fastcgi"))
        return "" if is_handler else f"{plan.find('handler')[0].directive.words[0]} … {{"
    if product == "traefik" and edit.after.startswith(("- ", "[[")):
        return "servers:" if edit.after.startswith("- ") else ""
    if product == "traefik" and not edit.after and not edit.block:
        path = next(step.directive.words[0] for step in plan.steps if not step.is_added and step.directive.line == edit.line)
        parent = path.rpartition(".")[0].rpartition(".")[2] or "loadBalancer"
        return f"[….{parent}]" if plan.find("http", "tcp")[0].directive.words[-1] == "toml" else f"{parent}:"
    return edit.block or edit.after


def _list_block(header: str, edits: list[Edit]) -> Iterator[Line]:
    """Of many servers that change in the same way, the first stands for all."""
    yield from (Line("context", text) for text in header.splitlines())
    for _, run in groupby(edits, _find_difference):
        alike = list(run)
        is_long = len(alike) > _ALIKE_LISTED
        for edit in alike[:1] if is_long else alike:
            yield from _list_edit(edit, _INDENT if header else "")
        if is_long:
            yield Line("place", Phrase(N_("… and {count} more lines like this"), count=len(alike) - 1))


def _find_difference(edit: Edit) -> tuple[set[str], set[str]]:
    old, new = (set(text.replace(";", "").split()) for text in (edit.remove, edit.add))
    return old - new, new - old


def _list_edit(edit: Edit, indent: str) -> Iterator[Line]:
    """Lines that an edit repeats, such as the keys around a nested field, are context."""
    old, new = ([indent + line for line in dedent(text.expandtabs(4)).splitlines()] for text in (edit.remove, edit.add))
    for tag, old_start, old_end, new_start, new_end in SequenceMatcher(None, old, new, autojunk=False).get_opcodes():
        yield from (Line("context" if tag == "equal" else "remove", text) for text in old[old_start:old_end])
        yield from (Line("add", text) for text in new[new_start:new_end] if tag != "equal")


def list_notes(document: ScenarioDocument, config: Mapping[str, object]) -> list[Phrase]:
    """What the user must know or edit before applying a patch towards `config`."""
    origin = origin_of(document)
    plan, goal = plan_patch(document, config_of(config))
    notes = [*_note_servers(document, plan, goal), *plan.notes, *note_requirement(origin, plan, goal), *_note_reach(origin, plan)]
    before, after = (config.retries.try_timeout_ms or inf for config in (goal.today, goal.wanted))
    if after < before and origin.product == "nginx":
        notes.append(Phrase(N_("The shorter timeout also closes WebSockets and other connections that stay idle for that long.")))
    return list(dict.fromkeys(notes))


def _note_servers(document: ScenarioDocument, plan: Plan, goal: Goal) -> Iterator[Phrase]:
    if not goal.adds_servers:
        return
    servers = plan.find("server", "endpoint")
    if not servers:
        yield Phrase(N_("The configuration does not list its servers, so the patch adds none. Register the new ones yourself."))
        return
    write_edits = PRODUCTS[origin_of(document).product].edits
    without = write_edits(plan_patch(document, goal.wanted, adds_servers=False)[0])
    yield Phrase(LEFT_OUT if _comment_servers(plan, without, write_edits(plan)) is None else COMMENTED)
    if servers[-1].directive.words[0] == "server-template":
        yield Phrase(N_("A server template gets only as many servers as DNS returns."))


def _note_reach(origin: ProxyOrigin, plan: Plan) -> Iterator[Phrase]:
    """For a simulation that sends all requests through one route. With an outline, the writer covers the others."""
    if origin.routes and origin.product in ("caddy", "envoy", "traefik") and any(step.is_changed for step in plan.steps):
        yield Phrase(N_("The other routes to these servers get the same changes, but keep timeouts and retries of their own."))
    if origin.routes or origin.front_end or any(directive.scope == "outline" for directive in origin.directives):
        return
    if not (origin.reports("same_route") or origin.reports("other_route")):
        return
    scopes = {"route" if origin.product == "caddy" else step.directive.scope for step in plan.steps if step.is_changed}
    if "pool" in scopes:
        yield Phrase(N_("Other routes use the same upstream, so changes to it, such as its strategy or limits, also apply to them."))
    if scopes & {"route", "inherited"} and origin.product != "nginx":
        yield Phrase(N_("The patch makes the same changes to the other routes to these servers."))
    elif scopes & {"route", "inherited"}:
        yield Phrase(
            N_(
                "Lines in one route, such as retries and timeouts, do not reach the other routes to these servers, although the "
                "simulation applied them to all requests. Copy them there if those requests are alike."
            )
        )
