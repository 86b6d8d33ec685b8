#include "journal/facts/derive.h"

#include "journal/entry/kind.h"

const struct fact *derive_lesson(struct facts *facts, uint64_t lesson)
{
    return facts_only(facts_with_history(facts, ROW_LESSON, lesson, 0), KIND(LESSON_HELD));
}

const struct fact *derive_work(struct facts *facts, uint64_t work)
{
    return facts_only(facts_with_history(facts, ROW_WORK, work, 0), KIND(WORK_SET));
}
