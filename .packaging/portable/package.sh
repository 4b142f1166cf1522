#!/usr/bin/env bash
# package.sh TARGET...: writes the packages of each target, and one jar for all, to build/portable.
set -euo pipefail
cd "$(dirname "$0")/../.."
umask 022
root=$PWD out=$PWD/build/portable work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
version=$(sed -n 's/^project(brokerscope VERSION \([0-9.]*\).*/\1/p' CMakeLists.txt)
mkdir -p "$out"
# shellcheck source=.packaging/bundles.sh
source .packaging/bundles.sh
# shellcheck source=.packaging/portable/targets.sh
source .packaging/portable/targets.sh

# write_npm_package PREFIX CPU OS
write_npm_package() {
    cp -r sim/live/fixtures/node "$work"
    cp -r "$1" "$work/node/native"
    cp LICENSE "$work/node"
    (cd "$work/node" && npm pkg set "version=$version" "cpu[0]=$2" "os[0]=$3" \
        "bin.brokerscope=$(echo native/bin/*)" && npm pack --silent >/dev/null)
    mv "$work"/node/*.tgz "$out/${1##*/}.npm.tgz"
    rm -r "$work/node"
}

# write_image PREFIX ARCHITECTURE
write_image() {
    local image=$work/image:$version user=65532
    mkdir -p "$work"/layer/{data,tmp}
    chmod 1777 "$work/layer/tmp"
    cp -r "$1" "$work/layer/usr"
    tar -cf "$work/layer.tar" -C "$work/layer" --numeric-owner --owner=0 --group=0 usr tmp
    tar -rf "$work/layer.tar" -C "$work/layer" --numeric-owner --owner=$user --group=$user data
    umoci init --layout "$work/image"
    umoci new --image "$image"
    umoci raw add-layer --image "$image" "$work/layer.tar"
    umoci config --image "$image" --architecture "$2" --config.user $user:$user --config.workingdir /data \
        --config.entrypoint /usr/bin/brokerscope --config.exposedports=909{2,3,4}/tcp \
        --config.cmd={serve,--address,0.0.0.0,--advertise,localhost,--port,9092}
    umoci gc --layout "$work/image"
    # Without its containerd store, `docker load` needs this list too.
    (cd "$work/image" && /usr/bin/python3 - "brokerscope:$version" >manifest.json) <<'PYTHON'
import json, sys
path = lambda blob: "blobs/" + blob["digest"].replace(":", "/")
image = json.load(open(path(json.load(open("index.json"))["manifests"][0])))
layers = list(map(path, image["layers"]))
print(json.dumps([{"Config": path(image["config"]), "RepoTags": sys.argv[1:], "Layers": layers}]))
PYTHON
    tar -cf "$out/${1##*/}.oci.tar" -C "$work/image" blobs index.json manifest.json oci-layout
    rm -r "$work"/{image,layer}
}

declare -A node_names=([x86_64]=x64 [aarch64]=arm64) oci_names=([x86_64]=amd64 [aarch64]=arm64)
for target in "$@"; do
    choose_target "$target"
    name=brokerscope-$version-$target
    .packaging/portable/build.sh "$target"
    cmake --install "build/$target" --component command --prefix "$work/$name" >/dev/null
    tail --lines=+1 LICENSE build/tools/portable-sources/{*/debian/copyright,openssl/LICENSE.txt} \
        build/tools/zig/lib/*/site-packages/ziglang/{LICENSE,lib/libc/{musl/COPYRIGHT,mingw/COPYING},lib/libcxx/LICENSE.TXT} \
        /usr/share/doc/{nlohmann-json3-dev,libboost-dev,libcli11-dev}/copyright >"$work/$name/licenses.txt"
    if [ "$system" = Windows ]; then
        jar --create --no-manifest --file "$out/$name.zip" -C "$work" "$name"
    else
        tar -czf "$out/$name.tar.gz" -C "$work" --owner=0 --group=0 "$name"
    fi
    case $system in
        Linux) os=linux tag=manylinux2014_$machine.manylinux_2_17_$machine.musllinux_1_1_$machine ;;
        Darwin) os=darwin tag=macosx_13_0_arm64 ;;
        Windows) os=win32 tag=win_amd64 ;;
    esac
    write_wheel "$work/$name" "$tag"
    write_npm_package "$work/$name" "${node_names[$machine]}" "$os"
    [ "$system" != Linux ] || write_image "$work/$name" "${oci_names[$machine]}"
    add_to_jar "$work/$name" "$target"
done
write_jar
echo "The packages are in build/portable. docs/install.md shows how to install them."
