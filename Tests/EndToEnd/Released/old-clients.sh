# shellcheck shell=bash disable=SC2154
# The CLI and the SDK of release 0.5 on its own upgraded network, among records that only protocol
# version 6 has: a delay, a waiting motion, an open suspension and a ratification. For `check`.

old() { "$OLD_CLI" "$@"; }
balance() { "$ALTHING" account show "$1" | field amount; }
has_voted() { get 1 "gov/proposals/$1/votes" | grep -q "$("$ALTHING" keys show "$2" -q)"; }

use_old_clients() {
    local election ratification suspension poll payment id funds
    decide param gov.committeeDelay=3d
    run send board 100alt --from alice
    funds=$(balance board)
    # The council's term has just begun, so its next election needs a ratification.
    election=$(old gov propose election council --seats 3 --term 365d --nominations 1d \
        --from alice -q)
    for id in bob dave erin; do old gov stand "$election" --from $id -q >/dev/null; done
    warp 86400
    await voting hurry 0 proposal "$election"
    old gov vote "$election" --for bob,dave,erin --from @validators -q >/dev/null
    await queued hurry 3600 proposal "$election"
    warp $((3 * 86400))
    ratification=$((election + 1))
    await voting hurry 0 proposal $ratification

    step "the old CLI only approves a payment that must wait"
    payment=$(old send judy 5alt --as board --from bob -q)
    old committee approve "$payment" --from dave -o table >"$work/approval" 2>&1
    if grep -i 'was executed' "$work/approval"; then fail "a waiting payment was reported as made"; fi
    [ "$("$ALTHING" committee waiting -q)" = "$payment" ] || fail "the motion does not wait"
    run committee object "$payment" --from validator4
    suspension=$("$ALTHING" committee motion "$payment" | field heldBy)
    if old committee execute "$payment" --from dave -q 2>/dev/null; then fail "a held motion ran"; fi
    poll=$(old gov propose text "Keep the delay?" --from alice -q)
    await voting hurry 0 proposal "$poll"

    step "the old CLI verifies, pays and votes"
    for id in "account show bob" "gov show $election" "gov show $ratification" "gov show $poll" \
        "committee show board" "committee motion $payment" "query params"; do
        # shellcheck disable=SC2086
        old $id --verify >/dev/null || fail "the old CLI cannot verify \`$id\`"
    done
    # It cannot decode a suspension, so it must neither crash nor claim to have verified one.
    old gov show "$suspension" --verify >/dev/null 2>"$work/refusal" && fail "a suspension verified"
    grep -qF proof.missing "$work/refusal" || fail "an unclear refusal: $(<"$work/refusal")"
    old gov list >/dev/null
    old gov show "$suspension" >/dev/null
    old send board 1alt --from heidi --verify -q >/dev/null
    for id in "$poll" $ratification; do
        old gov vote "$id" yes --from validator1 --verify -q >/dev/null
    done
    old gov vote "$suspension" no --from validator1 -q >/dev/null

    step "the old SDK verifies, pays and votes"
    SECRET=$("$ALTHING" keys export validator2 -q 2>/dev/null) node "$here/old-sdk.mjs" "$(api 1)" \
        "$(offset)" "$payment" "$election" $ratification "$suspension" "$poll"
    for id in "$poll" $ratification "$suspension"; do
        has_voted "$id" validator1 || fail "proposal $id lacks the old CLI's ballot"
        has_voted "$id" validator2 || fail "proposal $id lacks the old SDK's ballot"
    done
    [ "$(balance board)" = $((funds + 2000000)) ] || fail "the board's balance is wrong"

    step "their votes seat the council and release the payment"
    execute $ratification
    await executed proposal "$election"
    warp $((3 * 86400))
    await rejected hurry 0 proposal "$suspension"
    old committee execute "$payment" --from dave -q >/dev/null
    [ "$(balance board)" = $((funds - 3000000)) ] || fail "the motion did not pay once"
}
