"""Narration templates for Raft events."""

from simulator.engine.tracing.narration import ANY, STORED, Line
from simulator.engine.words import N_

STORY: dict[str, tuple[Line, ...]] = {
    "stand": (N_("{node} starts an election for term {term}."),),
    "election": (
        ({"standing": "candidate"}, N_("{node} times out waiting for a leader and starts an election for term {term}.")),
        N_("{node} times out waiting for a leader."),
    ),
    "RequestVote": (
        ({"voted_for": ANY}, N_("{node} votes for {src} in term {term}.")),
        N_("{node} receives a vote request from {src} for term {term}."),
    ),
    "Vote": (
        ({"standing": "leader"}, N_("{node} wins the election for term {term} with the vote from {src}.")),
        ({"granted": True}, N_("{node} receives a vote from {src} in term {term}.")),
        N_("{src} does not grant its vote to {node}."),
    ),
    "RequestPreVote": (N_("{node} receives a pre-vote request from {src} for term {term}."),),
    "PreVote": (
        ({"standing": "candidate"}, N_("{node} wins the pre-vote and starts an election.")),
        ({"granted": True}, N_("{src} grants {node} a pre-vote.")),
        N_("{src} denies {node} a pre-vote."),
    ),
    "heartbeat": (N_("{node}, the leader, sends heartbeats."),),
    "AppendEntries": (
        ({"log": ANY, "key": ANY, "f": "write"}, N_("{node} appends entry {index} from {src}: {key} = {value}.")),
        ({"log": ANY}, N_("{node} appends entries from {src} up to entry {index}.")),
        ({"commit_index": ANY}, N_("{node} learns from {src} that entries up to {commit_index} are committed.")),
        N_("{node} follows {src} in term {term}."),
    ),
    "AppendEntriesReply": (
        ({"commit_index": ANY}, N_("{node} commits up to entry {commit_index}: the acknowledgement from {src} completes a majority.")),
        ({"success": True}, N_("{src} has replicated {node}'s log up to entry {index}.")),
        N_("{src}'s log does not match {node}'s, so {node} sends earlier entries."),
    ),
    "InstallSnapshot": (N_("{node} receives a snapshot from {src}."),),
    "InstallSnapshotReply": (N_("{src} has installed the snapshot from {node}."),),
    "snapshot": (N_("{node} compacts its log into a snapshot."),),
    STORED: (
        ({"commit_index": ANY}, N_("{node} commits up to entry {commit_index}, which is now on its disk.")),
        N_("{node} completes a disk write."),
    ),
    "write": (N_("{node} starts a write: {key} = {value}."),),
    "read": (N_("{node} starts a read of {key}."),),
    "think": (({"f": "write"}, N_("{node} starts a write: {key} = {value}.")), N_("{node} starts a read of {key}.")),
    "retry": (N_("{node} gets no response and retries."),),
    "again": (N_("{node} retries."),),
    "ClientRequest": (
        ({"log": ANY, "f": "write"}, N_("{node} appends {key} = {value} from {src} to its log as entry {index} in term {term}.")),
        ({"f": "write"}, N_("{node} receives a write request from {src}: {key} = {value}.")),
        N_("{node} receives a read request for {key} from {src}."),
    ),
    "ClientReply": (
        ({"ok": True, "value": ANY}, N_("{node} receives the value {value} from {src}.")),
        ({"ok": True}, N_("{node} receives a success response from {src}.")),
        N_("{src} is not the leader, so {node} retries on another server."),
    ),
    "AddServer": (N_("{node} receives a request to add {server}."),),
    "RemoveServer": (N_("{node} receives a request to remove {server}."),),
    "MembershipReply": (
        ({"status": "ok"}, N_("{node} learns that the membership change for {server} is complete.")),
        ({"status": "last"}, N_("{node} learns that {server} cannot be removed: it is the last member.")),
        N_("{node} learns that the membership change for {server} must wait."),
    ),
    "Joining": (N_("{src} is a new server and sends a join request."),),
    "catch_up": (N_("{node} checks the new server's catch-up progress."),),
    "change": (N_("{node} requests a membership change."),),
    "add_server": (N_("{node} starts as a new server."),),
    "include": (N_("The admin client is instructed to add {target}."),),
    "exclude": (N_("The admin client is instructed to remove {target}."),),
}
