"""Templates for the notes that nodes write to the event log."""

from simulator.engine.words import N_

SHUT_DOWN = N_("{node} has completed a controlled shutdown.")
NO_LEADER = N_("{partition} has no leader. ELR: {elr}.")
LEADS = N_("Broker {leader} leads {partition} in epoch {epoch}. ISR: {isr}; ELR: {elr}.")
LEADS_UNCLEAN = N_("Broker {leader} leads {partition} in epoch {epoch} and may be missing records. ISR: {isr}; ELR: {elr}.")
ABORTED = N_("The transaction for {id} has timed out and is aborted.")
IDEMPOTENCE_OFF = N_(
    "Idempotence is disabled on {node} because idempotence requires acks=all and at most 5 in-flight requests "
    "(configured: acks={acks}, in-flight limit {in_flight})."
)
FENCED = N_("{node} is fenced: another producer has taken over its transactional ID.")
