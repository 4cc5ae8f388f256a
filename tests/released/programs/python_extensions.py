"""Like python_api.py, for the functions that take longer to load: custom systems, diagrams, recorded programs and saved pages."""

import json

import distviz


def main() -> None:
    stable = {"loaded": "my-protocol-first" in distviz.load_systems("extensions")}
    ring = distviz.simulate("token_ring", {"duration_s": 1})
    stable["custom"] = [ring.ok, "<html" in ring.html(), distviz.check_system("my_protocol", seeds=5).ok]
    diagrams = {"compose": distviz.read_compose("inputs/compose.yaml", rate_per_s=5), "traces": distviz.read_traces("inputs/traces.json")}
    stable["diagrams"] = {name: [part["name"] for part in one.to_dict()["config"]["parts"]] for name, one in diagrams.items()}
    diagram, program = distviz.simulate("workbench.run.json"), distviz.simulate("program-real-time.run.json")
    stable["tables"] = {name: list(diagram.table(name).columns) for name in ("components", "endpoints")}
    stable["program"] = [program.summary["output"]["valid"], list(program.operations.columns)]
    engine = {"custom": ring.metric("events"), "diagram": diagram.digest, "program": program.digest}
    print(json.dumps({"stable": stable, "engine": engine}))


if __name__ == "__main__":
    main()
