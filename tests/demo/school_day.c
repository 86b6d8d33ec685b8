/* school_day writes the requests of a realistic school's front end to standard output: protobuf
 * AppendRequests, each after its length as a varint. The same arguments give the same bytes.
 *
 *     school_day --part roster|plans|founding|setup|finals|day|show|people|next|statistics
 *                [--seed N] [--date YYYYMMDD] [--last-year]
 *                [--schools N] [--grades A-B] [--parallels N] [--fill N] [--days N] [--edges]
 *     school_day --part history --in-good-order [--since SECONDS] [--until SECONDS]
 *                [--subscribe PORTAL_KEY] [--seed N] [--date YYYYMMDD] [--parallels N] [--fill N]
 *
 * roster prints the school as a file for zhurnalctl import, and plans has the teachers' plans of
 * topics, to send after it. The parts founding and setup are both of them as entries: send
 * founding, setup and day in this order. founding needs the founder's certificate, the others a
 * front end's. day is the last school day up to --date; --days 3 has the
 * two school days before it too, so that no lesson is in the future. finals has the final marks of
 * the school days before these.
 *
 * Four parts print text instead. show has a line for each school: school, the page with most
 * entries on the last day, that day, class, subject. people has the persons who have to do with
 * that page, by their roles. next has a line for each lesson of their pupil on the next school
 * day of that year: day, slot, page, teacher, a free teacher, and 1 if the subject has homework.
 * statistics compares the school year with real schools.
 *
 * --last-year takes the same school at the end of the year before. There finals has all final
 * marks. people also names the teacher who leaves. The part decisions prints what the council has
 * decided, as a file for zhurnalctl import.
 *
 * --in-good-order takes the school of `make run`. Its part history has the plans and days of the
 * year of --date and of the year before, as far as they are sent after --since and up to --until.
 * These are seconds since 1970; without --until it is now. With --subscribe, the guardian
 * subscribes to digests so early that one is due.
 *
 * --edges takes the school of tests/lib/school/school_edges.h instead, with rare and extreme cases.
 * The last entry of its day is refused.
 *
 * Exit: 0 done, 1 output, memory or the key failed, 2 wrong arguments. */
#include "base/time_units.h"
#include "base/wall_clock.h"
#include "proto/credentials/keys.h"
#include "tests/lib/school/school.h"
#include "tests/lib/school/school_calendar.h"
#include "tests/lib/school/school_edges.h"
#include "tests/lib/school/school_roster.h"
#include "tests/lib/school/school_statistics.h"
#include <zhurnal/v1/notice.pb-c.h>

#include <errno.h>
#include <getopt.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

enum { WEEK_DAYS = 5, MOSCOW_MINUTES = 180, VARINT_MAX = 10 };
enum { EXIT_USAGE = 2, SCHOOLS_MAX = 1000, DAYS_MAX = 200 };

enum part {
    PART_NONE,
    PART_ROSTER,
    PART_DECISIONS,
    PART_PLANS,
    PART_FOUNDING,
    PART_SETUP,
    PART_FINALS,
    PART_DAY,
    PART_SHOW,
    PART_PEOPLE,
    PART_NEXT,
    PART_HISTORY,
    PART_STATISTICS
};

struct arguments {
    enum part part;
    uint64_t schools;
    uint64_t days;
    bool edges;
    uint64_t since_s, until_s;
    const char *portal_key;
    struct school_options options;
};

static void usage(void)
{
    (void)fputs(
        "usage: school_day --part roster|plans|founding|setup|finals|day|show|people|next|"
        "statistics\n"
        "                  [--seed N] [--date YYYYMMDD] [--schools N] [--grades A-B] "
        "[--parallels N]\n"
        "                  [--fill N] [--days N] [--edges] [--last-year [--part decisions]]\n"
        "       school_day --part history --in-good-order [--since SECONDS] [--until SECONDS]\n"
        "                  [--subscribe PORTAL_KEY], and the options of the school\n",
        stderr);
}

static bool parse_number(const char *text, uint64_t low, uint64_t high, uint64_t *number)
{
    char *end;
    errno = 0;
    unsigned long long value = strtoull(text, &end, 10);
    *number = value;
    return *text >= '0' && *text <= '9' && *end == '\0' && errno == 0 && value >= low &&
        value <= high;
}

static bool parse_small(const char *text, unsigned high, unsigned *number)
{
    uint64_t value;
    bool good = parse_number(text, 1, high, &value);
    *number = good ? (unsigned)value : 0;
    return good;
}

static bool parse_part(const char *text, enum part *part)
{
    static const char *const names[] = {
        [PART_ROSTER] = "roster",
        [PART_DECISIONS] = "decisions",
        [PART_PLANS] = "plans",
        [PART_FOUNDING] = "founding",
        [PART_SETUP] = "setup",
        [PART_FINALS] = "finals",
        [PART_DAY] = "day",
        [PART_SHOW] = "show",
        [PART_PEOPLE] = "people",
        [PART_NEXT] = "next",
        [PART_HISTORY] = "history",
        [PART_STATISTICS] = "statistics",
    };
    for (unsigned i = PART_ROSTER; i <= PART_STATISTICS; i++) {
        if (strcmp(text, names[i]) == 0) {
            *part = (enum part)i;
            return true;
        }
    }
    return false;
}

/* Reads "5-7", or "5" for one grade. */
static bool parse_grades(const char *text, struct school_options *options)
{
    char *end;
    unsigned long from = strtoul(text, &end, 10);
    unsigned long to = *end == '-' ? strtoul(end + 1, &end, 10) : from;
    if (*end != '\0' || from < 1 || from > to || to > SCHOOL_GRADE_MAX) {
        return false;
    }
    options->grade_from = (unsigned)from;
    options->grade_to = (unsigned)to;
    return true;
}

static bool parse_date(const char *text, uint32_t *day)
{
    uint64_t date;
    if (!parse_number(text, 20000101, 20991231, &date) || date / 100 % 100 < 1 ||
        date / 100 % 100 > 12 || date % 100 < 1 || date % 100 > 31) {
        return false;
    }
    *day = school_day_on_or_before((uint32_t)date, WEEK_DAYS);
    return true;
}

static bool parse_option(int option, const char *text, struct arguments *arguments)
{
    struct school_options *options = &arguments->options;
    switch (option) {
    case 'p':
        return parse_part(text, &arguments->part);
    case 's':
        return parse_number(text, 0, UINT64_MAX - SCHOOLS_MAX, &options->seed);
    case 'd':
        return parse_date(text, &options->day);
    case 'n':
        return parse_number(text, 1, SCHOOLS_MAX, &arguments->schools);
    case 'g':
        return parse_grades(text, options);
    case 'c':
        return parse_small(text, SCHOOL_PARALLELS_MAX, &options->parallels);
    case 'f':
        return parse_small(text, SCHOOL_FILL_MAX, &options->fill);
    case 'D':
        return parse_number(text, 1, DAYS_MAX, &arguments->days);
    case 'l':
        options->is_last_year = true;
        return true;
    case 'e':
        arguments->edges = true;
        return true;
    case 'o':
        options->in_good_order = true;
        return true;
    case 'S':
        return parse_number(text, 0, UINT32_MAX, &arguments->since_s);
    case 'U':
        return parse_number(text, 0, UINT32_MAX, &arguments->until_s);
    case 'k':
        arguments->portal_key = text;
        return true;
    default:
        return false;
    }
}

static bool parse_arguments(int argc, char **argv, struct arguments *arguments)
{
    static const struct option options[] = {
        {"part", required_argument, NULL, 'p'},
        {"seed", required_argument, NULL, 's'},
        {"date", required_argument, NULL, 'd'},
        {"schools", required_argument, NULL, 'n'},
        {"grades", required_argument, NULL, 'g'},
        {"parallels", required_argument, NULL, 'c'},
        {"fill", required_argument, NULL, 'f'},
        {"days", required_argument, NULL, 'D'},
        {"edges", no_argument, NULL, 'e'},
        {"last-year", no_argument, NULL, 'l'},
        {"in-good-order", no_argument, NULL, 'o'},
        {"since", required_argument, NULL, 'S'},
        {"until", required_argument, NULL, 'U'},
        {"subscribe", required_argument, NULL, 'k'},
        {0},
    };
    for (int i = 0; i < argc; i++) {
        /* NOLINTNEXTLINE(concurrency-mt-unsafe): there is one thread. */
        int option = getopt_long(argc, argv, "", options, NULL);
        if (option == -1) {
            break;
        }
        if (!parse_option(option, optarg, arguments)) {
            return false;
        }
    }
    struct school_options *school = &arguments->options;
    if (school->is_last_year) {
        school->day = calendar_last_day(calendar_school_year(school->day) - 1, WEEK_DAYS);
    }
    bool has_all_grades = school->grade_from <= 1 && school->grade_to % SCHOOL_GRADE_MAX == 0;
    if (school->in_good_order ? !has_all_grades : arguments->part == PART_HISTORY) {
        return false;
    }
    return optind == argc && arguments->part != PART_NONE &&
        (school->is_last_year ? arguments->part != PART_STATISTICS
                              : arguments->part != PART_DECISIONS);
}

static void write_request(struct bytes request)
{
    uint8_t prefix[VARINT_MAX];
    size_t used = 0;
    for (size_t rest = request.size; used == 0 || rest > 0; rest >>= 7) {
        prefix[used++] = (uint8_t)((rest & 0x7f) | (rest > 0x7f ? 0x80 : 0));
    }
    (void)fwrite(prefix, 1, used, stdout);
    (void)fwrite(request.data, 1, request.size, stdout);
}

static void write_set_up(struct school *school, enum part part)
{
    struct school_entry entry;
    while (school_set_up_next(school, &entry)) {
        bool is_founding = entry.sender == SCHOOL_SENDER_FOUNDER;
        if (part == (is_founding ? PART_FOUNDING : PART_SETUP) ||
            (part == PART_PLANS && entry.is_beyond_roster)) {
            write_request(entry.request);
        }
    }
}

/* Returns the first of --days school days that end with --date, within one school year. */
static uint32_t first_day(const struct arguments *arguments)
{
    uint32_t day = arguments->options.day;
    for (uint64_t i = 1; i < arguments->days; i++) {
        uint32_t before = school_day_on_or_before(day - 1, WEEK_DAYS);
        if (before % 10000 < 901 && day % 10000 >= 901) {
            break;
        }
        day = before;
    }
    return day;
}

static void write_days(struct school *school, const struct arguments *arguments)
{
    struct school_entry entry;
    uint32_t day = first_day(arguments);
    for (; day <= arguments->options.day; day = school_day_after(day, WEEK_DAYS)) {
        school_day_begin(school, day);
        while (school_day_next(school, &entry)) {
            if (arguments->part == PART_DAY || (arguments->part == PART_FINALS && entry.is_final)) {
                write_request(entry.request);
            }
        }
    }
}

static void write_finals(struct school *school, const struct arguments *arguments)
{
    struct school_entry entry;
    uint32_t until = first_day(arguments);
    uint32_t year = until / 10000 - (until % 10000 < 901);
    for (uint32_t day = school_day_after(year * 10000 + 831, WEEK_DAYS); day < until;
         day = school_day_after(day, WEEK_DAYS)) {
        school_day_begin(school, day);
        while (school_day_next(school, &entry)) {
            if (entry.is_final) {
                write_request(entry.request);
            }
        }
    }
}

/* ---- the history of a school in good order ---- */

struct history {
    int64_t since_ms, until_ms;
    struct school_entry subscription; /* Until it is written, its request is not empty. */
};

static void write_in_time(struct history *history, const struct school_entry *entry)
{
    if (entry->at_ms <= history->since_ms || entry->at_ms > history->until_ms) {
        return;
    }
    if (history->subscription.request.size > 0 && history->subscription.at_ms < entry->at_ms) {
        write_request(history->subscription.request);
        history->subscription.request.size = 0;
    }
    write_request(entry->request);
}

static int64_t midnight_ms(uint32_t day)
{
    return (int64_t)calendar_ordinal(day) * MS_IN_DAY - (int64_t)MOSCOW_MINUTES * MS_IN_MINUTE;
}

/* Returns false without memory. */
static bool write_year(struct history *history, struct school_options options, unsigned year)
{
    struct school_entry entry;
    uint32_t last = calendar_last_day(year, WEEK_DAYS);
    options.day = calendar_first_day(year, WEEK_DAYS);
    if (history->since_ms >= midnight_ms(calendar_first_day(year + 1, WEEK_DAYS))) {
        return true;
    }
    struct school *school = school_create(&options);
    if (school == NULL) {
        return false;
    }
    while (school_set_up_next(school, &entry)) {
        if (entry.is_beyond_roster) {
            write_in_time(history, &entry);
        }
    }
    /* What is sent in the holidays comes with the day after them, so there is one day more. */
    for (uint32_t day = options.day, before = 0;
         day <= last && (before == 0 || midnight_ms(before) <= history->until_ms);
         before = day, day = school_day_after(day, WEEK_DAYS)) {
        school_day_begin(school, day);
        while (school_day_next(school, &entry)) {
            write_in_time(history, &entry);
        }
    }
    school_destroy(school);
    return true;
}

/* At the start of the last school day whose digest is due, so that the first digest tells of it. */
static bool subscribe(struct history *history, struct school *school, const char *portal_key)
{
    enum { DIGEST_HOUR = 18 };
    char code[KEYS_ADDRESS_CODE_SIZE];
    struct keys keys;
    struct error err;
    if (keys_open(&keys, portal_key, &err) != STATUS_OK) {
        (void)fprintf(stderr, "school_day: %s\n", err.text);
        return false;
    }
    int64_t due_ms = history->until_ms - midnight_ms(19700101) - (int64_t)DIGEST_HOUR * MS_IN_HOUR;
    uint32_t due_day = calendar_day((int32_t)(due_ms / MS_IN_DAY));
    int64_t at_ms = midnight_ms(school_day_on_or_before(due_day, WEEK_DAYS));
    const struct school_subscription wish = {
        .at_ms = at_ms > history->since_ms ? at_ms : history->since_ms,
        .hour = DIGEST_HOUR,
        .address = "parent@example.org",
        .code = code};
    const struct keys_owner owner = {.school = school_id(school),
        .person = school_people(school, school_page_to_show(school, 0)).guardian};
    keys_address_code(
        &keys, &owner, ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_EMAIL, wish.address, code);
    school_subscribe(school, &wish, &history->subscription);
    return true;
}

static bool write_history(const struct arguments *arguments)
{
    struct history history = {.since_ms = (int64_t)arguments->since_s * MS_IN_S,
        .until_ms = (int64_t)arguments->until_s * MS_IN_S};
    struct school_options before = arguments->options;
    unsigned year = calendar_school_year(before.day);
    before.is_last_year = true;
    struct school *school = school_create(&arguments->options);
    bool is_written = school != NULL &&
        (arguments->portal_key == NULL || subscribe(&history, school, arguments->portal_key)) &&
        write_year(&history, before, year - 1) && write_year(&history, arguments->options, year);
    school_destroy(school);
    return is_written;
}

/* ---- the parts that are text ---- */

static void show(const struct school *school, size_t number, uint32_t day)
{
    struct school_page_info page = school_page(school, number);
    (void)printf("%" PRIu64 " %" PRIu64 " %" PRIu32 " %s %s\n", school_id(school), page.page, day,
        page.class_name, page.subject);
}

static void show_people(const struct school *school, size_t number)
{
    const struct school_people people = school_people(school, number);
    (void)printf("teacher %" PRIu64 "\nclass-teacher %" PRIu64 "\nguardian %" PRIu64
                 "\npupil %" PRIu64 "\ndeputy %" PRIu64 "\nhead %" PRIu64 "\nsecretary %" PRIu64
                 "\n",
        people.teacher, people.class_teacher, people.guardian, people.pupil, people.deputy,
        people.head, people.secretary);
}

static void show_next(const struct school *school, size_t number)
{
    struct school_hour hour;
    uint32_t day = school_day_after(school_today(school), WEEK_DAYS);
    bool is_same_year = calendar_school_year(day) == calendar_school_year(school_today(school));
    for (unsigned slot = 1; is_same_year && slot <= CALENDAR_SLOTS; slot++) {
        if (school_hour(school, number, day, slot, &hour)) {
            (void)printf("%" PRIu32 " %u %" PRIu64 " %" PRIu64 " %" PRIu64 " %d\n", day, slot,
                hour.page, hour.teacher, hour.substitute, hour.has_homework);
        }
    }
}

static bool show_statistics(const struct school_options *options)
{
    struct school_figure figures[STATISTICS_FIGURES];
    if (!statistics_of_year(options, figures)) {
        return false;
    }
    for (size_t i = 0; i < STATISTICS_FIGURES; i++) {
        const struct school_figure *f = &figures[i];
        (void)printf("%-34s %6u.%02u   %u.%02u to %u.%02u\n", f->name, f->value / 100,
            f->value % 100, f->low / 100, f->low % 100, f->high / 100, f->high % 100);
    }
    return true;
}

static bool write_edges(const struct school_options *options, enum part part)
{
    struct school_edges edges;
    struct school_entry entry;
    enum edges_answer answer;
    if (!edges_init(&edges, options->seed, options->day, options->utc_offset_minutes)) {
        return false;
    }
    write_set_up(edges.school, part);
    while (part == PART_DAY && edges_next(&edges, &entry, &answer)) {
        write_request(entry.request);
    }
    if (part == PART_SHOW) {
        show(edges.school, edges.crowd, edges.quarter_end);
    }
    edges_deinit(&edges);
    return true;
}

/* Returns false without memory. */
static bool write_school(const struct arguments *arguments, uint64_t number)
{
    struct school_options options = arguments->options;
    options.seed += number;
    if (arguments->part == PART_STATISTICS) {
        return show_statistics(&options);
    }
    if (arguments->part == PART_HISTORY) {
        return write_history(arguments);
    }
    if (arguments->edges) {
        return write_edges(&options, arguments->part);
    }
    struct school *school = school_create(&options);
    if (school == NULL) {
        return false;
    }
    if (arguments->part == PART_ROSTER) {
        school_write_roster(school, stdout);
    } else if (arguments->part == PART_DECISIONS) {
        school_write_decisions(school, stdout);
    }
    write_set_up(school, arguments->part);
    if (arguments->part == PART_FINALS) {
        write_finals(school, arguments);
    }
    if (arguments->part >= (options.is_last_year ? PART_FINALS : PART_DAY)) {
        write_days(school, arguments);
    }
    if (arguments->part == PART_SHOW) {
        uint32_t day = school_today(school);
        show(school, school_page_to_show(school, day), day);
    } else if (arguments->part == PART_PEOPLE) {
        show_people(school, school_page_to_show(school, school_today(school)));
        if (options.is_last_year) {
            (void)printf("former-teacher %" PRIu64 "\n", school_former_teacher(school));
        }
    } else if (arguments->part == PART_NEXT) {
        show_next(school, school_page_to_show(school, school_today(school)));
    }
    school_destroy(school);
    return true;
}

int main(int argc, char **argv)
{
    struct arguments arguments = {
        .schools = 1,
        .days = 1,
        .until_s = (uint64_t)(wall_clock_ms() / MS_IN_S),
        .options = {.seed = 1,
            .day = 20261123,
            .utc_offset_minutes = MOSCOW_MINUTES,
            .whole_day = true,
            .without_clashes = true},
    };
    if (!parse_arguments(argc, argv, &arguments)) {
        usage();
        return EXIT_USAGE;
    }
    for (uint64_t i = 0; i < arguments.schools; i++) {
        if (!write_school(&arguments, i)) {
            (void)fputs("school_day: the school could not be made\n", stderr);
            return EXIT_FAILURE;
        }
    }
    if (fflush(stdout) != 0 || ferror(stdout)) {
        perror("school_day: standard output");
        return EXIT_FAILURE;
    }
    return EXIT_SUCCESS;
}
