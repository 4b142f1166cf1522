#!/usr/bin/env bash
# prefix.sh CHECKOUT BUILD: installed under any prefix, everything works from any folder.
#
# Where the system lets us (namespaces), the checkout is covered meanwhile by an empty folder: nothing
# may be looked for in it.
set -euo pipefail
checkout=$1
build=$2
folder=$(mktemp -d /tmp/brokerscope-install-XXXXXX)
trap 'rm -rf "$folder"' EXIT
prefix=$folder/usr

components=(command)
[ ! -x "$build/bin/brokerscope-gui" ] || components+=(window)
for component in "${components[@]}"; do
    cmake --install "$build" --prefix "$prefix" --component "$component" >"$folder/log" || { cat "$folder/log"; exit 1; }
done

# The manual knows every command, the completion too; the schema is the program's.
export PATH=$prefix/bin:$PATH
commands=$(brokerscope --help | sed '1,/^Subcommands:/d' | awk '/^  [a-z]/ { print $1 }')
manual=$(gzip -dc "$prefix/share/man/man1/brokerscope.1.gz")
for command in $commands; do
    grep -qxF ".SS ${command//-/\\-}" <<<"$manual" ||
        { echo "brokerscope(1) does not know $command"; exit 1; }
done
brokerscope schema | cmp - "$prefix/share/brokerscope/scenario.schema.json"
diff -r "$checkout/scenarios" "$prefix/share/brokerscope/scenarios"
diff -r -x make -x __pycache__ "$checkout/docs" "$prefix/share/brokerscope/docs"
completed=$(bash -c 'source "$1"; COMP_WORDS=(brokerscope ""); COMP_CWORD=1; _brokerscope; echo "${COMPREPLY[@]}"' \
    - "$prefix/share/bash-completion/completions/brokerscope")
[ "$completed" = "$(echo $commands)" ] || { echo "completed: $completed"; exit 1; }

cp "$checkout/tests/install/tour.sh" "$folder"
mkdir "$folder/elsewhere"
tour='cd "$1/elsewhere" && HOME=$PWD exec bash ../tour.sh'
hide='mount -t tmpfs none "$0" && ! [ -e "$0/README.md" ]'
for namespace in "unshare -m" "unshare -rm"; do
    if $namespace bash -c "$hide" "$checkout" 2>/dev/null; then
        $namespace bash -c "$hide && $tour" "$checkout" "$folder"
        exit
    fi
done
echo "no namespaces here: the checkout stays in sight"
bash -c "$tour" "$checkout" "$folder"
grep -qa "$prefix/share/brokerscope/scenarios/" "$folder/elsewhere/lost.trace"
