#!/usr/bin/env bash
# portable.sh TARGET: tries the packages in build/portable, under QEMU or Wine if they are for another
# machine. The image needs root.
set -euo pipefail
checkout=$(realpath "$(dirname "$0")/../..")
machine=${1#linux-} packages=$checkout/build/portable folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
unset BROKERSCOPE_SCENARIOS BROKERSCOPE_EXECUTABLE
mkdir "$folder/我的 tools"
cd "$folder/我的 tools"
program=$PWD/bin/brokerscope emulator=qemu-$machine
if [ "$1" = windows-x86_64 ]; then
    jar -xf "$packages"/*"$1".zip
    mv brokerscope-*/* .
    program+=.exe emulator=wine
    export WINEPREFIX=$folder/wine WINEDEBUG=-all LC_ALL=C.UTF-8
    trap 'wineserver -k || true; rm -rf "$folder"' EXIT
    export PYTEST_ADDOPTS='-k "not reports_have_the_place"' # its folder name has <>, which Windows forbids
    mkdir "$WINEPREFIX"
    # Its services would otherwise keep the first caller's pipes open.
    { wineserver -p && wine winecfg -v win10; } >/dev/null 2>&1
else
    tar -xf "$packages"/*"$1".tar.gz --strip-components 1
fi
if [ "$machine" != "$(uname -m)" ]; then
    printf '#!/bin/sh\nexec %s "%s" "$@"\n' "$emulator" "$program" >emulated
    chmod +x emulated
    program=$PWD/emulated
fi
pytest() { BROKERSCOPE_EXECUTABLE=$program "$checkout/build/tools/python/bin/python" -B -m pytest -q -p no:cacheprovider "$@"; }

[[ $("$program" manual --folder) == *"$PWD/share/brokerscope/docs" ]]
# This throws and catches. If two allocators are mixed, it crashes with some address layouts.
for _ in {1..100}; do "$program" --version >/dev/null; done
# Wine 8 reports no process for any connection.
"$program" self-test --all | tee checks || [ "$emulator" = wine ]
[ "$(grep -cE '^ok +(hashes|processes|sockets) ' checks)" = 3 ]
pytest "$checkout"/tests/audit/readers_test.py "$checkout"/tests/audit/repositories_test.py
"$checkout/build/tools/python/bin/python" -B "$checkout/tests/clients/suite.py" "$program" kcat "$checkout/build/tools/clients"

# kcat_with READY_FILE KCAT_ARGUMENTS SERVER...: the server stops when kcat is done.
kcat_with() {
    local ready=$1 arguments=$2
    rm -f "$ready"
    {
        timeout 60 sh -c "until [ -s '$ready' ]; do sleep 0.1; done"
        # shellcheck disable=SC2086  # several words
        echo 订单 | timeout 60 kcat -b "$(grep -oE '[a-z0-9.]+:[0-9]+' "$ready" | head -n 1)" -t a $arguments >read.txt
    } | "${@:3}" -q --until-eof --ready-file ready
}
for mode in -P "-C -e"; do
    kcat_with ready "$mode -X security.protocol=ssl -X ssl.ca.location=tls/ca.pem" "$program" serve --tls tls --data data
done
grep -x 订单 read.txt
if [ "$emulator" = wine ]; then
    "$checkout/tests/install/windows.sh"
    exit
fi
"$checkout/build/tools/python/bin/python" -B "$checkout/tests/crash_test/services.py" "$program" python --modes commits-first --limit 600
[ "$machine" = "$(uname -m)" ] || exit 0

mkdir image
tar -xf "$packages"/*"$1".oci.tar -C image
umoci unpack --image "image:$("$program" --version | cut -d ' ' -f 2)" bundle
grep -q '"uid": 65532' bundle/config.json
for mode in -P "-C -e"; do
    kcat_with bundle/rootfs/data/ready "$mode" \
        unshare --root bundle/rootfs --wd /data --setuid 65532 --setgid 65532 /usr/bin/brokerscope serve --data kafka
done
grep -x 订单 read.txt
grep -q '"io.containerd.image.name": "docker.io/library/brokerscope:' image/index.json
grep -q BROKERSCOPE_READY_FILE bundle/config.json
grep -rq Healthcheck image/blobs

npm install --silent --no-audit --prefix . "$packages"/*"$1".npm.tgz
node_modules/.bin/brokerscope run dup-lost-response -q
cp "$checkout/tests/fixtures/node_test.mjs" .
node node_test.mjs
npm install --silent --no-audit --prefix . "$packages/$("$program" --version | tr ' ' -).npm.tgz"
node_modules/.bin/brokerscope run dup-lost-response -q
node node_test.mjs
bash "$checkout/tests/fixtures/installed.sh" "$checkout" "$packages"/*{"$machine".whl,.jar,.pom}
