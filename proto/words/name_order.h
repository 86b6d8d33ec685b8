/* Sorts the pupils and subjects of an answer by their names, and then by their ids. A printout that
 * replaces the names sorts them again in the same way. Pure. */
#ifndef PROTO_WORDS_NAME_ORDER_H
#define PROTO_WORDS_NAME_ORDER_H

#include <zhurnal/v1/overall.pb-c.h>
#include <zhurnal/v1/page.pb-c.h>

void name_order_sort_pupils(Zhurnal__V1__PagePupil **pupils, size_t count);
void name_order_sort_subjects(Zhurnal__V1__CardSubject **subjects, size_t count);

#endif
