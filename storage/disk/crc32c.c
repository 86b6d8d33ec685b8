#include "storage/disk/crc32c.h"

#include "proto/base/integer.h"

#include <string.h>

#if defined(__x86_64__)
#include <immintrin.h>
#endif

/* The remainders of 0 … 15 for the reflected polynomial 0x82F63B78: four bits at a time. */
static const uint32_t remainders[16] = {
    0x00000000,
    0x105EC76F,
    0x20BD8EDE,
    0x30E349B1,
    0x417B1DBC,
    0x5125DAD3,
    0x61C69362,
    0x7198540D,
    0x82F63B78,
    0x92A8FC17,
    0xA24BB5A6,
    0xB21572C9,
    0xC38D26C4,
    0xD3D3E1AB,
    0xE330A81A,
    0xF36E6F75,
};

uint32_t crc32c_portable(uint32_t crc, const void *data, size_t size)
{
    const uint8_t *at = data;
    crc = ~crc;
    for (size_t i = 0; i < size; i++) {
        crc ^= at[i];
        crc = crc >> 4 ^ remainders[crc & 0xF];
        crc = crc >> 4 ^ remainders[crc & 0xF];
    }
    return ~crc;
}

#if defined(__x86_64__)

#define LANE  ((size_t)256) /* Bytes. */
#define LANES ((size_t)3)

/* The checksum of a piece when LANE zeros follow it: one multiplication by x^(8 · LANE - 33) modulo
 * the polynomial. */
__attribute__((target("sse4.2,pclmul"))) static uint64_t after_zeros(uint64_t crc)
{
    const __m128i factor = _mm_cvtsi64_si128(0xB9E02B86);
    __m128i product = _mm_clmulepi64_si128(_mm_cvtsi64_si128((int64_t)crc), factor, 0);
    return __builtin_ia32_crc32di(0, (uint64_t)_mm_cvtsi128_si64(product));
}

/* The instruction takes three cycles, but the processor can begin one in each. So three pieces that
 * lie one behind the other are hashed at the same time. */
__attribute__((target("sse4.2,pclmul"))) static uint64_t hash_lanes(uint64_t crc, const uint8_t *at)
{
    uint64_t first = crc;
    uint64_t second = 0;
    uint64_t third = 0;
    for (size_t i = 0; i < LANE; i += sizeof(uint64_t)) {
        uint64_t words[LANES];
        memcpy(&words[0], at + i, sizeof *words);
        memcpy(&words[1], at + LANE + i, sizeof *words);
        memcpy(&words[2], at + 2 * LANE + i, sizeof *words);
        first = __builtin_ia32_crc32di(first, words[0]);
        second = __builtin_ia32_crc32di(second, words[1]);
        third = __builtin_ia32_crc32di(third, words[2]);
    }
    return after_zeros(after_zeros(first) ^ second) ^ third;
}

__attribute__((target("sse4.2"))) static uint32_t crc32c_sse42(
    uint32_t crc, const uint8_t *at, size_t size)
{
    uint64_t wide = ~crc;
    if (size >= LANES * LANE && __builtin_cpu_supports("pclmul")) {
        for (; size >= LANES * LANE; at += LANES * LANE, size -= LANES * LANE) {
            wide = hash_lanes(wide, at);
        }
    }
    for (; size >= sizeof wide; at += sizeof wide, size -= sizeof wide) {
        uint64_t word;
        memcpy(&word, at, sizeof word);
        wide = __builtin_ia32_crc32di(wide, word);
    }
    uint32_t narrow = (uint32_t)wide;
    if (size >= sizeof narrow) {
        narrow = __builtin_ia32_crc32si(narrow, get_u32_le(at));
        at += sizeof narrow;
        size -= sizeof narrow;
    }
    for (; size > 0; at++, size--) {
        narrow = __builtin_ia32_crc32qi(narrow, *at);
    }
    return ~narrow;
}

uint32_t crc32c(uint32_t crc, const void *data, size_t size)
{
    return __builtin_cpu_supports("sse4.2") ? crc32c_sse42(crc, data, size)
                                            : crc32c_portable(crc, data, size);
}

#else

uint32_t crc32c(uint32_t crc, const void *data, size_t size)
{
    return crc32c_portable(crc, data, size);
}

#endif
