#!/usr/bin/env bash
# project.sh CHECKOUT [BUILD]: the project of docs/reference/library.md, word for word as it stands there.
#
# Without BUILD it is fetched from a Git address and built from nothing: minutes. With BUILD its own
# file alone is compiled and linked with the libraries that are built there already: seconds.
set -euo pipefail
checkout=$1
build=${2:-}
folder=$(mktemp -d /tmp/brokerscope-project-XXXXXX)
trap 'rm -rf "$folder"' EXIT

# block LANGUAGE: the page's first block of it.
block() {
    awk -v begin='```'"$1" '$0 == begin { inside = 1; next } /^```/ && inside { exit } inside' \
        "$checkout/docs/reference/library.md"
}
block cmake >"$folder/CMakeLists.txt"
block cpp >"$folder/echo.cpp"
awk '/^[$] build\/echo/ { inside = 1; next } /^```/ { inside = 0 } inside' "$checkout/docs/reference/library.md" >"$folder/expected"
[ -s "$folder/expected" ]

# Whatever the parent wants of its own code must not hinder ours.
configure() {
    cmake -S "$folder" -B "$folder/build" -G Ninja -DCMAKE_BUILD_TYPE=Release -DCMAKE_COMPILE_WARNING_AS_ERROR=ON "$@" \
        >"$folder/log" 2>&1 || { cat "$folder/log"; exit 1; }
}
if [ -z "$build" ]; then
    git clone -q --bare "$checkout" "$folder/brokerscope.git"
    git -C "$folder/brokerscope.git" update-ref refs/heads/main HEAD
    configure -DBROKERSCOPE_URL="file://$folder/brokerscope.git"
    cmake --build "$folder/build" >"$folder/log" || { tail -50 "$folder/log"; exit 1; }
else
    # In a build with layers, the modules' own archives are empty.
    layers=$(ninja -C "$build" -t commands hash_probe | tail -n 1 | tr ' ' '\n' |
        sed -nE "s#^(CMakeFiles/|lib)layer_(core|world).*#$build/&#p; /^-l|[.]so[.0-9]*$/p" | paste -sd ' ')
    # Only the compiler and the linker run below, so nothing would write a map of modules.
    configure -DFETCHCONTENT_SOURCE_DIR_BROKERSCOPE="$checkout" -DCMAKE_CXX_STANDARD_LIBRARIES="$layers" \
        -DCMAKE_CXX_SCAN_FOR_MODULES=OFF
    cd "$folder/build"
    for library in $(ninja -t inputs echo | grep '[.]a$'); do
        ln -s "$build/${library#_deps/brokerscope-build/}" "$library"
    done
    ninja -t commands echo | grep -e 'echo[.]cpp' -e '-o echo ' >own
    bash -e own
fi
"$folder/build/echo" | diff "$folder/expected" -

# The command can be built by its name. (Not grep -q: it leaves early, and ninja would fail to write on.)
ninja -C "$folder/build" -t query brokerscope | grep _deps/brokerscope-build/bin/brokerscope >/dev/null

# Nothing of ours is in the other project's `all`, its tests or its installation.
[ "$(ninja -C "$folder/build" -t query all | grep -c '_deps/')" = 0 ]
[ "$(ctest --test-dir "$folder/build" -N 2>&1 | grep -c 'Test *#')" = 0 ]
cmake --install "$folder/build" --prefix "$folder/installed" >/dev/null
[ ! -e "$folder/installed" ]
