"""One life of a node that runs a module: from its start to its kill."""

from ctypes import addressof, memmove, string_at
from random import Random
from time import process_time

from simulator.engine.clock import S
from simulator.maelstrom.config import HOST, Config
from simulator.maelstrom.messages import Message
from simulator.maelstrom.outputs import Output, Problem
from simulator.maelstrom.problems import problem
from simulator.programs.command import Command
from simulator.programs.directories import VARIABLE
from simulator.programs.node_process import MAX_UNREAD_MB, input_line
from simulator.programs.recorder import MAX_MB, MAX_STEP_OUTPUTS
from simulator.programs.stderr_lines import StderrLines
from simulator.programs.stdout_lines import StdoutLines
from simulator.programs.wasi import endings, files
from simulator.programs.wasi.abi import STDERR, STDOUT
from simulator.programs.wasi.clock import MAX_LEAD_NS, Clock
from simulator.programs.wasi.glue import PAGE_BYTES
from simulator.programs.wasi.guest_memory import GuestMemory
from simulator.programs.wasi.instance import Instance
from simulator.programs.wasi.mailbox import BUFFER_BYTES, CATCH_UP, NEVER, WAIT
from simulator.programs.wasi.module import LOADED
from simulator.programs.wasi.system_calls import SystemCalls

MAX_SPIN_NS = S // 2
"""A module that watches the clock for this long is in a busy loop. It is less than a client's timeout, which would blame the program."""
FIRST_PID = 1000


class ModuleNode:
    """`starts` counts the node's earlier instances, which used the same `disk`."""

    def __init__(self, index: int, starts: int, command: Command, config: Config, log: StderrLines, disk: files.FileSystem) -> None:
        self._name, self._starts, self._log, self._disk = config.nodes[index], starts, log, disk
        self._limit_s = config.init_timeout_s
        self._lines, self._clock = StdoutLines(self._name, config), Clock(index)
        self._instance = Instance(LOADED[command.module], command.memory_mb, self._prepare, self._serve)
        variables = dict.fromkeys(("PWD", "HOME", VARIABLE), files.HOME)
        variables["DISTVIZ_PID"] = str(FIRST_PID + starts * len(config.nodes) + index)
        argv = (command.name, *command.argv[1:])
        self._calls = SystemCalls(disk, GuestMemory(self._instance.memory), self._write, argv, variables)
        self._unread = bytearray()
        self._logged: list[Output] = []
        self._written: list[Output] = []
        self._problem: Problem | None = None
        self._now_ns = self._clock_ns = self._spun_ns = self._step_bytes = 0
        self._seed, self._behind_s = "", 0.0

    @property
    def memory_bytes(self) -> int:
        """The size of the module's memory."""
        return int(self._instance.box.pages) * PAGE_BYTES

    def step(self, message: Message, event: int, now_ns: int, clock_ns: int) -> list[Output]:
        """The log lines and the messages that `message` causes, and then a timer or a problem."""
        instance, is_timer = self._instance, message.src == HOST
        self._behind_s = max(0.0, self._behind_s - (now_ns - self._now_ns) / S)
        self._now_ns, self._clock_ns = now_ns, clock_ns
        self._logged, self._written, self._step_bytes = [], [], 0
        if not self._seed:  # the first input is init, whose seed differs for each node and restart
            self._seed = f"{self._name}/{self._starts}/{message.body.get('seed') if isinstance(message.body, dict) else ''}"
            instance.resume(self._limit_s)
        if not is_timer:
            self._unread += input_line(message, event)
        if not instance.has_ended:
            self._clock.advance(instance.box, now_ns, clock_ns, is_timer)
            self._refill()
            if is_timer:
                self._wake()
            else:
                instance.resume(self._limit_s)
        self._drain()
        last = self._problem or self._failure() or self._clock.timer(instance.box.deadline_ns)
        return [*self._logged, *self._written, last] if last else self._logged + self._written

    def kill(self) -> None:
        """Free everything but the disk."""
        self._instance.close()
        self._calls.close()
        del self._calls  # it refers back to this node

    def _wake(self) -> None:
        """Preemption splits a busy loop into many steps. Those that send nothing share one limit, less the virtual time that passes."""
        began_s = process_time()
        self._instance.resume(self._limit_s - self._behind_s)
        if not (self._written or self._instance.box.stdout_size):
            self._behind_s += process_time() - began_s

    def _prepare(self) -> None:
        box, random = self._instance.box, Random(self._seed)
        box.random = random.getrandbits(64)
        self._clock.start(box, self._now_ns, self._clock_ns, random, self._starts > 0)

    def _serve(self) -> None:
        box = self._instance.box
        if box.call == WAIT:
            self._spun_ns = 0
            if not self._refill():
                self._instance.suspend()
        elif box.call == CATCH_UP:
            self._spun_ns, box.deadline_ns = self._spun_ns + MAX_LEAD_NS, box.now_ns
            box.stop |= self._spun_ns > MAX_SPIN_NS
            while not box.stop and self._clock.is_ahead(box):
                self._instance.suspend()
        else:
            self._calls.serve(box)
            if self._disk.was_full:
                self._problem = problem("disk_limit", node=self._name, most=files.MAX_MB)
            if self._problem or self._calls.status is not None:
                box.stop = True

    def _refill(self) -> bool:
        box = self._instance.box
        if not self._unread or box.stdin_left:
            return False
        chunk = bytes(self._unread[:BUFFER_BYTES])
        del self._unread[:BUFFER_BYTES]
        memmove(box.stdin, chunk, len(chunk))
        box.stdin_at, box.stdin_left = 0, len(chunk)
        return True

    def _write(self, stream: int, data: bytes) -> None:
        self._drain()
        self._parse(stream, data)

    def _drain(self) -> None:
        box = self._instance.box
        if box.stderr_size:
            self._parse(STDERR, string_at(addressof(box.stderr), box.stderr_size))
        if box.stdout_size:
            self._parse(STDOUT, string_at(addressof(box.stdout), box.stdout_size))
        box.stdout_size = box.stderr_size = 0

    def _parse(self, stream: int, data: bytes) -> None:
        if stream == STDERR:
            self._logged += self._log.feed(data, self._now_ns)
        elif not self._problem:
            self._step_bytes += len(data)
            self._lines.done = False
            for output in self._lines.feed(data):
                if type(output) is Problem:
                    self._problem = output
                    break
                self._written.append(output)
        if len(self._written) + len(self._logged) > MAX_STEP_OUTPUTS:
            self._problem, self._logged, self._written = problem("message_limit", node=self._name, most=f"{MAX_STEP_OUTPUTS:,}"), [], []
        elif self._step_bytes > MAX_MB * 1_000_000:
            self._problem, self._written = problem("output_limit", node=self._name, most=MAX_MB), []

    def _failure(self) -> Problem | None:
        instance = self._instance
        if instance.has_ended:
            if instance.was_interrupted or self._spun_ns > MAX_SPIN_NS:
                return endings.busy_loop(self._name, instance.stack)
            return endings.ending(self._name, instance, self._calls.status, self._log.tail)
        if len(self._unread) > MAX_UNREAD_MB * 1_000_000:
            return problem("input_limit", node=self._name, most=MAX_UNREAD_MB)
        return self._lines.unterminated() if self._lines.partial and instance.box.deadline_ns == NEVER else None
