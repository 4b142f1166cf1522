# shellcheck shell=bash
# The compilers and runtimes that the project needs. Debian 12's own are too old, so one that is missing
# comes from conda-forge.
# shellcheck source=.ci/tool_cache.sh
source "$(dirname "${BASH_SOURCE[0]}")/tool_cache.sh"

# For each command: its oldest version, the option that prints its version, and its package.
declare -A toolchain=(
    [g++]="16 -dumpfullversion gxx_impl_linux-${HOSTTYPE#x86_}"
    [cmake]="4.4 --version cmake"
    [python3]="3.15 --version python"
    [java]="25 --version openjdk"
    [mvn]="3.10 --version maven"
    [node]="26 --version nodejs"
    [go]="1.27 version go-nocgo"
)

# conda_forge PACKAGE=VERSION FOLDER
conda_forge() {
    local installer
    installer=$(command -v micromamba || command -v mamba || command -v conda) || {
        cat >&2 <<TEXT
dev: this needs ${1/=/ } from conda-forge, and micromamba to install it.
Install micromamba (https://mamba.readthedocs.io/en/latest/installation/micromamba-installation.html),
mamba or conda, and run the command again. docs/dependencies.md lists what is needed.
TEXT
        exit 1
    }
    echo "installing: ${1/=/ } into $2" >&2
    "$installer" create --yes --quiet --prefix "$2" --override-channels --channel conda-forge "$1" >/dev/null
}

# install_tool COMMAND PACKAGE=VERSION FOLDER: FOLDER/commands gets only what belongs to that command,
# because FOLDER/bin also has the programs of its dependencies.
install_tool() {
    local folder=$3 name
    conda_forge "$2" "$folder"
    mkdir "$folder/commands"
    case "$1" in
        g++)
            # This compiler would look for headers and libraries only in its own folder.
            for name in g++ gcc c++ cc; do
                printf '#!/bin/sh\nexec "%s" --sysroot=/ "-Wl,-rpath,%s" "$@"\n' \
                    "$folder/bin/$HOSTTYPE-conda-linux-gnu-$name" "$folder/lib" >"$folder/commands/$name"
                chmod +x "$folder/commands/$name"
            done
            ;;
        cmake) ln -s "$folder"/bin/{cmake,ctest,cpack} "$folder/commands" ;;
        java) ln -s "$folder"/bin/{java,javac,jar} "$folder/commands" ;;
        node) ln -s "$folder"/bin/{node,npm} "$folder/commands" ;;
        *) ln -s "$folder/bin/$1" "$folder/commands" ;;
    esac
}

# need_tools COMMAND...: links each one that the PATH lacks, or has too old, into build/tools/bin.
need_tools() {
    local name oldest option package found
    for name in "$@"; do
        read -r oldest option package <<<"${toolchain[$name]}"
        found=$("$name" "$option" 2>/dev/null | grep -oE '[0-9]+([.][0-9]+)*' | head -n 1) || true
        printf '%s\n' "$oldest" "${found:-0}" | sort --version-sort --check=quiet && continue
        cached_tool "$name" "$package=$oldest" "build/tools/$package" install_tool "$name" "$package=$oldest"
        mkdir -p build/tools/bin
        ln -sf "$(realpath "build/tools/$package")"/commands/* build/tools/bin
        hash -r
    done
}
