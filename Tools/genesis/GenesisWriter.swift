import Chain
import Cryptography
import Terminal
import Texts

extension Genesis {
    /// The form for people (<doc:StateAndEncoding#Genesis>): the same value always gives the same
    /// text.
    public var json: JSON {
        let custodies = Dictionary(authorities.map { ($0.address, $0.custody) }) { $1 }
        return .object([
            "chainID": .string(chainID.text), "kind": .string(kind.name),
            "rules": parameters.isRehearsal ? .string("mainnet") : nil,
            "protocolVersion": .string(revision.name),
            "selfBondMultiple": revision.hasSelfBondMultiple ? .number(selfBondMultiple) : nil,
            "time": .string(TimeText.print(time)), "timeMs": .number(time.milliseconds),
            "prefix": .string(prefix),
            "nativeAsset": .object([
                "symbol": .string(nativeAsset.symbol), "decimals": .number(nativeAsset.decimals),
            ]),
            "parameters": .object(parameterMembers),
            "accounts": .array(accounts.map { $0.json(custodies[$0.address], prefix: prefix) }),
            "treasury": .array(treasury.map(\.json)),
            "validators": .array(validators.map(\.json)),
            "delegations": .array(delegations.map { $0.json(prefix: prefix) }),
            "vesting": vesting.isEmpty ? nil : .array(vesting.map { $0.json(prefix: prefix) }),
            "community": community.isEmpty ? nil : community.json,
            "invitations": invitations.isEmpty ? nil : .array(invitations.map(\.json)),
            "committees": committees.isEmpty
                ? nil : .array(committees.map { $0.json(prefix: prefix) }),
            "continues": continuation?.json(prefix: prefix),
        ])
    }

    private var parameterMembers: [JSON.Member] {
        parameters.all.map { id, value in
            let text = ParameterText.print(
                value, for: id, symbol: nativeAsset.symbol, decimals: nativeAsset.decimals)
            return JSON.Member(id.name, .string(text))
        }
    }
}

extension AssetBalance {
    var json: JSON {
        .object(["asset": .number(asset.value), "amount": .string(String(amount.value))])
    }
}

extension Custody {
    func json(prefix: String) -> JSON {
        let keys = signers.keys.map {
            JSON.object(["key": .string($0.key.text), "weight": .number($0.weight)])
        }
        let guardians = guardians.map {
            JSON.object([
                "accounts": .array($0.accounts.map { .string($0.text(prefix: prefix)) }),
                "needed": .number($0.needed), "delayMs": .number($0.delay),
            ])
        }
        return .object([
            "keys": .array(keys), "threshold": .number(signers.threshold), "guardians": guardians,
        ])
    }
}

extension GenesisAccount {
    func json(_ custody: Custody?, prefix: String) -> JSON {
        .object([
            "address": .string(address.text(prefix: prefix)),
            "balances": .array(balances.map(\.json)), "name": name.map(JSON.string),
            "authority": custody?.json(prefix: prefix),
        ])
    }
}

extension GenesisDelegation {
    func json(prefix: String) -> JSON {
        .object([
            "delegator": .string(delegator.text(prefix: prefix)),
            "validator": .string(validator.text(prefix: prefix)),
            "amount": .string(String(amount.value)),
        ])
    }
}

extension GenesisEntry {
    /// The form in which operators exchange their entries, and in which a genesis lists them.
    public var json: JSON {
        .object([
            "operatorKey": .string(operatorKey.hex), "consensusKey": .string(consensusKey.hex),
            "proofOfPossession": .string(proofOfPossession.bytes.hex),
            "networkKey": .string(networkKey.hex), "endpoint": .string(endpoint),
            "moniker": .string(moniker),
            // What an operator does not say is not in the file.
            "website": website.isEmpty ? nil : .string(website),
            "contact": contact.isEmpty ? nil : .string(contact),
            "commission": .number(commission), "selfBond": .string(String(selfBond.value)),
            "signature": .string(signature.bytes.hex),
        ])
    }
}
