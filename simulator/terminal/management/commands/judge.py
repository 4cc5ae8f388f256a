"""`judge` with a report for terminals. Piped output and exit codes are those of the base command."""

from simulator.runs.management.commands import judge
from simulator.terminal.command import TerminalCommand


class Command(TerminalCommand, judge.Command):
    """Checks histories."""

    def handle(self, *args: object, **options: object) -> None:
        """Print the verdicts and exit with their code."""
        with self.start() as progress:
            progress.step("Checking")
            super().handle(*args, **options)

    def _output(self, answers: list[dict[str, object]], as_json: bool) -> str:
        self.progress.close()
        if as_json or not self.screen.is_terminal:
            return super()._output(answers, as_json)
        from simulator.terminal.fields import Fields
        from simulator.terminal.judge_report import write_histories
        from simulator.terminal.page import Page
        from simulator.terminal.run_report import write_ending

        page = Page(self.screen)
        write_ending(page, write_histories(page, [Fields(answer) for answer in answers], judge.ANOMALIES, judge._told), ())
        return page.render()
