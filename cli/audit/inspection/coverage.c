#include "cli/audit/inspection/coverage.h"

#include "cli/audit/compare/stored.h"
#include "cli/audit/inspection/lines.h"

/* An incomplete comparison counts as none, because a forger may have chosen what it left out. */
static enum comparison_scope proven_scope(const struct inspection *in)
{
    return in->has_compared && comparison_is_complete(&in->comparison) ? in->comparison.scope
                                                                       : COMPARE_NONE;
}

void coverage_write_compared(const struct inspection *inspection, FILE *out)
{
    char words[STORED_WORDS_SIZE];
    if (stored_list(proven_scope(inspection), STORED_COMPARED, words)) {
        lines_item(out, "С записями полностью сверены: %s.", words);
    }
    if (stored_list(proven_scope(inspection), STORED_SAMPLED, words)) {
        lines_item(out,
            "Выборочно, за один-два месяца, сверены: %s. Чтобы сверить все месяцы, добавьте к "
            "команде --compare all.",
            words);
    }
}

void coverage_write_limits(const struct inspection *inspection, FILE *out)
{
    char words[STORED_WORDS_SIZE];
    const enum comparison_scope scope = proven_scope(inspection);
    if (!inspection->is_of_whole_log) {
        lines_item(out,
            "Соблюдены ли правила журнала и следуют ли из записей страницы, дневники и "
            "отчёты. Это видит только проверяющий всех школ.");
    } else if (scope == COMPARE_NONE) {
        lines_item(out,
            "Всё ли на страницах, в дневниках и отчётах следует из записей: эта сверка %s.",
            inspection->has_compared ? "прошла не полностью" : "не проводилась");
    }
    if (stored_list(scope, STORED_NOT_COMPARED, words)) {
        lines_item(out, "Верно ли остальное на серверах. В сверку не вошли: %s.", words);
    }
}
