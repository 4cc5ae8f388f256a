"""Builds the programs of the starter kits once per session, with a probe program that uses every part of an adapter."""

import shutil
import subprocess
from pathlib import Path

import pytest

from simulator.scenarios.exercises.starter_kit import BUILD, PROGRAM, write_kit

TOOLS = {"python": "python3", "javascript": "node", "go": "go", "rust": "rustc"}
PROBES = {
    "python": (
        "probe.py",
        """#!/usr/bin/env python3
from distviz_node import Node
node, ticks = Node(), []
def tick():
    ticks.append(1)
    node.send("n0", {"type": "tick"})
    node.state(role="probe", ticks=len(ticks))
    if len(ticks) == 2:
        node.cancel(timer)
timer = node.every(20, tick)
node.on("echo")(lambda request: node.reply(request, {"echo": request.body.echo}))
node.on("sample")(lambda request: node.reply(request, {"now_ms": node.now_ms, "random": node.random.random()}))
@node.on("relay")
async def relay(request):
    node.reply(request, {"value": (await node.rpc("lin-kv", {"type": "read"}, 50)).value})
node.run()
""",
    ),
    "javascript": (
        "probe.mjs",
        """#!/usr/bin/env node
import { Node } from "./distviz_node.mjs";
const node = new Node();
let ticks = 0;
const timer = node.every(20, () => {
  node.send("n0", { type: "tick" });
  node.state({ role: "probe", ticks: ++ticks });
  if (ticks === 2) node.cancel(timer);
});
node.on("echo", (request) => node.reply(request, { echo: request.body.echo }));
node.on("sample", (request) => node.reply(request, { now_ms: node.nowMs, random: node.random() }));
node.on("relay", async (request) => {
  const [reply] = await Promise.all([node.rpc("lin-kv", { type: "read" }, 50)]);
  node.reply(request, { value: reply.value });
});
node.run();
""",
    ),
    "go": (
        "probe/main.go",
        """package main
import ("kit/node"; "time")
func main() {
    n, ticks := node.New(), 0
    var timer node.Timer
    timer = n.Every(20*time.Millisecond, func() {
        ticks++
        n.Send("n0", node.Body{"type": "tick"})
        n.State(node.Body{"role": "probe", "ticks": ticks})
        if ticks == 2 { n.Cancel(timer) }
    })
    field := func(message node.Message, name string) node.Body {
        var body node.Body
        message.Decode(&body)
        return node.Body{name: body[name]}
    }
    n.On("echo", func(request node.Message) error { n.Reply(request, field(request, "echo")); return nil })
    n.On("sample", func(request node.Message) error {
        n.Reply(request, node.Body{"now_ms": n.Now().Milliseconds(), "random": n.Rand.Float64()})
        return nil
    })
    n.On("relay", func(request node.Message) error {
        n.RPC("lin-kv", node.Body{"type": "read"}, 50*time.Millisecond, func(reply node.Message, err error) {
            if err != nil { n.Fail(request, node.Code(err), err.(*node.Error).Text) } else { n.Reply(request, field(reply, "value")) }
        })
        return nil
    })
    n.Run()
}
""",
    ),
    "rust": (
        "probe.rs",
        """#[macro_use] mod distviz_node;
use std::time::Duration;
fn main() {
    let mut node = distviz_node::Node::new((0, None));
    node.data.1 = Some(node.every(Duration::from_millis(20), |node| {
        node.data.0 += 1;
        node.send("n0", object! {"type" => "tick"});
        node.state(object! {"role" => "probe", "ticks" => node.data.0});
        if node.data.0 == 2 { node.cancel(node.data.1.unwrap()) }
    }));
    node.on("echo", |node, request| Ok(node.reply(request, object! {"echo" => &request.body["echo"]})));
    node.on("sample", |node, request| {
        let body = object! {"now_ms" => node.now().as_millis() as i64, "random" => node.random() as i64};
        Ok(node.reply(request, body))
    });
    node.on("relay", |node, request| {
        let request = request.clone();
        Ok(node.rpc("lin-kv", object! {"type" => "read"}, Duration::from_millis(50), move |node, outcome| match outcome {
            Ok(reply) => node.reply(&request, object! {"value" => &reply["value"]}),
            Err(error) => node.fail(&request, error.code, &error.text),
        }))
    });
    node.run();
}
""",
    ),
}


def built(language: str, name: str, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The executable of a kit's program, such as "starter", "probe" or "bugs/echo". Skips the test without the toolchain."""
    if not shutil.which(TOOLS[language]):
        pytest.skip(f"{TOOLS[language]} is not on the PATH")
    folder = tmp_path_factory.getbasetemp() / f"kit-{language}"
    if not folder.exists():
        write_kit(folder, language)
        probe = folder / PROBES[language][0]
        probe.parent.mkdir(exist_ok=True)
        probe.write_text(PROBES[language][1], encoding="utf-8")
        probe.chmod(0o755)
    program = folder / PROGRAM[language].format(name)
    if not program.exists():
        # Optimized Rust takes several times as long to build.
        subprocess.run(["rustc", "-D", "warnings", f"{name}.rs"] if language == "rust" else BUILD[language].split(), cwd=folder, check=True)
    return program
