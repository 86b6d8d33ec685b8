#include "journal/rules/marks.h"

#include "journal/facts/people.h"
#include "journal/rules/validator.h"
#include "proto/short_names.h"
#include "proto/words/scales.h"

uint8_t marks_grade_of(struct validation *j, uint64_t pupil, uint32_t day)
{
    const struct fact *enrolled = people_enrolment(j->facts, pupil, day);
    const struct fact *formed = enrolled != NULL
        ? facts_first(j->facts, ROW_CLASS, enrolled->move.to, KIND(CLASS_FORMED))
        : NULL;
    return formed != NULL ? formed->class_formed.grade : 0;
}

static bool is_on_scale(
    const Zhurnal__V1__Mark *mark, const struct scale *scale, enum marks_use use)
{
    switch ((int)mark->mark_kind) {
    case MARK_KIND(NUMBER):
        return scale != NULL && scales_has_number(scale, mark->number);
    case MARK_KIND(PASSED):
    case MARK_KIND(FAILED):
        return scale != NULL && scale->has_pass;
    case MARK_KIND(DEBT):
        return use == MARKS_OF_LESSON;
    case MARK_KIND(NOT_ASSESSED):
    case MARK_KIND(EXEMPT):
        return use == MARKS_FINAL;
    default:
        return false; /* Only a later feature level knows this kind of mark. */
    }
}

bool marks_check_value(struct validation *j, const struct fact *subject, uint8_t grade,
    const Zhurnal__V1__Mark *mark, enum marks_use use)
{
    if (grade == 1 || !subject->subject.marked) {
        return validator_refuse(j, RULE_NOT_MARKED);
    }
    const struct scale *scale = scales_find(subject->subject.scale, j->level);
    return (mark != NULL && is_on_scale(mark, scale, use)) ||
        validator_refuse(j, RULE_NOT_ON_SCALE);
}

bool marks_period_serves(const struct fact *period, uint8_t grade)
{
    return period->period.first_grade <= grade &&
        (period->period.last_grade == 0 || grade <= period->period.last_grade);
}

bool marks_period_has_debts(const struct fact *period)
{
    return period->period.period_kind == ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_YEAR ||
        period->period.period_kind == ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_EXAM;
}

bool marks_is_failing(const struct fact *final)
{
    const uint8_t kind = final->final.mark_kind;
    return kind == MARK_KIND(FAILED) || kind == MARK_KIND(NOT_ASSESSED) ||
        (kind == MARK_KIND(NUMBER) && final->final.number <= scales[SCALES_ROW_FIVE].lowest);
}
