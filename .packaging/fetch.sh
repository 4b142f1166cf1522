#!/usr/bin/env bash
# fetch.sh FOLDER [portable]
#
# Installs what the web build needs into the user's cache folder, and links to it from FOLDER: Emscripten
# from conda-forge, and the sources of the libraries from Debian 12. They are the versions that the native
# build links, so both builds compress a batch to the same bytes. With `portable`, it installs the sources
# for the portable builds instead.
set -euo pipefail
# shellcheck source=.ci/toolchain.sh
source "$(dirname "$0")/../.ci/toolchain.sh"
tools=$1
emscripten_version=4.0.9
libraries=(fmtlib libyaml libzstd lz4 pugixml re2 snappy sqlite3 utf8proc zlib)

# apt gets its own lists here, so the system needs no deb-src entry and stays as it is.
fetch_sources() {
    local work=$1 name mirror python
    .ci/install python .packaging/web/requirements.txt "$tools/web-python"
    python=$(realpath "$tools/web-python")/bin/python
    # shellcheck disable=SC2016  # apt expands this variable
    mirror=${DEBIAN_MIRROR:-$(apt-get indextargets --format '$(REPO_URI)' 'Origin: Debian' \
        'Codename: bookworm' | sort -u | head -n 1)}
    if [ -z "$mirror" ]; then
        echo "dev: apt knows no Debian 12 mirror; run apt-get update, or set DEBIAN_MIRROR to one" >&2
        exit 1
    fi
    echo "downloading the sources of: ${libraries[*]}" >&2
    mkdir -p "$work/apt/lists/partial" "$work/apt/sources"
    echo "deb-src [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg]" \
        "$mirror bookworm main" >"$work/apt/sources.list"
    local apt=(apt-get -qq -o "Dir::Etc::SourceList=$work/apt/sources.list"
        -o "Dir::Etc::SourceParts=$work/apt/sources" -o "Dir::State::Lists=$work/apt/lists"
        -o "Dir::Cache=$work/apt" -o "APT::Sandbox::User=$(id -un)")
    "${apt[@]}" update
    (cd "$work/apt" && "${apt[@]}" source --download-only "${libraries[@]}")
    for name in "${libraries[@]}"; do
        dpkg-source --no-check --no-copy -q -x "$work/apt/${name}_"*.dsc "$work/$name" >/dev/null
    done
    # Debian ships neither SQLite's single source file nor RE2's character tables: both are generated.
    mkdir "$work/sqlite3/made"
    make --silent -C "$work/sqlite3/made" -f ../main.mk TOP=.. BCC=cc sqlite3.c >/dev/null 2>&1
    for name in casefold groups; do
        (cd "$work/re2/re2" && "$python" -B "make_unicode_$name.py" >"unicode_$name.cc")
    done
    perl "$work/re2/re2/make_perl_groups.pl" >"$work/re2/re2/perl_groups.cc"
    rm -rf "$work/apt"
}

if [ "${2:-}" = portable ]; then
    libraries+=(mimalloc openssl)
    # An update of the system's OpenSSL renews these sources too.
    key="${libraries[*]} $(dpkg-query -W libssl-dev) $(declare -f fetch_sources)"
    cached_tool portable-sources "$key" "$tools/portable-sources" fetch_sources
    exit
fi
cached_tool emscripten "$emscripten_version" "$tools/emscripten" conda_forge "emscripten=$emscripten_version"
cached_tool web-sources "${libraries[*]} $(declare -f fetch_sources)" "$tools/web-sources" fetch_sources
