/* What stands on paper, which calls it takes, and what is registered. A school in JSON answers the
 * calls. */
#include "base/civil_day.h"
#include "base/hex.h"
#include "base/sha256.h"
#include "documents/printout/printout.h"
#include "proto/codec/api_method.h"
#include "proto/codec/guard.h"
#include "proto/codec/json.h"
#include "proto/feature_levels.h"
#include "tests/lib/test.h"
#include <zhurnal/v1/journal.pb-c.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
    QUARTER = 101,
    YEAR = 102,
    CLASS = 110,
    PAGE = 130,
    ANNA = 41,
    PUPILS = 40,
    LESSONS = 40,
    TEXT_MAX = 1 << 20,
    ENTRY = 1,     /* The first byte of its id. */
    INDEX = 18342, /* Of the entry that registers the paper. */
};

static const int64_t NOW_MS = 1797500000000; /* 17 December 2026 */
static const int64_t DAY_MS = INT64_C(24) * 3600 * 1000;

static const char school[] =
    "{\"index\": 17000, \"facts\": ["
    "{\"event\": {\"schoolRegistered\": {\"name\": \"Школа <№ 1>\", \"utcOffsetMinutes\": 180}}},"
    "{\"event\": {\"schoolYearOpened\": {\"year\": 1, \"label\": \"2026/27\", \"firstDay\": "
    "20260901,"
    " \"lastDay\": 20270526, \"weekDays\": 5}}},"
    "{\"event\": {\"periodDefined\": {\"period\": 101, \"year\": 1, \"periodKind\": 1, \"number\": "
    "2,"
    " \"firstDay\": 20261105, \"lastDay\": 20261230, \"firstGrade\": 1, \"lastGrade\": 9}}},"
    "{\"event\": {\"periodDefined\": {\"period\": 102, \"year\": 1, \"periodKind\": 4, \"number\": "
    "1,"
    " \"firstDay\": 20260901, \"lastDay\": 20270526}}},"
    "{\"event\": {\"periodDefined\": {\"period\": 103, \"year\": 1, \"periodKind\": 1, \"number\": "
    "3,"
    " \"firstDay\": 20270111, \"lastDay\": 20270320, \"firstGrade\": 1, \"lastGrade\": 9}}},"
    "{\"event\": {\"periodDefined\": {\"period\": 104, \"year\": 1, \"periodKind\": 3, \"number\": "
    "1,"
    " \"firstDay\": 20260901, \"lastDay\": 20261230, \"firstGrade\": 10, \"lastGrade\": 11}}},"
    "{\"event\": {\"subjectDefined\": {\"subject\": 121, \"subjectKind\": 3}}},"
    "{\"event\": {\"subjectDefined\": {\"subject\": 122, \"subjectKind\": 2}}},"
    "{\"event\": {\"classFormed\": {\"classId\": 110, \"year\": 1, \"grade\": 7, \"letter\": "
    "\"Б\"}}}]}";

/* What the nodes answer, and what they were asked. */
struct nodes {
    char *page;            /* JSON */
    const char *class;     /* JSON */
    unsigned revision;     /* Of the summary sheets that were issued. */
    const char *printouts; /* JSON */
    int64_t now_ms;
    uint32_t level;       /* Whose form the papers have. */
    uint64_t as_of;       /* Of the diary that was asked for last. */
    uint32_t to_day;      /* Of the page. */
    const char *proof;    /* JSON. NULL: the cluster has no key. */
    uint64_t proof_index; /* The least that GetProof was asked for. */
    Zhurnal__V1__AppendRequest *recorded;
    struct arena arena;
};

/* ---- answers ---- */

static void add(char *text, const char *format, ...) __attribute__((format(printf, 2, 3)));
static void add(char *text, const char *format, ...)
{
    size_t used = strlen(text);
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text + used, TEXT_MAX - used, format, arguments);
    va_end(arguments);
}

/* A class of 40 with 40 lessons. mark: of Anna in the first one. */
static void fill_page(struct nodes *nodes, unsigned lessons, unsigned mark)
{
    char *text = nodes->page;
    text[0] = '\0';
    add(text,
        "{\"className\": \"7Б\", \"subjectName\": \"Математика\", \"yearLabel\": \"2026/27\","
        "\"teachers\": [{\"person\": 21, \"name\": \"Дадаева Залина Мусаевна\"}], \"pupils\": [");
    for (unsigned i = 0; i < PUPILS; i++) {
        /* The first has left in the morning, and the second has come from another class. */
        add(text, "%s{\"person\": %u, %s \"name\": \"%s\"}", i > 0 ? "," : "", ANNA + i,
            i == 0 ? "\"toDay\": 20261104,"
                : i == 1
                ? "\"brought\": [{\"day\": 20260907, \"authorName\": \"Исаева Ася\", \"period\": "
                  "102, \"mark\": {\"markKind\": 1, \"number\": 4}}, {\"day\": 20261106, "
                  "\"authorName\": \"Исаева Ася Руслановна\", \"period\": 101, "
                  "\"mark\": {\"markKind\": 1, \"number\": 3}}],"
                : "",
            i == 0       ? "<img src=x onerror=alert(1)> & Анна"
                : i == 1 ? "Хасанов Анзор Мусаевич"
                : i == 2 ? "Хасанов Анзор Адамович"
                         : "Магомадова-Тимирсултанова Хадижат-Зулихан Абдулмуслимовна");
    }
    add(text,
        "], \"results\": [{\"pupil\": 41, \"period\": 101, \"mean\": 367, \"finalMark\": "
        "{\"markKind\": 1, \"number\": 4}}], \"lessons\": [");
    for (unsigned i = 0; i < lessons; i++) {
        uint32_t day = civil_day_add(20261105, i);
        add(text,
            "%s{\"lesson\": %u, \"day\": %u, \"slot\": 1, \"number\": %u, \"topic\": \"Тема %u\", "
            "\"homework\": [{\"text\": \"<b>§ 14</b>\"}]",
            i > 0 ? "," : "", 1000 + i, day, i + 1, i + 1);
        if (i == 0) {
            add(text,
                ", \"marks\": [{\"pupil\": 41, \"mark\": {\"markKind\": 1, \"number\": %u}, "
                "\"corrections\": 1,"
                " \"ref\": {\"entryId\": \"AAAAAAAAAAAAAAAAAAAAAA==\", \"event\": 1}}]",
                mark);
        }
        add(text, "}");
    }
    add(text, "]}");
}

static const char history[] =
    "{\"versions\": ["
    "{\"fact\": {\"event\": {\"markSet\": {\"mark\": {\"markKind\": 1, \"number\": 2}}}}, "
    "\"index\": 5},"
    "{\"fact\": {\"event\": {\"correctionReason\": 1, \"markSet\": {\"mark\": {\"markKind\": 1, "
    "\"number\": 5}}}}, \"index\": 9,"
    " \"authorName\": \"Дадаева Залина Мусаевна\", \"recordedAtMs\": 1794000000000}]}";
static const char class[] =
    "{\"pupils\": [{\"person\": 41, \"name\": \"Алиева Анна\"}, {\"person\": 42, \"name\": "
    "\"Бакаев Борис\"}],"
    "\"pages\": [{\"page\": 130, \"subject\": 120, \"subjectName\": \"Математика\", \"className\": "
    "\"7Б\"}],"
    "\"results\": [{\"pupil\": 41, \"subject\": 120, \"period\": 101, \"absences\": 3,"
    " \"finalMark\": {\"markKind\": 1, \"number\": 4}},"
    "{\"pupil\": 41, \"subject\": 120, \"period\": 102, \"absences\": 3}]}";
static const char persons[] =
    "{\"persons\": [{\"person\": 41, \"surname\": \"Алиева\", \"givenName\": \"Анна\", "
    "\"birthDate\": \"2013-03-07\","
    " \"grants\": [{\"role\": 8, \"classId\": 110}]}, {\"person\": 42, \"surname\": \"Бакаев\", "
    "\"givenName\":"
    " \"Борис\", \"grants\": [{\"role\": 8, \"classId\": 110}]}, {\"person\": 31, \"surname\": "
    "\"Алиева\","
    " \"givenName\": \"Хава\", \"grants\": [{\"role\": 9, \"pupil\": 41}]}]}";
static const char timetable[] = "{\"lessons\": [{\"day\": 20261214, \"slot\": 2, \"page\": "
                                "{\"page\": 130, \"subjectName\": \"Математика\"}}]}";
static const char diary[] = "{\"name\": \"Алиева Анна\", \"className\": \"7Б\", \"lessons\": "
                            "[{\"page\": 130, \"subjectName\": \"Математика\","
                            " \"lesson\": {\"day\": 20261214, \"slot\": 2, \"lesson\": 7, "
                            "\"marks\": [{\"pupil\": 41, \"mark\": {\"markKind\": 1,"
                            " \"number\": 5}}]}, \"due\": [{\"text\": \"упр. 233\"}]}]}";

/* Anna's week is printed, Boris's is not, and Anna's sister wants one diary. */
static const char printouts[] =
    "{\"printouts\": [{\"pupil\": 41, \"weekly\": true, \"printedToDay\": 20261218},"
    " {\"pupil\": 42, \"weekly\": true, \"printedToDay\": 20261211}, {\"pupil\": 43, "
    "\"printedToDay\": "
    "20261218}]}";

static const char *answer_to(const struct nodes *nodes, const char *method)
{
    const struct {
        const char *method, *json;
    } answers[] = {{"GetSchool", school}, {"GetPage", nodes->page}, {"GetHistory", history},
        {"GetClass", nodes->class}, {"GetAccess", "{\"level\": 10}"}, {"ListPersons", persons},
        {"GetTimetable", timetable}, {"GetDiary", diary}, {"ListPrintouts", nodes->printouts},
        {"GetControl", "{\"pages\": [{}]}"}, {"GetProof", nodes->proof},
        {"Append", "{\"index\": 18342, \"recordedAtMs\": 1797500000000}"}};
    for (size_t i = 0; i < sizeof answers / sizeof *answers; i++) {
        if (strcmp(answers[i].method, method) == 0) {
            return answers[i].json;
        }
    }
    fail_msg("nobody answers %s", method);
    return "";
}

/* ---- printing ---- */

static struct bytes pack(struct nodes *nodes, const ProtobufCMessage *message)
{
    uint8_t *packed = arena_alloc(&nodes->arena, protobuf_c_message_get_packed_size(message) + 1);
    return bytes_of(packed, protobuf_c_message_pack(message, packed));
}

static struct bytes encode(struct nodes *nodes, const char *method, const char *json)
{
    struct error err = {0};
    ProtobufCMessage *message = NULL;
    const ProtobufCMethodDescriptor *found = protobuf_c_service_descriptor_get_method_by_name(
        &zhurnal__v1__journal_service__descriptor, method);
    if (json_decode(found->output, json, strlen(json), &nodes->arena, &message, &err) != 0) {
        fail_msg("%s: %s", method, err.text);
    }
    return pack(nodes, message);
}

/* What the first entry has recorded, by the number of its event. False: there is no such event. */
static bool quote_recorded(struct nodes *nodes, uint32_t number, struct bytes *answer)
{
    Zhurnal__V1__GetHistoryResponse quote = ZHURNAL__V1__GET_HISTORY_RESPONSE__INIT;
    Zhurnal__V1__Version version = ZHURNAL__V1__VERSION__INIT;
    Zhurnal__V1__Fact fact = ZHURNAL__V1__FACT__INIT;
    if (nodes->recorded == NULL || number > nodes->recorded->draft->n_events) {
        return false;
    }
    fact.event = nodes->recorded->draft->events[number - 1];
    version.fact = &fact;
    version.index = INDEX;
    version.recorded_at_ms = NOW_MS;
    quote.n_versions = 1;
    quote.versions = &(Zhurnal__V1__Version *){&version};
    *answer = pack(nodes, &quote.base);
    return true;
}

/* The journal refuses a revision that was issued before, and another entry of the same id. */
static bool record(struct nodes *nodes, const Zhurnal__V1__AppendRequest *request)
{
    const Zhurnal__V1__Event *event = request->draft->events[0];
    const struct bytes packed = pack(nodes, &request->base);
    if (nodes->recorded != NULL) {
        const struct bytes first = pack(nodes, &nodes->recorded->base);
        return first.size == packed.size && memcmp(first.data, packed.data, first.size) == 0;
    }
    if (event->kind_case == ZHURNAL__V1__EVENT__KIND_SUMMARY_SHEET_ISSUED &&
        event->summary_sheet_issued->revision <= nodes->revision) {
        return false;
    }
    if (!request->check_only) {
        nodes->recorded = (void *)(uintptr_t)guard_decode(
            &zhurnal__v1__append_request__descriptor, packed, &nodes->arena, NULL);
    }
    return true;
}

static void take(struct nodes *nodes, const struct document_calls *calls)
{
    const struct document_call *call = &calls->next;
    const char *method = api_method_of(call->request).name;
    const char *json = answer_to(nodes, method);
    struct bytes answer = {0};
    struct error err = {0};
    if (strcmp(method, "GetDiary") == 0) {
        nodes->as_of = ((const Zhurnal__V1__GetDiaryRequest *)call->request)->as_of_index;
    } else if (strcmp(method, "GetPage") == 0) {
        nodes->to_day = ((const Zhurnal__V1__GetPageRequest *)call->request)->to_day;
    } else if (strcmp(method, "GetHistory") == 0) {
        const Zhurnal__V1__EventRef *ref =
            ((const Zhurnal__V1__GetHistoryRequest *)call->request)->ref;
        if (ref->entry_id.data[0] == ENTRY && !quote_recorded(nodes, ref->event, &answer)) {
            assert_true(calls->take_refusal(calls->arg, GRPC_NOT_FOUND));
            return;
        }
    } else if (strcmp(method, "GetProof") == 0) {
        nodes->proof_index = ((const Zhurnal__V1__GetProofRequest *)call->request)->min_index;
        if (json == NULL) {
            assert_true(calls->take_refusal(calls->arg, GRPC_FAILED_PRECONDITION));
            return;
        }
    } else if (strcmp(method, "Append") == 0) {
        const Zhurnal__V1__AppendRequest *request = (const void *)call->request;
        if (!record(nodes, request)) {
            assert_true(calls->take_refusal(calls->arg, GRPC_ALREADY_EXISTS));
            return;
        }
        json = request->check_only ? "{}" : json;
    }
    answer = answer.size > 0 ? answer : encode(nodes, method, json);
    if (calls->take(calls->arg, answer, &err) != STATUS_OK) {
        fail_msg("%s: %s", method, err.text);
    }
}

static struct printout *print_period(
    struct nodes *nodes, enum printout_kind kind, uint64_t id, uint64_t period, bool is_registered)
{
    const struct printout_options options = {.kind = kind,
        .id = id,
        .period = period,
        .now_ms = nodes->now_ms,
        .level = nodes->level,
        .school = 77,
        .person = 11,
        .role = ZHURNAL__V1__ROLE__ROLE_HEAD,
        .is_registered = is_registered,
        .entry_id = {ENTRY}};
    struct printout *printout = printout_create(&options);
    while (printout_calls(printout)->next.request != NULL) {
        take(nodes, printout_calls(printout));
    }
    return printout;
}

static struct printout *print(
    struct nodes *nodes, enum printout_kind kind, uint64_t id, bool is_registered)
{
    return print_period(nodes, kind, id, kind == PRINTOUT_PAGE ? QUARTER : 0, is_registered);
}

static unsigned count(const char *text, const char *part)
{
    unsigned n = 0;
    while ((text = strstr(text, part)) != NULL) {
        n++;
        text += strlen(part);
    }
    return n;
}

static unsigned count_in(const struct printout *printout, const char *part)
{
    char *html = printout_html(printout, NULL);
    unsigned n = count(html, part);
    free(html);
    return n;
}

static int set_up(void **state)
{
    struct nodes *nodes = calloc(1, sizeof *nodes);
    nodes->page = calloc(1, TEXT_MAX);
    nodes->class = class;
    nodes->printouts = printouts;
    nodes->now_ms = NOW_MS;
    arena_init(&nodes->arena, 64 << 20);
    fill_page(nodes, LESSONS, 5);
    *state = nodes;
    return 0;
}

static int tear_down(void **state)
{
    struct nodes *nodes = *state;
    arena_reset(&nodes->arena);
    free(nodes->page);
    free(nodes);
    return 0;
}

/* ---- tests ---- */

/* No mark looks as if it was set after the pupil left, and the new page has those of the old one.
 */
static void a_page_is_whole_after_a_change_of_class(void **state)
{
    const struct nodes *nodes = *state;
    struct printout *printout = print(*state, PRINTOUT_PAGE, PAGE, false);
    assert_int_equal(count_in(printout, " по 04.11"), 0);
    assert_true(count_in(printout, " по 05.11") > 0);
    assert_int_equal(count_in(printout, "Хасанов Анзор: 3, Исаева\u00a0А.\u00a0Р. 06.11"), 1);
    printout_free(printout);
    assert_int_equal(nodes->to_day, 20261230);
    printout = print_period(*state, PRINTOUT_PAGE, PAGE, YEAR, false);
    assert_int_equal(nodes->to_day, 0); /* With the exams after the last lesson. */
    assert_int_equal(
        count_in(printout, ": 4, Исаева\u00a0А. 07.09; 3, Исаева\u00a0А.\u00a0Р. 06.11"), 1);
    printout_free(printout);
}

/* The page of one pupil has the pupil's name. */
static void the_page_of_one_pupil_has_the_periods_of_the_grade(void **state)
{
    struct nodes *nodes = *state;
    (void)snprintf(nodes->page, TEXT_MAX, "%s",
        "{\"className\": \"Алиева Анна\", \"grade\": 10, \"subjectName\": \"Физика\"}");
    struct printout *printout = print_period(nodes, PRINTOUT_PAGE, PAGE, 0, false);
    assert_int_equal(count_in(printout, "Алиева Анна, Физика. I полугодие"), 1);
    printout_free(printout);
}

static void text_of_people_is_never_markup(void **state)
{
    struct printout *printout = print(*state, PRINTOUT_PAGE, PAGE, false);
    assert_int_equal(count_in(printout, "<img"), 0);
    assert_int_equal(count_in(printout, "<b>"), 0);
    assert_true(count_in(printout, "&lt;img src=x") > 0);
    assert_int_equal(count_in(printout, "&lt;b&gt;§ 14&lt;/b&gt;"), LESSONS);
    assert_int_equal(count_in(printout, "Школа &lt;№ 1&gt;"), 1);
    assert_int_equal(count_in(printout, "<script"), 0);
    printout_free(printout);
}

/* R10 */
static void a_long_quarter_has_several_tables_that_all_name_the_page(void **state)
{
    struct printout *printout = print(*state, PRINTOUT_PAGE, PAGE, false);
    assert_int_equal(count_in(printout, "<table class=\"marks full\">"), 2);
    assert_int_equal(count_in(printout, "<table class=\"topics\">"), 1);
    assert_int_equal(count_in(printout, "Математика. II четверть, 2026/27</th>"), 3);
    assert_int_equal(count_in(printout, "<td class=\"mean\">3,67</td><td class=\"end\">4</td>"), 1);
    assert_int_equal(count_in(printout, "Тема 40"), 1);
    assert_int_equal(
        count_in(printout, "Дадаева\u00a0З.\u00a0М."), 2); /* She signs, and corrected. */
    printout_free(printout);
}

static void pupils_of_one_name_have_their_patronymic(void **state)
{
    struct printout *printout = print(*state, PRINTOUT_PAGE, PAGE, false);
    assert_int_equal(count_in(printout, "Хасанов Анзор Адамович"), 2);
    assert_int_equal(count_in(printout, "Хасанов Анзор Мусаевич"), 2);
    printout_free(printout);
}

/* R14 */
static void the_former_mark_stays_legible(void **state)
{
    struct printout *printout = print(*state, PRINTOUT_PAGE, PAGE, false);
    assert_int_equal(count_in(printout, "05.11: 2 → 5"), 1);
    assert_int_equal(count_in(printout, ", ошибка при вводе"), 1);
    printout_free(printout);
}

/* R46 */
static void a_composition_is_named_as_one(void **state)
{
    struct nodes *nodes = *state;
    (void)snprintf(nodes->page, TEXT_MAX, "%s",
        "{\"className\": \"7Б\", \"pupils\": [{\"person\": 41, \"name\": \"Анна\"}], \"lessons\": "
        "[{\"day\": "
        "20261105, \"slot\": 1, \"works\": [{\"work\": 9, \"workKind\": "
        "\"WORK_KIND_COMPOSITION\"}], "
        "\"marks\": [{\"pupil\": 41, \"work\": 9, \"mark\": {\"markKind\": 1, \"number\": 5}}]}]}");
    struct printout *printout = print(nodes, PRINTOUT_PAGE, PAGE, false);
    assert_int_equal(count_in(printout, "соч"), 1);
    assert_int_equal(count_in(printout, "изл"), 0);
    printout_free(printout);
}

static void homework_for_some_names_them_from_level_12_on(void **state)
{
    struct nodes *nodes = *state;
    (void)snprintf(nodes->page, TEXT_MAX, "%s",
        "{\"className\": \"7Б\", \"pupils\": [{\"person\": 41, \"name\": \"Алиева Анна\"}], "
        "\"lessons\": [{\"day\": 20261105, \"homework\": [{\"text\": \"№ 2\", "
        "\"pupils\": [41, 42]}, {\"text\": \"§ 14\"}]}]}");
    const char *const cells[] = {
        ">№ 2; § 14<", ">№ 2 (только Алиева Анна, выбывший ученик); § 14<"};
    for (uint32_t i = 0; i < 2; i++) {
        nodes->level = LEVEL_OF_SIGNATURES - 1 + i;
        struct printout *printout = print(nodes, PRINTOUT_PAGE, PAGE, false);
        assert_int_equal(count_in(printout, cells[i]), 1);
        printout_free(printout);
    }
}

static void an_empty_page_says_so(void **state)
{
    struct nodes *nodes = *state;
    (void)snprintf(
        nodes->page, TEXT_MAX, "%s", "{\"className\": \"7Б\", \"subjectName\": \"Музыка\"}");
    struct printout *printout = print(nodes, PRINTOUT_PAGE, PAGE, false);
    assert_int_equal(count_in(printout, "<table"), 0);
    assert_int_equal(count_in(printout, "7Б, Музыка. II четверть"), 1);
    assert_int_equal(count_in(printout, "Уроков в этом периоде не записано."), 1);
    printout_free(printout);
}

static void hash_of(const struct printout *printout, char hex[2 * SHA256_SIZE + 1])
{
    uint8_t hash[SHA256_SIZE];
    sha256_of(printout_text(printout), hash);
    (void)hex_encode(hash, sizeof hash, hex);
}

/* R10: the same page printed again has the same hash, and another one when a mark was changed. */
static void the_footer_has_the_hash_of_the_text(void **state)
{
    struct nodes *nodes = *state;
    char hashes[3][2 * SHA256_SIZE + 1];
    for (unsigned i = 0; i < 3; i++) {
        fill_page(nodes, LESSONS, i < 2 ? 5 : 4);
        struct printout *printout = print(nodes, PRINTOUT_PAGE, PAGE, false);
        hash_of(printout, hashes[i]);
        assert_int_equal(count_in(printout, hashes[i]), 1);
        printout_free(printout);
    }
    assert_string_equal(hashes[0], hashes[1]);
    assert_string_not_equal(hashes[0], hashes[2]);
}

/* A page with a lesson in each month, and with every kind of mark, work and absence. */
static void fill_page_with_all_words(struct nodes *nodes)
{
    char *text = nodes->page;
    text[0] = '\0';
    add(text,
        "{\"className\": \"7Б\", \"pupils\": [{\"person\": 41, \"name\": \"Анна\"}], \"results\": ["
        "{\"pupil\": 41, \"period\": 101, \"finalMark\": {\"markKind\": 5}},"
        "{\"pupil\": 41, \"period\": 104, \"finalMark\": {\"markKind\": 6}},"
        "{\"pupil\": 41, \"period\": 102, \"finalMark\": {\"markKind\": 2}}], \"lessons\": [");
    for (unsigned i = 0; i < 12; i++) {
        add(text,
            "%s{\"day\": %u, \"works\": [{\"workKind\": %u}], "
            "\"attendance\": [{\"pupil\": 41, \"code\": %u}], "
            "\"marks\": [{\"pupil\": 41, \"mark\": {\"markKind\": %u, \"number\": %u}}]}",
            i > 0 ? "," : "", 20260115 + 100 * i, i % 8, 1 + i % 2, 1 + i % 4,
            i % 4 == 0 ? 5U : 0U);
    }
    add(text, "]}");
}

static void assert_hash(struct printout *printout, const char *expected)
{
    char hash[2 * SHA256_SIZE + 1];
    hash_of(printout, hash);
    assert_string_equal(hash, expected);
    printout_free(printout);
}

/* Journals hold the hashes of papers that are already printed. If this test fails, those papers can
 * no longer be verified: mend the code, and keep the hashes. */
static void printouts_keep_their_hashes(void **state)
{
    struct nodes *nodes = *state;
    assert_hash(print(nodes, PRINTOUT_PAGE, PAGE, false),
        "5391718733cb5317b083c107017692b456c17de3aa1430124f446f1a0d8cbcfd");
    assert_hash(print(nodes, PRINTOUT_DIARY, ANNA, false),
        "3d4da965b41c5763e31773ebf9f2ea32b6e47c95ffa00f336c27a66e1131aa36");
    assert_hash(print_period(nodes, PRINTOUT_SHEET, CLASS, YEAR, false),
        "941876beeefe5a4977614eeb263500a77d8b512763b39285059f3b1ae3e2cc19");
    fill_page_with_all_words(nodes);
    assert_hash(print_period(nodes, PRINTOUT_PAGE, PAGE, YEAR, false),
        "58040e26811db28c23b30e5136d2a1554ed52796c6e117463d6ee91603fd08c8");
}

/* R08, R27 */
static void a_printout_is_registered_with_its_hash(void **state)
{
    struct nodes *nodes = *state;
    struct printout *printout = print(nodes, PRINTOUT_PAGE, PAGE, true);
    uint8_t hash[SHA256_SIZE];
    const Zhurnal__V1__PrintoutIssued *issued = nodes->recorded->draft->events[0]->printout_issued;
    sha256_of(printout_text(printout), hash);
    assert_int_equal(issued->of_case, ZHURNAL__V1__PRINTOUT_ISSUED__OF_PAGE);
    assert_int_equal(issued->page, PAGE);
    assert_int_equal(issued->from_day, 20261105);
    assert_memory_equal(issued->sha256.data, hash, sizeof hash);
    assert_int_equal(printout_index(printout), 18342);
    assert_int_equal(count_in(printout, "Запись 18342 от 17.12.2026"), 1);
    printout_free(printout);
}

static void each_diary_of_a_class_is_a_document_of_its_own(void **state)
{
    struct nodes *nodes = *state;
    struct printout *printout = print(nodes, PRINTOUT_DIARIES, CLASS, true);
    const Zhurnal__V1__Draft *draft = nodes->recorded->draft;
    assert_int_equal(count_in(printout, "<article"), 2);
    assert_int_equal(draft->n_events, 2);
    assert_int_equal(draft->events[1]->printout_issued->pupil, 42);
    assert_int_equal(draft->events[1]->printout_issued->to_day, 20261218);
    assert_int_equal(count_in(printout, "упр. 233"), 2);
    printout_free(printout);
}

/* R27 */
static void one_printout_has_all_diaries_that_families_wait_for(void **state)
{
    struct nodes *nodes = *state;
    struct printout *printout = print(nodes, PRINTOUT_ASKED, 77, true);
    const Zhurnal__V1__Draft *draft = nodes->recorded->draft;
    assert_int_equal(draft->n_events, 2);
    assert_int_equal(draft->events[0]->printout_issued->pupil, 42);
    assert_int_equal(draft->events[1]->printout_issued->pupil, 43);
    assert_int_equal(draft->events[0]->printout_issued->to_day, 20261218);
    printout_free(printout);
}

/* The answer was lost: the next day nobody waits any more, and the lessons are other ones. */
static void a_printout_is_made_again_as_it_was_registered(void **state)
{
    struct nodes *nodes = *state;
    printout_free(print(nodes, PRINTOUT_ASKED, 77, true));
    assert_int_equal(nodes->as_of, 17000);
    nodes->printouts = "{}";
    nodes->now_ms += DAY_MS;
    struct printout *printout = print(nodes, PRINTOUT_ASKED, 77, true);
    assert_int_equal(nodes->as_of, INDEX);
    assert_int_equal(count_in(printout, "<article"), 2);
    assert_int_equal(count_in(printout, "Запись 18342 от 17.12.2026"), 2);
    printout_free(printout);
}

/* The journal gives no class list of the past. */
static void what_has_changed_since_is_printed_as_a_working_copy(void **state)
{
    struct nodes *nodes = *state;
    nodes->revision = 2;
    printout_free(print(nodes, PRINTOUT_SHEET, CLASS, true));
    struct printout *printout = print(nodes, PRINTOUT_SHEET, CLASS, true);
    assert_int_equal(printout_index(printout), INDEX);
    printout_free(printout);
    nodes->recorded->draft->events[0]->summary_sheet_issued->sha256.data[0] ^= 1;
    printout = print(nodes, PRINTOUT_SHEET, CLASS, true);
    assert_int_equal(printout_index(printout), 0);
    assert_int_equal(count_in(printout, "Рабочая копия"), 1);
    printout_free(printout);
    nodes->recorded = NULL;
    printout_free(print(nodes, PRINTOUT_LIST, CLASS, true));
    nodes->now_ms += DAY_MS;
    printout = print(nodes, PRINTOUT_LIST, CLASS, true);
    assert_int_equal(count_in(printout, " на 18.12.2026"), 1);
    assert_int_equal(count_in(printout, "Рабочая копия"), 1);
    printout_free(printout);
}

static void a_sheet_gets_the_next_revision(void **state)
{
    struct nodes *nodes = *state;
    nodes->revision = 2;
    struct printout *printout = print(nodes, PRINTOUT_SHEET, CLASS, true);
    const Zhurnal__V1__SummarySheetIssued *issued =
        nodes->recorded->draft->events[0]->summary_sheet_issued;
    assert_false(nodes->recorded->check_only);
    assert_int_equal(issued->revision, 3);
    assert_int_equal(issued->period, QUARTER);
    assert_int_equal(count_in(printout, "ещё не подписаны: Математика"), 1);
    printout_free(printout);
}

/* Of the second quarter and the year there are absences, and the third has not begun. */
static void a_sheet_says_nothing_about_a_quarter_to_come(void **state)
{
    struct printout *printout = print_period(*state, PRINTOUT_SHEET, CLASS, YEAR, false);
    assert_int_equal(count_in(printout, "<td class=\"absences\">3</td>"), 2);
    assert_int_equal(count_in(printout, "<td class=\"absences\">0</td>"), 2);
    assert_int_equal(count_in(printout, "<td class=\"absences\"></td>"), 2);
    printout_free(printout);
}

static void a_class_is_listed_with_its_parents(void **state)
{
    struct printout *printout = print(*state, PRINTOUT_LIST, CLASS, false);
    assert_int_equal(count_in(printout, "07.03.2013</td><td class=\"text\">Алиева Хава</td>"), 1);
    assert_int_equal(count_in(printout, "Всего: 2"), 1);
    printout_free(printout);
}

static void a_journal_has_the_list_and_all_pages(void **state)
{
    struct printout *printout = print(*state, PRINTOUT_JOURNAL, CLASS, false);
    assert_int_equal(count_in(printout, "<article"), 1);
    assert_int_equal(count_in(printout, "<section class=\"list\">"), 1);
    assert_int_equal(count_in(printout, "<section class=\"page\">"), 1);
    assert_int_equal(count_in(printout, "прошито, пронумеровано"), 1);
    printout_free(printout);
}

static void from_level_13_on_a_journal_has_lessons_first_and_then_each_kind(void **state)
{
    struct nodes *nodes = *state;
    nodes->class = "{\"pages\": [{\"page\": 131, \"subject\": 121, \"subjectName\": \"ГПД\"},"
                   "{\"page\": 132, \"subject\": 122, \"subjectName\": \"Лепка\"},"
                   "{\"page\": 130, \"subject\": 120, \"subjectName\": \"Музыка\"},"
                   "{\"page\": 133, \"subject\": 122, \"subjectName\": \"Хор\"}]}";
    /* All four pages get this answer. */
    (void)snprintf(nodes->page, TEXT_MAX, "{\"subject\": 122}");
    const char *const contents[] = {"\tГПД\t\t\n\tЛепка\t\t\n\tМузыка\t\t\n\tХор\t\t\n",
        "\tМузыка\t\t\nКружок\t\n\tЛепка\t\t\n\tХор\t\t\n"
        "ГПД\t\n\tГПД\t\t\n"};
    for (uint32_t i = 0; i < 2; i++) {
        nodes->level = LEVEL_OF_FAMILIES - 1 + i;
        struct printout *printout = print(nodes, PRINTOUT_JOURNAL, CLASS, false);
        assert_int_equal(count((const char *)printout_text(printout).data, contents[i]), 1);
        assert_int_equal(count_in(printout, "<h1>Кружок</h1>"), 4 * i);
        printout_free(printout);
    }
}

#define PROOF(index)                                                                          \
    "{\"index\": " #index ", \"checkpoint\": \"zhurnal/00112233445566778899aabbccddeeff/77/1" \
    "\\n9\\nCsUYapGGPo4dkMgIAUqom/Xajj7h2fB2MPA3j2jxq2I=\\n\\n— <name> AAAAAAAA\\n\"}"

static void each_document_has_the_qr_code_outside_its_hashed_text(void **state)
{
    struct nodes *nodes = *state;
    struct printout *plain = print(nodes, PRINTOUT_DIARIES, CLASS, false);
    nodes->proof = PROOF(18342);
    struct printout *printout = print(nodes, PRINTOUT_DIARIES, CLASS, false);
    assert_int_equal(count_in(plain, "<svg"), 0);
    assert_true(count_in(printout, "<article") > 1);
    assert_int_equal(count_in(printout, "<use href="), count_in(printout, "<article"));
    assert_int_equal(count_in(printout, "<name>"), 0);
    /* Each pupil has a code of his own, with the one index as of which all was read. */
    assert_int_equal(count_in(printout, "<desc>paper=diary.41.20261214.17000.1.9\n"), 1);
    assert_int_equal(count_in(printout, "<desc>paper=diary.42.20261214.17000.1.9\n"), 1);
    assert_int_equal(nodes->as_of, 17000);
    assert_true(bytes_equal(printout_text(printout), printout_text(plain)));
    printout_free(plain);
    printout_free(printout);
}

static void a_checkpoint_must_cover_what_was_read_and_registered(void **state)
{
    struct nodes *nodes = *state;
    nodes->proof = PROOF(18341);
    struct printout *printout = print(nodes, PRINTOUT_PAGE, PAGE, true);
    assert_int_equal(nodes->proof_index, INDEX);
    assert_int_equal(count_in(printout, "<svg"), 0);
    printout_free(printout);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        TEST(a_page_is_whole_after_a_change_of_class),
        TEST(the_page_of_one_pupil_has_the_periods_of_the_grade),
        TEST(text_of_people_is_never_markup),
        TEST(a_long_quarter_has_several_tables_that_all_name_the_page),
        TEST(pupils_of_one_name_have_their_patronymic),
        TEST(the_former_mark_stays_legible),
        TEST(a_composition_is_named_as_one),
        TEST(homework_for_some_names_them_from_level_12_on),
        TEST(an_empty_page_says_so),
        TEST(the_footer_has_the_hash_of_the_text),
        TEST(printouts_keep_their_hashes),
        TEST(a_printout_is_registered_with_its_hash),
        TEST(each_diary_of_a_class_is_a_document_of_its_own),
        TEST(one_printout_has_all_diaries_that_families_wait_for),
        TEST(a_printout_is_made_again_as_it_was_registered),
        TEST(what_has_changed_since_is_printed_as_a_working_copy),
        TEST(a_sheet_gets_the_next_revision),
        TEST(a_sheet_says_nothing_about_a_quarter_to_come),
        TEST(a_class_is_listed_with_its_parents),
        TEST(a_journal_has_the_list_and_all_pages),
        TEST(from_level_13_on_a_journal_has_lessons_first_and_then_each_kind),
        TEST(each_document_has_the_qr_code_outside_its_hashed_text),
        TEST(a_checkpoint_must_cover_what_was_read_and_registered),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
