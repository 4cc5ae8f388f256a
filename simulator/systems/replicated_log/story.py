"""Narration templates for the replicated log's events."""

from simulator.engine.tracing.narration import ANY, STARTS, STORED, Line
from simulator.engine.words import N_

STORY: dict[str, tuple[Line, ...]] = {
    STARTS: (N_("{node} starts."),),
    STORED: (N_("{node} completes a disk write."),),
    "Vote": (({"pre": True}, N_("{src} requests a pre-vote from {node}.")), N_("{src} requests a vote from {node} in epoch {epoch}.")),
    "VoteResponse": (
        ({"standing": "leader"}, N_("{node} wins the election for epoch {epoch} with a vote from {src}.")),
        ({"standing": "candidate"}, N_("{node} becomes a candidate in epoch {epoch}.")),
        N_("{src} responds to a vote request from {node}."),
    ),
    "BeginQuorumEpoch": (N_("{node} learns that {src} leads the controller quorum in epoch {epoch}."),),
    "FetchMetadata": (
        ({"committed": ANY}, N_("{src} has replicated the metadata log up to offset {end}, so {node} commits up to offset {committed}.")),
        N_("{src} fetches the metadata log from {node}, starting at offset {end}."),
    ),
    "FetchMetadataResponse": (
        ({"leads": ANY}, N_("{node} receives metadata from {src} and updates the partitions it leads.")),
        N_("{node} receives metadata from {src}."),
    ),
    "BrokerRegistration": (N_("{src} has started and registers with {node}."),),
    "BrokerRegistrationResponse": (
        ({"error": ""}, N_("{src} has registered {node}.")),
        N_("{src} rejects the registration of {node}: {error}."),
    ),
    "BrokerHeartbeat": (
        ({"partitions": ANY}, N_("{node} receives a heartbeat from {src} and updates the partition metadata.")),
        N_("{node} receives a heartbeat from {src}."),
    ),
    "BrokerHeartbeatResponse": (
        ({"may_stop": True}, N_("{src} allows {node} to shut down.")),
        N_("{src} acknowledges a heartbeat from {node}."),
    ),
    "AlterPartition": (
        ({"partitions": ANY}, N_("{src} requests an ISR change for {partition}, and {node} applies it.")),
        N_("{src} sends {node} an ISR change request for {partition}."),
    ),
    "AlterPartitionResponse": (
        ({"error": ""}, N_("The controllers have committed the ISR change for {partition} requested by {node}.")),
        N_("The controllers reject the ISR change for {partition} requested by {node}."),
    ),
    "Metadata": (N_("{src} requests partition metadata from {node}."),),
    "MetadataResponse": (N_("{node} receives the current partition leaders from {src}."),),
    "InitProducerId": (N_("{src} requests a producer ID from {node}."),),
    "InitProducerIdResponse": (N_("{node} is assigned producer ID {producer}."),),
    "Produce": (({"logs": ANY}, N_("{node} appends records from {src}.")), N_("{node} appends none of the records from {src}.")),
    "ProduceResponse": (
        ({"acknowledged": ANY}, N_("{src} acknowledges records from {node}.")),
        N_("{src} does not acknowledge the records from {node}."),
    ),
    "Fetch": (
        ({"high_watermarks": ANY}, N_("A fetch from {src} advances the high watermark on {node}.")),
        N_("{src} fetches from {node}."),
    ),
    "FetchResponse": (
        ({"logs": ANY, "truncated": ANY}, N_("{node} truncates its log where it diverges from the log on {src}.")),
        ({"logs": ANY}, N_("{node} replicates records from {src}.")),
        ({"read": ANY}, N_("{node} reads records from {src}.")),
        N_("{src} responds to a fetch from {node}."),
    ),
    "election": (N_("{node} times out waiting for the active controller."),),
    "resign": (N_("{node} checks whether it is still in contact with a majority of the controllers."),),
    "waited": (N_("A metadata fetch waiting on {node} reaches its maximum wait time."),),
    "sessions": (
        ({"partitions": ANY}, N_("{node} fences a broker whose session has expired.")),
        N_("{node} checks for expired broker sessions."),
    ),
    "balance": (N_("{node} moves leadership back to the preferred replicas."),),
    "heartbeat": (N_("{node} sends a heartbeat to the controller."),),
    "isr": (N_("{node} checks for lagging followers."),),
    "expire": (N_("A fetch request waiting on {node} reaches its maximum wait time."),),
    "patience": (N_("A request from {node} times out."),),
    "refresh": (N_("{node} refreshes its partition metadata."),),
    "record": (N_("{node} produces a record."),),
    "linger": (N_("{node} sends its buffered records."),),
    "again": (N_("{node} retries."),),
    "worked": (N_("{node} finishes processing the polled records."),),
    "commit": (N_("{node} commits its offsets."),),
    "retention": (N_("{node} checks for records past their retention limit."),),
    "clean": (N_("{node} compacts its logs."),),
    "transactions": (N_("{node} checks for timed-out transactions."),),
    "markers": (N_("{node} resends transaction markers."),),
    "transaction": (N_("{node} stops adding records to its transaction."),),
    "throttle": (N_("{node} is no longer throttled by its quota."),),
    "connection": (N_("{node} checks whether its connections are still open."),),
    "AddPartitionsToTxn": (N_("{src} registers its transaction's partitions with {node}."),),
    "AddPartitionsToTxnResponse": (N_("{node} can now write to the partitions in its transaction."),),
    "EndTxn": (
        ({"commit": True}, N_("{src} sends {node} a request to commit its transaction.")),
        N_("{src} sends {node} a request to abort its transaction."),
    ),
    "EndTxnResponse": (
        ({"error": ""}, N_("{node} learns that its transaction's outcome is final.")),
        N_("{src} rejects the request from {node} to end its transaction: {error}."),
    ),
    "WriteTxnMarkers": (N_("{src} sends a transaction's outcome to {node}, which writes markers to the partitions."),),
    "WriteTxnMarkersResponse": (N_("{src} has written a transaction marker to {partition}."),),
    "elect_preferred": (N_("A preferred leader election is triggered."),),
    "elect_unclean": (N_("An unclean leader election is triggered for {partition}."),),
    "reassign": (N_("Reassignment of {partition} to brokers {brokers} begins."),),
    "add_producer": (N_("A producer is added."),),
    "send": (N_("{target} is instructed to send {records} record(s)."),),
    "shut_down": (N_("{target} is instructed to perform a controlled shutdown."),),
}
