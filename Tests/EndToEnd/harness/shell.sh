# shellcheck shell=bash disable=SC2034
# The harness of the shell scripts. It moves a leading --long from the arguments to $long.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
repository=$(realpath "$here/../../..")
ALTHING=$(realpath -m "${ALTHING:-$repository/.build/dev/release/althing}")
export ALTHING PATH=$repository/.build/tools/bin:$PATH PYTHONPATH=$repository/Tests/EndToEnd
unset ALTHING_HOME ALTHING_NODE ALTHING_LOCALNET
long=
if [ "${1:-}" = --long ]; then long=$1; shift; fi

fail() { echo "failed: $*" >&2; exit 1; }
usage() { sed -n '1d; /^#/!q; s/^# \{0,1\}//p' "$0" >&2; exit 64; }
step() { echo "-- $* ($SECONDS s)"; }
# Succeeds if the step is to run.
long_step() { if [ "$long" ]; then step "$*"; else step "only with --long: $*"; false; fi; }
# field NAME: one field of a line of JSON.
field() { sed -n "s/.*\"$1\": *\"\{0,1\}\([^\",}]*\).*/\1/p"; }

# wait_for DESCRIPTION COMMAND...: the deadline only detects a hang.
wait_for() {
    local deadline=$((SECONDS + 240))
    until "${@:2}"; do
        [ $SECONDS -lt $deadline ] || fail "timed out waiting for $1"
        sleep 0.3
    done
}

# Makes $work, which is also $HOME, and leases 200 ports from $ports. Background jobs and networks
# in $work end with the script. A failure prints the end of $log.
sandbox() {
    [ -x "$ALTHING" ] || fail "no binary at $ALTHING. Run Tools/build, or set ALTHING."
    command -v curl >/dev/null || "$repository/Tools/requirements" curl
    coproc lease { exec python3 -m harness.ports; }
    disown # The lease must outlast the jobs.
    read -r ports <&"${lease[0]}"
    work=$(mktemp -d)
    log=$work/commands.log
    export HOME=$work ALTHING_LOCALNET=$work/net ALTHING_HOME=$work/net
    trap clean_up EXIT
}

clean_up() {
    local code=$? pid node
    [ $code = 0 ] || tail -n 15 "$work"/net/logs/* "$work"/*.log >&2 2>/dev/null || true
    for pid in $(jobs -p); do { kill "$pid" && wait "$pid"; } 2>/dev/null || true; done
    for node in "$work"/*/validator1; do
        [ ! -d "$node" ] || net down --home "${node%/*}" || true
    done
    rm -rf "$work"
}

# Tools/localnet, and its validators by number. Polling uses curl, which is cheaper than the CLI.
net() { "$repository/Tools/localnet" "$@" >>"$log" 2>&1; }
home() { echo "$work/net/validator$1"; }
api() { sed -n '/^\[api\]/,/^listen/s|^listen = "\(.*\)"|http://\1|p' "$(home "$1")/althing.toml"; }
get() { curl -s --noproxy '*' --max-time 120 "$(api "$1")/v1/$2"; }
status() { get "$1" status | field "$2"; }
is_above() { [[ $(status "$1" "$2") -gt $3 ]]; }
# wait_above VALIDATOR STATUS-FIELD NUMBER
wait_above() { wait_for "$2 above $3 on validator $1" is_above "$@"; }
