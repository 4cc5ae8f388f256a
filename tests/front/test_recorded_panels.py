"""The panels and controls that all stages share, compared with a recording."""

import pytest

pytestmark = pytest.mark.slow

DIAGRAM = ".spacetime-canvas"
TIMELINE = ".timeline-track"


def test_panels_of_a_protocol(visitor):
    visitor.open_run("raft-figure-8-broken", 3.2)
    visitor.scan(9)
    visitor.sizes([[340, 420], [620, 270]])
    visitor.select_each(6, 2)
    visitor.press("Space-time", ".tabs")
    visitor.sweep(DIAGRAM, 6, 4)
    visitor.sweep(DIAGRAM, 3, 2, True)
    visitor.keys(["+", "ArrowDown", "PageUp", ".", ",", "-", "End", "Home"], ".view-spacetime [tabindex]:has(canvas)")
    visitor.drag(DIAGRAM, [[300, 200], [280, 120]])
    visitor.mouse("wheel", DIAGRAM, [300, 100], {"deltaY": -120, "ctrlKey": True})
    visitor.change_each(".view-spacetime", "^$", 3)
    visitor.press_each(".view-spacetime", "^(Append|Request|Install|Pre|Add|Remove|Member|Join|admin|client|Vote)", 18)
    visitor.press("History", ".tabs")
    visitor.press_each(".view-history", "^$", 8)
    visitor.sweep(".view-history canvas", 5, 3, True)
    visitor.press("Log", ".tabs")
    visitor.press_each(".view-log", "^$", 6)
    visitor.press("Charts", ".tabs")
    visitor.sweep(".u-over", 2, 1, True)
    visitor.press("Results", ".tabs")
    visitor.press_each(".view-results", "^$", 4)
    visitor.assert_as_recorded()


def test_controls_and_actions(visitor):
    visitor.open_run("paxos-learner", 1)
    visitor.keys(["ArrowRight", "Shift+ArrowRight", "Shift+ArrowLeft", "ArrowLeft", "N", "N", "Shift+N", "]", "[", "[", "Escape", "Y"])
    visitor.sweep(TIMELINE, 5, 1)
    visitor.drag(TIMELINE, [[100, 10], [300, 10]])
    visitor.keys(["+", "+", "-"], TIMELINE)
    visitor.mouse("wheel", TIMELINE, [300, 10], {"deltaY": -120, "ctrlKey": True})
    visitor.press_each(".transport", "^Play", 10)
    visitor.press_each(".story", "^$", 4)
    visitor.keys(["Ctrl+K"])
    visitor.fill("", "image (SVG)", "dialog")
    visitor.keys(["Enter"], "dialog input")
    visitor.keys(["?"], "main")
    visitor.press("Close", "dialog")
    visitor.keys(["Ctrl+K"])
    visitor.fill("", "next", "dialog")
    visitor.keys(["ArrowDown", "ArrowUp", "Enter"], "dialog input")
    visitor.keys(["1"], "main")
    visitor.seek(3)
    visitor.on_thing("contextmenu", "acceptor")
    visitor.keys(["ArrowDown", "ArrowUp", "End"])
    visitor.press("Slow", ".menu")
    visitor.press("Apply", ".menu")
    visitor.keys(["Space", "U"], "main")
    visitor.seek(2.6)
    visitor.drag(".lane-canvas", [[2, 330], [480, 320], [955, 200]])
    visitor.keys(["Escape", "Shift+Y"], "main")
    visitor.server.computes = False
    visitor.keys(["N", "P"], "main")
    visitor.resize(390, 800, [360, 420])
    visitor.assert_as_recorded()


def test_workbench(visitor):
    canvas = ".diagram-canvas"
    visitor.server.computes = False
    visitor.open("/draw/")
    visitor.press_each(".diagram-surface", "^(?!Add: )", 12)
    visitor.keys(["Ctrl+A", "ArrowRight", "Ctrl+D", "Ctrl+Z", "Ctrl+Y", "Ctrl+Z", "Escape"], canvas)
    for name, presses in (("Service", 4), ("Clients", 6), ("Database", 4), ("Load balancer", 4)):  # as far as the clients' "Connect to…"
        visitor.press(name, ".diagram-overlay")
        visitor.change_each(".inspector", "^$", 4)
        visitor.press_each(".inspector", "^(Hide|Close|Overview|Remove)", presses)
    visitor.keys(["F2"], canvas)
    visitor.fill("Name", "front", ".diagram-name")
    visitor.keys(["Delete"], canvas)
    visitor.drag(canvas, [[2, 2], [500, 300], [900, 500]])
    visitor.mouse("wheel", canvas, [300, 100], {"deltaY": 20, "ctrlKey": True})
    visitor.press_each(".diagram-surface", "^(Add: |.*: )", 8)
    visitor.assert_as_recorded()
