#!/bin/bash
# Usage: compare.sh ROUNDS BROKERSCOPE...
# Runs the workloads of docs/benchmarks.md with each executable in turn. Prints, for each, the lowest
# CPU time (user + system) and the peak memory of that run. A run that does not pass shows as "-".
set -euo pipefail
rounds=$1
shift
programs=("$@")
here=$(dirname "$0")
work=$(mktemp -d)
trap 'rm -r "$work"' EXIT

topics() {
    printf 'scenario: topics\ntitle: Many topics\nexpect: {acked: 10}\n'
    printf 'clients: {shop: {send: {topic: t1, count: 10}}}\ncluster:\n  brokers: 3\n  topics:\n'
    seq -f '    t%.0f: {partitions: 1, replication.factor: 3}' "$1"
}

# measure NAME ARGUMENTS...
measure() {
    printf '%-16s' "$1"
    shift
    for i in "${!programs[@]}"; do : >"$work/$i"; done
    for ((round = 0; round < rounds; round++)); do
        for i in "${!programs[@]}"; do
            if /usr/bin/time -f '%U %S %M' -o "$work/time" "${programs[i]}" -q "$@" 2>/dev/null; then
                awk '{ printf "%.2f s, %.0f MB\n", $1 + $2, $3 * 1024 / 1e6 }' "$work/time" >>"$work/$i"
            fi
        done
    done
    for i in "${!programs[@]}"; do
        best=$(sort -n "$work/$i" | sed -n 1p)
        printf '%20s' "${best:--}"
    done
    echo
}

measure idle-hour run "$here/idle-hour.yaml"
measure default-week run "$here/default-week.yaml"
measure plain-records run "$here/plain-records.yaml"
measure share-group run "$here/share-group.yaml"
measure many-records run "$here/../many-records.yaml" --set clients.shop.send.count=1000000
measure many-members run "$here/many-members.yaml"
measure pipeline run "$here/pipeline.yaml" --variant plain
measure transactions run "$here/pipeline.yaml"
for count in 1000 10000; do
    topics "$count" >"$work/topics.yaml"
    measure "$count-topics" run "$work/topics.yaml"
done
measure steady-records run "$here/plain-records.yaml" \
    --set 'clients.shop.send={topic: orders, rate: 200000/s, to: 5s, size: 100B}'
measure sweep sweep dup-lost-response --seeds 1..500 --jobs 1
measure audit-safe audit "$here/../configs/compose.yml"
measure audit-unsafe audit "$here/../configs/librdkafka-producer.conf"
measure audit-unsafe-all audit "$here/../configs/librdkafka-producer.conf" --save "$work/saved"
echo spring.kafka.producer.transaction-id-prefix=tx >"$work/application.properties"
measure audit-txn audit "$work/application.properties"
