"""What happens in a MapReduce cluster, in sentences."""

from simulator.engine.narration import ANY, Line
from simulator.engine.words import N_

STORY: dict[str, tuple[Line, ...]] = {
    # The job, and who is in charge of it
    "Submit": (N_("{src} wants job {job} run."),),
    "Alive": (({"outcome": "done"}, N_("{node} hears from {src} that the job is done.")),
              ({"outcome": "failed"}, N_("{node} hears from {src} that the job has failed.")), N_("{node} hears that {src} is in charge.")),
    "TakeCharge": (N_("{src} wants to be in charge of job {job}."),),
    "InCharge": (({"ok": True}, N_("{node} is in charge of job {job}.")), N_("{node} is not put in charge of job {job}.")),
    "NoteMap": (N_("{node} writes down that map {map} is finished."),),
    "Hello": (N_("{node} hears that {src} is in charge."),),
    "Heartbeat": (N_("{src} says what it is doing and what it has done."),),
    # Tasks
    "RunMap": (N_("{node} starts {attempt}: it maps split {split}."),),
    "RunReduce": (N_("{node} starts {attempt}: it makes part {part} of the output."),),
    "Kill": (N_("{node} gives up {attempt}, which is not needed any more."),),
    "MapDone": (N_("Map {map} is finished; its output lies on {worker}."),),
    "TaskFailed": (N_("{attempt} has crashed on {src}."),),
    "ReadSplit": (N_("{src} reads split {split} from {node}."),),
    "SplitComes": (N_("{node} gets its split from {src} and waits for the end of it."),),
    "SplitData": (N_("{node} has its split."),),
    # Pieces
    "GetMapOutputs": (N_("{attempt} wants to know which maps are finished."),),
    "MapOutputs": (N_("{attempt} hears which maps are finished."),),
    "Fetch": (N_("{attempt} fetches its pieces from {node}."),),
    "Pieces": (N_("{attempt} gets pieces from {src}."),),
    "PiecesComing": (N_("{attempt} is receiving a long transfer from {src}."),),
    "FetchFailed": (N_("{attempt} cannot fetch the output of {outputs}."),),
    "Copied": (N_("{attempt} has a piece of every map."),),
    # Output
    "WriteOutput": (N_("{attempt} writes its result for part {part}."),),
    "Written": (N_("The file of {attempt} is written."),),
    "MayICommit": (N_("{attempt} is done and wants to rename its file."),),
    "Commit": (N_("{attempt} may rename its file."),),
    "Rename": (({"changed": ANY}, N_("The file of {attempt} becomes part {part} of the output.")),
               N_("Part {part} of the output is there.")),
    "Renamed": (N_("{node} hears that its part of the output is there."),),
    "ReduceDone": (N_("{attempt} is done."),),
    # Timers
    "again": (N_("{node} has heard of no master, and submits its job again."),),
    "patience": (N_("{node} gives its job up: no master is there any more."),),
    "next": (N_("{node} submits its next job."),),
    "charge": (N_("{node} asks again to be put in charge."),),
    "alive": (N_("{node} says that it is in charge."),),
    "succession": (N_("{node} hears nothing from the master in charge, and wants to follow it."),),
    "watch": (({"lost": ANY}, N_("{node} looks which workers are silent. Lost: {lost}.")), N_("{node} looks which workers are silent.")),
    "assign": (N_("{node} hands out tasks."),),
    "look": (({"copies": ANY}, N_("{node} starts a backup copy of a task that would end late.")),
             N_("{node} looks for tasks that would end late.")),
    "heartbeat": (N_("{node} says how it is."),),
    "report": (N_("{node} reports the progress of {about}."),),
    "check": (N_("{node} checks its transfers for timeouts."),),
    "mapped": (N_("{node} has finished {about}."),),
    "reduced": (N_("{node} has reduced all that it copied for {about}."),),
    "read": (N_("{node} has sent a split."),),
    "sent": (N_("{node} has sent pieces."),),
    "together": (N_("{node} has copied the pieces of many maps."),),
    # Actions
    "pace": (N_("{target} now needs {factor} times as long."),),
    "ail": (N_("Tasks on {target} now do this: {how}."),),
    "submit": (N_("{target} wants one more job run."),),
    "add_worker": (N_("A new worker joins."),),
}
