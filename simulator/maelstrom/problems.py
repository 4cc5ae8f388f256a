"""The messages for errors in a program's use of the protocol, and for the limits of a run."""

from collections.abc import Mapping
from string import Formatter

from simulator.engine.words import N_
from simulator.maelstrom.outputs import Problem

ERRORS = {
    "not_json": N_(
        "{node} wrote a line to standard output that is not JSON: {line}. Standard output is only for messages; "
        "print logs to standard error."
    ),
    "split_json": N_(
        "{node} wrote a JSON object that does not end on its line: {line}. Write each message as one line, without indentation."
    ),
    "joined_json": N_(
        "{node} wrote more than one JSON value on a line: {line}. End each message with a newline, and let only one thread write at a time."
    ),
    "bad_envelope": N_("{node} wrote a message that is not an object with the strings src and dest and a body: {line}."),
    "unknown_dest": N_(
        "{node} sent a message to {dest}, which is not a node, client or service: {line}. A reply goes to the src "
        "of its request, and the services are lin-kv, seq-kv, lww-kv and lin-tso."
    ),
    "not_deterministic": N_("{node} uses the deterministic extension, but this test runs in real time. Add --deterministic."),
    "body_not_object": N_("{node} sent {dest} a message whose body is not an object: {line}. Encode the whole message as JSON once."),
    "almost_json": N_(
        "{node} wrote a message that is not valid JSON: {line}. Write it with a JSON library; names and strings need double quotes."
    ),
    "unknown_src": N_(
        "{node} sent a message from {src}, which is not a node, client or service: {line}. Use the node_id of the init message as src."
    ),
    "swapped": N_("{node} addressed a reply to itself: {line}. Swap src and dest when you reply."),
    "too_deep": N_("{node} wrote a message that is nested more than 100 levels deep."),
    "no_init_ok": N_(
        "{node} did not reply to init within {seconds} s. Read a line from standard input, and write a message with the "
        "type init_ok and in_reply_to to standard output. If the program only starts slowly, raise --init-timeout."
    ),
    "init_unread": N_(
        "{node} did not read init from standard input within {seconds} s. If the program starts slowly, compile it "
        "beforehand or raise --init-timeout."
    ),
    "no_setup_reply": N_("{node} did not reply to {request} within {seconds} s. Reply with the type {request}_ok and in_reply_to."),
    "bad_setup_reply": N_("{node} replied to {request} with {reply}. The reply must have the type {request}_ok."),
    "bad_in_reply_to": N_(
        "{node} sent a reply that answers no request: {reply}. Set in_reply_to to the request's msg_id, here the integer {wanted}."
    ),
    "unflushed": N_(
        "{node} did not flush standard output: its replies appeared only after its input was closed. "
        "Read one line at a time, and flush after every message."
    ),
    "no_newline": N_("{node} did not end its message with a newline: {line}. Write a newline after every message, then flush."),
    "exited": N_("{node} exited with status {status}. A node must run until its standard input is closed."),
    "signalled": N_("{node} crashed with the signal {signal}."),
    "trapped": N_("{node} crashed with a WebAssembly trap: {reason}."),
    "not_started": N_("{node} could not be started: {reason}."),
    "not_executable": N_(
        "{node} could not be started: the file is neither a program for this machine nor a script that begins with a "
        "line such as #!/usr/bin/env python3."
    ),
    "closed_stdout": N_("{node} closed its standard output."),
    "no_done": N_(
        "{node} did not send done within {seconds} s of receiving {request}. A deterministic run needs a program that uses "
        "the protocol extension, for example through an adapter."
    ),
    "forgot_done": N_(
        "{node} did not send done within {seconds} s of receiving {request}. Every input needs it, also one that the program ignores."
    ),
    "after_done": N_(
        "{node} wrote a message after done: {line}. In a deterministic run, a program may write only in response to an input."
    ),
    "bad_timer": N_("{node} sent distviz a message that is not a valid set_timer, cancel_timer or done: {line}."),
}
"""These make the run invalid."""
LIMITS = {
    "line_limit": N_("{node} wrote a line of more than {most} MB."),
    "output_limit": N_(
        "The nodes wrote more than {most} MB of messages; {node} wrote the last. Send fewer or smaller messages, "
        "or lower --rate or --time-limit."
    ),
    "message_limit": N_(
        "The test reached its limit of {most} messages; {node} wrote the last. Look for messages that are forwarded "
        "forever, or lower --rate or --time-limit."
    ),
    "input_limit": N_("{node} has more than {most} MB of unread input: it reads too slowly, or not at all."),
    "memory_limit": N_("{node} uses more than {most} MB of memory. Raise --memory-limit if it needs that much."),
    "disk_limit": N_("{node} has more than {most} MB of files."),
    "busy_loop": N_(
        "{node} was interrupted in a busy loop in {function}. Virtual time passes only while a program waits, so block on a channel "
        "or sleep in the loop. A build with --go tolerates signal.Notify and loops that poll with select, a mutex or the clock."
    ),
    "no_threads": N_(
        "{node} tried to start a thread, which a WebAssembly module cannot do. Test a native build in real time, or use the adapter."
    ),
    "time_limit": N_(
        "The simulation took more than {seconds} s; {node} had the last input. Look for very short timers, or lower --time-limit."
    ),
    "host_memory": N_(
        "The history and the messages in flight need more than {most} MB of memory. Send fewer or smaller messages, "
        "or lower --rate or --time-limit."
    ),
}
"""These leave the verdict unknown."""
SENTENCES = ERRORS | LIMITS
EXPLAINED = ("no_init_ok", "no_setup_reply")
"""Problems that a diagnosis replaces."""
DEPEND_ON_TIMING = ("no_done", "forgot_done", "after_done", "unflushed", "no_newline", *LIMITS)
"""A second run says nothing about the repeatability of a test that ended with one of these."""
STDERR = "stderr"
"""An optional value of every problem: the node's last lines on standard error."""


def problem(kind: str, **values: object) -> Problem:
    """The problem `kind`, with the values for its sentence."""
    return Problem(kind, {name: str(value) for name, value in values.items()})


def is_complete(kind: str, values: Mapping[str, object]) -> bool:
    """Whether `kind` is known, and `values` has a string for each place in its sentence."""
    places = [name for _text, name, _format, _conversion in Formatter().parse(SENTENCES.get(kind, "{?}")) if name]
    return all(name in values for name in places) and all(isinstance(value, str) for value in values.values())
