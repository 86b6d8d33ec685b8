/* The files of an import, from their bytes to the entries. The input is one file, or the tables of
 * a set with a form feed between them, in the order of `names`. */
#include "documents/import/lists.h"
#include "tests/fuzz/input.h"

enum { EVENTS_MAX = 1000, PARTS_MAX = 4000 };

/* tests/fuzz/seeds.py knows the order. */
static const char *const names[] = {"orgs.csv", "academicSessions.csv", "holidays.csv", "bells.csv",
    "courses.csv", "users.csv", "classes.csv", "enrollments.csv", "timetable.csv", "manifest.csv",
    "roles.csv", "demographics.csv", "lineItems.csv", "results.csv"};
enum { FILES_MAX = sizeof names / sizeof *names };

static size_t split(struct bytes input, struct lists_file files[FILES_MAX])
{
    size_t count = 0;
    for (const uint8_t *end = input.data; end != NULL && count < FILES_MAX; count++) {
        end = memchr(input.data, '\f', input.size);
        const size_t size = end != NULL ? (size_t)(end - input.data) : input.size;
        files[count] = (struct lists_file){names[count], bytes_of(input.data, size)};
        input = end != NULL ? bytes_of(end + 1, input.size - size - 1) : input;
    }
    files[0].name = count == 1 ? "list" : files[0].name;
    return count;
}

static void check(const struct lists *lists)
{
    json_t *preview = lists_preview(lists);
    expect(preview != NULL);
    expect(lists_is_ready(lists) || lists_entry_count(lists) == 0);
    for (size_t i = 0; i < lists_entry_count(lists); i++) {
        const Zhurnal__V1__AppendRequest *request = lists_entry(lists, i)->request;
        expect(request->draft->n_events > 0 && request->draft->n_events <= EVENTS_MAX);
        expect(request->n_personal <= PARTS_MAX && protobuf_c_message_check(&request->base));
    }
    json_decref(preview);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct lists_file files[FILES_MAX];
    Zhurnal__V1__GetRosterResponse empty = ZHURNAL__V1__GET_ROSTER_RESPONSE__INIT;
    const size_t count = size > 0 ? split(bytes_of(data, size), files) : 0;
    empty.level = empty.known_level = UINT32_MAX;
    struct lists *lists = lists_new(&(struct lists_options){.school = 77,
        .person = 1,
        .role = size % 2 == 0 ? ZHURNAL__V1__ROLE__ROLE_HEAD : ZHURNAL__V1__ROLE__ROLE_SECRETARY,
        .is_russian = size % 3 == 0,
        .now_ms = INT64_C(1790000000000)});
    if (lists != NULL && lists_read(lists, files, count) == STATUS_OK &&
        lists_take_read(lists, &empty) == STATUS_OK && lists_compare(lists) == STATUS_OK) {
        check(lists);
    }
    lists_free(lists);
    return 0;
}
