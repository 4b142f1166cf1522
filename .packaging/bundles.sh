# shellcheck shell=bash
# The wheel and the jar around an installed command. The caller sets these variables.
: "${root:?}" "${work:?}" "${out:?}" "${version:?}"

# write_wheel PREFIX PLATFORM_TAG
write_wheel() {
    local tools=$root/build/tools/packaging
    "$root/.ci/install" python "$root/.packaging/requirements.txt" "$tools"
    cp -r "$root/sim/serve/fixtures/python" "$work"
    cp -r "$1" "$work/python/brokerscope/native"
    cp "$root/LICENSE" "$work/python"
    echo "$version" >"$work/python/VERSION"
    "$tools/bin/pip" wheel --quiet --disable-pip-version-check --no-build-isolation --no-deps \
        --wheel-dir "$work/wheel" "$work/python"
    "$tools/bin/wheel" tags --remove --platform-tag "$2" "$work"/wheel/*.whl >/dev/null
    mv "$work"/wheel/*.whl "$out"
    rm -r "$work/python"
}

# add_to_jar PREFIX TARGET
add_to_jar() {
    local resources=$work/junit/src/main/resources/org/brokerscope/junit
    mkdir -p "$resources"
    jar --create --no-manifest --file "$resources/${2/macos-arm64/mac-aarch64}.zip" -C "$1" .
}

write_jar() {
    cp -r "$root/sim/serve/fixtures/junit" "$work"
    sed -i "s/0-SNAPSHOT/$version/" "$work/junit/pom.xml"
    mvn --quiet --batch-mode --file "$work/junit/pom.xml" package
    cp "$work/junit/target/brokerscope-junit-$version.jar" "$out"
    cp "$work/junit/pom.xml" "$out/brokerscope-junit-$version.pom"
}
