# shellcheck shell=bash
# Times the stages of ./dev test and .ci/run. The outermost script prints one summary when it ends.

begin_stages() {
    [ -z "${BROKERSCOPE_RESULTS:-}" ] || return 0
    export BROKERSCOPE_RESULTS=$PWD/build/results
    rm -rf "$BROKERSCOPE_RESULTS"
    mkdir -p "$BROKERSCOPE_RESULTS"
    trap 'end_stages $?' EXIT
}

end_stages() {
    wait
    python3 -B .ci/summary.py "$BROKERSCOPE_RESULTS" "$SECONDS" || exit 1
    exit "$1"
}

# stage NAME COMMAND...: a failure does not stop the later stages, but fails the summary. It sets
# stage_status instead of returning it, because `stage ... ||` would turn off `set -e` in COMMAND.
stage() {
    local name=$1 file
    file=$BROKERSCOPE_RESULTS/$(date +%s%N).stage
    shift
    echo "== $name" >&2
    echo "$name" >"$file"
    set +e
    # In a subshell, `time` does not count a background stage that ends meanwhile.
    (TIMEFORMAT='%0R %0U %0S'; time { (set -e; "$@") 2>&3 3>&-; }) 3>&2 2>>"$file"
    stage_status=$?
    set -e
    echo "$stage_status" >>"$file"
}

# A stage without which the later ones cannot run.
required_stage() {
    stage "$@"
    [ "$stage_status" -eq 0 ] || exit "$stage_status"
}

# run_ctest BUILD ARGS...: runs tests, and keeps their results for the summary.
run_ctest() {
    # A background job ignores Ctrl-C unless it is reset. A test's own ./dev is not part of this run.
    env --default-signal=INT,QUIT --unset=BROKERSCOPE_RESULTS ctest --test-dir "$1" \
        --output-on-failure --no-tests=error -j "$(nproc)" \
        --output-junit "$BROKERSCOPE_RESULTS/$(date +%s%N).xml" "${@:2}"
}

# Runs a command at low priority, so that it does not delay tests that wait on real time.
yielding() {
    renice -n 10 -p "$BASHPID" >/dev/null 2>&1 || true
    "$@"
}
