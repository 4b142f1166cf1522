#!/usr/bin/env bash
# Compiles the platform layer for every portable target. `./dev test --all portable` builds and runs the rest.
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=.packaging/portable/targets.sh
source .packaging/portable/targets.sh
install_zig
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
ln -s /usr/include/{boost,fmt,mimalloc.h} "$work"
for target in "${targets[@]}"; do
    choose_target "$target"
    case $system in
        Linux) foreign='macos|windows|in_turn|system' ;;
        Darwin) foreign='linux|windows|in_turn' ;;
        Windows) foreign='linux|macos|posix' ;;
    esac
    printf '#include "%s"\n' sim/platform/*.cpp | grep -vE "_(browser|$foreign)[.]" >"$work/all.cpp"
    read -ra flags <<<"$target_flags $(grep ^- .packaging/portable/flags.txt | xargs)"
    "$zig" c++ "${flags[@]}" -std=c++23 -O0 -fno-sanitize=all -Wall -Wconversion -Werror -Wno-deprecated-declarations \
        -I. -isystem "$work" -c "$work/all.cpp" -o "$work/all.o"
    echo "$target: $(wc -l <"$work/all.cpp") sources"
done
