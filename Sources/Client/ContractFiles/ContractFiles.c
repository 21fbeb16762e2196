// The program carries the SDK, the template and the standard images, so that an author needs no
// checkout. C embeds them as they are; Swift would compile each byte as an expression.

#include "ContractFiles.h"

static const unsigned char sdk[] = {
#embed "../ContractKit/SDK/SDK.swift"
};
static const unsigned char methods[] = {
#embed "../ContractKit/SDK/Methods.swift"
};
static const unsigned char events[] = {
#embed "../ContractKit/SDK/TypedEvents.swift"
};
static const unsigned char host[] = {
#embed "../ContractKit/SDK/Host.h"
};
static const unsigned char runtime[] = {
#embed "../ContractKit/SDK/Runtime.c"
};
static const unsigned char layout[] = {
#embed "../ContractKit/SDK/contract.ld"
};
static const unsigned char toolchain[] = {
#embed "../ContractKit/SDK/TOOLCHAIN"
};
static const unsigned char vault[] = {
#embed "../ContractKit/Template/Vault.swift"
};
static const unsigned char scenario[] = {
#embed "../ContractKit/Template/vault.scenario"
};
static const unsigned char prices[] = {
#embed "../ContractKit/Standard/prices/prices.image"
};
static const unsigned char pool[] = {
#embed "../ContractKit/Standard/pool/pool.image"
};
static const unsigned char market[] = {
#embed "../ContractKit/Standard/market/market.image"
};
static const unsigned char lending[] = {
#embed "../ContractKit/Standard/lending/lending.image"
};
static const unsigned char coin[] = {
#embed "../ContractKit/Standard/coin/coin.image"
};
static const unsigned char collectibles[] = {
#embed "../ContractKit/Standard/collectibles/collectibles.image"
};
static const unsigned char margin[] = {
#embed "../ContractKit/Standard/margin/margin.image"
};
static const unsigned char vesting[] = {
#embed "../ContractKit/Standard/vesting/vesting.image"
};
static const unsigned char fundraiser[] = {
#embed "../ContractKit/Standard/fundraiser/fundraiser.image"
};

static const struct ContractFile files[] = {
    {"SDK/SDK.swift", sdk, sizeof sdk},
    {"SDK/Methods.swift", methods, sizeof methods},
    {"SDK/TypedEvents.swift", events, sizeof events},
    {"SDK/Host.h", host, sizeof host},
    {"SDK/Runtime.c", runtime, sizeof runtime},
    {"SDK/contract.ld", layout, sizeof layout},
    {"SDK/TOOLCHAIN", toolchain, sizeof toolchain},
    {"Template/Vault.swift", vault, sizeof vault},
    {"Template/vault.scenario", scenario, sizeof scenario},
    {"Standard/prices/prices.image", prices, sizeof prices},
    {"Standard/pool/pool.image", pool, sizeof pool},
    {"Standard/market/market.image", market, sizeof market},
    {"Standard/lending/lending.image", lending, sizeof lending},
    {"Standard/coin/coin.image", coin, sizeof coin},
    {"Standard/collectibles/collectibles.image", collectibles, sizeof collectibles},
    {"Standard/margin/margin.image", margin, sizeof margin},
    {"Standard/vesting/vesting.image", vesting, sizeof vesting},
    {"Standard/fundraiser/fundraiser.image", fundraiser, sizeof fundraiser},
};

const struct ContractFile *const contractFiles = files;
const size_t contractFileCount = sizeof files / sizeof *files;
