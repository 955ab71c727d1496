#include <stddef.h>
#include <stdint.h>

/// libFuzzer's own mutation of bytes, which returns the new size.
size_t LLVMFuzzerMutate(uint8_t *data, size_t size, size_t maximum);
