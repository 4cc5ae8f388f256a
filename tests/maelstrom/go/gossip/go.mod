module gossip

go 1.21
