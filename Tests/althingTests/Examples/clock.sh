# shellcheck shell=bash
# Lets the examples advance a chain's clock instead of waiting. `PastingShell` sources this file.

devnet_api() { althing devnet env | sed -n 's/.*ALTHING_NODE=//p'; }

# jump FILE SECONDS: the nodes that follow these conditions all jump at the same moment.
jump() {
    local offset since=$((${EPOCHREALTIME//[.,]/} / 1000 + 250))
    offset=$(grep -oE '"clockOffsetMilliseconds" *: *[0-9]+' "$1" | grep -oE '[0-9]+') || return
    sed -i -E -e "s/(\"since\" *: *)[0-9]+/\1$since/" \
        -e "s/(\"clockOffsetMilliseconds\" *: *)[0-9]+/\1$((offset + $2 * 1000))/" "$1" && sleep 0.3
}

# skip_days COUNT: for a devnet. It produces one block a day, where `devnet warp` produces 64.
skip_days() {
    for _ in $(seq "$1"); do
        jump ~/.althing/devnet/conditions.json 86400 &&
            althing send validator4 1alt --from validator3 -q >/dev/null || return
    done
}
