# shellcheck shell=bash disable=SC2154
# The network's genesis, clock and votes, for `store` and `check`. Source it after `sandbox`.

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

pay_until() {
    while [ "$("$ALTHING" node status -q)" -lt "$1" ]; do run send bob 0.1alt --from heidi; done
}

# found COMMITTEE-DELAY [GENESIS-FLAG]...: starts a network in $work/net, and enters that directory.
# Only mainnet rules store counted stake, so this replaces the development genesis. The chain starts
# in the past, which keeps its warped clock behind the system clock.
found() {
    local chain name n home
    net create --ports "$ports"
    cd "$work/net" || exit
    chain=$(field chainID <genesis.json)
    rm genesis.json validator?/genesis.json
    set_offset $((-14 * 86400))
    run genesis new --chain-id "$chain" --kind dev --rules mainnet \
        --time "$(date -ud "$(offset) seconds" +%FT%TZ)" "${@:2}"
    # `check` needs polls and small spends that outlast an upgrade vote.
    run genesis set consensus.{blockInterval=200ms,epochLength=20} staking.warmUp=1h \
        gov.{text,spendSmall}{Period=6h,Confirm=0s} gov.spendSmallDelay=1h \
        gov.committeeDelay="$1" \
        gov.{spendMedium,spendLarge,param,people,protocol}{Period=1h,Confirm=0s,Delay=1h}
    for name in alice bob carol dave erin frank grace heidi ivan judy validator{1..4}; do
        run genesis add-account "$name" 1000000alt
    done
    for n in 1 2 3 4; do
        run genesis entry --home validator$n --keys . --operator validator$n \
            --self-bond 100000alt --moniker validator$n \
            --endpoint "$("$ALTHING" node config get p2p.listen --home validator$n)" \
            --output "$work/entry$n.json"
        run genesis add-validator "$work/entry$n.json"
    done
    run genesis add-committee audit --members bob,dave,erin --threshold 2 --balance 50alt
    for home in validator?; do
        run init --genesis genesis.json --home "$home"
        "$ALTHING" node config set disk.keep archive --home "$home"
        "$ALTHING" node config set snapshots.interval 100 --home "$home"
    done
    net up

    # The opening delay ends two warm-up periods after the first epoch.
    pay_until 21
    hurry 7200 true
}
