#!/usr/bin/env bash
# build.sh TARGET: cross-compiles the command into build/TARGET/bin, with Zig.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=.ci/tool_cache.sh
source .ci/tool_cache.sh
# shellcheck source=.packaging/portable/targets.sh
source .packaging/portable/targets.sh
target=$1
choose_target "$target"
install_zig
.packaging/fetch.sh build/tools portable
sources=$(realpath build/tools/portable-sources)

# Compilers that take one word to call, and OpenSSL, which has a build system of its own.
make_toolchain() {
    local tool flags
    mkdir -p "$1"/{bin,work}
    for tool in cc c++ ar ranlib; do
        flags=
        [[ $tool != c* ]] || flags=$target_flags
        printf '#!/bin/sh\nexec "%s" %s %s "$@"\n' "$zig" "$tool" "$flags" >"$1/bin/$tool"
        chmod +x "$1/bin/$tool"
    done
    echo "building OpenSSL for $target" >&2
    (
        cd "$1/work"
        perl "$sources/openssl/Configure" "$openssl" --prefix=/ --libdir=lib --openssldir=/etc/ssl \
            no-{shared,module,dso,engine,async,legacy,tests,autoload-config,cmp,cms,ct,ts,srp} \
            CC="$1/bin/cc" AR="$1/bin/ar" RANLIB="$1/bin/ranlib" CFLAGS="-O2 -w -DOPENSSL_NO_APPLE_CRYPTO_RANDOM"
        make --jobs "$(nproc)" install_dev RANLIB="$1/bin/ranlib" DESTDIR="$1"
    ) >"$1/openssl.log"
    rm -r "$1/work"
}
cached_tool "$target" "$zig $sources $target_flags $(declare -f make_toolchain)" "build/tools/$target" make_toolchain
tools=$(realpath "build/tools/$target")

# CMake drops all other settings if the compiler changes.
grep -qsF "$tools/bin" "build/$target/CMakeCache.txt" || rm -rf "build/$target"
cmake -G Ninja -B "build/$target" -DCMAKE_SYSTEM_NAME="$system" -DCMAKE_SYSTEM_PROCESSOR="$machine" \
    -DCMAKE_C_COMPILER="$tools/bin/cc" -DCMAKE_CXX_COMPILER="$tools/bin/c++" -DCMAKE_AR="$tools/bin/ar" \
    -DCMAKE_RANLIB="$tools/bin/ranlib" -DCMAKE_INSTALL_NAME_TOOL=true \
    -DCMAKE_TRY_COMPILE_TARGET_TYPE=STATIC_LIBRARY -DCMAKE_FIND_ROOT_PATH="$tools" \
    -DCMAKE_FIND_ROOT_PATH_MODE_LIBRARY=ONLY -DCMAKE_BUILD_TYPE=Release -DCMAKE_{C,CXX}_FLAGS_RELEASE=-O2 \
    -DCMAKE_EXE_LINKER_FLAGS=-s -DBROKERSCOPE_PORTABLE="$tools" -DBROKERSCOPE_GATHER=ON \
    -DBROKERSCOPE_{TESTS,WINDOW}=OFF >/dev/null
cmake --build "build/$target" --target brokerscope --parallel "${CMAKE_BUILD_PARALLEL_LEVEL:-$(nproc)}" -- -k 0
