"""Narration of MapReduce's events."""

from simulator.engine.tracing.narration import ANY, Line
from simulator.engine.words import N_

STORY: dict[str, tuple[Line, ...]] = {
    # Jobs and master election
    "Submit": (N_("{src} submits job {job}."),),
    "Alive": (
        ({"outcome": "done"}, N_("{src} notifies {node} that the job has completed.")),
        ({"outcome": "failed"}, N_("{src} notifies {node} that the job has failed.")),
        N_("{node} learns that {src} is the active master."),
    ),
    "TakeCharge": (N_("{src} requests to become the master for job {job}."),),
    "InCharge": (
        ({"ok": True}, N_("{node} becomes the master for job {job}.")),
        N_("The request from {node} to become the master for job {job} is rejected."),
    ),
    "NoteMap": (N_("{node} records that map task {map} has completed."),),
    "Hello": (N_("{node} learns that {src} is the active master."),),
    "Heartbeat": (N_("{src} reports its running and completed attempts."),),
    # Tasks
    "RunMap": (N_("{node} starts map attempt {attempt} on split {split}."),),
    "RunReduce": (N_("{node} starts reduce attempt {attempt} for output file {part}."),),
    "Kill": (N_("{node} kills {attempt}, which is no longer needed."),),
    "MapDone": (N_("Map task {map} has completed; its output is on {worker}."),),
    "TaskFailed": (N_("{attempt} has crashed on {src}."),),
    "ReadSplit": (N_("{src} reads split {split} from {node}."),),
    "SplitComes": (N_("{node} starts receiving its split from {src}."),),
    "SplitData": (N_("{node} has received its split."),),
    # Shuffle
    "GetMapOutputs": (N_("{attempt} polls for completed map tasks."),),
    "MapOutputs": (N_("{attempt} receives the list of completed map tasks."),),
    "Fetch": (N_("{attempt} fetches map output from {node}."),),
    "Pieces": (N_("{attempt} receives map output from {src}."),),
    "PiecesComing": (N_("{attempt} is receiving a large transfer from {src}."),),
    "FetchFailed": (N_("{attempt} cannot fetch the output of {outputs}."),),
    "Copied": (N_("{attempt} has fetched its partition from every map task."),),
    # Output
    "WriteOutput": (N_("{attempt} writes the data for output file {part}."),),
    "Written": (N_("{attempt} has finished writing its file."),),
    "MayICommit": (N_("{attempt} has finished and requests permission to commit."),),
    "Commit": (N_("{attempt} is allowed to commit by renaming its file."),),
    "Rename": (
        ({"changed": ANY}, N_("The temporary file of {attempt} is renamed to output file {part}.")),
        N_("Output file {part} is in place."),
    ),
    "Renamed": (N_("{node} receives confirmation that its output file is in place."),),
    "ReduceDone": (N_("{attempt} has completed."),),
    # Timers
    "again": (N_("{node} gets no response from a master and resubmits its job."),),
    "patience": (N_("{node} abandons its job because no master is left."),),
    "next": (N_("{node} submits its next job."),),
    "charge": (N_("{node} retries its request to become the active master."),),
    "alive": (N_("{node} announces that it is the active master."),),
    "succession": (N_("{node} times out waiting for the active master and attempts to take over."),),
    "watch": (({"lost": ANY}, N_("{node} checks worker heartbeats. Lost: {lost}.")), N_("{node} checks worker heartbeats.")),
    "assign": (N_("{node} assigns tasks."),),
    "look": (({"copies": ANY}, N_("{node} starts a speculative attempt for a straggler.")), N_("{node} checks for stragglers.")),
    "heartbeat": (N_("{node} sends a heartbeat."),),
    "report": (N_("{node} reports the progress of {about}."),),
    "check": (N_("{node} checks its transfers for timeouts."),),
    "mapped": (N_("{node} has finished {about}."),),
    "reduced": (N_("{node} has finished the reduce step of {about}."),),
    "read": (N_("{node} has sent a split."),),
    "sent": (N_("{node} has sent map output."),),
    "together": (N_("{node} has fetched the output of many map tasks."),),
    # Actions
    "pace": (N_("The slowdown factor of {target} is now {factor}."),),
    "ail": (N_("The task behaviour on {target} is now: {how}."),),
    "submit": (N_("{target} submits another job."),),
    "add_worker": (N_("A new worker joins."),),
}
