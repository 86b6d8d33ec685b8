/* Notes the personal texts other than names that tables and journals show: topics, titles and
 * homework of single pupils, and reasons of corrections. The archived entries keep just these
 * texts, so that the tables can be made again from the entries. */
#include "documents/archive/archive_job.h"
#include "proto/codec/guard.h"
#include "proto/codec/wire.h"
#include "proto/short_names.h"

#include <stdlib.h>

enum { ENTRY_DRAFT = 1, ENTRY_SEALED = 3, SEALED_ALG = 3, SEALED_TEXT = 5, SALT_SIZE = 16 };

static void note_text(struct year_archive *a, const char *text)
{
    uint8_t hash[SHA256_SIZE];
    if (*text != '\0') {
        sha256_of(bytes_of_text(text), hash);
        a->has_failed |= buffer_append(&a->shown, hash, sizeof hash) != STATUS_OK;
    }
}

static void note_lessons(struct year_archive *a, const Zhurnal__V1__GetPageResponse *page)
{
    for (size_t i = 0; page != NULL && i < page->n_lessons; i++) {
        const Zhurnal__V1__PageLesson *lesson = page->lessons[i];
        note_text(a, lesson->topic);
        for (size_t k = 0; k < lesson->n_works; k++) {
            note_text(a, lesson->works[k]->title);
        }
        for (size_t k = 0; k < lesson->n_homework; k++) {
            note_text(a, lesson->homework[k]->text);
        }
    }
}

/* A journal prints only the reason of the last correction. */
static void note_reason(struct year_archive *a, const Zhurnal__V1__GetHistoryResponse *history)
{
    const Zhurnal__V1__Fact *last = history != NULL && history->n_versions > 0
        ? history->versions[history->n_versions - 1]->fact
        : NULL;
    const uint32_t part =
        last != NULL && last->event != NULL ? last->event->correction_reason_part : 0;
    if (part > 0 && part <= last->n_parts) {
        note_text(a, last->parts[part - 1]);
    }
}

/* GetPage is decoded only for the tables, which already have every lesson of the journals. */
void archive_shown_note(struct year_archive *a, struct bytes answer)
{
    const ProtobufCMessageDescriptor *asked = a->calls.next.request->descriptor;
    arena_reuse(&a->reply);
    if (asked == &zhurnal__v1__get_page_request__descriptor &&
        a->progress.step == YEAR_ARCHIVE_TABLES) {
        note_lessons(a,
            (const void *)guard_decode(
                &zhurnal__v1__get_page_response__descriptor, answer, &a->reply, NULL));
    } else if (asked == &zhurnal__v1__get_history_request__descriptor) {
        note_reason(a,
            (const void *)guard_decode(
                &zhurnal__v1__get_history_response__descriptor, answer, &a->reply, NULL));
    }
}

static int compare_hashes(const void *left, const void *right)
{
    return memcmp(left, right, SHA256_SIZE);
}

void archive_shown_end(struct year_archive *a)
{
    if (a->shown.size > 0) {
        qsort(a->shown.bytes, a->shown.size / SHA256_SIZE, SHA256_SIZE, compare_hashes);
    }
}

static void keep_if_shown(struct year_archive *a, struct bytes payload, uint32_t part)
{
    struct wire_reader reader = wire_reader_of(payload);
    struct wire_field field = {0};
    struct bytes salted;
    uint8_t hash[SHA256_SIZE];
    uint32_t number = 0;
    while (number < part && wire_next(&reader, &field)) {
        number += field.number == ENTRY_SEALED && field.type == WIRE_BYTES;
    }
    if (part == 0 || number < part || wire_scalar(field.bytes, SEALED_ALG, 0) != 0 ||
        !wire_first(field.bytes, SEALED_TEXT, &salted) || salted.size < SALT_SIZE) {
        return;
    }
    sha256_of(bytes_of(salted.data + SALT_SIZE, salted.size - SALT_SIZE), hash);
    /* Never erase an empty text: the tables show an erased text differently from an empty one. */
    if (salted.size == SALT_SIZE ||
        (a->shown.size > 0 &&
            bsearch(hash, a->shown.bytes, a->shown.size / SHA256_SIZE, SHA256_SIZE,
                compare_hashes) != NULL)) {
        archive_names_add(&a->names, part);
    }
}

void archive_shown_keep(struct year_archive *a, const struct archive_entry *entry)
{
    struct bytes encoded;
    if (!archive_entry_is_accepted(entry) || !wire_first(entry->payload, ENTRY_SEALED, &encoded) ||
        !wire_first(entry->payload, ENTRY_DRAFT, &encoded)) {
        return;
    }
    const Zhurnal__V1__Draft *draft =
        (const void *)guard_decode(&zhurnal__v1__draft__descriptor, encoded, &a->reply, NULL);
    for (size_t i = 0; draft != NULL && i < draft->n_events; i++) {
        const Zhurnal__V1__Event *event = draft->events[i];
        keep_if_shown(a, entry->payload,
            event->kind_case == KIND(LESSON_HELD)        ? event->lesson_held->topic_part
                : event->kind_case == KIND(HOMEWORK_SET) ? event->homework_set->text_part
                : event->kind_case == KIND(WORK_SET)     ? event->work_set->title_part
                : event->kind_case == KIND(MARK_SET) || event->kind_case == KIND(ENTRY_CORRECTED)
                ? event->correction_reason_part
                : 0);
    }
}
