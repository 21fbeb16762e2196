import Chain
import Terminal
import Texts

extension FoundingPlan {
    /// Omits the genesis hash, which must not travel with the file that it vouches for.
    var instructions: String {
        let bond = draft.print(selfBond).lowercased().replacing(" ", with: "")
        return """
            Run a validator of \(draft.chainID), which launches at \(TimeText.print(draft.time))

            1. Prepare. Replace NAME with a lower-case name, and HOST with your public
               address. Open port 26656 for TCP and UDP. Write down the recovery phrase,
               and send NAME.json to the coordinator; it contains no secrets.

                althing genesis entry --genesis draft.json --home ~/NAME --init \\
                    --operator NAME --new-key --self-bond \(bond) \\
                    --moniker NAME --endpoint HOST:26656 --output NAME.json

            2. Launch. When you receive genesis.json, agree on its HASH with the coordinator
               and the other operators over a trusted channel, such as a call.
               `althing genesis check` summarises the file. Start before the launch time:

                althing node start --home ~/NAME --genesis genesis.json --genesis-hash HASH

            One operator should add `--keep archive` in step 1, for annual statements.
            To keep the operator key off the server, or to use systemd or a remote signer,
            first read "Found a chain" in the manual's page "Run in production".

            """
    }
}
