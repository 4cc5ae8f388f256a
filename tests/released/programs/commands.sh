#!/bin/sh
# A user's script. Run in a small copy, it prints the exit code of each command and writes its output into the folder $1.
output=$1
mkdir -p "$output"

record() {
    file=$1
    shift
    distviz "$@" > "$output/$file" 2> /dev/null
    echo "$file $?"
}

brief="--set duration_s=2 --set warm_up_s=0 --set arrivals.rate_per_s=30"
record systems.json list systems --json
record simulate.txt simulate calm $brief --seed 5 --preset haproxy --objective "p99 <= 5000 ms, at most 1 % errors"
record replay.json simulate --recording inputs/log.csv --proxy-config inputs/nginx.conf --json
record exported-run.json simulate protocol-branch.run.json --json
record custom-system.txt simulate my-protocol-first --systems extensions --seed 4
record compare.json compare calm random power_of_two $brief --json
record experiment.json experiment calm --vary strategy=random,round_robin --seeds 2 --warm-up 0 $brief --jobs 1 --json
record import.json import inputs/compose.yaml --rate 5
record hunt.json hunt paxos-duel --seeds 3 --jobs 1 --json
record judge.json judge inputs/history.edn --model linearizable --json
record program.json maelstrom test -w broadcast --bin programs/raw_node.py --node-count 3 --time-limit 2 --rate 10 \
    --nemesis partition --nemesis-interval 1 --deterministic --seed 2 --no-store --json
record program-again.json maelstrom again --run program-deterministic.run.json --bin programs/raw_node.py --no-store --json
record program-files.json maelstrom test -w unique-ids --bin programs/file_node.py --node-count 2 --time-limit 2 --rate 10 \
    --nemesis kill --nemesis-interval 0.5 --deterministic --seed 2 --no-store --json
record starter.json maelstrom test -w echo --bin kit/starter.py --node-count 1 --time-limit 1 --deterministic --seed 2 --no-store --json
record stress.json stress calm --tests none,errors --seeds 2 --jobs 1 --json
record fix.json fix --proxy-config inputs/nginx.conf --tests none,errors --lock servers --seeds 2 --jobs 1 --json
record stress-manifests.json stress inputs/rollout/shop.yaml --tests deploy --rate 15 --service-time 50 --workers 2 --seeds 2 --jobs 1 --json
record edit-pools.json stress --proxy-config inputs/pools-edited/nginx.conf --base inputs/pools/nginx.conf \
    --recording inputs/pools/access.log --workers 2 --tests none --seeds 2 --jobs 1 --json
record invalid-option.txt simulate calm --set arrivals.rate_per_s=-1
record missing-file.txt judge inputs/no-such-file.edn
