"""In which words "Why?" tells of what happens in groups of consumers."""

from simulator.engine.narration import ANY, Line
from simulator.engine.words import N_

STORY: dict[str, tuple[Line, ...]] = {
    "JoinGroup": (({"groups": ANY}, N_("{src} wants to join its group, and {node} has all members join anew.")),
                  N_("{src} joins its group.")),
    "JoinGroupResponse": (({"error": ""}, N_("All members have joined, and {node} learns of its generation.")),
                          N_("{src} does not take {node} in: {error}.")),
    "SyncGroup": (({"groups": ANY}, N_("{src} has shared out the partitions, and {node} tells the members.")),
                  N_("{src} asks for its partitions.")),
    "SyncGroupResponse": (({"owned": ANY}, N_("{node} gets its partitions.")), N_("{node} hears which partitions are its own.")),
    "Heartbeat": (N_("{src} is alive."),),
    "HeartbeatResponse": (({"error": ""}, N_("{src} has heard of {node}.")), N_("{node} hears that it has to join again.")),
    "LeaveGroup": (N_("{src} leaves its group."),),
    "ConsumerGroupHeartbeat": (({"groups": ANY}, N_("{node} hears from {src}, and the group changes.")), N_("{src} is alive.")),
    "ConsumerGroupHeartbeatResponse": (({"owned": ANY}, N_("{node} hears which partitions it should have, and takes or gives up some.")),
                                       N_("{src} has heard of {node}.")),
    "OffsetCommit": (N_("{src} says how far it has come."),),
    "OffsetCommitResponse": (({"error": ""}, N_("How far {node} has come is kept.")),
                             N_("How far {node} has come does not count any more: {error}.")),
    "OffsetFetch": (N_("{src} asks from where to read on."),),
    "OffsetFetchResponse": (N_("{node} learns from where to read on."),),
    "add_consumer": (N_("A consumer is added."),),
    "beat": (N_("{node} tells its group that it is alive."),),
    "poll_limit": (N_("{node} has worked for too long without a poll."),),
    "group": (({"groups": ANY}, N_("{node} gives up members that it has not heard of, or does not wait for others any longer.")),
              N_("{node} looks for members that are silent.")),
}
