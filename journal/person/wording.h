/* How the export about a person words an event: the section of each kind, and what becomes of each
 * field. A field without a row is never shown. tests/journal/test_person_schema.c fails if a kind
 * or a field that can be about a person has no row.
 *
 * Pure; any thread. */
#ifndef JOURNAL_PERSON_WORDING_H
#define JOURNAL_PERSON_WORDING_H

#include <zhurnal/v1/report.pb-c.h>

#include <stdint.h>

enum wording_form {
    WORDING_LEFT_OUT, /* The field is not shown, and the row's label says why. */
    /* Ids of persons. */
    WORDING_PERSON,   /* A pupil, or anybody else whose affairs are private. */
    WORDING_GUARDIAN, /* A guardian. The event is private to him, whichever child it names. */
    WORDING_STAFF,
    /* Ids of classes, subjects and so on. The export shows their names instead. */
    WORDING_CLASS,
    WORDING_GROUP,
    WORDING_SUBJECT,
    WORDING_PAGE,
    WORDING_LESSON,
    WORDING_WORK,
    WORDING_PERIOD,
    /* Values. */
    WORDING_STRING,
    WORDING_PART,
    /* The text of a reason. It may be about anybody whom the event, or its target, names. */
    WORDING_REASON_PART,
    WORDING_DAY,
    WORDING_MOMENT,
    WORDING_NUMBER,
    WORDING_MEAN,
    WORDING_FLAG, /* Only the label is shown, if the field is true. */
    WORDING_ENUM,
    WORDING_MARK,
    WORDING_NESTED,
    WORDING_REFERENCE,
};

struct wording_field {
    const char *name;
    enum wording_form form;
    const char *label;   /* "": the value is shown without a label. */
    const char *message; /* The row is for this message alone, such as "NoticeRef". NULL: any. */
};

/* Returns how the export shows this field, or NULL if the table does not list the field. */
const struct wording_field *wording_of_field(
    const ProtobufCMessageDescriptor *type, const ProtobufCFieldDescriptor *field);

/* PERSON_SECTION_UNSPECIFIED: the kind has no row. A correction or a void has none, because it is
 * listed in the section of its target. */
Zhurnal__V1__PersonSection wording_section(uint32_t kind);

/* Returns "" for 0, and for a value that has no Russian word. */
const char *wording_of_enum(const ProtobufCEnumDescriptor *type, int value);

#endif
