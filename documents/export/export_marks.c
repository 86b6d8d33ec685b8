/* One mark, as a cell of a workbook and as a row of results.csv. */
#include "documents/export/export_job.h"
#include "proto/short_names.h"

#include <inttypes.h>

struct spreadsheet_value export_mark_value(const Zhurnal__V1__Mark *mark)
{
    if (mark == NULL) {
        return (struct spreadsheet_value){0};
    }
    return mark->mark_kind == MARK_KIND(NUMBER)
        ? spreadsheet_number(mark->number)
        : spreadsheet_text(words_of(WORDS_MARK_KIND, (uint32_t)mark->mark_kind)->screen);
}

/* OneRoster allows only numbers. So «зачёт» is written as 1, and any other non-number as 0. */
void export_score_write(struct school_export *x, const struct export_score *score)
{
    char id[WORDS_NAME_SIZE];
    const Zhurnal__V1__Mark *mark = score->mark;
    const bool is_number = mark->mark_kind == MARK_KIND(NUMBER);
    const bool is_graded =
        is_number || mark->mark_kind == MARK_KIND(PASSED) || mark->mark_kind == MARK_KIND(FAILED);
    const char *other = mark->mark_kind == MARK_KIND(EXEMPT) ? "exempt" : "not submitted";
    const char *point = mark->mark_kind == MARK_KIND(PASSED) ? "1" : "0";
    snprintf(id, sizeof id, "%s-%" PRIu64 "-%" PRIu32 "-%u", score->line_item, score->pupil,
        score->position, score->repeat);
    ONEROSTER_ROW(&x->set, ONEROSTER_RESULTS, {"sourcedId", .text = id},
        {"lineItemSourcedId", .text = score->line_item},
        {"studentSourcedId", .number = score->pupil},
        {"scoreStatus", .text = is_graded ? "fully graded" : other},
        {"score", .text = is_number ? NULL : point, .number = mark->number},
        {"scoreDate", .day = score->day},
        {"markKind", .text = export_enum_name(WORDS_MARK_KIND, (int)mark->mark_kind)},
        {"position", .text = score->position == 0 ? "0" : NULL, .number = score->position},
        {"weight", .number = score->weight});
    x->counts.marks++;
}
