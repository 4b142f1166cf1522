#!/usr/bin/env bash
# Measures the sandbox (docs/benchmarks.md#sandbox): tests/gui/sandbox_bench.sh GUI [OPTIONS...]
set -euo pipefail
gui=$1
shift
script=$(mktemp)
trap 'rm "$script"' EXIT

# press CONTROL TIMES: each press is followed by the time that a replay needs.
press() {
    for _ in $(seq "$2"); do printf 'click button:%s\nwait 0.2s\n' "$1"; done
}
{
    press brokers:+ 18
    echo 'wait 6s'
    press replicas:+ 1
    echo 'wait 4s'
    press partitions:+ 198
    press consumers:+ 29
    echo 'wait 90s'
} >"$script"
QT_QPA_PLATFORM=offscreen "$gui" --size 1366x768 --script "$script" --bench-frames 600 "$@"
