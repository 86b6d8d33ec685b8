#include "proto/words/name_order.h"

#include "proto/words/collate.h"

#include <stdlib.h>

static int by_pupil(const void *left, const void *right)
{
    const Zhurnal__V1__PagePupil *a = *(Zhurnal__V1__PagePupil *const *)left;
    const Zhurnal__V1__PagePupil *b = *(Zhurnal__V1__PagePupil *const *)right;
    const int order = collate(a->name, b->name);
    return order != 0 ? order : (a->person > b->person) - (a->person < b->person);
}

void name_order_sort_pupils(Zhurnal__V1__PagePupil **pupils, size_t count)
{
    if (count > 1) {
        qsort((void *)pupils, count, sizeof(void *), by_pupil);
    }
}

static int by_subject(const void *left, const void *right)
{
    const Zhurnal__V1__CardSubject *a = *(Zhurnal__V1__CardSubject *const *)left;
    const Zhurnal__V1__CardSubject *b = *(Zhurnal__V1__CardSubject *const *)right;
    const int order = collate(a->name, b->name);
    return order != 0 ? order : (a->subject > b->subject) - (a->subject < b->subject);
}

void name_order_sort_subjects(Zhurnal__V1__CardSubject **subjects, size_t count)
{
    if (count > 1) {
        qsort((void *)subjects, count, sizeof(void *), by_subject);
    }
}
