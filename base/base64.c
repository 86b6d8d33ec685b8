#include "base/base64.h"

size_t base64_encode(struct bytes data, char *out)
{
    static const char digits[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    size_t size = 0;
    for (size_t i = 0; i < data.size; i += 3) {
        size_t left = data.size - i;
        uint32_t value = (uint32_t)data.data[i] << 16;
        value |= left > 1 ? (uint32_t)data.data[i + 1] << 8 : 0;
        value |= left > 2 ? (uint32_t)data.data[i + 2] : 0;
        out[size++] = digits[value >> 18];
        out[size++] = digits[value >> 12 & 63];
        if (left > 1) {
            out[size++] = digits[value >> 6 & 63];
        }
        if (left > 2) {
            out[size++] = digits[value & 63];
        }
    }
    return size;
}

static int value_of(uint8_t c)
{
    if (c >= 'A' && c <= 'Z') {
        return c - 'A';
    }
    if (c >= 'a' && c <= 'z') {
        return c - 'a' + 26;
    }
    if (c >= '0' && c <= '9') {
        return c - '0' + 52;
    }
    /* Some clients use the URL-safe alphabet. */
    if (c == '+' || c == '-') {
        return 62;
    }
    return c == '/' || c == '_' ? 63 : -1;
}

bool base64_decode(struct bytes text, uint8_t *out, size_t *size)
{
    size_t end = text.size;
    while (end > 0 && text.size - end < 2 && text.data[end - 1] == '=') {
        end--;
    }
    uint32_t bits = 0;
    unsigned have = 0;
    size_t n = 0;
    for (size_t i = 0; i < end; i++) {
        int value = value_of(text.data[i]);
        if (value < 0) {
            return false;
        }
        bits = (bits << 6 | (uint32_t)value) & 0xFFFFFF;
        have += 6;
        if (have >= 8) {
            have -= 8;
            out[n++] = (uint8_t)(bits >> have);
        }
    }
    *size = n;
    return end % 4 != 1;
}
