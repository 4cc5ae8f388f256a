"""What happens between devices, sites, region and cloud, in sentences."""

from simulator.engine.narration import Line
from simulator.engine.words import N_

STORY: dict[str, tuple[Line, ...]] = {
    # Connections
    "Connect": (N_("{src} asks {node} for a connection."),),
    "Connack": (({"session_present": True}, N_("{src} accepts {node}, and still has its session.")),
                N_("{src} accepts {node}, with a new session.")),
    "Subscribe": (N_("{src} subscribes at {node}."),),
    "Suback": (N_("{node} hears that it has subscribed."),),
    "Pingreq": (N_("{src} pings {node}."),),
    "Pingresp": (N_("{src} answers the ping of {node}."),),
    "Disconnect": (N_("{src} leaves {node} on purpose."),),
    "Reset": (N_("{node} finds that {src} has closed the connection."),),
    # Messages
    "Publish": (({"dup": True}, N_("{node} gets packet {packet} on {topic}, which {src} has sent again.")),
                N_("{node} gets packet {packet} on {topic} from {src}, with QoS {qos}.")),
    "Puback": (N_("{node} hears that {src} has packet {packet}, and forgets it."),),
    "Pubrec": (N_("{node} hears that {src} has packet {packet}, and releases it."),),
    "Pubrel": (N_("{node} forgets the id of packet {packet}."),),
    "Pubcomp": (N_("{node} is done with packet {packet}."),),
    "Task": (N_("{node} gets a task of {device}."),),
    "Result": (N_("{node} gets the result of a task of {device}."),),
    # Timers
    "connect": (N_("{node} tries to connect."),),
    "connack": (N_("{node} gives up waiting for its broker."),),
    "subscribe": (N_("{node} subscribes again."),),
    "keep_alive": (N_("{node} looks whether its broker has been silent."),),
    "resend": (N_("{node} sends an unanswered packet again."),),
    "accept": (N_("{node} turns to the next client in line."),),
    "silence": (N_("{node} looks whether a client has been silent."),),
    "will": (N_("{node} has waited long enough with a will."),),
    "expiry": (N_("A session at {node} expires."),),
    "writable": (N_("The uplink of {node} takes more."),),
    "reading": (N_("{node} takes a reading."),),
    "summary": (N_("{node} summarises the readings of its devices."),),
    "move": (N_("{node} moves to {site}."),),
    "change": (N_("Somebody at {node} changes the shared value."),),
    "install": (N_("{node} begins to install an update."),),
    "installed": (N_("{node} has installed an update."),),
    "wave": (N_("{node} looks how a wave of the update has fared."),),
    "task": (N_("{node} has a task."),),
    "done": (N_("{node} has done a task."),),
    "computed": (N_("{node} has done a task."),),
    "overdue": (N_("{node} gives a task up."),),
    # Actions
    "cut_uplink": (N_("The uplink of {target} is cut."),),
    "mend_uplink": (N_("The uplink of {target} is repaired."),),
    "throttle": (N_("The uplink of {target} now carries {rate_kb_s} kB/s."),),
    "reset": (N_("{target} closes all its connections."),),
    "set_value": (N_("Somebody at {target} sets the shared value to {value}."),),
    "roll_out": (N_("{target} begins to roll out an update."),),
}
