#pragma once

#include <stddef.h>

/// A file of ContractKit that the program carries.
struct ContractFile {
    /// Below the folder of ContractKit.
    const char *_Nonnull path;
    const unsigned char *_Nonnull bytes;
    size_t count;
};

extern const struct ContractFile *_Nonnull const contractFiles;
extern const size_t contractFileCount;
