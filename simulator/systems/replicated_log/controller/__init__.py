"""The KRaft controllers: the metadata quorum and the active controller."""
