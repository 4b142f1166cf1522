# shellcheck shell=bash
# The targets of the portable builds, and what each tool calls them.

# shellcheck disable=SC2034
targets=(linux-x86_64 linux-aarch64 macos-arm64 windows-x86_64)

# choose_target TARGET: sets the variables below. Each processor is the oldest with an instruction for CRC-32C.
# shellcheck disable=SC2034
choose_target() {
    local triple cpu
    case $1 in
        linux-x86_64) system=Linux machine=x86_64 triple=x86_64-linux-musl cpu=x86_64_v2 openssl=$1 ;;
        linux-aarch64) system=Linux machine=aarch64 triple=aarch64-linux-musl cpu=generic+crc openssl=$1 ;;
        macos-arm64) system=Darwin machine=aarch64 triple=aarch64-macos.13.3 cpu=apple_m1 openssl=darwin64-arm64 ;;
        windows-x86_64) system=Windows machine=x86_64 triple=x86_64-windows-gnu cpu=x86_64_v2 openssl=mingw64 ;;
        *)
            echo "unknown target '$1': use one of ${targets[*]}" >&2
            exit 2
            ;;
    esac
    target_flags="-target $triple -mcpu=$cpu -fsigned-char -g0"
}

# install_zig: sets zig.
# shellcheck disable=SC2034
install_zig() {
    .ci/install python .packaging/portable/requirements.txt build/tools/zig
    zig=$(realpath build/tools/zig/lib/*/site-packages/ziglang/zig)
}
