/* The printed text of signed periods, as an oracle. It keeps the text of each page, summary sheet
 * and cover of a journal from its signing. A later text must be the same, or say «Изменена после
 * подписи». Only «ныне» and what is blocked or erased may differ without that mark. */
#ifndef TESTS_LIB_SIGNED_TEXTS_H
#define TESTS_LIB_SIGNED_TEXTS_H

#include "documents/printout/printout.h"
#include "tests/lib/archive_fixture.h"

enum { SIGNED_TEXTS_MAX = 64 };

struct signed_text {
    enum printout_kind kind;
    uint64_t id, period;
    char *text; /* NULL: the period is not signed, or the paper had the mark from the start. */
};

struct signed_texts {
    struct archive_fixture maker;
    struct signed_text at[SIGNED_TEXTS_MAX];
    size_t count, next;
};

/* Of all schools so far: comparisons without the mark, and those that have met «ныне». */
extern unsigned signed_texts_compared, signed_texts_renamed;

void signed_texts_init(struct signed_texts *t, struct rules_fixture *f);
void signed_texts_deinit(struct signed_texts *t);
void signed_texts_follow(
    struct signed_texts *t, enum printout_kind kind, uint64_t id, uint64_t period);
/* Takes the texts anew: those of this page, and of all classes. 0 is any page, or any period. */
void signed_texts_take(struct signed_texts *t, uint64_t page, uint64_t period);
/* Prints so many signed papers, each in its turn, and fails the test if one differs. */
void signed_texts_check(struct signed_texts *t, size_t count);

#endif
