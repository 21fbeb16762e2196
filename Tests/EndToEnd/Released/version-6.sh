# shellcheck shell=bash disable=SC2154
# What a version 6 chain carries into version 7: a dissolved committee, and an approved motion, a
# suspension and an election that are still open. `check` sources it after `votes.sh`.

# The CLI has no command for this, so the action replaces another (ActionEncoding.md).
dissolve_a_committee() {
    local file=$work/dissolve.json
    dissolved=$("$ALTHING" committee create gone --members alice --threshold 1 --from alice -q)
    rm -f "$file"
    run committee set-members gone --members alice --threshold 1 --from alice --save "$file"
    sed -i -E 's/01100101[0-9a-f]{64}01/011002/; s/"signatures":\[[^]]*/"signatures":[/' "$file"
    run tx sign "$file" --key alice 2>>"$log"
    run tx wait "$("$ALTHING" tx submit "$file" -q)"
    run committee execute "$("$ALTHING" committee queue gone -q)" --from alice
}

# The nominations take a day, and end halfway through the upgrade's timelock.
upgrade_with_open_votes() {
    local id name
    step "a motion, a suspension and an election open just before the upgrade"
    late_election=$("$ALTHING" gov propose election jury --seats 2 --threshold 2 --term 365d \
        --nominations 1d --from alice -q)
    for name in bob dave erin; do run gov stand "$late_election" --from $name; done
    hurry $((86400 - 5400)) true
    id=$("$ALTHING" gov propose upgrade --from alice -q)
    run gov vote "$id" yes --from @validators
    warp 3600
    await queued hurry 0 proposal "$id"
    warp 1800
    await voting hurry 0 proposal "$late_election"
    run gov vote "$late_election" --for bob=60%,dave=40% --from validator1

    late_motion=$("$ALTHING" send erin 3alt --as audit --from bob -q)
    run committee approve "$late_motion" --no-execute --from dave
    late_suspension=$("$ALTHING" gov propose suspend audit --from alice -q)
    run gov vote "$late_suspension" yes --from validator4
    [ "$(version)" = 6 ] || fail "the upgrade came too early"
    warp 1800
    await 7 hurry 0 version
}

vote_late() {
    step "the open election still takes cumulative ballots"
    [ "$(proposal "$late_election") $(proposal "$late_suspension") $(motion "$late_motion")" \
        = "voting voting open" ] || fail "a late vote or motion did not outlast the upgrade"
    # As approvals, these ballots would seat Dave, whom all of them name.
    run gov vote "$late_election" --for erin=90%,dave=10% --from validator2,validator3
    [ "$(get 1 "gov/proposals/$late_election/votes" | grep -o '"allocation"' | wc -l)" = 3 ] ||
        fail "a ballot is not cumulative"
    run gov vote "$late_election" --for bob --from validator4
    run gov vote "$late_suspension" no --from validator1,validator2,validator3
    refused committee.dissolved send "$dissolved" 1alt --from alice
}

# finish_late [needs-wait]: a motion that had no wait needs one under the new rules.
finish_late() {
    local winners
    step "the late election is seated, and the late motion pays"
    await rejected hurry 3600 proposal "$late_suspension"
    if [ "${1:-}" ]; then
        [ "$(get 1 gov/params/gov.committeeDelay | field value)" = $((3 * 86400000)) ] ||
            fail "the upgrade did not raise the delay to three days"
        refused motion.needs_wait committee execute "$late_motion" --from bob
        run committee approve "$late_motion" --from dave
        refused motion.waiting committee execute "$late_motion" --from bob
        hurry $((3 * 86400)) true
    fi
    run committee execute "$late_motion" --from bob
    [ "$(balance audit)" = 47000000 ] || fail "the late motion did not pay"
    execute "$late_election"
    winners=$(for name in bob erin; do "$ALTHING" keys show $name -q; done | sort)
    [ "$(members jury | xargs -n 1 | sort)" = "$winners" ] || fail "the wrong jury was seated"
}

# refused CODE COMMAND...
refused() {
    local output
    if output=$("$ALTHING" "${@:2}" 2>&1); then fail "${*:2} succeeded"; fi
    [[ $output == *"$1"* ]] || fail "${*:2} did not fail with $1: $output"
}

# carry_over [needs-wait]: upgrades the running version 6 chain.
carry_over() {
    dissolve_a_committee
    upgrade_with_open_votes
    vote_late
    finish_late "$@"
    replay
}

carry_over_the_stored_network() {
    step "release $1: an upgrade with an open election"
    tar -xJf "$here/$1/network.tar.xz" -C "$work"
    set_offset $(($(<"$work/net/stopped-at") - EPOCHSECONDS))
    net up
    # A jailed validator does not signal readiness.
    hurry 3600 run validator unjail --from validator3
    carry_over
}

# Version 6 allowed this under mainnet rules, and version 7 does not.
carry_over_without_a_delay() {
    step "a version 6 chain whose committees do not wait"
    found 0s --protocol-version 6
    carry_over needs-wait
}
