// Swift has no name for this instruction.
static inline void prefetch_line(const void *_Nullable address) { __builtin_prefetch(address); }
