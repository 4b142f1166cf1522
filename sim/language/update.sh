#!/usr/bin/env bash
# update.sh [--check | LANGUAGE]
#
# Collects the messages from the sources, and merges them into every catalog. With a LANGUAGE such as
# fr, it first starts that catalog. With --check, it changes nothing, and fails if a catalog is out of
# date or the Chinese one is incomplete.
set -euo pipefail
cd "$(dirname "$0")/../.."
export LC_ALL=C.UTF-8
if [[ ! $* =~ ^(--check|[a-z]{2}|)$ || $* = en ]]; then
    echo "messages: expected --check, or the two-letter code of a language other than English" >&2
    exit 2
fi
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
layout=(--add-location=file --no-wrap)

# extract LANGUAGE KEYWORD..., with the files on standard input
extract() {
    local keywords=("${@:2}")
    sort | xgettext --files-from=- --from-code=UTF-8 --language="$1" --keyword= \
        "${keywords[@]/#/--keyword=}" --add-comments=TRANSLATORS: "${layout[@]}" --output=-
}
grep -rlE --include='*.cpp' --include='*.h' '\<(say_?|translations|msgs?)\(' sim gui |
    extract C++ say say_ translations msg:1,1t msg:1c,2,2t msgs:1,2 >"$work/code.pot"
find gui/web -maxdepth 1 -name '*.ts' | extract JavaScript say >"$work/web.pot"
# xgettext takes a percent sign for printf's, and its date would change the catalogs on every run.
msgcat "${layout[@]}" "$work/code.pot" "$work/web.pot" |
    grep -vE '^#, [a-z]+-format$|^"POT-Creation-Date:' >"$work/messages.pot"

if [[ $* =~ ^[a-z]{2}$ && ! -e sim/language/$1.po ]]; then
    msginit --no-translator --no-wrap --locale="$1.UTF-8" --input="$work/messages.pot" \
        --output-file="sim/language/$1.po"
fi

status=0
for catalog in sim/language/*.po; do
    msgmerge --quiet "${layout[@]}" "$catalog" "$work/messages.pot" |
        msgattrib --no-obsolete "${layout[@]}" >"$work/merged.po"
    if [ "$*" != --check ]; then
        cp "$work/merged.po" "$catalog"
        msgfmt --statistics --verbose --output-file=/dev/null "$catalog"
    elif ! diff -u "$catalog" "$work/merged.po"; then
        echo "messages: $catalog is out of date; run ./dev messages" >&2
        status=1
    fi
done
[ "$*" != --check ] || msgcmp sim/language/zh.po "$work/messages.pot"
exit "$status"
