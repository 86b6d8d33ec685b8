/* The kind of a subject, the own times of an hour, and marks by half-years go through the loader
 * into a journal. */
#include "documents/import/lists.h"
#include "proto/codec/encode.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#include <stdlib.h>
#include <string.h>

enum { TABLES = 3, CLUB_PAGE = 901 };

static const char *const club[TABLES][2] = {
    {"courses.csv", "sourcedId,title,scale,subjectKind\n900,Шахматы,none,club\n"},
    {"classes.csv",
        "sourcedId,classType,title,courseSourcedId,classSourcedId\n"
        "110,homeroom,5А,,\n901,scheduled,Шахматы,900,110\n"},
    /* Files that were made for release 0.4.0 may have a startTime, which only informs. */
    {"timetable.csv",
        "classSourcedId,weekday,slot,startTime,ownStartTime,ownEndTime\n"
        "901,1,9,14:00,15:00,15:40\n"}};

static const char *const half_years[TABLES][2] = {
    {"courses.csv", "sourcedId,title\n120,Математика\nmusic,Пение\n"},
    {"classes.csv",
        "sourcedId,classType,title,halfYearCourseSourcedIds\n"
        "110,homeroom,5А,\"120,music\"\n111,homeroom,5Б,music\n"},
    {"timetable.csv", "classSourcedId,weekday,slot\n"}};

struct loaded {
    size_t entries;
    bool warns_of_level;
};

static struct loaded import(struct rules_fixture *f, const char *const tables[TABLES][2])
{
    struct lists *l = lists_new(&(struct lists_options){.school = LEDGER_SCHOOL,
        .person = DEPUTY,
        .role = ZHURNAL__V1__ROLE__ROLE_DEPUTY,
        .now_ms = f->ledger.clock_ms});
    struct lists_file files[TABLES];
    for (size_t i = 0; i < TABLES; i++) {
        files[i] = (struct lists_file){tables[i][0], bytes_of(tables[i][1], strlen(tables[i][1]))};
    }
    assert_int_equal(lists_read(l, files, TABLES), STATUS_OK);
    for (void *request; (request = lists_next_read(l)) != NULL;) {
        const void *roster =
            views_read_as(f, 0, 0, VIEWS_CALL(get_roster, reads_get_roster), request);
        assert_int_equal(lists_take_read(l, roster), STATUS_OK);
    }
    assert_int_equal(lists_compare(l), STATUS_OK);
    json_t *preview = lists_preview(l);
    char *text = json_dumps(preview, 0);
    if (!lists_is_ready(l)) {
        fail_msg("%s", text);
    }
    const struct loaded loaded = {lists_entry_count(l), strstr(text, "feature level 13") != NULL};
    free(text);
    json_decref(preview);
    for (size_t i = 0; i < loaded.entries; i++) {
        struct bytes encoded;
        assert_true(encode_message(&lists_entry(l, i)->request->base, &f->arena, &encoded));
        const uint64_t index = ledger_append(&f->ledger, encoded, &ledger_front_end);
        assert_int_equal(ledger_apply(&f->ledger, &f->journal, index, 1), STATUS_OK);
        assert_int_equal(ledger_verdict(&f->journal, index).rule, 0);
    }
    lists_free(l);
    return loaded;
}

/* The club's lesson of a Monday after the load. */
static const Zhurnal__V1__PlannedLesson *read_club(struct rules_fixture *f)
{
    Zhurnal__V1__GetTimetableRequest request = ZHURNAL__V1__GET_TIMETABLE_REQUEST__INIT;
    request.of_case = ZHURNAL__V1__GET_TIMETABLE_REQUEST__OF_CLASS_ID;
    request.class_id = CLASS;
    request.from_day = request.to_day = MONDAY;
    const Zhurnal__V1__GetTimetableResponse *day =
        views_read_as(f, DEPUTY, 0, VIEWS_CALL(get_timetable, reads_get_timetable), &request);
    assert_int_equal(day->n_lessons, 1);
    assert_int_equal(day->lessons[0]->page->page, CLUB_PAGE);
    return day->lessons[0];
}

static void below_level_13_the_import_warns_and_a_later_one_adds_them(void **state)
{
    struct rules_fixture *f = *state;
    rules_raise_level(f, 12);
    assert_true(import(f, club).warns_of_level);
    assert_int_equal(read_club(f)->page->subject_kind, 0);
    assert_int_equal(import(f, club).entries, 0);

    rules_raise_level(f, 13);
    assert_false(import(f, club).warns_of_level);
    assert_int_equal(
        read_club(f)->page->subject_kind, ZHURNAL__V1__SUBJECT_KIND__SUBJECT_KIND_CLUB);
    assert_int_equal(read_club(f)->from_minute, 15 * 60);
    assert_int_equal(import(f, club).entries, 0);
}

/* How many subjects the newest HalfYearMarksSet names. */
static size_t count_half_years(struct rules_fixture *f)
{
    Zhurnal__V1__GetRosterRequest request = ZHURNAL__V1__GET_ROSTER_REQUEST__INIT;
    const Zhurnal__V1__GetRosterResponse *roster =
        views_read_as(f, DEPUTY, 0, VIEWS_CALL(get_roster, reads_get_roster), &request);
    size_t count = 0;
    for (size_t i = 0; i < roster->n_facts; i++) {
        const Zhurnal__V1__Event *event = roster->facts[i]->fact->event;
        if (event->kind_case == ZHURNAL__V1__EVENT__KIND_HALF_YEAR_MARKS_SET) {
            assert_int_equal(event->half_year_marks_set->grade, 5);
            count = event->half_year_marks_set->n_subjects;
        }
    }
    return count;
}

static void half_years_are_loaded_from_level_13_on(void **state)
{
    struct rules_fixture *f = *state;
    rules_raise_level(f, 12);
    assert_true(import(f, half_years).warns_of_level);
    rules_raise_level(f, 13);
    assert_int_equal(count_half_years(f), 0);
    assert_false(import(f, half_years).warns_of_level);
    assert_int_equal(count_half_years(f), 2);
    assert_int_equal(import(f, half_years).entries, 0);
}

static void a_subject_with_a_final_mark_keeps_its_quarters(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, SECRETARY, MONDAY,
        "{'marks_brought': {'pupil': 41, 'subject': 120, 'period': 101, "
        "'final_mark': {'mark_kind': 1, 'number': 4}}}");
    (void)import(f, half_years);
    assert_int_equal(count_half_years(f), 1);
    assert_int_equal(import(f, half_years).entries, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(below_level_13_the_import_warns_and_a_later_one_adds_them,
            rules_set_up_at_level_4, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            half_years_are_loaded_from_level_13_on, rules_set_up_at_level_4, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            a_subject_with_a_final_mark_keeps_its_quarters, rules_set_up, rules_tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
