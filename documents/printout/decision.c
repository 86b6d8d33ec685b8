/* Words the decision of the teachers' council about a pupil, in the same way for all printouts. */
#include "documents/printout/job.h"
#include "proto/words/promotion.h"

#include <inttypes.h>

int decision_ask(
    struct printout *printout, uint64_t year, uint64_t class_id, uint64_t pupil, job_take take)
{
    Zhurnal__V1__GetYearResultsRequest *request = JOB_NEW(printout, get_year_results_request);
    if (request != NULL) {
        request->year = year;
        request->class_id = class_id;
        request->pupil = pupil;
    }
    return job_call(printout, request, take);
}

const Zhurnal__V1__YearDecided *decision_last(const Zhurnal__V1__PupilYear *pupil)
{
    return pupil->decided != NULL ? pupil->decided : pupil->admission;
}

/* The wording is gender-neutral, because the journal does not know the pupil's gender. */
void decision_write(struct html *html, Zhurnal__V1__YearDecision decision, uint32_t grade)
{
    const bool is_conditional = decision == YEAR_DECISION(CONDITIONAL);
    if (decision != YEAR_DECISION(PROMOTED) && !is_conditional) {
        html_text(html, words_of(WORDS_YEAR_DECISION, decision)->printout);
    } else if (grade == 0) {
        html_text(html, "перевести в следующий класс");
    } else {
        html_format(html, "перевести %s %" PRIu32 " класс", grade == 1 ? "во" : "в", grade + 1);
    }
    html_text(html, is_conditional ? " условно" : "");
}

/* Returns debt i, counting earlier debts first, or NULL if the printout omits this debt. */
static const Zhurnal__V1__AcademicDebt *named_debt(
    const Zhurnal__V1__PupilYear *pupil, const Zhurnal__V1__YearDecided *of, size_t i)
{
    if (i < pupil->n_earlier_debts) {
        return pupil->earlier_debts[i]->settled ? NULL : pupil->earlier_debts[i];
    }
    const Zhurnal__V1__AcademicDebt *debt = pupil->debts[i - pupil->n_earlier_debts];
    const bool is_ground = of != NULL &&
        (of->decision == YEAR_DECISION(CONDITIONAL) ||
            of->decision == YEAR_DECISION(NOT_ADMITTED) ||
            of->decision == YEAR_DECISION(EXAMS_IN_SEPTEMBER));
    return !debt->settled || is_ground ? debt : NULL;
}

bool decision_has_debts(const Zhurnal__V1__PupilYear *pupil, const Zhurnal__V1__YearDecided *of)
{
    bool found = false;
    for (size_t i = 0; i < pupil->n_earlier_debts + pupil->n_debts; i++) {
        found = found || named_debt(pupil, of, i) != NULL;
    }
    return found;
}

void decision_write_debts(
    struct html *html, const Zhurnal__V1__PupilYear *pupil, const Zhurnal__V1__YearDecided *of)
{
    const Zhurnal__V1__YearDecided *decided = of != NULL ? of : pupil->decided;
    const char *before = "Академическая задолженность: ";
    char day[WORDS_SIZE];
    if (!decision_has_debts(pupil, of)) {
        return;
    }
    for (size_t i = 0; i < pupil->n_earlier_debts + pupil->n_debts; i++) {
        const Zhurnal__V1__AcademicDebt *debt = named_debt(pupil, of, i);
        if (debt != NULL && debt->page != NULL) {
            html_text(html, before);
            html_text(html, debt->page->subject_name);
            html_text(html, debt->year != 0 ? " за " : "");
            html_text(html, debt->year_label);
            html_text(html,
                debt->period_kind == ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_EXAM ? " (экзамен)"
                                                                                : "");
            html_text(html, debt->settled ? " (пересдано)" : "");
            before = ", ";
        }
    }
    html_text(html, ".");
    if (decided != NULL && decided->retake_day != 0) {
        html_format(html, " Пересдача до %s.", words_date(decided->retake_day, day));
    }
    if (decided != NULL && decided->commission_day != 0) {
        html_format(
            html, " Повторная, с комиссией, до %s.", words_date(decided->commission_day, day));
    }
}
