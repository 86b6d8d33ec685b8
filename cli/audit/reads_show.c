#include "cli/audit/reads_show.h"

#include "base/civil_day.h"
#include "base/node_name.h"
#include "base/time/time_text.h"
#include "base/time/time_units.h"
#include "cli/common/text.h"

#include <ctype.h>
#include <stdlib.h>

enum { ROLE_SIZE = 32 };

typedef Zhurnal__V1__RecordedRead recorded_read;

/* ---- words ---- */

/* A call that is not here is shown by its name. */
static const char *words_of_call(const char *call)
{
    static const char *const words[][2] = {{"GetDiary", "diary"}, {"GetPage", "page"},
        {"GetPerson", "card"}, {"GetClass", "results"}, {"GetOverallMarks", "overall marks"},
        {"GetReportCard", "report card"}, {"ListPersons", "list of people"},
        {"GetRoster", "roster"}, {"GetTimetable", "timetable"}, {"ListPages", "list of pages"},
        {"GetHistory", "history"}, {"ListMessages", "messages"}, {"GetControl", "inspections"},
        {"PreviewMerge", "preview of a merge"}, {"ListPrintouts", "requests for printouts"},
        {"WatchChanges", "news of changes"}, {"ListChanges", "news of changes"}, {"Replay", "log"},
        {"SaveBackup", "backup"}, {"ListNotices", "notice"}, {"ListSubscriptions", "addresses"},
        {"GetCredential", "account"}, {"GetFile", "file"}, {"ListReads", "record of reads"},
        {"ExportPerson", "export"}, {"RunReport", "report"}, {"GetTotals", "table of all schools"},
        {"GetAccess", "own rights"}, {"GetSchool", "settings"}, {"GetProof", "proof"},
        {"GetYearResults", "results of the year"}, {"ListRequests", "requests"},
        {"ListErasures", "erasures"}, {"CountTexts", "texts to erase"},
        {"GetAct", "act of erasure"}, {"ListAbsences", "reported absences"},
        {"ListSessions", "entries of a session"}, {"ListBackupFiles", "files of a backup"},
        {"SaveBackupFile", "file of a backup"}};
    for (size_t i = 0; i < sizeof words / sizeof *words; i++) {
        if (strcmp(words[i][0], call) == 0) {
            return words[i][1];
        }
    }
    return call;
}

/* Names are people's texts: a tab or a line end in one must not move a cell. */
static void flatten(char *text)
{
    for (; *text != '\0'; text++) {
        *text = (char)(iscntrl((unsigned char)*text) ? ' ' : *text);
    }
}

static void name_person(const char *name, uint64_t id, char *out, size_t size)
{
    (void)snprintf(
        out, size, name[0] != '\0' ? "%.200s (%" PRIu64 ")" : "%sperson %" PRIu64, name, id);
    flatten(out);
}

static void name_call(const recorded_read *read, char out[READS_TEXT_SIZE])
{
    static const char report[] = "RunReport/";
    bool is_report = strncmp(read->call, report, sizeof report - 1) == 0;
    (void)snprintf(out, READS_TEXT_SIZE, "%s%s", is_report ? "report " : "",
        is_report ? read->call + sizeof report - 1 : words_of_call(read->call));
}

static void name_object(const recorded_read *read, char out[READS_TEXT_SIZE])
{
    const bool is_page = read->object_kind == ZHURNAL__V1__READ_OBJECT__READ_OBJECT_PAGE;
    if (read->object_kind == ZHURNAL__V1__READ_OBJECT__READ_OBJECT_PERSON) {
        name_person(read->object_name, read->object, out, READS_TEXT_SIZE);
    } else if (read->object_kind == ZHURNAL__V1__READ_OBJECT__READ_OBJECT_SCHOOL) {
        (void)snprintf(out, READS_TEXT_SIZE, read->school != 0 ? "whole school" : "all schools");
    } else if (read->object_kind == ZHURNAL__V1__READ_OBJECT__READ_OBJECT_FILE) {
        (void)snprintf(out, READS_TEXT_SIZE, "%016" PRIx64 "…", read->object);
    } else if (read->object_kind == ZHURNAL__V1__READ_OBJECT__READ_OBJECT_UNSPECIFIED) {
        (void)snprintf(out, READS_TEXT_SIZE, "-");
    } else if (read->object_name[0] != '\0') {
        (void)snprintf(out, READS_TEXT_SIZE, "%.200s", read->object_name);
        flatten(out);
    } else {
        (void)snprintf(
            out, READS_TEXT_SIZE, "%s %" PRIu64, is_page ? "page" : "class", read->object);
    }
}

/* "class teacher" */
static void name_role(const recorded_read *read, char out[ROLE_SIZE])
{
    const int role = (int)(read->role != 0 ? read->role : read->reader_role);
    const ProtobufCEnumValue *value = role != 0
        ? protobuf_c_enum_descriptor_get_value(&zhurnal__v1__role__descriptor, role)
        : NULL;
    (void)snprintf(out, ROLE_SIZE, "%s", value != NULL ? value->name + strlen("ROLE_") : "-");
    for (; *out != '\0'; out++) {
        *out = (char)(*out == '_' ? ' ' : tolower((unsigned char)*out));
    }
}

static const char *result_of(const char *status)
{
    return strcmp(status, "OK") == 0               ? "given"
        : strcmp(status, "PERMISSION_DENIED") == 0 ? "refused"
        : strcmp(status, "NOT_FOUND") == 0         ? "not found"
                                                   : "failed";
}

/* ---- the table ---- */

void reads_show_init(struct reads_shown *shown, const Zhurnal__V1__ListReadsRequest *request)
{
    *shown = (struct reads_shown){.request = request};
    table_init(&shown->table,
        request->summary ? "last time\treader\trole\tcertificate\twhat\tof\tresult\t>days"
                         : "time\treader\trole\tcertificate\twhat\tof\tresult");
}

static void add_row(struct reads_shown *shown, const Zhurnal__V1__ListReadsResponse *reply,
    const recorded_read *read)
{
    char time[TIME_TEXT_SIZE];
    char reader[READS_TEXT_SIZE] = "-";
    char role[ROLE_SIZE];
    char call[READS_TEXT_SIZE];
    char object[READS_TEXT_SIZE];
    char rest[READS_TEXT_SIZE] = "";
    char school[ROLE_SIZE] = "";
    (void)time_text(read->time_ms + (int64_t)reply->utc_offset_minutes * MS_IN_MINUTE,
        TIME_AS_SECOND_UTC, time);
    if (read->reader != 0) {
        name_person(read->reader_name, read->reader, reader, sizeof reader);
    }
    name_role(read, role);
    name_call(read, call);
    name_object(read, object);
    if (shown->request->summary && shown->request->pupil != 0 &&
        read->object_kind == ZHURNAL__V1__READ_OBJECT__READ_OBJECT_PAGE) {
        (void)snprintf(object, sizeof object, "pages with the pupil");
    }
    if (reply->school == 0 && read->school != 0) {
        (void)snprintf(school, sizeof school, " [school %" PRIu64 "]", read->school);
    }
    if (shown->request->summary) {
        (void)snprintf(rest, sizeof rest, "\t%zu", read->n_days);
    }
    table_add(&shown->table, "%.16s\t%s\t%s\t%s\t%s\t%s%s\t%s%s", time, reader, role,
        read->certificate, call, object, school, result_of(read->status), rest);
}

static void add_warning(struct reads_shown *shown, const Zhurnal__V1__ReadsOfMember *member)
{
    char name[NODE_NAME_SIZE];
    size_t at = 0;
    while (at < shown->warning_count && shown->warnings[at].node != member->node) {
        at++;
    }
    if (at == sizeof shown->warnings / sizeof *shown->warnings ||
        (at < shown->warning_count && member->failure[0] == '\0')) {
        return;
    }
    shown->warning_count += at == shown->warning_count;
    shown->warnings[at].node = member->node;
    (void)node_name(member->node, name);
    if (member->failure[0] != '\0') {
        shown->has_silent = true;
        (void)snprintf(shown->warnings[at].text, READS_TEXT_SIZE,
            "%s reads at member %s (%s) are missing: %s", member->damaged_days > 0 ? "some" : "the",
            name, member->address, member->failure);
    } else {
        (void)snprintf(shown->warnings[at].text, READS_TEXT_SIZE,
            "member %s (%s) could not record up to %" PRIu64 " reads of this period", name,
            member->address, member->lost);
    }
}

static void set_removed(struct reads_shown *shown, const Zhurnal__V1__ListReadsResponse *reply)
{
    size_t used = 0;
    for (size_t i = 0; i < reply->n_removed_members && used < sizeof shown->removed; i++) {
        char name[NODE_NAME_SIZE];
        used += (size_t)snprintf(shown->removed + used, sizeof shown->removed - used, "%s%s",
            i > 0 ? ", " : "", node_name(reply->removed_members[i], name));
        shown->removed_count = i + 1;
    }
}

static void set_title(struct reads_shown *shown, const Zhurnal__V1__ListReadsResponse *reply)
{
    const int minutes = reply->utc_offset_minutes;
    char pupil[READS_TEXT_SIZE / 2];
    char zone[ROLE_SIZE] = "";
    if (minutes != 0) {
        (void)snprintf(zone, sizeof zone, "%c%02d:%02d", minutes < 0 ? '-' : '+',
            abs(minutes) / MINUTES_IN_HOUR, abs(minutes) % MINUTES_IN_HOUR);
    }
    name_person(reply->pupil_name, shown->request->pupil, pupil, sizeof pupil);
    if (shown->request->pupil != 0) {
        (void)snprintf(shown->title, sizeof shown->title,
            "Reads of the data of %s in school %" PRIu64 ". Times are in UTC%s.", pupil,
            reply->school, zone);
    } else {
        (void)snprintf(shown->title, sizeof shown->title, "Times are in UTC%s.", zone);
    }
}

void reads_show_add(struct reads_shown *shown, const Zhurnal__V1__ListReadsResponse *reply)
{
    set_title(shown, reply);
    set_removed(shown, reply);
    for (size_t i = 0; i < reply->n_reads; i++) {
        add_row(shown, reply, reply->reads[i]);
    }
    for (size_t i = 0; i < reply->n_members; i++) {
        const Zhurnal__V1__ReadsOfMember *member = reply->members[i];
        if (member->failure[0] != '\0' || member->lost > 0) {
            add_warning(shown, member);
        }
        if (member->first_day != 0 &&
            (shown->first_day == 0 || member->first_day < shown->first_day)) {
            shown->first_day = member->first_day;
        }
    }
    shown->count += reply->n_reads;
    shown->has_more = reply->next_token[0] != '\0';
}

static int print_table(const struct reads_shown *shown)
{
    const uint32_t day = shown->first_day;
    const char *none = shown->has_silent
        ? "No such read was found, but a part of the record is missing."
        : "No such read is recorded.";
    text_write(shown->title, strlen(shown->title), stdout);
    (void)putchar('\n');
    int status = shown->count > 0 ? table_write(&shown->table, stdout) : STATUS_OK;
    (void)fputs(shown->count == 0 ? none
            : shown->request->summary
            ? "The newest come first."
            : "A line stands for all such reads at one node in that hour.",
        stdout);
    if (day != 0) {
        char date[CIVIL_DAY_TEXT_SIZE];
        printf(" The record begins on %s.", civil_day_text(day, date));
    }
    (void)puts(
        shown->has_more ? "\nThere are older lines: give --all, --to DAY or --summary." : "");
    return (status == STATUS_OK && fflush(stdout) == 0) || reader_has_left() ? EXIT_OK
                                                                             : EXIT_REFUSED;
}

int reads_show_end(struct reads_shown *shown, bool wants_table)
{
    int code = wants_table ? print_table(shown) : EXIT_OK;
    for (size_t i = 0; i < shown->warning_count; i++) {
        say("%s", shown->warnings[i].text);
    }
    if (shown->removed_count > 0) {
        say("%s %s removed from the cluster. The reads at a removed member are listed only if "
            "another member has a copy of its record: see \"Who has read what\" in the manual",
            shown->removed, shown->removed_count == 1 ? "was" : "were");
    }
    return code == EXIT_OK && shown->has_silent ? EXIT_UNREACHABLE : code;
}

void reads_show_deinit(struct reads_shown *shown)
{
    table_deinit(&shown->table);
}
