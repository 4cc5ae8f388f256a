"""The broker node. Its handlers are functions in these modules:

state            all fields                             lifecycle                registration, heartbeats, metadata, shutdown
local_log        on-disk logs, deduplication            leader                   follower progress, ISR, high watermark
produce          produce requests                       replica_fetcher          replication, log truncation
fetch_sessions   fetch responses, delayed fetches       transaction_coordinator  transactions
log_cleaner      retention, compaction                  coordinator_runtime      loading and unloading coordinators
"""

from simulator.engine.clock import ns_from_ms, ns_from_s
from simulator.systems.replicated_log import feeds
from simulator.systems.replicated_log.broker import cleaning, following, leading, membership, producing, serving, transacting
from simulator.systems.replicated_log.broker.replicas import lose_power
from simulator.systems.replicated_log.broker.state import BrokerState
from simulator.systems.replicated_log.groups import coordinator
from simulator.systems.replicated_log.idle_fetches import expire_in_time
from simulator.systems.replicated_log.start import first_entries


class Broker(BrokerState):
    """Leads some partitions and replicates others from their leaders."""

    hosts = (transacting.HOST, coordinator.HOST)

    on_produce = producing.on_produce
    on_fetch = following.on_fetch
    on_fetch_response = following.on_fetch_response
    on_patience_timeout = following.on_patience_timeout
    on_expire_timeout = serving.on_expire_timeout
    on_alter_partition_response = leading.on_alter_partition_response
    on_isr_timeout = leading.on_isr_timeout
    on_broker_registration_response = membership.on_broker_registration_response
    on_broker_heartbeat_response = membership.on_broker_heartbeat_response
    on_heartbeat_timeout = membership.on_heartbeat_timeout
    on_fetch_metadata_response = membership.on_fetch_metadata_response
    on_metadata = membership.on_metadata
    on_init_producer_id = transacting.on_init_producer_id
    on_add_partitions_to_txn = transacting.on_add_partitions_to_txn
    on_end_txn = transacting.on_end_txn
    on_write_txn_markers = transacting.on_write_txn_markers
    on_write_txn_markers_response = transacting.on_write_txn_markers_response
    on_transactions_timeout = transacting.on_transactions_timeout
    on_markers_timeout = transacting.on_markers_timeout
    on_retention_timeout = cleaning.on_retention_timeout
    on_clean_timeout = cleaning.on_clean_timeout
    on_join_group = coordinator.on_join_group
    on_sync_group = coordinator.on_sync_group
    on_heartbeat = coordinator.on_heartbeat
    on_leave_group = coordinator.on_leave_group
    on_consumer_group_heartbeat = coordinator.on_consumer_group_heartbeat
    on_offset_commit = coordinator.on_offset_commit
    on_offset_fetch = coordinator.on_offset_fetch
    on_group_timeout = coordinator.on_group_timeout
    do_shut_down = membership.do_shut_down

    def on_start(self) -> None:
        """Start as part of an established cluster: all brokers are registered and all replicas are in sync."""
        self.directory = 1
        self.persist()
        self.standing, self.registration, self.clean = "running", 0, False
        self.set_timer("heartbeat", 1 + int(self.uniform() * ns_from_s(self.options.brokers.heartbeat_s)))
        self._tend()
        membership.learn(self, self.image.apply(first_entries(self.options)))
        membership.fetch_metadata(self)
        serving.settle(self)

    def on_restart(self) -> None:
        """Recover the logs and register again before serving requests."""
        if not self.directory:
            self.directory = 1
            self.persist()
        if self.options.brokers.power_cut and not self.clean:
            lose_power(self)
        self.incarnation += 1
        self.set_timer("heartbeat", ns_from_s(self.options.brokers.heartbeat_s))
        self._tend()
        membership.register(self)
        serving.settle(self)

    def _tend(self) -> None:
        """Start the periodic ISR check and log cleanup."""
        self.set_timer("isr", self.options.brokers.lag_ns // 2)
        if self.options.topics.cleanup == "delete":
            self.set_timer("retention", ns_from_s(self.options.brokers.cleanup_s))
        else:
            self.set_timer("clean", ns_from_s(self.options.brokers.cleaner_s))

    def wake_fetch(self, reader: str) -> None:
        """Resume this reader's suspended fetch (see idle_fetches.py)."""
        expire_in_time(self, self.sessions[reader])

    def stir(self) -> None:
        """Resume suspended fetches and set their timeouts, because an action is about to be applied."""
        for feed in self.feeds.values():
            feeds.stir(self, feed, ns_from_ms(self.options.brokers.fetch_wait_ms))
