"""The broker node. Its handlers are functions in these modules:

state            all fields                             lifecycle                registration, heartbeats, metadata, shutdown
local_log        on-disk logs, deduplication            leader                   follower progress, ISR, high watermark
produce          produce requests                       replica_fetcher          replication, log truncation
fetch_sessions   fetch responses, delayed fetches       transaction_coordinator  transactions
log_cleaner      retention, compaction                  coordinator_runtime      loading and unloading coordinators
"""

from simulator.engine.clock import ns_from_ms, ns_from_s
from simulator.systems.replicated_log import fetchers
from simulator.systems.replicated_log.bootstrap import initial_entries
from simulator.systems.replicated_log.broker import (
    fetch_sessions,
    leader,
    lifecycle,
    log_cleaner,
    produce,
    replica_fetcher,
    transaction_coordinator,
)
from simulator.systems.replicated_log.broker.local_log import lose_power
from simulator.systems.replicated_log.broker.state import BrokerState
from simulator.systems.replicated_log.groups import coordinator
from simulator.systems.replicated_log.idle_fetches import ensure_expiry_timer


class Broker(BrokerState):
    """Leads some partitions and replicates others from their leaders."""

    coordinator_types = (transaction_coordinator.COORDINATOR_TYPE, coordinator.COORDINATOR_TYPE)

    on_produce = produce.on_produce
    on_fetch = replica_fetcher.on_fetch
    on_fetch_response = replica_fetcher.on_fetch_response
    on_patience_timeout = replica_fetcher.on_patience_timeout
    on_expire_timeout = fetch_sessions.on_expire_timeout
    on_alter_partition_response = leader.on_alter_partition_response
    on_isr_timeout = leader.on_isr_timeout
    on_broker_registration_response = lifecycle.on_broker_registration_response
    on_broker_heartbeat_response = lifecycle.on_broker_heartbeat_response
    on_heartbeat_timeout = lifecycle.on_heartbeat_timeout
    on_fetch_metadata_response = lifecycle.on_fetch_metadata_response
    on_metadata = lifecycle.on_metadata
    on_init_producer_id = transaction_coordinator.on_init_producer_id
    on_add_partitions_to_txn = transaction_coordinator.on_add_partitions_to_txn
    on_end_txn = transaction_coordinator.on_end_txn
    on_write_txn_markers = transaction_coordinator.on_write_txn_markers
    on_write_txn_markers_response = transaction_coordinator.on_write_txn_markers_response
    on_transactions_timeout = transaction_coordinator.on_transactions_timeout
    on_markers_timeout = transaction_coordinator.on_markers_timeout
    on_retention_timeout = log_cleaner.on_retention_timeout
    on_clean_timeout = log_cleaner.on_clean_timeout
    on_join_group = coordinator.on_join_group
    on_sync_group = coordinator.on_sync_group
    on_heartbeat = coordinator.on_heartbeat
    on_leave_group = coordinator.on_leave_group
    on_consumer_group_heartbeat = coordinator.on_consumer_group_heartbeat
    on_offset_commit = coordinator.on_offset_commit
    on_offset_fetch = coordinator.on_offset_fetch
    on_group_timeout = coordinator.on_group_timeout
    do_shut_down = lifecycle.do_shut_down

    def on_start(self) -> None:
        """Start as part of an established cluster: all brokers are registered and all replicas are in sync."""
        self.directory = 1
        self.persist()
        self.standing, self.registration, self.clean = "running", 0, False
        self.set_timer("heartbeat", 1 + int(self.uniform() * ns_from_s(self.options.brokers.heartbeat_s)))
        self._schedule_maintenance()
        lifecycle.apply_metadata(self, self.image.apply(initial_entries(self.options)))
        lifecycle.fetch_metadata(self)
        fetch_sessions.complete_fetches(self)

    def on_restart(self) -> None:
        """Recover the logs and register again before serving requests."""
        if not self.directory:
            self.directory = 1
            self.persist()
        if self.options.brokers.power_cut and not self.clean:
            lose_power(self)
        self.incarnation += 1
        self.set_timer("heartbeat", ns_from_s(self.options.brokers.heartbeat_s))
        self._schedule_maintenance()
        lifecycle.register(self)
        fetch_sessions.complete_fetches(self)

    def _schedule_maintenance(self) -> None:
        """Start the periodic ISR check and log cleanup."""
        self.set_timer("isr", self.options.brokers.lag_ns // 2)
        if self.options.topics.cleanup == "delete":
            self.set_timer("retention", ns_from_s(self.options.brokers.cleanup_s))
        else:
            self.set_timer("clean", ns_from_s(self.options.brokers.cleaner_s))

    def resume_fetch(self, reader: str) -> None:
        """Resume this reader's suspended fetch (see idle_fetches.py)."""
        ensure_expiry_timer(self, self.sessions[reader])

    def resume_exchanges(self) -> None:
        """Resume suspended fetches and set their timeouts, because an action is about to be applied."""
        for fetcher in self.fetchers.values():
            fetchers.resume_with_timeout(self, fetcher, ns_from_ms(self.options.brokers.fetch_wait_ms))
