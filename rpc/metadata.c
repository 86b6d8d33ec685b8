#include "rpc/metadata.h"

#include "base/time_units.h"

#include <nghttp2/nghttp2.h>

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>

enum { TIMEOUT_DIGITS_MAX = 8 };

/* Returns the unit in nanoseconds; 0 if it is unknown. */
static uint64_t timeout_unit(uint8_t unit)
{
    switch (unit) {
    case 'H':
        return UINT64_C(3600000000000);
    case 'M':
        return UINT64_C(60000000000);
    case 'S':
        return UINT64_C(1000000000);
    case 'm':
        return NS_IN_MS;
    case 'u':
        return 1000;
    case 'n':
        return 1;
    default:
        return 0;
    }
}

/* Returns false unless text has 1 to `most` decimal digits and nothing else. */
static bool read_digits(struct bytes text, size_t most, uint64_t *number)
{
    if (text.size == 0 || text.size > most) {
        return false;
    }
    uint64_t value = 0;
    for (size_t i = 0; i < text.size; i++) {
        if (text.data[i] < '0' || text.data[i] > '9') {
            return false;
        }
        value = value * 10 + (uint64_t)(text.data[i] - '0');
    }
    *number = value;
    return true;
}

bool metadata_timeout_decode(struct bytes text, uint64_t *ms)
{
    uint64_t value;
    if (text.size == 0 ||
        !read_digits(bytes_of(text.data, text.size - 1), TIMEOUT_DIGITS_MAX, &value)) {
        return false;
    }
    uint64_t unit = timeout_unit(text.data[text.size - 1]);
    if (unit == 0) {
        return false;
    }
    /* Eight digits of hours exceed 64 bits in nanoseconds, so check before multiplying. */
    uint64_t most = (uint64_t)METADATA_TIMEOUT_MAX_MS * NS_IN_MS;
    uint64_t ns = value > most / unit ? most : value * unit;
    *ms = (ns + NS_IN_MS - 1) / NS_IN_MS;
    return true;
}

size_t metadata_timeout_encode(uint64_t ms, char out[METADATA_TIMEOUT_SIZE])
{
    assert(ms >= 1 && ms <= METADATA_TIMEOUT_MAX_MS);
    int size = snprintf(out, METADATA_TIMEOUT_SIZE, "%" PRIu64 "m", ms);
    assert(size >= 2 && size <= TIMEOUT_DIGITS_MAX + 1);
    return (size_t)size;
}

bool metadata_age_decode(struct bytes text, uint64_t *ms)
{
    return read_digits(text, METADATA_AGE_DIGITS, ms);
}

size_t metadata_age_encode(uint64_t ms, char out[METADATA_AGE_SIZE])
{
    int size = snprintf(out, METADATA_AGE_SIZE, "%" PRIu64, ms);
    return (size_t)(size < METADATA_AGE_SIZE ? size : snprintf(out, METADATA_AGE_SIZE, "unknown"));
}

size_t metadata_percent_encode(const char *text, char *out, size_t capacity)
{
    static const char hex[] = "0123456789ABCDEF";
    size_t size = 0;
    for (; *text != '\0'; text++) {
        unsigned char c = (unsigned char)*text;
        bool plain = c >= 0x20 && c <= 0x7E && c != '%';
        size_t needed = plain ? 1 : 3;
        if (capacity - size < needed) {
            break;
        }
        if (plain) {
            out[size] = (char)c;
        } else {
            out[size] = '%';
            out[size + 1] = hex[c >> 4];
            out[size + 2] = hex[c & 15];
        }
        size += needed;
    }
    return size;
}

static int hex_value(uint8_t c)
{
    if (c >= '0' && c <= '9') {
        return c - '0';
    }
    if (c >= 'A' && c <= 'F') {
        return c - 'A' + 10;
    }
    return c >= 'a' && c <= 'f' ? c - 'a' + 10 : -1;
}

void metadata_percent_decode(struct bytes text, char *out, size_t capacity)
{
    assert(capacity > 0);
    size_t size = 0;
    for (size_t i = 0; i < text.size && size + 1 < capacity; i++) {
        int high = -1;
        int low = -1;
        if (text.data[i] == '%' && text.size - i > 2) {
            high = hex_value(text.data[i + 1]);
            low = hex_value(text.data[i + 2]);
        }
        if (high >= 0 && low >= 0) {
            out[size++] = (char)(high << 4 | low);
            i += 2;
        } else {
            out[size++] = (char)text.data[i];
        }
    }
    out[size] = '\0';
}

enum grpc_code metadata_code_decode(struct bytes text)
{
    uint64_t value;
    return read_digits(text, 2, &value) && value <= GRPC_UNAUTHENTICATED ? (enum grpc_code)value
                                                                         : GRPC_UNKNOWN;
}

enum grpc_code metadata_code_of_http(int http_status)
{
    switch (http_status) {
    case 400:
        return GRPC_INTERNAL;
    case 401:
        return GRPC_UNAUTHENTICATED;
    case 403:
        return GRPC_PERMISSION_DENIED;
    case 404:
        return GRPC_UNIMPLEMENTED;
    case 429:
    case 502:
    case 503:
    case 504:
        return GRPC_UNAVAILABLE;
    default:
        return GRPC_UNKNOWN;
    }
}

enum grpc_code metadata_code_of_http2(uint32_t http2_error)
{
    switch (http2_error) {
    case NGHTTP2_REFUSED_STREAM:
        return GRPC_UNAVAILABLE;
    case NGHTTP2_CANCEL:
        return GRPC_CANCELLED;
    case NGHTTP2_ENHANCE_YOUR_CALM:
        return GRPC_RESOURCE_EXHAUSTED;
    case NGHTTP2_INADEQUATE_SECURITY:
        return GRPC_PERMISSION_DENIED;
    default:
        return GRPC_INTERNAL;
    }
}
