#include "rpc/descriptors.h"

#include "proto/codec/wire.h"

#include <assert.h>
#include <stdio.h>

/* A FileDescriptorSet. The Makefile generates its source. */
extern const unsigned char proto_descriptors[];
extern const unsigned proto_descriptors_size;

/* Numbers of fields in google/protobuf/descriptor.proto. Every kind has its name in field 1. */
enum {
    NAME = 1,
    FILE_PACKAGE = 2,
    FILE_IMPORT = 3,
    FILE_MESSAGE = 4,
    FILE_ENUM = 5,
    FILE_SERVICE = 6,
    MESSAGE_FIELD = 2,
    MESSAGE_NESTED = 3,
    MESSAGE_ENUM = 4,
    MESSAGE_ONEOF = 8,
    ENUM_VALUE = 2,
    SERVICE_METHOD = 2,
};

enum kind { IN_FILE, IN_MESSAGE, IN_ENUM, IN_SERVICE, IN_LEAF };

/* A descriptor of the kind `outer` declares things of the kind `inner` in its field `field`. */
static const struct {
    enum kind outer;
    uint32_t field;
    enum kind inner;
} DECLARATIONS[] = {
    {IN_FILE, FILE_MESSAGE, IN_MESSAGE},
    {IN_FILE, FILE_ENUM, IN_ENUM},
    {IN_FILE, FILE_SERVICE, IN_SERVICE},
    {IN_MESSAGE, MESSAGE_FIELD, IN_LEAF},
    {IN_MESSAGE, MESSAGE_NESTED, IN_MESSAGE},
    {IN_MESSAGE, MESSAGE_ENUM, IN_ENUM},
    {IN_MESSAGE, MESSAGE_ONEOF, IN_LEAF},
    {IN_ENUM, ENUM_VALUE, IN_LEAF},
    {IN_SERVICE, SERVICE_METHOD, IN_LEAF},
};

static struct bytes field_of(struct bytes message, uint32_t number)
{
    struct bytes slice;
    return wire_first(message, number, &slice) ? slice : bytes_of("", 0);
}

struct bytes descriptors_file(unsigned file)
{
    struct wire_reader set = wire_reader_of(bytes_of(proto_descriptors, proto_descriptors_size));
    struct wire_field field;
    for (unsigned i = 0; wire_next(&set, &field); i++) {
        assert(i < DESCRIPTORS_FILES_MAX);
        if (i == file) {
            return field.bytes;
        }
    }
    return bytes_of(NULL, 0);
}

bool descriptors_find_file(struct bytes name, unsigned *file)
{
    struct bytes found;
    for (*file = 0; (found = descriptors_file(*file)).size > 0; ++*file) {
        if (bytes_equal(field_of(found, NAME), name)) {
            return true;
        }
    }
    return false;
}

/* If symbol begins with name and a dot, removes both. */
static bool enter(struct bytes *symbol, struct bytes name)
{
    if (symbol->size <= name.size || symbol->data[name.size] != '.' ||
        memcmp(symbol->data, name.data, name.size) != 0) {
        return false;
    }
    *symbol = bytes_of(symbol->data + name.size + 1, symbol->size - name.size - 1);
    return true;
}

static bool find_inner(enum kind outer, uint32_t field, enum kind *inner)
{
    for (size_t i = 0; i < sizeof DECLARATIONS / sizeof DECLARATIONS[0]; i++) {
        if (DECLARATIONS[i].outer == outer && DECLARATIONS[i].field == field) {
            *inner = DECLARATIONS[i].inner;
            return true;
        }
    }
    return false;
}

/* The recursion is only as deep as our own .proto files nest, whatever the symbol is. */
/* NOLINTNEXTLINE(misc-no-recursion) */
static bool declares(struct bytes scope, enum kind kind, struct bytes symbol)
{
    struct wire_reader reader = wire_reader_of(scope);
    struct wire_field field;
    while (wire_next(&reader, &field)) {
        enum kind inner;
        if (!find_inner(kind, field.number, &inner)) {
            continue;
        }
        struct bytes name = field_of(field.bytes, NAME);
        struct bytes rest = symbol;
        /* An enum's value is named "pkg.VALUE", but by some tools "pkg.Enum.VALUE". Accept both. */
        bool may_be_inside = enter(&rest, name) || inner == IN_ENUM;
        if (bytes_equal(name, symbol) || (may_be_inside && declares(field.bytes, inner, rest))) {
            return true;
        }
    }
    return false;
}

bool descriptors_find_symbol(struct bytes symbol, unsigned *file)
{
    struct bytes found;
    for (*file = 0; (found = descriptors_file(*file)).size > 0; ++*file) {
        struct bytes rest = symbol;
        if (enter(&rest, field_of(found, FILE_PACKAGE)) && declares(found, IN_FILE, rest)) {
            return true;
        }
    }
    return false;
}

static uint64_t imports_of(unsigned file)
{
    struct wire_reader reader = wire_reader_of(descriptors_file(file));
    struct wire_field field;
    uint64_t files = 0;
    while (wire_next(&reader, &field)) {
        unsigned imported;
        if (field.number == FILE_IMPORT && descriptors_find_file(field.bytes, &imported)) {
            files |= UINT64_C(1) << imported;
        }
    }
    return files;
}

uint64_t descriptors_with_imports(unsigned file)
{
    assert(file < DESCRIPTORS_FILES_MAX);
    uint64_t files = UINT64_C(1) << file;
    for (uint64_t read = 0; read != files;) {
        unsigned next = (unsigned)__builtin_ctzll(files & ~read);
        read |= UINT64_C(1) << next;
        files |= imports_of(next);
    }
    return files;
}

static void name_service(struct bytes file, struct bytes service, struct descriptors_service *out)
{
    struct bytes package = field_of(file, FILE_PACKAGE);
    struct bytes name = field_of(service, NAME);
    struct bytes method = field_of(field_of(service, SERVICE_METHOD), NAME);
    snprintf(out->name, sizeof out->name, "%.*s.%.*s", (int)package.size,
        (const char *)package.data, (int)name.size, (const char *)name.data);
    snprintf(out->first_path, sizeof out->first_path, "/%s/%.*s", out->name, (int)method.size,
        (const char *)method.data);
}

size_t descriptors_services(struct descriptors_service *services, size_t count_max)
{
    size_t count = 0;
    struct bytes found;
    for (unsigned file = 0; (found = descriptors_file(file)).size > 0; file++) {
        struct wire_reader reader = wire_reader_of(found);
        struct wire_field field;
        while (count < count_max && wire_next(&reader, &field)) {
            if (field.number == FILE_SERVICE) {
                name_service(found, field.bytes, &services[count++]);
            }
        }
    }
    return count;
}
