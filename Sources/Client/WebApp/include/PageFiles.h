#pragma once

#include <stddef.h>

/// A file of the page.
struct PageFile {
    /// Below the path of the page itself.
    const char *_Nonnull path;
    /// UTF-8 with a zero at the end.
    const unsigned char *_Nonnull text;
};

extern const struct PageFile *_Nonnull const pageFiles;
extern const size_t pageFileCount;
