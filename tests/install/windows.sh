#!/usr/bin/env bash
# The rest of portable.sh for Windows: the wheel, the npm package and the jar, with conda-forge's Python, Node
# and Java for Windows. It runs in that script's folder and Wine prefix.
set -euo pipefail
checkout=$(realpath "$(dirname "$0")/../..")
packages=$checkout/build/portable
# shellcheck source=.ci/tool_cache.sh
source "$checkout/.ci/tool_cache.sh"
wanted=(python=3.15 nodejs=26 openjdk=25)
cached_tool windows-runtimes "${wanted[*]}" runtimes \
    micromamba create --yes --quiet --platform win-64 --override-channels --channel conda-forge "${wanted[@]}" --prefix
runtimes=$(realpath runtimes)
export WINEPATH=Z:$runtimes PYTHONPATH=Z:$PWD/site PYTHONUTF8=1
# Under Wine, these programs accept only pipes and files that Wine has opened itself.
windows() {
    local status=0
    wine cmd /c "$* <NUL >output.txt 2>&1" || status=$?
    cat output.txt
    return $status
}

"$checkout/build/tools/packaging/bin/pip" install --quiet --disable-pip-version-check --target site --platform win_amd64 \
    --python-version 3.15 --only-binary :all: --constraint "$checkout/tests/requirements.txt" \
    "$packages"/*win_amd64.whl pytest colorama kafka-python
cp "$checkout"/tests/fixtures/{cluster_test.py,node_test.mjs} "$checkout"/tests/install/{windows_test.py,Windows.java} .
windows python -m brokerscope run dup-lost-response -q
windows python -m pytest -q cluster_test.py windows_test.py

npm install --silent --no-audit --force --prefix . "$packages"/*windows-x86_64.npm.tgz
windows node node_test.mjs

mvn --quiet --batch-mode --file "$packages"/*.pom org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies \
    -DincludeScope=runtime -DoutputDirectory="$PWD/jars"
cp "$packages"/*.jar jars
javac -encoding UTF-8 -cp 'jars/*' Windows.java
WINEPATH=Z:$runtimes/Library/lib/jvm/bin windows java -cp '.;jars/*' Windows
