#!/usr/bin/env bash
# site.sh BROKERSCOPE CHROMIUM [all]: a browser takes a course of pages, from a folder.
#
# Each lesson goes through itself; what was answered is then on the first page, as a file that
# `lesson marks` reads. Two lessons with each run of the suite; `all`: the whole course, which takes
# some minutes.
set -euo pipefail
brokerscope=$1
chromium=$2
lessons=(once-or-twice who-reads-what)
[ "${3:-}" = all ] && lessons=()
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT

"$brokerscope" --quiet lesson site --recorded "$folder/site" "${lessons[@]}"
browse() {
    HOME="$folder" "$chromium" --headless=new --no-sandbox --disable-gpu --user-data-dir="$folder/browser" \
        --virtual-time-budget=8000 --dump-dom "file://$folder/site/$1" 2>"$folder/errors"
}
for page in "$folder"/site/*.html; do
    name=$(basename "$page")
    case $name in index.html | zh.html) continue ;; esac
    browse "$name#autotest" >"$folder/$name.dom" || { cat "$folder/errors" >&2; exit 1; }
done
browse index.html#autotest >"$folder/index.dom"
python3 - "$folder" <<'PYTHON'
import html, json, pathlib, re, sys
folder = pathlib.Path(sys.argv[1])


def seen(name):
    found = re.search(r'<pre id="autotest">(.*?)</pre>', (folder / name).read_text("utf-8"), re.S)
    assert found, f"{name}: the page's script did not come to its end"
    return json.loads(html.unescape(found.group(1)))


pages = [dom for dom in folder.glob("*.html.dom")]
for dom in pages:
    steps = seen(dom.name)
    assert steps[-1]["phase"] == "finished" and steps[-1]["caption"], f"{dom.name}: {steps[-1]}"
    for one in steps:
        assert one["phase"] != "asking" or not one["outcome"], f"{dom.name}: {one}"
        assert not one["wrong"], f"{dom.name}: {one}"
for page in (folder / "site").glob("*.html"):
    source = page.read_text("utf-8")
    assert not re.search(r"""(src|href)\s*=\s*["']|https?://|url\(""", source), f"{page}: names an address"
answers = seen("index.dom")
assert 2 * len(answers["lessons"]) == len(pages), "each lesson is one in both languages"
assert all(lesson["finished"] for lesson in answers["lessons"].values())
(folder / "Ada.json").write_text(json.dumps(answers), "utf-8")
size = sum(page.stat().st_size for page in (folder / "site").iterdir())
print(f"{len(pages)} pages, {size / 1e6:.0f} MB")
PYTHON
"$brokerscope" lesson marks "$folder/Ada.json" | grep Ada
