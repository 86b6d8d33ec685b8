/* The calls that read a school, for tests that send any request to each. */
#ifndef TESTS_LIB_READ_CALLS_H
#define TESTS_LIB_READ_CALLS_H

#include "journal/person/export_person.h"
#include "journal/reads/calls.h"
#include <zhurnal/v1/account.pb-c.h>
#include <zhurnal/v1/file.pb-c.h>
#include <zhurnal/v1/notice.pb-c.h>
#include <zhurnal/v1/report.pb-c.h>

#define CALL(reading, message)                                    \
    {                                                             \
        (reading), &zhurnal__v1__##message##_request__descriptor, \
            &zhurnal__v1__##message##_response__descriptor        \
    }

/* tests/fuzz/seeds.py knows the order. */
static const struct {
    reading_cb reading;
    const ProtobufCMessageDescriptor *request, *reply;
} read_calls[] = {
    CALL(reads_get_class, get_class),
    CALL(reads_get_control, get_control),
    CALL(reads_get_credential, get_credential),
    CALL(reads_get_diary, get_diary),
    CALL(reads_get_access, get_access),
    CALL(reads_get_history, get_history),
    CALL(reads_list_messages, list_messages),
    CALL(reads_list_notices, list_notices),
    CALL(reads_get_page, get_page),
    CALL(reads_list_pages, list_pages),
    CALL(reads_get_person, get_person),
    CALL(reads_list_persons, list_persons),
    CALL(reads_get_school, get_school),
    CALL(reads_get_subscriptions, list_subscriptions),
    CALL(reads_get_timetable, get_timetable),
    CALL(reads_get_roster, get_roster),
    CALL(reads_sample_credentials, sample_credentials),
    CALL(reads_preview_merge, preview_merge),
    CALL(reads_list_witnesses, list_witnesses),
    CALL(reads_list_files, list_files),
    CALL(reads_list_requests, list_requests),
    CALL(reads_list_erasures, list_erasures),
    CALL(reads_count_texts, count_texts),
    CALL(reads_export_person, export_person),
    CALL(reads_list_absences, list_absences),
    CALL(reads_get_year_results, get_year_results),
    CALL(reads_list_printouts, list_printouts),
    CALL(reads_get_overall_marks, get_overall_marks),
    CALL(reads_get_report_card, get_report_card),
    CALL(reads_list_sessions, list_sessions),
};
#undef CALL
enum { READ_CALLS = sizeof read_calls / sizeof *read_calls };

#endif
