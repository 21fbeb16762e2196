# shellcheck shell=bash
# Runs the stages of .ci/run side by side, each as soon as its prerequisites have passed and enough
# slots are free.

stages=()
declare -A slots_of minutes_of needs_of result_of stage_of=()
logs=.build/ci
reap=$(dirname "${BASH_SOURCE[0]}")/reap
free_slots=4
grace_seconds=20

# stage NAME SLOTS MINUTES [PREREQUISITE]...: a stage without slots gets only idle CPU time.
stage() {
    stages+=("$1")
    slots_of[$1]=$2 minutes_of[$1]=$3 needs_of[$1]=${*:4}
}

select_stage() {
    local need
    result_of[$1]="not run"
    for need in ${needs_of[$1]}; do select_stage "$need"; done
}

is_ready() {
    local need
    [ "${result_of[$1]:-}" = "not run" ] || return 1
    for need in ${needs_of[$1]}; do [ "${result_of[$need]}" = passed ] || return 1; done
}

# Gives a stage's remaining processes time to clean up.
stop_group() {
    trap '' TERM HUP
    local deadline=$((SECONDS + grace_seconds))
    kill -- "-$1" || return 0
    while kill -0 -- "-$1" && [ $SECONDS -lt $deadline ]; do sleep 0.2; done
    kill -9 -- "-$1"
} 2>/dev/null

# `timeout` gives the stage its own process group.
run_timed() {
    local priority=() TIMEFORMAT='%0R %3U %3S'
    # Swift's tools would undo `nice`.
    [ "${slots_of[$1]}" != 0 ] || priority=(chrt --idle 0)
    trap 'stop_group $!' EXIT
    trap 'exit 1' TERM HUP
    time {
        timeout --verbose --kill-after 20 "${minutes_of[$1]}m" "${priority[@]}" \
            "$reap" .ci/run --stage "$1" >"$logs/$1.log" 2>&1 </dev/null &
        wait $!
    }
}

start_ready_stages() {
    local name
    for name in "${stages[@]}"; do
        if ! is_ready "$name" || [ "${slots_of[$name]}" -gt "$free_slots" ]; then continue; fi
        echo "== $name started ($SECONDS s): $logs/$name.log"
        (set +e; run_timed "$name") 2>"$logs/$name.time" 8<&- &
        stage_of[$!]=$name result_of[$name]=running
        free_slots=$((free_slots - ${slots_of[$name]}))
    done
}

# `wait -n` would miss a stage that ended before the call.
collect_finished_stages() {
    local pid name
    for pid in "${!stage_of[@]}"; do
        ! kill -0 "$pid" 2>/dev/null || continue
        name=${stage_of[$pid]}
        unset "stage_of[$pid]"
        if wait "$pid"; then result_of[$name]=passed; else result_of[$name]=FAILED; fi
        free_slots=$((free_slots + ${slots_of[$name]}))
        cat "$logs/$name.log"
        echo "== $name ${result_of[$name]} ($SECONDS s)"
    done
}

report() {
    local name elapsed user system cpu total=0 ran=() failed=()
    for name in "${stages[@]}"; do
        [ "${result_of[$name]:-}" = FAILED ] || continue
        printf '\n== The end of %s\n' "$logs/$name.log"
        tail -n 40 "$logs/$name.log"
    done
    printf '\n%-16s %-8s %9s %7s\n' Stage Result "Elapsed s" "CPU s"
    for name in "${stages[@]}"; do
        [ "${result_of[$name]:-}" ] || continue
        [ "${result_of[$name]}" = passed ] || failed+=("$name")
        elapsed=0 user=0 system=0
        if [ "${result_of[$name]}" != "not run" ]; then
            ran+=("$logs/$name.log")
            read -r elapsed user system < <(tail -n 1 "$logs/$name.time")
        fi
        cpu=$(((10#${user//[.,]/} + 10#${system//[.,]/} + 500) / 1000))
        printf '%-16s %-8s %9d %7d\n' "$name" "${result_of[$name]}" "$elapsed" "$cpu"
        total=$((total + cpu))
    done
    printf '%-25s %9d %7d\n' Total "$SECONDS" "$total"
    echo
    grep -ah '^SKIPPED: ' "${ran[@]}" || true
    if [ ${#failed[@]} -gt 0 ]; then
        echo "failed after $SECONDS s. To repeat: .ci/run ${ALTHING_CI_PREBUILT:+--skip-build }${failed[*]}" >&2
        return 1
    fi
    echo "all passed in $SECONDS s"
}

# run_stages NAME...
run_stages() {
    local name
    for name; do select_stage "$name"; done
    mkdir -p "$logs"
    exec 8<"$logs"
    flock --nonblock 8 || { echo "error: .ci/run is already running in this checkout" >&2; return 1; }
    trap 'kill "${!stage_of[@]}" 2>/dev/null || true; wait' EXIT
    start_ready_stages
    while [ ${#stage_of[@]} -gt 0 ]; do
        sleep 0.5
        collect_finished_stages
        start_ready_stages
    done
    report
}
