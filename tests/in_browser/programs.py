"""Programs for the tests of the editor, and what a reader does with it."""

import json
import zlib
from base64 import urlsafe_b64encode

from simulator.inputs.recorded_run import RecordedRun
from simulator.maelstrom.recording import ProgramRecording
from simulator.programs.in_process import entry
from simulator.programs.replay import replay
from simulator.scenarios.exercises.library import exercises
from simulator.scenarios.exercises.starter_kit import kit_files
from simulator.terminal.maelstrom_report import report_of

KIT = kit_files("python")
ECHO = "-w echo --node-count 2 --time-limit 1"
PAGE = "concept-build-echo.html"


def in_process(source, flags=ECHO):
    """The recording, the last message and the posted log lines."""
    posted = []
    entry.connect(lambda text, data: posted.append((json.loads(text), data)))
    entry.receive(json.dumps({"source": source, "flags": flags, "seed": 1}))
    assert not entry.step()
    lines = [line for message, _data in posted for line in message.get("lines", ())]
    return ProgramRecording.from_bytes(posted[-1][1]), posted[-1][0], lines


def results(recording):
    replayed = replay(RecordedRun(recording), with_trace=False)
    return replayed.summary["digest"], report_of(replayed).document(str)


def echo_with(statement):
    handler = f'@node.on("echo")\ndef echo(request):\n    {statement}\n    node.reply(request, {{"echo": request.body.echo}})\n'
    return f"from distviz_node import Node\nnode = Node()\n{handler}node.run()\n"


def flags_of(key):
    return f"-w {exercises()[key].step.workload} {exercises()[key].flags}"


def fragment(source, **fields):
    content = {"format": "distviz-code/1", "source": source, "test": 0, "seed": 1, "flags": ""} | fields
    return "#code=" + urlsafe_b64encode(zlib.compress(json.dumps(content).encode())).decode().rstrip("=")


def code(page):
    return page.get_by_role("textbox", name="Python code")


def write(page, source):
    code(page).press("ControlOrMeta+a")
    page.keyboard.insert_text(source)


def run(page):
    """The text of the verdict, or of the reason that there is none."""
    page.get_by_role("button", name="Run the test").click()
    return page.locator(".report-verdict, .editor-failure").inner_text()


def downloaded(page, name):
    with page.expect_download() as download:
        page.get_by_role("button", name=f"Download {name}").click()
    return download.value.path().read_text()
