"""The style sheet of an exported stress test. Its colours are those of the product's pages."""

import re
from functools import cache

from simulator.rendering import static_files

_RULES = """
*{box-sizing:border-box}h1,h2,h3,p,figure{margin:0}
body{margin:0 auto;padding:16px;max-width:1500px;font:14px/1.45 var(--font);background:var(--ground);color:var(--ink)}
header{display:flex;flex-wrap:wrap;gap:8px 14px;align-items:center;margin-bottom:12px}
h1{font-size:18px}h3{font-size:15px}h1,h2,h3,p,li,th,small,figcaption,.slo{overflow-wrap:anywhere}
.slo{padding:4px 12px;border:1px solid var(--line-2);border-radius:14px;background:var(--surface);font-size:12px;color:var(--accent)}
main{display:grid;grid-template-columns:minmax(0,1fr) 360px;gap:12px}
.card{position:relative;padding:14px 20px;background:var(--surface);border:1px solid var(--line);border-radius:10px}
.wide{grid-column:1/-1}.card p,li{color:var(--ink-2)}small{display:block;font-size:11px;font-weight:400;color:var(--ink-3)}
.verdict{border-left:4px solid var(--unknown)}.verdict h2{font-size:23px}.verdict p{margin-top:5px}
.verdict.ok{border-left-color:var(--ok)}.verdict.failure,.verdict.violation{border-left-color:var(--failed)}
.top{display:flex;flex-wrap:wrap;gap:8px;align-items:center;justify-content:space-between}
.switch{display:flex;flex-wrap:wrap;padding:3px;border-radius:7px;background:var(--sunken);font-size:12px}
.switch label{padding:4px 10px;border-radius:5px}.switch :checked+label{background:var(--surface)}
input{position:absolute;opacity:0;pointer-events:none}label,summary{cursor:pointer}
.switch :focus-visible+label,:focus-visible+.cause{outline:2px solid var(--focus);outline-offset:2px}
.scroll{overflow-x:auto}table{width:100%;margin-top:8px;table-layout:fixed;border-spacing:3px;font-size:13px}
thead th{font-size:12px;vertical-align:bottom;padding:0 0 4px}thead td{width:190px}.passes{width:66px}
tbody th{position:sticky;left:0;text-align:left;background:var(--surface)}td{height:54px;padding:0;text-align:center;border-radius:5px}
td label{display:grid;place-content:center;height:100%;border-radius:5px}td small{color:inherit}
.pass{background:var(--ok-soft);color:color-mix(in srgb,var(--ok) 75%,var(--ink))}
.near{background:var(--unknown-soft);color:color-mix(in srgb,var(--unknown) 75%,var(--ink))}
.fail{background:color-mix(in srgb,var(--failed) 12%,var(--failed-soft));color:color-mix(in srgb,var(--failed) 70%,var(--ink))}
td.fail{font-weight:700}.pending,.none{color:var(--ink-3)}
summary{margin-top:12px;font-size:13px;font-weight:700;color:var(--accent)}
.card .legend{margin:18px 0 8px}.legend span{display:inline-block;padding:2px 9px;border-radius:4px;margin:0 6px 4px 0;font-size:12px}
.causes{position:sticky;top:12px}.cause{display:none}:checked+.cause{display:block}.cause h3{margin:4px 0 8px}.cause p{font-size:13px}
figure{margin:18px 0 14px;max-width:420px}figcaption{font-size:12px;color:var(--ink-3)}figure>svg{display:block;width:100%}
svg text{font-size:11px;fill:var(--ink-3)}.end{text-anchor:end}.middle{text-anchor:middle}.grid{stroke:var(--line)}
.band{fill:var(--failed-soft)}.line{fill:none;stroke-width:2;stroke-linejoin:round}.line[stroke-dasharray=none]{stroke-linecap:round}
.lines span{display:inline-block;margin-right:10px}.lines svg{width:22px;margin-right:5px}
ul{margin:6px 0 14px;padding-left:18px}li{margin:3px 0}li b{color:var(--ink)}pre{overflow-x:auto;font:12px var(--mono)}
@media (max-width:1100px){main{grid-template-columns:minmax(0,1fr)}}
@media (max-width:600px){body{padding:8px}.card{padding:12px}.verdict h2{font-size:19px}thead td{width:120px}}
@media print{*{print-color-adjust:exact}main{grid-template-columns:minmax(0,1fr)}table{min-width:0!important;font-size:10px}
thead td{width:110px}thead th{font-size:9px}.cause.own{display:block}.cause{break-inside:avoid}}
"""


@cache
def build_style() -> str:
    """The rules, after the light and the dark values of the variables that they and the charts use."""
    light, dark = (_read_tokens(name) for name in ("tokens", "tokens_dark"))
    return f":root{{{light}}}@media screen and (prefers-color-scheme:dark){{:root{{color-scheme:dark;{dark}}}}}{_RULES}"


def _read_tokens(name: str) -> str:
    declared = re.findall(r"(--[\w-]+): ([^;]+);", static_files.read(f"distviz/style/{name}.css"))
    used = (f"{token}:{value}" for token, value in declared if f"var({token})" in _RULES or re.fullmatch(r"--series-\d", token))
    return ";".join(used)
