#include "tests/lib/person_fixture.h"

#include "journal/person/export_person.h"
#include "proto/codec/json.h"
#include "tests/lib/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { JSON_SIZE = 8 << 10, TEXT_SIZE = 256 << 10, PART_SIZE = 512, DECIMAL = 10 };

static void add_parts(struct school_draft *draft, const char *parts)
{
    while (parts != NULL && *parts != '\0') {
        char text[PART_SIZE];
        char *colon;
        uint64_t subject = strtoull(parts, &colon, DECIMAL);
        size_t size = strcspn(colon + 1, "|");
        assert_true(*colon == ':' && size > 0 && size < sizeof text);
        snprintf(text, sizeof text, "%.*s", (int)size, colon + 1);
        (void)draft_part(draft, subject, ZHURNAL__V1__BASIS__BASIS_CONSENT, text);
        parts = colon + 1 + size + (colon[1 + size] == '|');
    }
}

enum rule person_try(struct rules_fixture *f, struct person_entry entry, const char *format, ...)
{
    char events[JSON_SIZE];
    char json[2 * JSON_SIZE];
    struct arena arena;
    struct error err;
    ProtobufCMessage *message;
    va_list arguments;
    va_start(arguments, format);
    assert_true(vsnprintf(events, sizeof events, format, arguments) < JSON_SIZE);
    va_end(arguments);
    snprintf(json, sizeof json, "{'events': [%s]}", events);
    for (char *quote = json; (quote = strchr(quote, '\'')) != NULL;) {
        *quote = '"';
    }
    arena_init(&arena, 1 << 20);
    if (json_decode(&zhurnal__v1__draft__descriptor, json, strlen(json), &arena, &message, &err) !=
        STATUS_OK) {
        fail_msg("%s: %s", events, err.text);
    }
    const Zhurnal__V1__Draft *said = (const Zhurnal__V1__Draft *)message;
    struct school_draft *draft = rules_begin(f, entry.author, entry.role, entry.day);
    add_parts(draft, entry.parts);
    for (size_t i = 0; i < said->n_events; i++) {
        said->events[i]->day = said->events[i]->day != 0 ? said->events[i]->day : entry.day;
        draft->events[draft->draft.n_events++] = said->events[i];
    }
    enum rule rule = rules_end(f);
    arena_reset(&arena);
    return rule;
}

int person_export(struct ledger *ledger, struct journal *journal, struct person_asked asked,
    person_answer_cb take, void *arg)
{
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    Zhurnal__V1__ExportPersonRequest request = ZHURNAL__V1__EXPORT_PERSON_REQUEST__INIT;
    const struct ledger_call call = {
        .caller = asked.actor != 0 ? &ledger_front_end : &ledger_auditor,
        .reading = reads_export_person,
        .request = &request.base,
        .reply = &zhurnal__v1__export_person_response__descriptor};
    struct arena arena;
    int status;
    actor.person = asked.actor;
    request.actor = asked.actor != 0 ? &actor : NULL;
    request.school = asked.school != 0 ? asked.school : LEDGER_SCHOOL;
    request.person = asked.person;
    request.guardian = asked.guardian;
    arena_init(&arena, READING_ARENA_LIMIT);
    do {
        const ProtobufCMessage *reply = NULL;
        status = ledger_read(ledger, journal, &call, &arena, &reply, NULL);
        if (status == STATUS_OK) {
            const Zhurnal__V1__ExportPersonResponse *answer = (const void *)reply;
            assert_true(protobuf_c_message_get_packed_size(reply) < READING_REPLY_MAX);
            assert_int_equal(answer->heading != NULL, request.after_index == 0);
            take(arg, answer);
            request.after_index = answer->next_after_index;
            request.as_of_index = answer->index;
        }
        arena_reset(&arena);
    } while (status == STATUS_OK && request.after_index != 0);
    return status;
}

static void write_details(FILE *out, Zhurnal__V1__PersonDetail *const *details, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        (void)fprintf(out, "%s%s%s%s", i > 0 ? "; " : "", details[i]->label,
            details[i]->label[0] != '\0' ? ": " : "", details[i]->text);
    }
}

static void write_answer(void *arg, const Zhurnal__V1__ExportPersonResponse *answer)
{
    static const char *const states[] = {"", " [corrected]", " [voided]", " [refused]"};
    FILE *out = arg;
    const Zhurnal__V1__PersonHeading *heading = answer->heading;
    if (heading != NULL) {
        (void)fprintf(out, "about %s, for %s\n", heading->name, heading->guardian_name);
        write_details(out, heading->statements, heading->n_statements);
        (void)fputc('\n', out);
    }
    for (size_t i = 0; i < answer->n_items; i++) {
        const Zhurnal__V1__PersonItem *item = answer->items[i];
        assert_in_range(item->state, 0, sizeof states / sizeof *states - 1);
        assert_int_not_equal(item->section, 0);
        (void)fprintf(out, "%s%s%s%s: ", item->kind, states[item->state],
            item->subject_name[0] != '\0' ? " " : "", item->subject_name);
        write_details(out, item->details, item->n_details);
        (void)fprintf(out, " (%s)\n", item->author);
    }
}

const char *person_text(struct rules_fixture *f, struct person_asked asked)
{
    static char text[TEXT_SIZE];
    FILE *out = fmemopen(text, sizeof text, "w");
    assert_non_null(out);
    int status = person_export(&f->ledger, &f->journal, asked, write_answer, out);
    assert_int_equal(fclose(out), 0);
    return status == STATUS_OK ? text : status_text(status);
}

void person_expect(const char *text, const char *wanted, bool is_there, int line)
{
    if ((strstr(text, wanted) != NULL) != is_there) {
        (void)fputs(text, stderr);
        fail_msg("line %d: the text above %s \"%s\"", line, is_there ? "lacks" : "has", wanted);
    }
}
