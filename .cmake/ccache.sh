#!/usr/bin/env bash
# ccache.sh COMPILER ARGS...: compiles through ccache, so that all checkouts share their objects.
set -euo pipefail

# A precompiled header of clang names its inputs by absolute path, so another checkout cannot use
# it. It is never cached. ccache identifies it by a checksum of those inputs' contents.
if [[ " $* " == *" -emit-pch "* ]]; then
    "$@"
    while [ $# -gt 1 ]; do
        case "$1" in -o) output=$2 ;; -MF) inputs=$2 ;; esac
        shift
    done
    sed '1s/^[^:]*://; s/\\$//' "$inputs" | xargs cat | sha256sum >"$output.sum"
    exit
fi

export CCACHE_BASEDIR=${0%/.cmake/ccache.sh} CCACHE_NOHASHDIR=1 CCACHE_PCH_EXTSUM=1
# ccache's manual, "Precompiled headers", requires the first two. Without the others, it rejects a
# precompiled header that was written in the same second.
export CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_ctime,include_file_mtime
case "${1##*/}" in
    # These are scripts. What must be cached is the clang command that they run.
    emcc | em++) EM_COMPILER_WRAPPER=ccache exec "$@" ;;
    *) exec ccache "$@" ;;
esac
