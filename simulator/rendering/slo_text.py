"""Formats an SLO in the active language."""

from collections.abc import Mapping
from typing import Any

from simulator.reports.language import gettext as _


def format_slo(slo: Mapping[str, Any] | None) -> str:
    """An SLO or a sizing target as text, such as "p99 ≤ 300 ms, at most 0.1 % errors". Empty for None."""
    if not slo:
        return ""
    values = {"share": f"{100 * slo['percentile']:.6g}", "most": f"{100 * (slo.get('failure_share') or 0):.6g}"}
    if slo.get("below_ms") is None:
        return _("at most {most} % errors").format(**values)
    values["below"] = f"{slo['below_ms']:,.6g}"
    if slo.get("failure_share") is None:  # a sizing of an older version
        return _("p{share} ≤ {below} ms").format(**values)
    return _("p{share} ≤ {below} ms, at most {most} % errors").format(**values)
