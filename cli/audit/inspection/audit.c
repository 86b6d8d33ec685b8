/* zhurnalctl audit: verifies the journal, compares it with the last run, and writes one page for an
 * inspector. */
#include "base/directory.h"
#include "base/file.h"
#include "base/memory_text.h"
#include "base/time_text.h"
#include "cli/audit/against_show.h"
#include "cli/audit/inspection/dates.h"
#include "cli/audit/inspection/lines.h"
#include "cli/audit/inspection/page.h"
#include "cli/audit/inspection/past.h"
#include "cli/audit/inspection/sheets.h"
#include "cli/audit/inspection/signed_results.h"
#include "cli/audit/verify.h"
#include "cli/common/json_out.h"
#include "cli/common/owner.h"
#include "rpc/tls/tls.h"
#include "storage/disk/lock.h"

#include <dirent.h>
#include <errno.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

static const struct {
    const char *key;
    int code;
} conclusions[CONCLUSIONS] = {
    [CONCLUSION_SAME] = {"same", EXIT_OK},
    [CONCLUSION_FIRST] = {"first", EXIT_OK},
    [CONCLUSION_INCOMPLETE] = {"incomplete", EXIT_UNREACHABLE},
    [CONCLUSION_FAILED] = {"failed", EXIT_REFUSED},
    [CONCLUSION_BACKDATED] = {"backdated", EXIT_REFUSED},
    [CONCLUSION_LOST] = {"lost", EXIT_REFUSED},
    [CONCLUSION_BEHIND] = {"behind", EXIT_REFUSED},
    [CONCLUSION_CHANGED] = {"changed", EXIT_REFUSED},
    [CONCLUSION_WRONG_LOG] = {"wrong_log", EXIT_REFUSED},
    [CONCLUSION_WRONG_VIEWS] = {"wrong_views", EXIT_REFUSED},
};

static struct {
    bool accepts, prints_report;
    char folder[DIRECTORY_PATH_SIZE], past[DIRECTORY_PATH_SIZE], page[DIRECTORY_PATH_SIZE];
    struct verify_observer observer;
    struct inspection found;
    struct memory_text messages, reports, text, full, finding;
    bool lacks_memory;
} job;

static struct bytes text_so_far(struct memory_text *draft)
{
    job.lacks_memory |= !memory_text_flush(draft);
    return bytes_of(draft->text, draft->size);
}

/* ---- the directory ---- */

static bool has_any_file(const char *dir)
{
    enum { DOT_AND_DOTS = 2 };
    struct dirent **names = NULL;
    const int count = scandir(dir, &names, NULL, NULL);
    for (int i = 0; i < count; i++) {
        free(names[i]);
    }
    free((void *)names);
    return count > DOT_AND_DOTS;
}

/* Writes nothing, so that a mistyped name leaves no trace. The first two mistakes are made by
 * inspectors, so their messages are also printed in Russian. */
static int check_directory(const struct context *context, const char *dir)
{
    if (context->tls == dir && access(dir, F_OK) != 0 && errno == ENOENT) {
        say("there is no directory %s", dir);
        say("Папки «%s» нет. Проверьте её имя и откройте терминал там, где она лежит.", dir);
    } else if (context->tls == dir && !witness_file_exists(dir, "ca.pem")) {
        say("%s has no certificate that can be read. Name the directory that the administrator has "
            "made by zhurnalctl cert issue --auditor NAME --out DIR",
            dir);
        say("В папке «%s» нет сертификата. Назовите ту папку, которую вам дал администратор.", dir);
    } else if (witness_file_exists(dir, "ca.key")) {
        say("%s is the district's own directory, and evidence there proves nothing. Make one for "
            "the auditor: zhurnalctl cert issue --auditor NAME --out DIR",
            dir);
    } else if (context->endpoint_count == 0) {
        say("which nodes? ask the administrator for the file %s/" ENDPOINTS_FILE
            ", which has each HOST:PORT on a line, or give --endpoint",
            dir);
    } else if (directory_join(job.folder, dir, "audit") != STATUS_OK ||
        directory_join(job.past, job.folder, "past") != STATUS_OK) {
        say("the path of the directory is too long");
    } else if (has_any_file(job.folder) && access(job.past, F_OK) != 0) {
        say("%s has files, but not the evidence %s. If you have deleted that, restore it. To start "
            "again, rename %s",
            job.folder, job.past, job.folder);
    } else {
        return EXIT_OK;
    }
    return EXIT_WRONG_USE;
}

static int take_directory(const char *dir, struct file_lock *lock)
{
    struct error err;
    int status = owner_become(dir, &err);
    status = status == STATUS_OK ? directory_make_by_umask(job.past, &err) : status;
    status = status == STATUS_OK ? lock_take(lock, job.folder, &err) : status;
    if (status == STATUS_LOCKED) {
        say("another audit is running in %s: try again after it", dir);
        return EXIT_UNREACHABLE;
    }
    return status == STATUS_OK ? EXIT_OK : say_error(&err);
}

/* ---- the nodes ---- */

/* Notes the current time. Call it before the log is read, so that all older entries are read. */
static void find_current_time(struct cli_session *session)
{
    struct inspection *found = &job.found;
    const struct identity *own = tls_context_identity(session->tls);
    for (unsigned i = 0; i < found->endpoint_count && found->current.own_s == 0; i++) {
        if (found->endpoints[i].node != 0) {
            found->current =
                current_time_ask(session, i, own->school_count > 0 ? own->schools[0] : 0);
        }
    }
}

/* Finds the nodes that answer. An unreachable node must not prevent verifying the others. */
static void find_nodes(struct cli_session *session)
{
    const struct context *context = session->context;
    struct inspection *found = &job.found;
    struct context *answering = &found->answering;
    *answering = *context;
    answering->endpoint_count = 0;
    answering->own_endpoints = true; /* Makes `verify` read the nodes even with --backup. */
    for (unsigned i = 0; i < context->endpoint_count; i++) {
        struct rpc_answer answer;
        const Zhurnal__V1__StatusResponse *status = session_status(session, i, &answer);
        found->endpoints[i].endpoint = context->endpoints[i];
        if (status == NULL || status->n_groups == 0 || status->node == 0) {
            say("%s cannot be verified: %s", context->endpoints[i], answer.sentence);
            found->silent_count++;
        } else {
            heard_nodes_add(&found->heard, status->node, status->groups[0]->n_members);
            found->endpoints[i].node = status->node;
            found->epoch = status->epoch > found->epoch ? status->epoch : found->epoch;
            memcpy(answering->endpoints[answering->endpoint_count++], context->endpoints[i],
                ENDPOINT_SIZE);
            session->current = i;
        }
        found->endpoint_count++;
        rpc_answer_deinit(&answer);
    }
    if (found->heard.count > 0) {
        (void)school_names_read(&found->names, session);
    }
}

/* ---- verifying ---- */

static void use_tables(void *arg, const struct against *against, struct rebuilt_tables tables)
{
    struct inspected_school *school = past_add_school(&job.found, tables.school);
    (void)arg;
    job.lacks_memory |= school == NULL;
    if (school != NULL) {
        signed_results_find(against, tables, job.found.hides_names, school);
    }
}

static void take_report(void *arg, const struct verify_report *report, bool is_confirmed)
{
    struct inspection *found = &job.found;
    (void)arg;
    found->is_of_whole_log = report->tree == NULL;
    if (is_confirmed) {
        job.lacks_memory |= verify_report_write(report, false, job.reports.out) != STATUS_OK;
    }
    job.lacks_memory |= dates_note(report->against, is_confirmed, found) != STATUS_OK;
    if (is_confirmed && found->is_of_whole_log && report->comparison->scope != COMPARE_NONE) {
        const struct bytes differences = buffer_bytes(&report->comparison->differences);
        found->has_compared = true;
        found->comparison = *report->comparison;
        found->comparison.differences = (struct buffer){0};
        job.lacks_memory |= differences.size > 0 &&
            buffer_append(&found->comparison.differences, differences.data, differences.size) !=
                STATUS_OK;
    }
    job.lacks_memory |= past_note(job.past, report, found) != STATUS_OK;
}

static bool has_heard_all(void)
{
    return job.found.silent_count == 0 && job.found.heard.count >= job.found.heard.members;
}

/* Whether a school has fewer entries than it had, and no recovery explains that. */
static bool is_any_behind(void)
{
    bool is_behind = job.found.other_word == WITNESS_BEHIND;
    for (size_t i = 0; i < job.found.sheet_count; i++) {
        is_behind |= job.found.sheets[i].word == WITNESS_BEHIND;
    }
    for (size_t i = 0; i < job.found.school_count; i++) {
        is_behind |= job.found.schools[i].word == WITNESS_BEHIND;
    }
    return is_behind;
}

/* `code` is the verification's exit code. A difference counts even if something failed later. */
static enum conclusion conclude(int code)
{
    const struct verify_observer *observer = &job.observer;
    const enum witness_word of_past = past_word(&job.found);
    const enum witness_word of_sheets = sheets_word(&job.found);
    const enum witness_word word = of_past > of_sheets ? of_past : of_sheets;
    if (word == WITNESS_CHANGED) {
        return CONCLUSION_CHANGED;
    }
    if (observer->is_log_wrong) {
        return CONCLUSION_WRONG_LOG;
    }
    if (comparison_count_differing(&job.found.comparison) > 0) {
        return CONCLUSION_WRONG_VIEWS;
    }
    if (is_any_behind()) { /* Missing entries prove a loss only if all nodes have answered. */
        return has_heard_all() ? CONCLUSION_BEHIND : CONCLUSION_FAILED;
    }
    if (word == WITNESS_LOST) {
        return CONCLUSION_LOST;
    }
    if (backdated_count(&job.found.backdated, true) > 0) {
        return CONCLUSION_BACKDATED;
    }
    if ((code != EXIT_OK && !observer->lacks_answers) || job.lacks_memory) {
        return CONCLUSION_FAILED;
    }
    if (observer->lacks_answers || !comparison_is_complete(&job.found.comparison) ||
        job.found.silent_count > 0 || (!has_heard_all() && !observer->skips_comparison)) {
        return CONCLUSION_INCOMPLETE;
    }
    return past_has_a_school(&job.found) || past_is_in_sheets(&job.found) ? CONCLUSION_SAME
                                                                          : CONCLUSION_FIRST;
}

/* Saves the entries' hashes for later runs. An incomplete run does so too: otherwise a forger could
 * prevent it for ever by keeping one node offline. Backdated entries, and a printout whose entries
 * a recovery has dropped, leave the earlier hashes valid. */
static void keep_evidence(void)
{
    struct inspection *found = &job.found;
    struct error err;
    const bool may_go_on = found->conclusion == CONCLUSION_BACKDATED ||
        (found->conclusion == CONCLUSION_LOST && (job.accepts || past_word(found) == WITNESS_SAME));
    if (job.lacks_memory || (found->conclusion > CONCLUSION_INCOMPLETE && !may_go_on)) {
        return;
    }
    found->is_kept = past_keep(job.past, found, &err) == STATUS_OK;
    if (!found->is_kept) {
        say("%s", err.text);
        found->cannot_keep = true;
        found->conclusion = may_go_on ? found->conclusion : CONCLUSION_FAILED;
    }
}

static int inspect(void)
{
    struct error err;
    int code = EXIT_UNREACHABLE;
    job.observer = (struct verify_observer){.schools = &job.found.names,
        .past = job.past,
        .prints_nothing = !job.prints_report,
        .take = take_report,
        .use_tables = use_tables};
    job.found.past = job.past;
    if (!job.found.names.has_zone) {
        past_read_zone(job.folder, &job.found.names);
    } else if (past_keep_zone(job.folder, job.found.names.zone_minutes, &err) != STATUS_OK) {
        say("warning: %s", err.text);
    }
    if (past_read_findings(job.folder, &job.found, &err) != STATUS_OK ||
        dates_read(job.folder, &job.found, &err) != STATUS_OK ||
        past_read(job.past, verify_evidence(), &job.found, &err) != STATUS_OK ||
        sheets_read_kept(job.folder, verify_evidence(), &job.found, &err) != STATUS_OK) {
        say("the evidence of earlier runs cannot be read");
        code = say_error(&err);
    } else if (job.found.heard.count > 0) {
        code = verify_run(&job.found.answering, &job.observer);
    }
    job.found.wrong = job.observer.wrong;
    job.found.conclusion = conclude(code);
    keep_evidence();
    if (job.found.conclusion == CONCLUSION_FAILED && is_any_behind()) {
        return EXIT_UNREACHABLE;
    }
    return job.found.conclusion == CONCLUSION_FAILED && code != EXIT_OK && !job.found.cannot_keep
        ? code
        : conclusions[job.found.conclusion].code;
}

/* ---- the page ---- */

static int path_of_file(char path[DIRECTORY_PATH_SIZE], const char *ending, struct error *err)
{
    char name[2 * INSPECTION_NAME_SIZE];
    (void)snprintf(name, sizeof name, "%s%s", job.found.name, ending);
    return witness_file_path(path, job.folder, name, err);
}

/* Files are named by the local time. The lock keeps another run from taking the same name. */
static void choose_name(void)
{
    char digits[TIME_TEXT_SIZE];
    char *name = job.found.name;
    const int64_t now_s = job.found.now_s;
    (void)time_text_of_s(
        now_s + school_names_offset_s(&job.found.names, now_s), TIME_AS_DIGITS, digits);
    const size_t size = (size_t)snprintf(name, INSPECTION_NAME_SIZE, "%.4s-%.2s-%.2s_%.6s", digits,
        digits + strlen("YYYY"), digits + strlen("YYYYMM"), digits + strlen("YYYYMMDD"));
    for (unsigned run = 2;
         path_of_file(job.page, INSPECTION_PAGE, NULL) == STATUS_OK && access(job.page, F_OK) == 0;
         run++) {
        (void)snprintf(name + size, INSPECTION_NAME_SIZE - size, "_%u", run);
    }
}

/* The files are private, because a difference may name a pupil. An empty text gets no file. */
static bool file_text(const char *ending, struct memory_text *draft)
{
    char path[DIRECTORY_PATH_SIZE];
    struct error err;
    const struct bytes text = text_so_far(draft);
    if (text.size > 0 &&
        (path_of_file(path, ending, &err) != STATUS_OK ||
            file_create(path, text, FILE_PRIVATE, &err) != STATUS_OK)) {
        say("%s", err.text);
        return false;
    }
    return true;
}

/* Saves a found difference for later runs, because a forger may undo the change. A loss of entries
 * that the auditor has accepted is skipped: the saved evidence already records it. */
static bool remember_finding(void)
{
    struct error err;
    const bool is_accepted = job.found.is_kept && past_word(&job.found) == WITNESS_LOST;
    if (job.found.conclusion < CONCLUSION_BACKDATED || is_accepted) {
        return true;
    }
    inspection_page_write_finding(&job.found, job.finding.out);
    if (past_add_finding(job.folder, text_so_far(&job.finding), &err) != STATUS_OK) {
        say("later runs will not report this difference: %s", err.text);
        return false;
    }
    return true;
}

/* Marks printouts and backdated entries as reported, so that later runs skip them. Call this only
 * after the page and its finding are on disk. */
static bool remember_reported(void)
{
    struct error err;
    const bool has_dates = job.found.is_kept && job.found.conclusion != CONCLUSION_LOST;
    if (sheets_keep(job.folder, &job.found, &err) != STATUS_OK ||
        (has_dates && dates_keep(job.folder, &job.found, &err) != STATUS_OK)) {
        say("%s", err.text);
        return false;
    }
    return true;
}

static int print_json(bool is_filed)
{
    const struct current_time current = job.found.current;
    json_t *schools = json_array();
    for (size_t i = 0; i < job.found.school_count; i++) {
        const struct inspected_school *school = &job.found.schools[i];
        if (school->is_verified) {
            (void)json_array_append_new(schools,
                json_pack("{sI sI sI ss* so* so* so*}", "school", (json_int_t)school->school,
                    "entries", (json_int_t)school->shown.checkpoint.size, "held",
                    (json_int_t)school->held, "result",
                    school->held > 0 ? witness_word_text(school->word) : NULL, "since_s",
                    school->last_s != 0 ? json_integer(school->last_s) : NULL, "entry",
                    school->entry != 0 ? json_integer((json_int_t)school->entry) : NULL,
                    "signed_changes",
                    school->has_changes
                        ? json_integer((json_int_t)lines_count(buffer_bytes(&school->changes)))
                        : NULL));
        }
    }
    return json_out_print(
        json_pack("{ss so sb so sI so so so*}", "conclusion", conclusions[job.found.conclusion].key,
            "page", json_out_text(is_filed ? job.page : NULL), "kept", job.found.is_kept, "schools",
            schools, "earlier_findings", (json_int_t)lines_count(buffer_bytes(&job.found.earlier)),
            "sheets", sheets_json(&job.found), "backdated",
            against_show_backdated_json(&job.found.backdated), "clock_ahead_s",
            current.own_s != 0 ? json_integer(current.own_s - current.cluster_s) : NULL));
}

/* Saves the page, and shows it even if saving fails. Returns false after printing an error. */
static bool hand_over(const struct context *context)
{
    say_also_to(NULL);
    job.found.has_messages = text_so_far(&job.messages).size > 0;
    choose_name();
    job.lacks_memory |= !inspection_page_write(&job.found, job.text.out, job.full.out);
    bool is_done = remember_finding();
    const bool is_filed = file_text(INSPECTION_PAGE, &job.text);
    is_done = file_text(INSPECTION_FULL, &job.full) && is_done;
    is_done = is_done && is_filed && remember_reported();
    is_done = file_text(INSPECTION_REPORT, &job.reports) && is_done;
    is_done = file_text(INSPECTION_MESSAGES, &job.messages) && is_done;
    if (job.prints_report) {
        say("the conclusion is \"%s\"%s%s%s", conclusions[job.found.conclusion].key,
            job.found.earlier.size > 0 ? ", and earlier runs have found differences" : "",
            is_filed ? ": see " : "", is_filed ? job.page : "");
    } else if (context->json) {
        is_done = print_json(is_filed) == EXIT_OK && is_done;
    } else {
        (void)fputs(job.text.size > 0 ? job.text.text : "", stdout);
        if (is_filed) {
            printf("\nЭта страница сохранена: %s\n", job.page);
        }
    }
    if (job.lacks_memory) {
        say("out of memory: the page may lack lines");
    }
    return is_done && is_filed && !job.lacks_memory;
}

/* ---- the command ---- */

static int prepare(const struct context *context, const char *dir, struct file_lock *lock)
{
    struct cli_session session;
    int code = check_directory(context, dir);
    code = code == EXIT_OK ? session_open(&session, context) : code;
    if (code != EXIT_OK) {
        return code;
    }
    const struct identity *own = tls_context_identity(session.tls);
    if (own->kind != IDENTITY_AUDITOR) {
        say("this is the certificate of the %s %s. An auditor needs one of his own: "
            "zhurnalctl cert issue --auditor NAME --out DIR",
            identity_kind_text(own->kind), own->name);
        code = EXIT_WRONG_USE;
    }
    job.found.now_s = time(NULL);
    memcpy(job.found.cluster, own->cluster, UUID_SIZE);
    code = code == EXIT_OK ? sheets_read_given(&session, dir, &job.found) : code;
    code = code == EXIT_OK ? take_directory(dir, lock) : code;
    if (code == EXIT_OK) {
        (void)snprintf(job.found.by, sizeof job.found.by, "%s",
            verify_named_by() != NULL ? verify_named_by() : own->name);
        job.found.hides_names = verify_hides_names();
        say_also_to(job.messages.out);
        find_nodes(&session);
        find_current_time(&session);
    }
    session_close(&session);
    return code;
}

static int run(const struct context *context, int argc, char **argv)
{
    struct file_lock lock = {0};
    if (argc == 0 || argv[0][0] == '\0') {
        say("name the directory with your certificate: zhurnalctl audit DIR");
        return EXIT_WRONG_USE;
    }
    int code = EXIT_REFUSED;
    if (!memory_text_open(&job.messages) || !memory_text_open(&job.reports) ||
        !memory_text_open(&job.text) || !memory_text_open(&job.full) ||
        !memory_text_open(&job.finding)) {
        say("out of memory");
    } else if ((code = prepare(context, argv[0], &lock)) == EXIT_OK) {
        code = inspect();
        code = hand_over(context) || code != EXIT_OK ? code : EXIT_REFUSED;
    }
    lock_release(&lock);
    evidence_free(verify_evidence());
    past_free(&job.found);
    sheets_free(&job.found);
    backdated_free(&job.found.backdated);
    buffer_deinit(&job.found.reported);
    school_names_free(&job.found.names);
    buffer_deinit(&job.found.comparison.differences);
    free(memory_text_close(&job.messages));
    free(memory_text_close(&job.reports));
    free(memory_text_close(&job.text));
    free(memory_text_close(&job.full));
    free(memory_text_close(&job.finding));
    return code;
}

static const struct option_row options[] = {
    {"accept", .flag = &job.accepts},
    {"report", .flag = &job.prints_report},
    {"sheet", .take = sheets_take_source},
    {"received", .take = sheets_take_day},
    {0},
};

const struct command audit_command = {
    .name = "audit",
    .summary = "verifies the journal, and compares it with the last audit",
    .help = "zhurnalctl audit DIR [--by NAME] [--accept] [--report]\n"
            "                 [--sheet FILE --received DAY]...\n"
            "    Verifies the journals of all schools that your certificate may read,\n"
            "    compares them with the previous audit, and prints a one-page summary in\n"
            "    Russian. Nodes that do not answer are listed in the summary, and the others\n"
            "    are verified. The command accepts all options of \"verify\". If you enable\n"
            "    zhurnal-verify.timer, the audit runs every week. Create DIR with:\n"
            "      zhurnalctl cert issue --auditor NAME --out DIR\n"
            "\n"
            "    The certificate in DIR is used unless you give --tls; it overrides\n"
            "    ZHURNAL_TLS. If root runs the command, it runs as the owner of DIR.\n"
            "\n"
            "    DIR/audit keeps each summary, each report of \"verify\", and in the file\n"
            "    \"past\" a hash of each journal entry. You can pass a report or that file of\n"
            "    hashes to --against. An audit that finds a difference, or cannot verify the\n"
            "    journal, does not update the saved hashes in DIR/audit/past. Every later\n"
            "    summary mentions the difference.\n"
            "\n"
            "    The summary also lists entries that are dated before an audit at which they\n"
            "    did not exist yet, and the changes of signed results since the last audit.\n"
            "    Backdated entries are reported once, and the saved hashes are updated.\n"
            "\n"
            "    Exits with code 0 if nothing differs, 1 after a difference or a failure, and\n"
            "    3 if not everything was verified or another audit is using DIR.\n"
            "  --by NAME  The auditor's name for the summary (default: the name in the\n"
            "             certificate).\n"
            "  --accept   Accepts that a recovery of the cluster has lost entries, so that\n"
            "             later audits compare with the current journal. Any other change to\n"
            "             earlier entries still fails the audit. The evidence from earlier\n"
            "             audits is kept, later summaries mention the loss, and this run\n"
            "             still exits with code 1.\n"
            "  --report   Prints the report of \"verify\", and saves the Russian summary\n"
            "             without printing it.\n"
            "  --sheet FILE\n"
            "             Adds a printout that has left the school to the evidence, so that\n"
            "             even a first audit has a past. Give its HTML file, a file with the\n"
            "             text of its QR code, that text itself, or - for standard input. A\n"
            "             file in DIR is refused, because the administrator has made DIR.\n"
            "  --received DAY\n"
            "             The day on which that printout left the school: 30.10.2026.\n",
    .options = options,
    .shared = verify_options,
    .has_home = true,
    .operands_max = 1,
    .usual_caller = "auditor",
    .run = run,
};
