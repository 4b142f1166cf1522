#!/usr/bin/env bash
# tour.sh: what a new user does, with the `brokerscope` that is on the PATH, in an empty folder.
#
# Every example of the installed README and first guide, their scenario file, a lesson, and the GUI.
set -euo pipefail
manual=$(brokerscope manual --folder)
pages=("$manual/../README.md" "$manual/guides/explain.md")

try() {
    echo "\$ $1"
    bash -c "$1" >output 2>&1 || { echo "exit $?"; cat output; exit 1; }
}

awk '/^```/ { inside = ($0 == "```yaml"); next } inside' "${pages[@]}" >my-first.yaml
mapfile -t examples < <(awk '/^```/ { inside = ($0 == "```console") } inside && sub(/^[$] /, "")' "${pages[@]}" |
    grep -E '^(brokerscope|echo|cp) ')
[ ${#examples[@]} -ge 10 ] || { echo "the tour has ${#examples[@]} examples"; exit 1; }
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
