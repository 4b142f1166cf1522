#!/usr/bin/env bash
# assemble.sh BUILD TOOLS
#
# Makes BUILD/app from the engine in BUILD and the page in gui/web. It is the whole site except for the
# course, which `brokerscope lesson site` adds.
set -euo pipefail
cd "$(dirname "$0")/../.."
build=$1 tools=$2
app=$build/app.part
rm -rf "$app"
mkdir "$app"
emscripten=("$tools"/emscripten/lib/emscripten-*)

.ci/install python .packaging/web/requirements.txt "$tools/web-python"
python=$tools/web-python/bin/python
.ci/install node gui/web/package.json "$tools/web-node"
modules=$(realpath "$tools/web-node/node_modules")
# The compiler looks for packages next to the sources.
rm -rf "$build/page"
mkdir "$build/page"
cp gui/web/*ts gui/web/{package,tsconfig}.json "$build/page"
ln -s "$modules" "$build/page/node_modules"
"$modules/.bin/tsc" --project "$build/page" --outDir "$app"
rm "$app/app.js" "$app/page.js" "$app/protocol.js"  # only types
# A service worker is not a module in every browser, and some servers do not know the suffix .mjs.
sed -i '/^export {};$/d' "$app/offline.js"
sed -i 's/engine[.]mjs/engine.js/' "$app/worker.js"
cp "$build/bin/engine.mjs" "$app/engine.js"
# These passes keep the first load under 4 MB. Templates leave many functions that are alike.
"$tools/emscripten/bin/wasm-opt" "$build/bin/engine.wasm" --mvp-features \
    --enable-{bulk-memory,exception-handling,sign-ext,mutable-globals} \
    --enable-{nontrapping-float-to-int,reference-types,multivalue} \
    --merge-similar-functions --dce --remove-unused-{names,brs} --optimize-instructions --precompute \
    --simplify-locals --vacuum --reorder-locals --coalesce-locals --merge-blocks --reorder-locals --vacuum \
    --duplicate-function-elimination --dae --remove-unused-module-elements --rse --remove-unused-brs \
    --simplify-locals --vacuum --reorder-locals --duplicate-function-elimination --output "$build/page/engine.wasm"
zstd -19 --long=24 --quiet --stdout "$build/page/engine.wasm" >"$app/engine.bin"
cp "$modules/fzstd/esm/index.mjs" "$app/fzstd.js"
cp "$modules/gifenc/dist/gifenc.esm.js" "$app/gifenc.js"
"$python" -B .packaging/web/messages.py >"$app/messages.js"
cp gui/web/index.html gui/web/style.css "$app"
# The server need not compress these files.
esbuild=("$modules/.bin/esbuild" --log-level=error --charset=utf8 --allow-overwrite --outdir="$app")
NODE_PATH=$modules "${esbuild[@]}" --bundle --format=esm "$app/text_editor.js"
"${esbuild[@]}" --minify "$app"/*.js "$app/style.css"
cp .packaging/brokerscope.svg "$app/icon.svg"

# The GUI's fonts, so that text is as wide as the engine has measured it. Only the characters that
# Brokerscope itself uses are kept: the browser's own fonts have the others.
find scenarios sim gui/web -type f -not -path '*/__pycache__/*' -print0 | xargs -0 cat |
    iconv -c -f UTF-8 -t UTF-8 | LC_ALL=C tr -d '\000-\177' >"$build/characters.txt"
for font in Sans-Regular.otf:sans Sans-Bold.otf:sans-bold Mono.ttf:mono; do
    "$python" -m fontTools.subset "gui/fonts/Brokerscope${font%:*}" --unicodes=20-ff \
        --text-file="$build/characters.txt" --desubroutinize --flavor=woff2 \
        --output-file="$app/${font#*:}.woff2"
done

# The site contains these libraries, so it carries their licenses.
tail --lines=+1 LICENSE gui/fonts/*.LICENSE.txt "$tools"/web-sources/*/debian/copyright \
    "$modules"/{fzstd/LICENSE,gifenc/LICENSE.md,@{codemirror,lezer,marijn}/*/LICENSE} \
    "$modules"/{crelt,style-mod,w3c-keyname}/LICENSE \
    "${emscripten[0]}"/{LICENSE,system/lib/libc/musl/COPYRIGHT,system/lib/libcxx/LICENSE.TXT} \
    /usr/share/doc/{nlohmann-json3-dev,libboost-dev,libtomlplusplus-dev,libutfcpp-dev}/copyright >"$app/licenses.txt"

rm -rf "$build/app"
mv "$app" "$build/app"
