/* The header by which a web server says that it is a portal, and the host of an address. */
#include "portal/probe_fetch.h"
#include "tests/fuzz/input.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const uint8_t key[KEYS_KEY_SIZE] = {1};
    char text[2 * PROBE_PROOF_SIZE] = "";
    struct probe_witness witness;
    if (size > 0 && size < sizeof text) {
        memcpy(text, data, size);
        expect(!probe_verify(key, "a challenge", text, &witness));
        (void)probe_is_example(text);
    }
    return 0;
}
