"""The options of the autoscaler."""

from pydantic import field_validator

from simulator.engine.words import N_
from simulator.parts.options import CHOSEN, Option, quantity

HPA = "Kubernetes 1.31, Horizontal Pod Autoscaling"


class Scaling(Option, title=N_("Autoscaler")):
    __doc__ = N_("Adds servers when utilisation is above the target and removes servers when it is below.")

    maximum: int | None = quantity(None, N_("Maximum servers"), ge=1, le=1000, about=N_("Empty: no autoscaler."))
    minimum: int = quantity(1, N_("Minimum servers"), when="maximum", ge=1, le=1000)
    target: float = quantity(0.6, N_("Target utilisation"), when="maximum", ge=0.01, le=1.0, source=CHOSEN,
                             about=N_("The fraction of slots that should be busy: desired servers = current servers x utilisation / "
                                      "target."))
    every_s: float = quantity(15.0, N_("Evaluation interval"), "s", when="maximum", ge=1, le=86_400, source=f"{HPA}, sync period")
    tolerance: float = quantity(0.1, N_("Tolerance"), when="maximum", ge=0, le=1, source=f"{HPA}, tolerance",
                                about=N_("No scaling occurs while the ratio of actual to target utilisation differs from 1 by no more "
                                         "than this value."))
    start_s: float = quantity(30.0, N_("Server startup time"), "s", when="maximum", ge=0, le=86_400, source=CHOSEN,
                              about=N_("Time from launching a server until it accepts requests. The server is billed from launch."))
    calm_s: float = quantity(300.0, N_("Scale-down stabilisation window"), "s", ge=0, le=86_400, source=f"{HPA}, downscale stabilization",
                             about=N_("The autoscaler never scales down below the highest desired server count in this window."),
                             when="maximum")

    @field_validator("minimum")
    @classmethod
    def _not_above_the_most(cls, minimum: int, info) -> int:
        if info.data.get("maximum") is not None and minimum > info.data["maximum"]:
            raise ValueError(N_("The minimum number of servers must not exceed the maximum."))
        return minimum
