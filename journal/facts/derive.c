#include "journal/facts/derive.h"

#include "proto/short_names.h"

const struct fact *derive_lesson(struct facts *facts, uint64_t lesson)
{
    FOR_EACH_FACT (held, facts, ROW_LESSON, lesson, KIND(LESSON_HELD)) {
        return held;
    }
    return NULL;
}

const struct fact *derive_work(struct facts *facts, uint64_t work)
{
    FOR_EACH_FACT (set, facts, ROW_WORK, work, KIND(WORK_SET)) {
        return set;
    }
    return NULL;
}
