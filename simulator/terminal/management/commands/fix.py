"""Searches for the smallest change with which a setup passes its stress test, and writes it as a patch."""

import json
from argparse import ArgumentParser
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, cast

from simulator.scenarios.kernels import compile_on_demand
from simulator.terminal.arguments import add_inputs, add_output, add_systems, add_workers, texts, use_systems
from simulator.terminal.browser import add_open, show
from simulator.terminal.command import TerminalCommand
from simulator.terminal.configuration_argument import adopt_configuration
from simulator.terminal.example_files import copy_example
from simulator.terminal.fix_files import Targets, check_targets, describe_saved, format_apply_command, protect_inputs
from simulator.terminal.process import INTERRUPTED, command_line
from simulator.terminal.suite_options import (
    INVALID_INPUT,
    NOT_PASSED,
    add_suite,
    fit_screen,
    is_brief,
    read_suite,
    repeat_suite,
    reword_suite,
    split_names,
)

if TYPE_CHECKING:
    from simulator.python_api.fix_results import FixSearch
    from simulator.studies.fix.verdict.model import Fix, FixResult

FIXES = {"settings": "with settings only", "servers": "with more servers", "alternative": "that trades one harm for another"}
PERMISSIONS = ("unsafe-retries", "no-affinity", "short-timeouts", "recent-version")


class Command(TerminalCommand):
    """Searches for a fix."""

    help = (
        "Search for the smallest change with which a load balancer or a diagram passes its stress test, and write it as a patch. "
        "Your files are never changed."
    )
    epilog = """examples:
  distviz fix --example my-shop
  distviz fix retry-storm --lock servers
  distviz fix --proxy-config nginx.conf --recording access.log --patch fix.patch

exit codes:
  0    your setup or a fix passes every test; if a fix is chosen or saved, your setup or that fix
  1    a test still fails, the patch leaves out a pool, or there is no verdict
  2    invalid input or command line
  130  interrupted; the best fix so far is shown, and no patch is written"""
    error_code = INVALID_INPUT
    reword = staticmethod(reword_suite)

    def add_arguments(self, parser: ArgumentParser) -> None:
        """See --help."""
        add_suite(parser)
        parser.add_argument("--example", metavar="DIR", help="copy a sample nginx.conf and its access.log into DIR, and use those")
        parser.add_argument("--lock", action="append", metavar="NAME", help="keep a kind of setting, e.g. timeouts, or an option as it is")
        parser.add_argument(
            "--allow", action="append", type=_hyphenate, choices=PERMISSIONS, metavar="RISK", help="let a fix take this risk"
        )
        parser.add_argument("--patch", metavar="FILE", help="save the fix as a unified diff against your file; - prints only the diff")
        parser.add_argument("--save-scenario", metavar="FILE", help="save the scenario with the fix")
        parser.add_argument("--fix", choices=FIXES, metavar="KIND", help="the fix to save (default: the recommended one)")
        add_inputs(parser)
        add_systems(parser)
        add_workers(parser)
        add_output(parser, "save all results (.json) or the report (.html)")
        parser.add_argument("--json", action="store_true", help="print all results as JSON")
        add_open(parser, "the report")

    def handle(self, *args: object, systems: Path | None = None, **options: object) -> None:
        """Print the result, save and open it, and exit with its verdict."""
        self.options = adopt_configuration(self.options)
        with compile_on_demand():  # reading a log also simulates
            use_systems(systems, self.stderr)
            found, is_complete = self._report()
        self.exit_with(self._choose_exit_code(found) if is_complete else NOT_PASSED)

    def _report(self) -> tuple["FixSearch", bool]:
        """Also returns whether a patch, if there is one, has the fixes of all pools."""
        if self.options["example"] is not None:
            self.options = {**self.options, **copy_example(self.options)}
        targets = check_targets(self.options)
        with self.start():
            found = self._search(targets)
        if self.options["json"]:
            self.stdout.write(json.dumps(found.summary, indent=1, ensure_ascii=False))
        elif targets.prints_patch:
            self.say(found.verdict)
            for line in () if found.result.tests else (found.result.caveat, *found.result.log_lines):
                self.say(line)
        else:
            self.stdout.write(self._format(found, targets))
        self.stdout.flush()
        if found.url:
            self.say(f"The search on the server: {found.url}")
        if targets.output:
            found.save(targets.output)
            self.say(f"Saved the results as {targets.output}.")
        omissions = self._save_fix(found, targets)
        for sentence in omissions:
            self.say(sentence)
        if self.options["open"]:
            show(self, found.html, "fix")
        return found, not omissions

    def _search(self, targets: Targets) -> "FixSearch":
        from simulator.python_api.fixes import fix
        from simulator.terminal.inputs import read_scenario

        options, arguments = self.options, read_suite(self.options)
        locks, allow = split_names(options, "lock"), [name.replace("-", "_") for name in texts(options, "allow")]
        scenario, _plain = read_scenario(cast(str | None, options["scenario"]), {**options, "objective": None})
        self.learn_typos(scenario.inputs.setup)
        protect_inputs(targets, scenario.inputs)
        progress = self.progress.step("Searching")
        with self.forking():
            return fix(scenario, **arguments, locks=locks, allow=allow, progress=progress, interim=self._show_best if progress else None)

    def _show_best(self, result: "FixResult") -> None:
        from simulator.terminal.fix_report import format_best

        self.progress.note(format_best(result))

    def _choose_fix(self, found: "FixSearch") -> "Fix | None":
        """The confirmed fix that --fix names, or else the recommended one."""
        key = self.options["fix"] or (found.fixes and found.choose().key)
        return next((fix for fix in found.result.list_choices() if fix.key == key and found.is_confirmed), None)

    def _choose_exit_code(self, found: "FixSearch") -> int:
        if not found.is_confirmed:
            return INTERRUPTED
        is_one_meant = any(self.options[name] for name in ("fix", "patch", "save_scenario"))
        if is_one_meant and not found.passed:
            fix = self._choose_fix(found)
            return 0 if fix and not fix.remaining else NOT_PASSED
        return 0 if found.ok else NOT_PASSED

    def _save_fix(self, found: "FixSearch", targets: Targets) -> Sequence[str]:
        """Returns what the patch leaves out."""
        from simulator.terminal.fix_report import name_fix

        if not (targets.patch or targets.prints_patch or targets.scenario):
            return ()
        if (fix := self._choose_fix(found)) is None:
            self._explain_missing(found, targets)
            return ()
        if targets.scenario:
            found.apply(fix.key).save(targets.scenario)
            self.say(f"Saved the scenario with {name_fix(found, fix)} as {targets.scenario}.")
        if targets.prints_patch:
            self._print_patch(found.patch(fix.key))
        elif targets.patch:
            targets.patch.write_bytes(found.patch(fix.key))
            self.say(describe_saved(found.scenario.inputs, name_fix(found, fix), targets.patch))
        if fix.remaining:
            self.say(fix.remaining)
        return found.list_omissions(fix.key) if targets.patch or targets.prints_patch else ()

    def _explain_missing(self, found: "FixSearch", targets: Targets) -> None:
        if not found.is_confirmed:
            reason = "The search was stopped"
        elif found.passed is None:
            reason = "There is no verdict"
        elif found.passed:
            reason = "There is nothing to change"
        else:
            reason = f"There is no fix {FIXES[str(self.options['fix'])]}" if self.options["fix"] else "There is no fix"
        unwritten = ["patch"] * bool(targets.patch or targets.prints_patch) + ["scenario"] * bool(targets.scenario)
        self.say(f"{reason}, so no {' or '.join(unwritten)} was written.")
        if found.alternative and not self.options["fix"]:
            self.say("If you accept the harm of the alternative, add --fix alternative.")
        for path in (targets.patch, targets.scenario):
            if path and path.exists():
                self.say(f"{path} is from before this search.")

    def _print_patch(self, patch: bytes) -> None:
        """A pipe gets the bytes, because the diff must have the file's own encoding and line ends."""
        if self.screen.is_terminal:
            self.stdout.write("\n".join(self.screen.safe(line.expandtabs()) for line in patch.decode(errors="replace").splitlines()))
        elif buffer := getattr(self.stdout.stream, "buffer", None):
            buffer.write(patch)
        else:
            self.stdout.write(patch.decode(errors="replace"))

    def _format(self, found: "FixSearch", targets: Targets) -> str:
        from simulator.terminal.fix_report import write_search
        from simulator.terminal.page import Page
        from simulator.terminal.report_page import write_ending

        if is_brief(self.options, found.result.subject):
            return self._format_briefly(found, targets)
        page = Page(fit_screen(self.screen))
        write_search(page, found)
        if found.report:
            write_ending(page, found.report, self._suggest(found, targets))
        return page.render()

    def _format_briefly(self, found: "FixSearch", targets: Targets) -> str:
        """With the fix that --fix names, or else the recommended one. Without any, an alternative that makes a rollout safe is shown."""
        from simulator.terminal.brief_report import Room, fit_page, write_brief_search
        from simulator.terminal.page import Page

        key = self.options["fix"] or found.result.best
        fix = next((fix for fix in found.result.list_choices() if fix.key == key), None)
        commands = list(self._suggest_retest(found) if targets.patch and fix else self._suggest(found, targets))[:1] if found.report else []
        is_trade = bool(not key and found.alternative and found.alternative.safety)
        fix = found.alternative if is_trade else fix
        diff_lines = write_brief_search(Page(fit_screen(self.screen)), found, fix, Room())

        def write(room: Room) -> Page:
            page = Page(fit_screen(self.screen))
            write_brief_search(page, found, fix, room)
            for purpose, command in commands if room.has_commands or is_trade else ():
                page.command(purpose, command)
            return page

        return fit_page(write, found, diff_lines).render()

    def _suggest(self, found: "FixSearch", targets: Targets) -> Iterator[tuple[str, str]]:
        from simulator.terminal.fix_report import has_patch, name_fix

        same = ["fix", *repeat_suite(self.options, "lock", "allow")]
        chosen = self._choose_fix(found) if targets.patch or targets.scenario else None
        if chosen and targets.patch and has_patch(found, chosen) and (apply := format_apply_command(found.scenario.inputs, targets.patch)):
            yield f"Apply {name_fix(found, chosen)}, which is saved as {targets.patch}:", apply
            yield from self._suggest_retest(found)
        others = sorted((fix for fix in found.fixes if fix is not chosen), key=lambda fix: fix.key != found.result.best)
        for fix in others:
            patch, verb = Path(f"fix-{fix.key}.patch"), "Or save" if chosen or fix is not others[0] else "Save"
            if apply := format_apply_command(found.scenario.inputs, patch):
                yield f"{verb} {name_fix(found, fix)} as a patch:", command_line([*same, "--fix", fix.key, "--patch", str(patch)])
                yield "Then apply it:", apply
            else:
                saving = ["--fix", fix.key, "--save-scenario", f"fix-{fix.key}.json"]
                yield f"{verb} the scenario with {name_fix(found, fix)}:", command_line([*same, *saving])
        if found.alternative and found.alternative is not chosen:
            has_file = bool(format_apply_command(found.scenario.inputs, Path()))
            saving = ["--patch", "alternative.patch"] if has_file else ["--save-scenario", "alternative.json"]
            yield "Only if you accept its harm, save the alternative:", command_line([*same, "--fix", "alternative", *saving])
        if self.screen.is_terminal and not self.options["open"]:
            yield "See this report with all checks in the browser:", command_line([*same, "--open"])

    def _suggest_retest(self, found: "FixSearch") -> Iterator[tuple[str, str]]:
        """The patched file may have another strategy than the one that wrote the log."""
        setup = found.scenario.inputs.setup
        if setup and self.options["recording"]:
            options = {**self.options, "today_strategy": self.options["today_strategy"] or setup.current().strategy}
            yield "Then test the patched file, naming the strategy that wrote the log:", command_line(["stress", *repeat_suite(options)])


def _hyphenate(key: str) -> str:
    """Results spell the keys with underscores, as Python and REST take them."""
    return key.replace("_", "-")
