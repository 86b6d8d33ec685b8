/* zhurnalctl page: prints one page of the journal in a form that people can read. */
#include "cli/client/method.h"
#include "cli/client/names.h"
#include "cli/common/options.h"
#include "cli/common/table.h"
#include "cli/common/text.h"
#include "cli/school/page_table.h"
#include "proto/codec/json.h"
#include <zhurnal/v1/journal.pb-c.h>

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

struct page {
    struct cli_session session;
    Zhurnal__V1__GetPageRequest request;
    Zhurnal__V1__Actor actor;
    unsigned parts;         /* How many answers of GetPage have come so far. */
    const char *class_name; /* The class whose pages are listed. NULL: one page is shown. */
};

/* Each answer has at least one day, and a school year has fewer days. */
enum { PARTS_MAX = 400 };

static int show(const struct page *page, const Zhurnal__V1__GetPageResponse *response)
{
    char *text;
    struct error err;
    if (!page->session.context->json) {
        int status = page_table_write(response, text_columns(stdout), stdout);
        return status == STATUS_OK ? EXIT_OK : EXIT_REFUSED;
    }
    if (json_encode(&response->base, &text, &err) != STATUS_OK) {
        return say_error(&err);
    }
    puts(text);
    free(text);
    return EXIT_OK;
}

/* Prints why the page did not arrive in time: the node may not have applied --min-index yet. */
static int say_late(struct page *page)
{
    struct cli_session *session = &page->session;
    struct rpc_answer answer;
    const Zhurnal__V1__StatusResponse *status = session_status(session, session->current, &answer);
    uint64_t applied =
        status != NULL && status->n_groups > 0 ? status->groups[0]->applied_index : UINT64_MAX;
    int code = EXIT_UNREACHABLE;
    if (applied < page->request.min_index) {
        say("%s has applied index %" PRIu64 ", not yet %" PRIu64
            ": wait longer by --timeout, or call another --endpoint",
            session->context->endpoints[session->current], applied, page->request.min_index);
        code = EXIT_REFUSED;
    } else {
        say("no page came within %" PRIu64
            " s: wait longer by --timeout, or call another --endpoint",
            session->context->timeout_s);
    }
    rpc_answer_deinit(&answer);
    return code;
}

/* Makes the next request begin at next_day. If next_day is 0, the page is complete. */
static int go_on(struct page *page, uint32_t next_day)
{
    if (next_day != 0 && (next_day <= page->request.from_day || ++page->parts == PARTS_MAX)) {
        say("the node never finishes sending the journal page: ask another node");
        return EXIT_REFUSED;
    }
    page->request.from_day = next_day;
    return EXIT_OK;
}

/* A long page comes in several answers. Each continues where the last one ended. */
static int show_all(struct page *page)
{
    int code = EXIT_OK;
    do {
        struct rpc_answer answer;
        enum grpc_code status = session_call(&page->session, &page->request.base, &answer);
        const Zhurnal__V1__GetPageResponse *response = (const void *)answer.message;
        if (status == GRPC_OK) {
            code = show(page, response);
            code = code == EXIT_OK ? go_on(page, response->next_day) : code;
        } else if (status == GRPC_DEADLINE_EXCEEDED) {
            code = say_late(page);
        } else {
            code = say_failure(status, answer.sentence);
        }
        rpc_answer_deinit(&answer);
    } while (code == EXIT_OK && page->request.from_day != 0);
    return code;
}

static struct page page = {
    .request = ZHURNAL__V1__GET_PAGE_REQUEST__INIT, .actor = ZHURNAL__V1__ACTOR__INIT};

/* ---- the pages of a class ---- */

static int show_pages(void *arg, const ProtobufCMessage *message)
{
    const Zhurnal__V1__ListPagesResponse *list = (const void *)message;
    struct cli_table table;
    (void)arg;
    table_init(&table, ">page\tclass\tsubject\tteacher");
    for (size_t i = 0; i < list->n_pages; i++) {
        const Zhurnal__V1__PageSummary *row = list->pages[i];
        table_add(&table, "%" PRIu64 "\t%s\t%s\t%s", row->page, row->class_name, row->subject_name,
            row->n_teachers > 0 ? row->teachers[0]->name : "");
    }
    int status = table_write(&table, stdout);
    table_deinit(&table);
    return status == STATUS_OK ? EXIT_OK : EXIT_REFUSED;
}

static int list_pages(void)
{
    Zhurnal__V1__GetSchoolRequest school = ZHURNAL__V1__GET_SCHOOL_REQUEST__INIT;
    Zhurnal__V1__ListPagesRequest request = ZHURNAL__V1__LIST_PAGES_REQUEST__INIT;
    const struct method_taker taker = {.take = show_pages};
    request.actor = school.actor = page.request.actor;
    request.school = school.school = page.request.school;
    request.min_index = school.min_index = page.request.min_index;
    request.day = page.request.from_day;
    request.of_case = ZHURNAL__V1__LIST_PAGES_REQUEST__OF_CLASS_ID;
    int code =
        names_find(&page.session, &school, NAMES_OF_CLASSES, page.class_name, &request.class_id);
    return code != EXIT_OK
        ? code
        : method_call(&page.session, &request.base, page.session.context->json ? NULL : &taker);
}

/* ---- the command ---- */

static struct max_age max_age;

static int run(const struct context *context, int argc, char **argv)
{
    (void)argc, (void)argv;
    if (page.request.school == 0 || (page.request.page == 0) == (page.class_name == NULL)) {
        say("which page? give --school ID and --page ID; --class 7Б lists the pages of a class");
        return EXIT_WRONG_USE;
    }
    page.request.actor = page.actor.person != 0 || page.actor.role != 0 ? &page.actor : NULL;
    int code = session_open(&page.session, context);
    if (code == EXIT_OK) {
        page.session.max_age = max_age;
        code = page.class_name != NULL ? list_pages() : show_all(&page);
        session_close(&page.session);
    }
    return code;
}

static const struct option_row options[] = {
    {"school", .number = &page.request.school, .low = 1},
    {"page", .number = &page.request.page, .low = 1},
    {"class", .text = &page.class_name},
    {"from-day", .day = &page.request.from_day},
    {"to-day", .day = &page.request.to_day},
    {"as-of", .number = &page.request.as_of_index, .low = 1},
    {"min-index", .number = &page.request.min_index, .low = 1},
    {"max-age", .take = session_take_max_age, .arg = &max_age},
    OPTIONS_ACTOR(page.actor),
    {0},
};

const struct command page_command = {
    .name = "page",
    .summary = "shows a journal page: pupils, lessons, marks, absences, homework",
    .help = "zhurnalctl page --school ID --page ID [--from-day YYYYMMDD] [--to-day YYYYMMDD]\n"
            "                [--as-of INDEX] [--min-index INDEX] [--max-age TIME]\n"
            "                [--person ID --role ROLE]\n"
            "    Shows one journal page: its pupils, lessons, marks, absences and homework.\n"
            "    The command requires the certificate of an auditor or of a front end (a\n"
            "    client application).\n"
            "  --person ID --role ROLE\n"
            "                     The person on whose behalf a front end reads. ROLE is, for\n"
            "                     example, head, deputy, subject_teacher, class_teacher,\n"
            "                     pupil or guardian.\n"
            "  --as-of INDEX      Shows the page as it was at this log index.\n"
            "  --min-index INDEX  Waits until the node has applied the log up to INDEX.\n"
            "  --max-age TIME     Skips a node whose data may be older than TIME, such as 2s\n"
            "                     or 5min. With 0, the page includes every write that was\n"
            "                     acknowledged before the request.\n"
            "\n"
            "zhurnalctl page --school ID --class 7Б\n"
            "    Lists the journal pages of a class.\n",
    .options = options,
    .usual_caller = "auditor",
    .run = run,
};
