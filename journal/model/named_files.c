#include "journal/model/named_files.h"

#include "journal/erasure/coverage.h"
#include "proto/short_names.h"

/* Returns the version that this homework has corrected, or NULL if it is the first version. */
static const struct fact *corrected_by(struct fact_list lesson, const struct fact *homework)
{
    FOR_EACH_FACT_WITH_HISTORY (fact, lesson) {
        if (fact->kind == KIND(HOMEWORK_SET) && fact->gone_index == homework->index &&
            fact->gone_event == homework->event) {
            return fact;
        }
    }
    return NULL;
}

/* Only uploads and homework with an index above `after` count. */
static bool homework_has(struct facts *facts, const uint8_t *sha256, uint64_t after,
    struct fact_list lesson, const struct fact *homework)
{
    while (
        homework != NULL && homework->index > after && file_rows_names(facts, sha256, homework)) {
        if (homework->text.whole_index == 0 &&
            file_rows_upload(facts, sha256, homework->author) > after) {
            return true;
        }
        homework = corrected_by(lesson, homework);
    }
    return false;
}

bool named_files_has(struct facts *facts, const struct file_state *state, struct fact_list row,
    const struct fact *fact)
{
    return fact->kind == KIND(HOMEWORK_SET)
        ? homework_has(facts, state->file.sha256, state->head_index, row, fact)
        : fact->index > state->file.generation;
}

bool named_files_had(struct facts *facts, const uint8_t sha256[SHA256_SIZE], struct fact_list row,
    const struct fact *fact)
{
    return fact->kind != KIND(HOMEWORK_SET) || homework_has(facts, sha256, 0, row, fact);
}

static const Zhurnal__V1__Attachment *find(
    struct source *source, const struct fact *fact, const uint8_t *sha256)
{
    static const Zhurnal__V1__Attachment none = ZHURNAL__V1__ATTACHMENT__INIT;
    const struct file_names names = file_rows_names_of(source_event(source, fact));
    for (size_t i = 0; i < names.count; i++) {
        if (names.at[i]->sha256.len == SHA256_SIZE &&
            memcmp(names.at[i]->sha256.data, sha256, SHA256_SIZE) == 0) {
            return names.at[i];
        }
    }
    return &none;
}

/* Whether the file is hidden because the texts about the message's child are blocked. This uses the
 * fact's child, because a reply may be about a child named only in the earlier message. */
static Zhurnal__V1__TextState state_by_child(struct source *source, const struct fact *sent)
{
    const enum coverage coverage =
        coverage_of_note(&source->facts, sent->message.about, sent->index, bytes_of("", 0));
    return source_state_of(coverage);
}

Zhurnal__V1__TextState named_files_state(
    struct source *source, const struct fact *fact, const uint8_t sha256[SHA256_SIZE])
{
    if (!coverage_has_blocks(&source->facts)) {
        return ZHURNAL__V1__TEXT_STATE__TEXT_STATE_UNSPECIFIED;
    }
    if (fact->kind == KIND(HOMEWORK_SET)) {
        return source_files_state(source, fact);
    }
    const Zhurnal__V1__TextState of_name =
        source_part_state(source, fact, find(source, fact, sha256)->name_part);
    const Zhurnal__V1__TextState of_child =
        fact->kind == KIND(MESSAGE_SENT) ? state_by_child(source, fact) : of_name;
    return of_child > of_name ? of_child : of_name;
}

char *named_files_name(
    struct source *source, const struct fact *fact, const uint8_t sha256[SHA256_SIZE])
{
    const Zhurnal__V1__Attachment *named = find(source, fact, sha256);
    return named->name_part != 0 ? source_part(source, fact, named->name_part)
                                 : source_copy(source, named->name);
}
