"""Fills the caches that are otherwise filled on demand, so that no user of a deployment waits for them."""

from django.core.management.base import BaseCommand, CommandError

from simulator.runs.management.full_disk import reporting_full_disk


class Command(BaseCommand):
    """Builds only what is missing, and may run beside the server."""

    help = "Compile the simulation kernels, also with Numba, and build all lessons. This takes minutes, and may run beside the server."
    requires_system_checks = ()

    @reporting_full_disk("the kernels and the lessons")
    def handle(self, *args: object, **options: object) -> None:
        """Numba comes last, because nobody waits for it."""
        from simulator.runs.course import lesson_cache  # not for --help: these load the simulator
        from simulator.scenarios.kernels import compile_kernels

        self.stdout.write("Compiling the kernels to WebAssembly")
        compile_kernels(numba=False)
        self.stdout.write("Building the lessons")
        failed = lesson_cache.build_all()
        self.stdout.write("Compiling the kernels with Numba, if it is installed")
        compile_kernels(numba=True)
        if failed:
            raise CommandError(f"These lessons could not be built: {', '.join(failed)}. See the errors above.")
