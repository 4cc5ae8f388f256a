"""Narration of the edge system's events."""

from simulator.engine.tracing.narration import Line
from simulator.engine.words import N_

STORY: dict[str, tuple[Line, ...]] = {
    # Connections
    "Connect": (N_("{src} requests a connection to {node}."),),
    "Connack": (
        ({"session_present": True}, N_("{src} accepts the connection from {node} and resumes its session.")),
        N_("{src} accepts the connection from {node} with a new session."),
    ),
    "Subscribe": (N_("{src} subscribes to topics on {node}."),),
    "Suback": (N_("{node} receives the acknowledgement of its subscription."),),
    "Pingreq": (N_("{src} pings {node}."),),
    "Pingresp": (N_("{src} responds to the ping from {node}."),),
    "Disconnect": (N_("{src} disconnects gracefully from {node}."),),
    "Reset": (N_("{node} detects that {src} has closed the connection."),),
    # Messages
    "Publish": (
        ({"dup": True}, N_("{node} receives packet {packet} on {topic}, retransmitted by {src}.")),
        N_("{node} receives packet {packet} on {topic} from {src} at QoS {qos}."),
    ),
    "Puback": (N_("{node} receives a PUBACK from {src} and discards packet {packet}."),),
    "Pubrec": (N_("{node} receives a PUBREC from {src} and responds with a PUBREL for packet {packet}."),),
    "Pubrel": (N_("{node} releases packet ID {packet}."),),
    "Pubcomp": (N_("{node} completes the delivery of packet {packet}."),),
    "Task": (N_("{node} receives a task from {device}."),),
    "Result": (N_("{node} receives the result of a task submitted by {device}."),),
    # Timers
    "connect": (N_("{node} attempts to connect."),),
    "connack": (N_("{node} times out waiting for its broker."),),
    "subscribe": (N_("{node} resubscribes."),),
    "keep_alive": (N_("{node} checks the keep-alive on its broker connection."),),
    "resend": (N_("{node} retransmits an unacknowledged packet."),),
    "accept": (N_("{node} processes the next queued connection request."),),
    "silence": (N_("{node} checks whether a client's keep-alive has expired."),),
    "will": (N_("The delay before publishing a will message expires on {node}."),),
    "expiry": (N_("A session expires on {node}."),),
    "writable": (N_("The uplink of {node} is ready for more data."),),
    "reading": (N_("{node} takes a reading."),),
    "summary": (N_("{node} aggregates its devices' readings."),),
    "move": (N_("{node} moves to {site}."),),
    "change": (N_("A user at {node} changes the shared value."),),
    "install": (N_("{node} starts installing an update."),),
    "installed": (N_("{node} has installed an update."),),
    "wave": (N_("{node} checks the health of the current rollout wave."),),
    "task": (N_("{node} creates a task."),),
    "done": (N_("{node} finishes a task."),),
    "computed": (N_("{node} finishes a task."),),
    "overdue": (N_("A task times out on {node}."),),
    # Actions
    "cut_uplink": (N_("The uplink of {target} goes down."),),
    "mend_uplink": (N_("The uplink of {target} is restored."),),
    "throttle": (N_("The uplink bandwidth of {target} is now {rate_kb_s} kB/s."),),
    "reset": (N_("{target} closes all its connections."),),
    "set_value": (N_("A user at {target} sets the shared value to {value}."),),
    "roll_out": (N_("{target} starts rolling out an update."),),
}
