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

# write_npm_package NAME TARGET...: one package for these targets, so that a team can commit it.
write_npm_package() {
    local name=$1 target folder
    shift
    cp -r sim/serve/fixtures/node "$work"
    cp LICENSE "$work/node"
    mkdir "$work/node/native"
    for target in "$@"; do
        cp -r "$work/brokerscope-$version-$target" "$work/node/native/${node_names[$target]}"
    done
    # One target's package installs only there, and npm links the executable itself.
    folder=${node_names[$1]}
    (cd "$work/node" && npm pkg set "version=$version" &&
        if [ $# -eq 1 ]; then
            npm pkg set "cpu[0]=${folder#*-}" "os[0]=${folder%-*}" "bin.brokerscope=$(echo native/*/bin/*)"
        fi && npm pack --silent >/dev/null)
    mv "$work"/node/*.tgz "$out/$name.npm.tgz"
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
        --config.cmd={serve,--address,0.0.0.0,--advertise,localhost,--port,9092} \
        --config.env BROKERSCOPE_READY_FILE=/tmp/ready.json
    python3 -B .packaging/portable/finish_image.py "$work/image" "brokerscope:$version"
    umoci gc --layout "$work/image"
    tar -cf "$out/${1##*/}.oci.tar" -C "$work/image" blobs index.json manifest.json oci-layout
    rm -r "$work"/{image,layer}
}

declare -A node_names=([linux-x86_64]=linux-x64 [linux-aarch64]=linux-arm64 [macos-arm64]=darwin-arm64
    [windows-x86_64]=win32-x64)
declare -A oci_names=([x86_64]=amd64 [aarch64]=arm64)
for target in "$@"; do
    choose_target "$target"
    name=brokerscope-$version-$target
    .packaging/portable/build.sh "$target"
    cmake --install "build/$target" --component command --prefix "$work/$name" >/dev/null
    tail --lines=+1 LICENSE build/tools/portable-sources/{*/debian/copyright,openssl/LICENSE.txt} \
        build/tools/zig/lib/*/site-packages/ziglang/{LICENSE,lib/libc/{musl/COPYRIGHT,mingw/COPYING},lib/libcxx/LICENSE.TXT} \
        /usr/share/doc/{nlohmann-json3-dev,libboost-dev,libcli11-dev,libtomlplusplus-dev,libutfcpp-dev}/copyright >"$work/$name/licenses.txt"
    if [ "$system" = Windows ]; then
        jar --create --no-manifest --file "$out/$name.zip" -C "$work" "$name"
    else
        tar -czf "$out/$name.tar.gz" -C "$work" --owner=0 --group=0 "$name"
    fi
    case $system in
        Linux) tag=manylinux2014_$machine.manylinux_2_17_$machine.musllinux_1_1_$machine ;;
        Darwin) tag=macosx_13_0_arm64 ;;
        Windows) tag=win_amd64 ;;
    esac
    write_wheel "$work/$name" "$tag"
    write_npm_package "$name" "$target"
    [ "$system" != Linux ] || write_image "$work/$name" "${oci_names[$machine]}"
    add_to_jar "$work/$name" "$target"
done
[ $# -eq 1 ] || write_npm_package "brokerscope-$version" "$@"
write_jar
echo "The packages are in build/portable. docs/install.md shows how to install them."
