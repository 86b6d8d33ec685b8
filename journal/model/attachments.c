#include "journal/model/attachments.h"

#include "journal/facts/handed_in.h"
#include "journal/facts/people.h"
#include "journal/model/addressees.h"
#include "journal/model/file_keeping.h"
#include "journal/model/lesson.h"
#include "journal/model/named_files.h"
#include "journal/model/pages.h"
#include "journal/rules/deadlines.h"
#include "journal/rules/event_table.h"
#include "proto/feature_levels.h"
#include "proto/short_names.h"
#include "proto/words/words.h"

#include <inttypes.h>

#define FILE_STATE(name) ZHURNAL__V1__ATTACHED_FILE_STATE__ATTACHED_FILE_STATE_##name

/* ---- uploading ---- */

/* Whether the actor has one of the roles. If he names no role, only his staff roles count. */
static bool acts_in(const struct read_rights *access, uint32_t roles)
{
    bool acts = false;
    for (size_t i = 0; i < access->count && !acts; i++) {
        const uint32_t role = (uint32_t)access->grants[i]->role;
        acts = (roles >> role & 1) != 0 &&
            (access->role == role || (access->role == 0 && !event_table_is_family(role)));
    }
    return acts;
}

int attachments_check_upload(struct reading *reading)
{
    const struct journal_reader *reader = reading->source.reader;
    const uint32_t level = journal_progress(reader->views, reader->journal).level;
    if (level < LEVEL_OF_PROMISES) {
        return error_set(reading->err, STATUS_PRECONDITION,
            "files need feature level %d, and the cluster has level %" PRIu32
            ": upgrade all nodes, then run zhurnalctl level raise",
            LEVEL_OF_PROMISES, level);
    }
    uint32_t roles = event_table_find(KIND(HOMEWORK_SET))->by;
    roles |= level >= LEVEL_OF_FAMILIES ? event_table_find(KIND(MESSAGE_SENT))->by : 0;
    return acts_in(&reading->access, roles)
        ? STATUS_OK
        : error_set(reading->err, STATUS_DENIED,
              "only a person who may set homework, or from feature level %d on write messages, can "
              "upload files. A pupil or a guardian must name that role",
              LEVEL_OF_FAMILIES);
}

/* ---- reading ---- */

/* A diary shows homework at the lesson where it was given, and on the day when it is due. */
static bool is_in_diary(
    struct reading *reading, const struct fact *opened, const struct fact *fact, uint64_t pupil)
{
    struct facts *facts = &reading->source.facts;
    if (!read_rights_to_person(&reading->access, READ_RIGHTS_DIARY, pupil) ||
        (people_on_page(facts, opened, pupil, fact->day) == NULL &&
            (fact->text.due_day == 0 ||
                people_on_page(facts, opened, pupil, fact->text.due_day) == NULL))) {
        return false;
    }
    Zhurnal__V1__PageHomework *homework = reading_homework(&reading->source, fact);
    return homework != NULL && reading_homework_narrow(homework, pupil);
}

/* The actor may read homework if he may read its page, or the diary of a pupil who was on it. */
static bool may_read_homework(struct reading *reading, const struct fact *homework)
{
    const struct fact *opened = pages_find(&reading->source, homework->text.page);
    bool may = read_rights_to_page(&reading->access, opened);
    if (may || opened == NULL) {
        return may;
    }
    if (opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL) {
        return is_in_diary(reading, opened, homework, opened->page.owner);
    }
    bool is_class = opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_CLASS_ID;
    FOR_EACH_FACT (move, &reading->source.facts, is_class ? ROW_CLASS : ROW_GROUP,
        opened->page.owner, KIND(PUPIL_ENROLLED), KIND(PUPIL_MOVED), KIND(GROUP_JOINED)) {
        may = may || is_in_diary(reading, opened, homework, move->move.pupil);
    }
    return may;
}

/* Nobody may read photos that were replaced. */
static bool may_read_work(struct reading *reading, struct fact_list lesson, const struct fact *work)
{
    const struct read_rights *access = &reading->access;
    const uint64_t pupil = work->handed_in.pupil;
    return !access->reads_all &&
        handed_in_find(&reading->source.facts, lesson, work->handed_in.work, pupil).fact == work &&
        (read_rights_as_family(access, pupil) ||
            read_rights_to_page(access, pages_find(&reading->source, work->handed_in.page)));
}

static bool may_read_message(struct reading *reading, const struct fact *sent)
{
    const struct message_reader actor = addressees_actor(reading);
    return (!reading->access.reads_all || messages_is_of_staff(sent->message.author_role)) &&
        messages_ways(&actor, sent) != 0 && !messages_is_withheld(&actor, sent);
}

bool attachments_may_read(struct reading *reading, struct fact_list row, const struct fact *fact,
    const uint8_t sha256[SHA256_SIZE])
{
    if (!facts_in_force(&reading->source.facts, fact)) {
        return false;
    }
    const bool may = fact->kind == KIND(HOMEWORK_SET) ? may_read_homework(reading, fact)
        : fact->kind == KIND(MESSAGE_SENT)            ? may_read_message(reading, fact)
                                                      : may_read_work(reading, row, fact);
    return may && named_files_state(&reading->source, fact, sha256) == 0;
}

/* The state of a file, according to the events that the actor may read. */
struct opening {
    struct reading *reading;
    struct file_state state;
    bool is_named;
    bool was_had;
    const struct fact *having; /* The newest event that has the file, or NULL. */
};

static bool look_at(void *arg, struct fact_list row, const struct fact *fact)
{
    struct opening *o = arg;
    struct facts *facts = &o->reading->source.facts;
    const uint8_t *sha256 = o->state.file.sha256;
    if (attachments_may_read(o->reading, row, fact, sha256)) {
        o->is_named = true;
        o->was_had = o->was_had || named_files_had(facts, sha256, row, fact);
        o->having = named_files_has(facts, &o->state, row, fact) ? fact : o->having;
    }
    return true;
}

int attachments_open(struct reading *reading, const uint8_t sha256[SHA256_SIZE],
    struct stored_file *file, const char **name)
{
    struct source *source = &reading->source;
    struct opening o = {.reading = reading, .state = file_rows_state(&source->facts, sha256)};
    (void)file_rows_each_naming(&source->facts, sha256, look_at, &o);
    if (!o.is_named) {
        return error_set(reading->err, STATUS_NOT_FOUND,
            "no homework, handed-in work or message that this person may read has a file with "
            "this hash");
    }
    /* The error must not reveal whether somebody else has uploaded the file. */
    if (!o.was_had) {
        return error_set(reading->err, STATUS_PRECONDITION,
            "the homework names this file, but its teacher has not uploaded it");
    }
    if (o.having == NULL || o.state.stored_index == 0) {
        return error_set(reading->err, STATUS_PRECONDITION, "%s",
            o.having == NULL && o.state.head_index != 0 ? "the head has deleted this file"
                                                        : "this file has expired");
    }
    *file = o.state.file;
    *name = named_files_name(source, o.having, sha256);
    return *name != NULL ? STATUS_OK : reading_no_memory(reading);
}

/* ---- in answers ---- */

static bool describe(struct source *source, struct fact_list row, const struct fact *fact,
    const Zhurnal__V1__Attachment *named, Zhurnal__V1__AttachedFile *file)
{
    const Zhurnal__V1__TextState hidden = named_files_state(source, fact, named->sha256.data);
    if (hidden != ZHURNAL__V1__TEXT_STATE__TEXT_STATE_UNSPECIFIED) {
        file->state = FILE_STATE(HIDDEN);
        file->name = source_copy(
            source, words_hidden_text(hidden == ZHURNAL__V1__TEXT_STATE__TEXT_STATE_ERASED));
        return file->name != NULL;
    }
    const struct file_state state = file_rows_state(&source->facts, named->sha256.data);
    file->name = source_part(source, fact, named->name_part);
    file->sha256 = named->sha256;
    file->size = named->size;
    file->state = FILE_STATE(DELETED);
    if (named_files_has(&source->facts, &state, row, fact)) {
        file->state = FILE_STATE(STORED);
        file->kept_to_day =
            deadlines_day_at(&source->facts, file_keeping_until_ms(source, row, fact));
    }
    return file->name != NULL;
}

bool attachments_list(struct source *source, struct fact_list row, const struct fact *fact,
    struct attached_files *files)
{
    const struct file_names names = file_rows_names_of(source_event(source, fact));
    bool ok = true;
    for (size_t i = 0; ok && i < names.count; i++) {
        assert(names.at[i]->sha256.len == SHA256_SIZE); /* The validator has checked the size. */
        Zhurnal__V1__AttachedFile *file =
            source_new(source, &zhurnal__v1__attached_file__descriptor);
        ok = SOURCE_ADD(source, files, at, file) && describe(source, row, fact, names.at[i], file);
    }
    return ok;
}
