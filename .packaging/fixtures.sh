#!/usr/bin/env bash
# fixtures.sh BUILD OUT: writes the Python wheel and the JUnit jar to the folder OUT. Both carry the
# executable of the build folder BUILD, with the libraries that a Linux system may not have.
set -euo pipefail
root=$(realpath "$(dirname "$0")/..")
build=$(realpath "$1")
mkdir -p "$2"
out=$(realpath "$2")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
version=$("$build/bin/brokerscope" --version | cut -d ' ' -f 2)

native=$work/native
cmake --install "$build" --component command --prefix "$work/installed" --strip >/dev/null
mkdir -p "$native"/{lib,licenses,share}
mv "$work/installed/bin" "$native"
mv "$work/installed/share/brokerscope" "$native/share"
cp "$root/LICENSE" "$native/licenses/brokerscope"
# Every manylinux system has the ones that are left out.
ldd "$native/bin/brokerscope" | awk '$2 == "=>" { print $3 }' |
    grep -vE '/lib(c|m|z|gcc_s|stdc\+\+)\.so' | while read -r library; do
    cp "$library" "$native/lib"
    package=$(dpkg-query -S "*/$(basename "$(realpath "$library")")" | head -n 1 | cut -d : -f 1)
    cp "/usr/share/doc/$package/copyright" "$native/licenses/$package"
done
patchelf --force-rpath --set-rpath "\$ORIGIN/../lib" "$native/bin/brokerscope"

# shellcheck source=.packaging/bundles.sh
source "$root/.packaging/bundles.sh"
write_wheel "$native" "manylinux_$(getconf GNU_LIBC_VERSION | cut -d ' ' -f 2 | tr . _)_$(uname -m)"
add_to_jar "$native" "linux-$(uname -m)"
write_jar
