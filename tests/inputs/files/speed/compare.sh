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

# measure NAME ARGUMENTS-OF-RUN...
measure() {
    printf '%-16s' "$1"
    shift
    for i in "${!programs[@]}"; do : >"$work/$i"; done
    for ((round = 0; round < rounds; round++)); do
        for i in "${!programs[@]}"; do
            if /usr/bin/time -f '%U %S %M' -o "$work/time" "${programs[i]}" -q run "$@" 2>/dev/null; then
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

measure idle-hour "$here/idle-hour.yaml"
measure default-week "$here/default-week.yaml"
measure plain-records "$here/plain-records.yaml"
measure many-records "$here/../many-records.yaml" --set clients.shop.send.count=1000000
measure many-members "$here/many-members.yaml"
measure pipeline "$here/pipeline.yaml" --variant plain
measure transactions "$here/pipeline.yaml"
for count in 1000 10000; do
    topics "$count" >"$work/topics.yaml"
    measure "$count-topics" "$work/topics.yaml"
done
