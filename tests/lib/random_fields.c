#include "tests/lib/random_fields.h"

#include "base/civil_day.h"
#include "journal/entry/form.h"

#define ONE_OF(r, values) ((values)[random_below(&(r)->random, sizeof(values) / sizeof *(values))])

/* tests/journal/rights_events.json has this id where an event needs a new one. */
enum { NEW_ID = 5000, LIST_MAX = 4 };

bool random_fields_once_in(struct random_fields *r, unsigned calls)
{
    return random_below(&r->random, calls) == 0;
}

uint32_t random_fields_day(struct random_fields *r)
{
    static const uint32_t absurd[] = {0, 1, 10101, 19000101, 19691231, 19700101, 20000101, 20260231,
        20261300, 20991231, 23270531, 29270531, 29991231, 99991231, 99999999, UINT32_MAX};
    static const unsigned spans[] = {1, 5, 30, 700};
    if (random_fields_once_in(r, 4)) {
        return ONE_OF(r, absurd);
    }
    unsigned span = ONE_OF(r, spans);
    return civil_day_of_number(
        civil_day_number(r->today) + (int)random_below(&r->random, span) - (int)span / 2);
}

uint64_t random_fields_id(struct random_fields *r, const char *name)
{
    static const struct {
        const char *word;
        uint64_t first;
        unsigned count;
    } kinds[] = {{"page", PAGE, 5}, {"class", CLASS, 4}, {"group", 140, 2}, {"year", YEAR - 2, 3},
        {"period", QUARTER, 4}, {"subject", SUBJECT, 3}, {"lesson", LESSON, 6}, {"work", 1100, 3},
        {"remark", 1200, 2}, {"pupil", ANNA, 3}, {"teacher", TEACHER, 3}};
    static const uint64_t persons[] = {HEAD, DEPUTY, SECRETARY, TEACHER, OTHER_TEACHER,
        CLASS_TEACHER, GUARDIAN, ANNA, BORIS, VERA, 51, 51, 51, 52, 52, 53};
    static const uint64_t absurd[] = {0, PAGE, CLASS, INT64_MAX, UINT64_MAX};
    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++) {
        if (strstr(name, kinds[i].word) != NULL && !random_fields_once_in(r, 8)) {
            return kinds[i].first + random_below(&r->random, kinds[i].count);
        }
    }
    return random_fields_once_in(r, 10) ? ONE_OF(r, absurd) : ONE_OF(r, persons);
}

static bool is_day(const char *name)
{
    const char *last = strrchr(name, '_');
    return strcmp(last != NULL ? last + 1 : name, "day") == 0;
}

static uint32_t random_number(struct random_fields *r)
{
    static const uint32_t absurd[] = {
        11, 100, 255, 256, 1439, 65535, 65536, INT32_MAX, 1U << 31, UINT32_MAX};
    return random_fields_once_in(r, 4) ? ONE_OF(r, absurd) : random_below(&r->random, 8);
}

static const char *random_text(struct random_fields *r)
{
    static const char *const texts[] = {"Проценты", "А", " ", "2015-02-31", "'\"%s\n\xEF\xBF\xBF"};
    return ONE_OF(r, texts);
}

static void set_value(struct random_fields *r, const ProtobufCFieldDescriptor *field, void *place)
{
    const int64_t times[] = {
        0, -1, INT64_MIN, INT64_MAX, r->ledger->clock_ms, r->ledger->clock_ms + AT(48, 0)};
    const ProtobufCEnumDescriptor *values = field->descriptor;
    switch ((int)field->type) {
    case PROTOBUF_C_TYPE_FIXED64:
        *(uint64_t *)place = random_fields_id(r, field->name);
        break;
    case PROTOBUF_C_TYPE_UINT32:
    case PROTOBUF_C_TYPE_INT32:
        *(uint32_t *)place = is_day(field->name) ? random_fields_day(r) : random_number(r);
        break;
    case PROTOBUF_C_TYPE_UINT64:
        *(uint64_t *)place =
            random_below(&r->random, 2) * (random_next(&r->random) % r->ledger->last);
        break;
    case PROTOBUF_C_TYPE_INT64:
        *(int64_t *)place = ONE_OF(r, times);
        break;
    case PROTOBUF_C_TYPE_ENUM:
        *(uint32_t *)place = random_fields_once_in(r, 10)
            ? random_number(r)
            : random_below(&r->random, values->n_values);
        break;
    case PROTOBUF_C_TYPE_BOOL:
        *(protobuf_c_boolean *)place = random_fields_once_in(r, 2);
        break;
    case PROTOBUF_C_TYPE_STRING:
        *(char **)place =
            draft_text(r->ledger->draft, random_fields_once_in(r, 2) ? "" : random_text(r));
        break;
    case PROTOBUF_C_TYPE_MESSAGE:
        *(void **)place = draft_message(r->ledger->draft, field->descriptor);
        break;
    default:
        break;
    }
}

static void change_value(struct random_fields *r, const ProtobufCFieldDescriptor *field,
    void *place, bool is_new, unsigned rarity)
{
    const bool is_id = field->type == PROTOBUF_C_TYPE_FIXED64;
    if (is_new || (is_id && *(uint64_t *)place == NEW_ID)) {
        set_value(r, field, place);
    }
    if (is_id && form_names_a_person(field) && *(uint64_t *)place != 0) {
        r->subject = *(uint64_t *)place;
    } else if (field->type == PROTOBUF_C_TYPE_MESSAGE && *(void **)place != NULL) {
        random_fields_change(r, *(void **)place, is_new ? 1 : rarity);
    } else if (form_names_a_part(field) && *(uint32_t *)place != 0) {
        *(uint32_t *)place = draft_part(
            r->ledger->draft, r->subject, ZHURNAL__V1__BASIS__BASIS_SERVICE, random_text(r));
    }
}

static size_t size_of_value(const ProtobufCFieldDescriptor *field)
{
    const bool is_short =
        field->type == PROTOBUF_C_TYPE_UINT32 || field->type == PROTOBUF_C_TYPE_ENUM;
    return field->type == PROTOBUF_C_TYPE_BYTES ? sizeof(ProtobufCBinaryData)
        : is_short                              ? sizeof(uint32_t)
                                                : sizeof(uint64_t);
}

void random_fields_change(struct random_fields *r, ProtobufCMessage *message, unsigned rarity)
{
    for (unsigned i = 0; i < message->descriptor->n_fields; i++) {
        const ProtobufCFieldDescriptor *field = &message->descriptor->fields[i];
        void *place = (char *)message + field->offset;
        void *quantifier = (char *)message + field->quantifier_offset;
        const bool is_new = random_fields_once_in(r, rarity);
        if (field->descriptor == &zhurnal__v1__event_ref__descriptor) {
            continue;
        }
        if (field->label == PROTOBUF_C_LABEL_REPEATED) {
            if (is_new) {
                *(size_t *)quantifier = random_below(&r->random, LIST_MAX);
                *(void **)place = draft_alloc(r->ledger->draft, LIST_MAX * size_of_value(field));
            }
            for (size_t k = 0; k < *(size_t *)quantifier; k++) {
                change_value(r, field, *(char **)place + k * size_of_value(field), is_new, rarity);
            }
        } else if ((field->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) == 0) {
            change_value(r, field, place, is_new, rarity);
        } else if (is_new || *(uint32_t *)quantifier == field->id) {
            *(uint32_t *)quantifier = field->id;
            change_value(r, field, place, is_new, rarity);
        }
    }
}
