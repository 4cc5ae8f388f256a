"""Protection of private data in shared objects: redaction, and confirmations before sharing or deleting."""
