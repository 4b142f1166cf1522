#!/usr/bin/env bash
# tour.sh README: what a new user does, with the `brokerscope` that is on the PATH, in an empty folder.
#
# Every example of the README as it stands there, its scenario file, a lesson, and the window.
set -euo pipefail
readme=$1

try() {
    echo "\$ $1"
    bash -c "$1" >output 2>&1 || { echo "exit $?"; cat output; exit 1; }
}

awk '/^```/ { inside = ($0 == "```yaml"); next } inside' "$readme" >my-first.yaml
mapfile -t examples < <(awk '/^```/ { inside = ($0 == "```console") } inside && sub(/^[$] /, "")' "$readme" |
    grep -E '^(brokerscope|echo) ')
[ ${#examples[@]} -ge 5 ] || { echo "the README has ${#examples[@]} examples"; exit 1; }
for example in "${examples[@]}" "brokerscope run my-first.yaml" "brokerscope list" "brokerscope lesson list" \
    "brokerscope lesson test life-of-a-record --seeds 2 --explore 20"; do
    try "$example"
done

# The window in front of the course, then in a lesson.
command -v brokerscope-gui >/dev/null || exit 0
try "brokerscope gui --shot start.png --ui-dump start.json"
try "brokerscope gui --lesson life-of-a-record --shot lesson.png --ui-dump lesson.json"
if grep -q '"0 of 0 ' start.json || ! grep -q 'life-of-a-record\|The life of a record' lesson.json; then
    echo "the window found no lessons"
    exit 1
fi
