# shellcheck shell=bash
# Toolchains and test clients are installed once for all checkouts, in the user's cache folder.

# cached_tool NAME MANIFEST_TEXT LINK COMMAND...
#
# Runs `COMMAND... FOLDER` to fill a cache folder, unless that was completed before for the same
# manifest. Then points LINK to the folder. Tools store their own path, so it is never renamed.
cached_tool() {
    local link=$3 folder
    folder=${XDG_CACHE_HOME:-$HOME/.cache}/brokerscope/tools/$1-$(sha256sum <<<"$2" | cut -c 1-16)
    mkdir -p "${folder%/*}" "$(dirname "$link")"
    (
        flock 9
        if [ ! -f "$folder/.complete" ]; then
            rm -rf "$folder"
            "${@:4}" "$folder"
            touch "$folder/.complete"
        fi
        if [ "$(readlink "$link")" != "$folder" ]; then
            rm -rf "$link"
            ln -s "$folder" "$link"
        fi
    ) 9>"$folder.lock"
}
