#!/usr/bin/env bash
# Opens each library scenario (docs/benchmarks.md#gui): tests/gui/library_bench.sh GUI
set -euo pipefail
gui=$1
for file in "$(dirname "$0")"/../../scenarios/*/*.yaml; do
    grep -q '^scenario:' "$file" || continue
    QT_QPA_PLATFORM=offscreen "$gui" "$file" --size 1366x768 --bench-frames 60 2>/dev/null |
        awk -v name="$(basename "$file" .yaml)" '
            /^first picture/ { picture = $3 }
            /^frames/ { printf "%s: first picture %s ms, 95%% of frames %s ms\n", name, picture, $7 }'
done
