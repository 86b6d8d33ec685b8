/* zhurnalctl import: brings a school into the journal from a file. Checks all of it first, compares
 * it with what the journal holds, and records the rest. */
#include "cli/client/refusal.h"
#include "cli/client/session.h"
#include "cli/common/table.h"
#include "cli/import/import_existing.h"
#include "cli/import/import_plan.h"
#include "proto/base/uuid.h"
#include "proto/base/wall_clock.h"

#include <inttypes.h>
#include <string.h>
#include <unistd.h>

/* An entry has at most 1,000 events, 4,000 texts and 1 MiB. */
enum {
    EVENTS_MAX = 500,
    PARTS_MAX = 2000,
    SIZE_MAX_OF_ENTRY = 512 << 10,
};
enum { RETRIES = 100, PAUSE_MS = 100 };

struct import {
    struct cli_session session;
    struct roster roster;
    struct import_plan plan;
    struct existing existing;
    bool found, dry_run;
    bool has_begun; /* Lessons of this school year were held. */
    uint64_t school;
    const char *path;
    size_t entries, events, wanted; /* Recorded so far, and to be recorded. */
    size_t moved_up;                /* Pupils who come from a class of an earlier school year. */
};

/* One entry while it is filled. */
struct batch {
    Zhurnal__V1__AppendRequest request;
    Zhurnal__V1__Draft draft;
    Zhurnal__V1__Actor actor;
    Zhurnal__V1__Event *events[EVENTS_MAX];
    Zhurnal__V1__Personal *parts[PARTS_MAX];
    uint8_t entry_id[UUID_SIZE];
    size_t size;
    const struct import_item *items[EVENTS_MAX]; /* Of the events. */
};

/* ---- one entry ---- */

static void begin(struct import *import, struct batch *batch, const struct import_item *item)
{
    const struct import_plan *plan = &import->plan;
    batch->request = (Zhurnal__V1__AppendRequest)ZHURNAL__V1__APPEND_REQUEST__INIT;
    batch->draft = (Zhurnal__V1__Draft)ZHURNAL__V1__DRAFT__INIT;
    batch->actor = (Zhurnal__V1__Actor)ZHURNAL__V1__ACTOR__INIT;
    batch->size = 0;
    batch->request.draft = &batch->draft;
    batch->request.personal = batch->parts;
    batch->draft.events = batch->events;
    bool is_registration = item->event->kind_case == ZHURNAL__V1__EVENT__KIND_SCHOOL_REGISTERED;
    batch->draft.school = is_registration ? 0 : plan->school;
    uuid7(wall_clock_ms(), batch->entry_id);
    batch->draft.entry_id =
        (ProtobufCBinaryData){.data = batch->entry_id, .len = sizeof batch->entry_id};
    if (item->actor != IMPORT_BY_FOUNDER) {
        bool is_head = item->actor == IMPORT_BY_HEAD;
        batch->actor.person = is_head ? plan->head : plan->secretary;
        batch->actor.role =
            is_head ? ZHURNAL__V1__ROLE__ROLE_HEAD : ZHURNAL__V1__ROLE__ROLE_SECRETARY;
        batch->draft.actor = &batch->actor;
    }
}

static bool has_room(const struct batch *batch, const struct import_item *item, size_t size)
{
    return batch->items[0]->actor == item->actor && item->actor != IMPORT_BY_FOUNDER &&
        batch->draft.n_events < EVENTS_MAX &&
        batch->request.n_personal + item->part_count <= PARTS_MAX &&
        batch->size + size <= SIZE_MAX_OF_ENTRY;
}

static void shift(uint32_t *part, size_t by)
{
    *part += *part != 0 ? (uint32_t)by : 0;
}

/* The event counts its texts from 1, the entry counts those of all its events. */
static void add(struct batch *batch, const struct import_item *item, size_t size)
{
    size_t by = batch->request.n_personal;
    uint32_t *names[IMPORT_NAMES];
    for (unsigned i = 0; import_names_of(item->event, names) && i < IMPORT_NAMES; i++) {
        shift(names[i], by);
    }
    for (size_t i = 0; i < item->part_count; i++) {
        batch->parts[batch->request.n_personal++] = item->parts[i];
    }
    batch->items[batch->draft.n_events] = item;
    batch->events[batch->draft.n_events++] = item->event;
    batch->size += size;
}

/* The verdict names the event at fault, if it is one. */
static void say_line(const struct batch *batch, bool is_unknown, struct rpc_answer *answer)
{
    struct verdict verdict = {0};
    bool is_known = refusal_decode(answer->details, &answer->arena, &verdict) &&
        verdict.event > 0 && verdict.event <= batch->draft.n_events;
    const struct roster_row *row = batch->items[is_known ? verdict.event - 1 : 0]->row;
    say("%s:%u%s: %s:", row->file, row->line, is_known ? "" : " and what follows",
        is_unknown ? "perhaps recorded. Import the same again, that adds only what is missing"
                   : "not recorded");
}

static enum grpc_code append(struct import *import, const struct batch *batch,
    struct outcome *outcome, struct rpc_answer *answer)
{
    const struct rpc_stream_options call = {.path = "/zhurnal.v1.JournalService/Append",
        .response = &zhurnal__v1__append_response__descriptor};
    return session_call_again(&import->session, &call, &batch->request.base, outcome, answer);
}

/* Sends the same bytes until a node answers. */
static int record(struct import *import, struct batch *batch)
{
    struct rpc_answer answer;
    struct outcome outcome = outcome_of(&batch->request.base);
    enum grpc_code code = GRPC_UNAVAILABLE;
    int result = EXIT_OK;
    for (unsigned tries = 0; code == GRPC_UNAVAILABLE && tries < RETRIES; tries++) {
        uv_sleep(tries > 0 ? PAUSE_MS : 0);
        code = append(import, batch, &outcome, &answer);
        if (import->found && code == GRPC_ALREADY_EXISTS) {
            code = GRPC_OK; /* The node that is_founded() has asked was behind. */
        }
        if (code != GRPC_OK && (code != GRPC_UNAVAILABLE || tries + 1 == RETRIES)) {
            say_line(batch, outcome.is_unknown, &answer);
            result = say_failure(code, answer.sentence);
        }
        rpc_answer_deinit(&answer);
    }
    import->entries += code == GRPC_OK ? 1 : 0;
    import->events += code == GRPC_OK ? batch->draft.n_events : 0;
    if (isatty(STDERR_FILENO)) {
        (void)fprintf(stderr, "\r%zu of %zu recorded%s", import->events, import->wanted,
            import->events == import->wanted || result != EXIT_OK ? "\n" : "");
    }
    return result;
}

/* ---- all of them ---- */

/* With --found the founder records his part, without it the school's own front end the rest. */
static bool is_wanted(const struct import *import, const struct import_item *item)
{
    return (item->actor == IMPORT_BY_FOUNDER) == import->found && !item->stands;
}

static int record_all(struct import *import)
{
    static struct batch batch;
    int code = EXIT_OK;
    bool is_open = false;
    for (size_t i = 0; i < import->plan.count && code == EXIT_OK; i++) {
        const struct import_item *item = &import->plan.items[i];
        if (!is_wanted(import, item)) {
            continue;
        }
        size_t size = zhurnal__v1__event__get_packed_size(item->event);
        if (is_open && !has_room(&batch, item, size)) {
            code = record(import, &batch);
            is_open = false;
        }
        if (!is_open) {
            begin(import, &batch, item);
            is_open = true;
        }
        add(&batch, item, size);
    }
    return is_open && code == EXIT_OK ? record(import, &batch) : code;
}

/* A person who is registered already gets the texts that have changed. */
static void update_person(struct import *import, struct import_item *item)
{
    Zhurnal__V1__PersonUpdated *updated =
        import_message(&import->plan, &zhurnal__v1__person_updated__descriptor);
    uint32_t *old[IMPORT_NAMES];
    uint32_t *new[IMPORT_NAMES];
    updated->person = item->event->person_registered->person;
    (void)import_names_of(item->event, old);
    item->event->kind_case = ZHURNAL__V1__EVENT__KIND_PERSON_UPDATED;
    item->event->person_updated = updated;
    (void)import_names_of(item->event, new);
    item->part_count = 0;
    for (unsigned i = 0; i < IMPORT_NAMES; i++) {
        Zhurnal__V1__Personal *part = *old[i] != 0 ? item->parts[*old[i] - 1] : NULL;
        if (part != NULL &&
            !existing_has_name(
                &import->existing, updated->person, i, bytes_of(part->text, strlen(part->text)))) {
            item->parts[item->part_count++] = part; /* Parts stand in the order of the fields. */
            *new[i] = (uint32_t)item->part_count;
        }
    }
    item->stands = item->part_count == 0;
}

/* The founder may not read the log, but ask for a verdict: whether the school is registered
 * already, or the person its head. */
static bool is_founded(struct import *import, const struct import_item *item)
{
    static struct batch batch;
    struct rpc_answer answer;
    begin(import, &batch, item);
    add(&batch, item, 0);
    batch.request.check_only = true;
    struct outcome outcome = outcome_of(&batch.request.base);
    enum grpc_code code = append(import, &batch, &outcome, &answer);
    rpc_answer_deinit(&answer);
    return code == GRPC_ALREADY_EXISTS;
}

static int check_plan(const struct import *import)
{
    if (import->plan.no_memory) {
        say("out of memory");
        return EXIT_REFUSED;
    }
    if (import->roster.faults > 0) {
        say("%u faults in %s: nothing was recorded", import->roster.faults, import->path);
        return EXIT_REFUSED;
    }
    return EXIT_OK;
}

/* The next school year has new classes: a pupil who is in one of an earlier year is moved. */
static void move_up(struct import *import, struct import_item *item)
{
    const Zhurnal__V1__PupilEnrolled *enrolled = item->event->pupil_enrolled;
    uint64_t from = existing_old_class(&import->existing, enrolled->pupil, import->plan.first_day);
    if (from != 0) {
        Zhurnal__V1__PupilMoved *moved =
            import_message(&import->plan, &zhurnal__v1__pupil_moved__descriptor);
        moved->pupil = enrolled->pupil;
        moved->from_class = from;
        moved->to_class = enrolled->class_id;
        item->event->kind_case = ZHURNAL__V1__EVENT__KIND_PUPIL_MOVED;
        item->event->pupil_moved = moved;
        import->moved_up++;
    }
}

static bool has_begun(const struct import *import)
{
    bool has = false;
    for (size_t i = 0; i < import->plan.count && !has; i++) {
        const Zhurnal__V1__Event *event = import->plan.items[i].event;
        has = event->kind_case == ZHURNAL__V1__EVENT__KIND_PAGE_OPENED &&
            existing_has_lessons(&import->existing, event->page_opened->page);
    }
    return has;
}

/* Whether it holds from today on, where the file says no day: lessons that were held stay as they
 * were, and a page that is added during the year has missed none. */
static bool begins_today(const struct import *import, const struct import_item *item)
{
    const Zhurnal__V1__Event *event = item->event;
    return item->since != NULL && import->plan.today > import->plan.first_day &&
        (existing_is_change(&import->existing, event) ||
            existing_has_lessons(&import->existing, item->of) ||
            (event->kind_case == ZHURNAL__V1__EVENT__KIND_TIMETABLE_SET && import->has_begun &&
                !existing_has_page(&import->existing, event->timetable_set->page)));
}

static int compare_with_journal(struct import *import)
{
    struct import_plan *plan = &import->plan;
    int code = import->found
        ? EXIT_OK
        : existing_read(&import->existing, &import->session, plan->school, plan->head);
    import->has_begun = has_begun(import);
    for (size_t i = 0; i < plan->count && code == EXIT_OK; i++) {
        struct import_item *item = &plan->items[i];
        item->stands = import->found ? item->actor == IMPORT_BY_FOUNDER && is_founded(import, item)
                                     : existing_has(&import->existing, item->event);
        if (item->stands && item->event->kind_case == ZHURNAL__V1__EVENT__KIND_PERSON_REGISTERED) {
            update_person(import, item);
        }
        if (!item->stands && item->event->kind_case == ZHURNAL__V1__EVENT__KIND_PUPIL_ENROLLED) {
            move_up(import, item);
        }
        if (existing_is_of_other_year(&import->existing, item->event)) {
            roster_fault(&import->roster, item->row,
                "the journal has this sourcedId in another school year: give it a new one");
        }
        if (existing_has_other_owner(&import->existing, item->event)) {
            roster_fault(&import->roster, item->row,
                "the journal has another person, class or group of this sourcedId: write it with "
                "a letter");
        }
        if (begins_today(import, item)) {
            *item->since = plan->today;
        }
        import->wanted += is_wanted(import, &plan->items[i]) ? 1 : 0;
    }
    return code == EXIT_OK ? check_plan(import) : code;
}

static int print_plan(const struct import *import)
{
#define NAME(name, text) text,
    static const char *const names[] = {IMPORT_THINGS(NAME)};
#undef NAME
    size_t all[IMPORT_THING_COUNT] = {0};
    size_t new[IMPORT_THING_COUNT] = {0};
    struct cli_table table;
    for (size_t i = 0; i < import->plan.count; i++) {
        const struct import_item *item = &import->plan.items[i];
        all[item->thing] += (item->actor == IMPORT_BY_FOUNDER) == import->found ? 1 : 0;
        new[item->thing] += is_wanted(import, item) ? 1 : 0;
    }
    table_init(&table, "WHAT\t>IN THE FILE\t>IN THE JOURNAL\t>TO RECORD");
    for (unsigned i = 0; i < IMPORT_THING_COUNT; i++) {
        if (all[i] > 0) {
            table_add(&table, "%s\t%zu\t%zu\t%zu", names[i], all[i], all[i] - new[i], new[i]);
        }
    }
    int status = table_write(&table, stdout);
    table_deinit(&table);
    size_t left =
        existing_count_in_old_classes(&import->existing, import->plan.first_day) - import->moved_up;
    if (left > 0) {
        printf("pupils of an earlier school year who are in no class of this one: %zu.\n"
               "Record in the portal that they have left, or add them to the file.\n",
            left);
    }
    (void)fflush(stdout);
    return status == STATUS_OK ? EXIT_OK : EXIT_REFUSED;
}

static int record_founding(struct import *import)
{
    int code = record_all(import);
    if (code == EXIT_OK) {
        printf("the school %" PRIu64 " and its head, person %" PRIu64 ", are in the journal\n",
            import->plan.school, import->plan.head);
    }
    return code;
}

static int import_with_session(struct import *import)
{
    int code = compare_with_journal(import);
    if (code == EXIT_OK && import->found && !import->dry_run) {
        return record_founding(import);
    }
    code = code == EXIT_OK ? print_plan(import) : code;
    if (code != EXIT_OK || import->dry_run) {
        return code;
    }
    code = record_all(import);
    printf("%zu events recorded in %zu entries\n", import->events, import->entries);
    return code;
}

/* The school's number is its sourcedId, unless --school says another one. */
static uint64_t school_of(const struct import *import)
{
    const struct roster_rows *orgs = &import->roster.tables[ROSTER_ORGS];
    return import->school != 0 || orgs->count == 0
        ? import->school
        : roster_id(0, ROSTER_ORGS, orgs->at[0].fields[COLUMN_SOURCED_ID]);
}

static int check(struct import *import)
{
    struct error err;
    if (roster_load(&import->roster, import->path, &err) != STATUS_OK) {
        return say_error(&err);
    }
    uint64_t school = school_of(import);
    if (roster_index(&import->roster, school)) {
        import_plan_make(&import->plan, &import->roster, school);
    } else {
        import->plan.no_memory = true;
    }
    return check_plan(import);
}

static struct import import;

static int run(const struct context *context, int argc, char **argv)
{
    if (argc == 0) {
        say("name a JSON file, or a directory of CSV files: see 'zhurnalctl import --help'");
        return EXIT_WRONG_USE;
    }
    import.path = argv[0];
    int code = check(&import);
    if (code == EXIT_OK) {
        code = session_open(&import.session, context);
        if (code == EXIT_OK) {
            code = import_with_session(&import);
            session_close(&import.session);
        }
    }
    existing_deinit(&import.existing);
    import_plan_deinit(&import.plan);
    roster_deinit(&import.roster);
    return code;
}

static const struct option_row options[] = {
    {"found", .flag = &import.found},
    {"dry-run", .flag = &import.dry_run},
    {"school", .number = &import.school, .low = 1},
    {0},
};

const struct command import_command = {
    .name = "import",
    .summary = "brings a school into the journal from a file",
    .help = "zhurnalctl import FILE.json | DIRECTORY [--found] [--dry-run] [--school ID]\n"
            "    Reads the school, its people, year, subjects, classes, groups, teachers and\n"
            "    timetable from one JSON file, or from a directory with orgs.csv, users.csv,\n"
            "    classes.csv … It checks all of it first and names each faulty line. Then it\n"
            "    compares it with the journal, and records what is not there yet. A second\n"
            "    run changes nothing.\n"
            "  --found      records only the school itself and its head, as the founder:\n"
            "                   zhurnalctl --as founder import school.json --found\n"
            "                   zhurnalctl --as frontend import school.json\n"
            "  --dry-run    shows what would be recorded\n"
            "  --school ID  instead of the sourcedId in orgs\n",
    .options = options,
    .operands_max = 1,
    .run = run,
};
