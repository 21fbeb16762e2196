# shellcheck shell=bash disable=SC2154
# The network's clock and votes, for `store` and `check`. Source it after `sandbox`.

# The nodes and the CLI follow this file.
conditions=$work/net/conditions.json

gives() { [ "$("${@:2}" 2>/dev/null)" = "$1" ]; }
await() { wait_for "${*:2} to give $1" gives "$@"; }
proposal() { "$ALTHING" gov show "$1" | field status | head -n 1; }
has_mainnet_rules() { [ "$(field rules <"$work/net/genesis.json")" = mainnet ]; }

# set_offset SECONDS: sets how far the network's clock is ahead of the system clock.
set_offset() {
    printf '{"since": %d, "clockOffsetMilliseconds": %d, "places": []}' \
        $((EPOCHSECONDS * 1000)) $(($1 * 1000)) >"$work/conditions.new"
    mv "$work/conditions.new" "$conditions"
}
offset() { echo $(($(field clockOffsetMilliseconds <"$conditions") / 1000)); }
warp() { set_offset $(($(offset) + $1)); }
# hurry SECONDS COMMAND...: first warps and produces a block, which shortens a wait.
hurry() { warp "$1" && "$ALTHING" send bob 0.1alt --from heidi -q >/dev/null && "${@:2}"; }

# execute PROPOSAL: warps through its vote and timelock.
execute() {
    local seconds=20
    if has_mainnet_rules; then seconds=3600; fi
    await executed hurry $seconds proposal "$1"
}

decide() {
    local id
    id=$("$ALTHING" gov propose "$@" --from alice -q)
    "$ALTHING" gov vote "$id" yes --from @validators -q >/dev/null
    execute "$id"
}
