#!/usr/bin/env bash
# ccache.sh COMPILER ARGS...: compiles through ccache, so that all checkouts share their objects.
set -euo pipefail

previous='' output='' inputs='' command=()
for word in "$@"; do
    # Qt Test defines the checkout's folders for QFINDTESTDATA, which no test uses.
    [[ $word != -DQT_TESTCASE_*DIR=* ]] || continue
    case "$previous" in
        -o) output=$word ;;
        -MF) inputs=$word ;;
        -Xclang) word=${word#"$PWD"/} ;; # ccache leaves the path of `-Xclang -include` absolute
    esac
    command+=("$word")
    previous=$word
done

case "$output" in
    *.pch)
        # clang's precompiled header names its inputs by absolute path, so another checkout cannot use
        # it. It is never cached. ccache identifies it by a checksum of those inputs' contents.
        "$@"
        sed '1s/^[^:]*://; s/\\$//' "$inputs" | xargs cat | sha256sum >"$output.sum"
        exit
        ;;
    *.gch)
        # ccache would take the previous one for an input. And it must compare the headers themselves:
        # their preprocessed text is the same after an unused macro has changed.
        rm -f "$output"
        export CCACHE_DEPEND=1
        ;;
esac

export CCACHE_BASEDIR=${0%/.cmake/ccache.sh} CCACHE_NOHASHDIR=1 CCACHE_PCH_EXTSUM=1
# ccache's manual, "Precompiled headers", requires the first two. Without the others, it rejects a
# precompiled header that was written in the same second.
export CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_ctime,include_file_mtime
case "${1##*/}" in
    # These are scripts. What must be cached is the clang command that they run.
    emcc | em++) EM_COMPILER_WRAPPER=ccache exec "${command[@]}" ;;
    *) exec ccache "${command[@]}" ;;
esac
