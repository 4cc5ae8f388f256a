"""The controller node. Its handlers are functions in quorum.py and cluster.py."""

from simulator.engine.clock import ns_from_s
from simulator.systems.replicated_log.controller import cluster, quorum
from simulator.systems.replicated_log.controller.state import ControllerState
from simulator.systems.replicated_log.idle_controllers import resume_controller


class Controller(ControllerState):
    """A member of the metadata quorum (quorum.py). The active one manages brokers and partitions (cluster.py)."""

    on_vote = quorum.on_vote
    on_vote_response = quorum.on_vote_response
    on_begin_quorum_epoch = quorum.on_begin_quorum_epoch
    on_fetch_metadata = quorum.on_fetch_metadata
    on_fetch_metadata_response = quorum.on_fetch_metadata_response
    on_election_timeout = quorum.on_election_timeout
    on_resign_timeout = quorum.on_resign_timeout
    on_waited_timeout = quorum.on_waited_timeout
    on_broker_registration = cluster.on_broker_registration
    on_broker_heartbeat = cluster.on_broker_heartbeat
    on_alter_partition = cluster.on_alter_partition
    on_sessions_timeout = cluster.on_sessions_timeout
    on_balance_timeout = cluster.on_balance_timeout
    on_stored = quorum.on_stored
    activate = cluster.activate
    schedule_quorum_check = quorum.schedule_quorum_check
    schedule_session_check = cluster.schedule_session_check
    resume_exchanges = resume_controller

    do_elect_preferred = cluster.do_elect_preferred
    do_elect_unclean = cluster.elect_unclean
    do_reassign = cluster.reassign

    def on_start(self) -> None:
        """Start with the first controller as the leader."""
        self.voter = True
        self.persist()
        first = self.roster["controller"][0]
        if self.id == first:
            quorum.become_leader(self)
        else:
            quorum.become_follower(self, self.epoch, first)

    def on_restart(self) -> None:
        """Restart as a follower that does not know the leader."""
        self.persist()
        self.set_timer("election", int(ns_from_s(self.options.controllers.fetch_timeout_s) * (1 + self.uniform())))
