#include "tests/lib/signed_texts.h"

#include "documents/printout/job.h"
#include "tests/lib/test.h"

#include <inttypes.h>
#include <stdlib.h>

#define CHANGED  "Изменена после подписи"
#define UNSIGNED "ещё не подписаны"
#define NOW      " (ныне "

unsigned signed_texts_compared, signed_texts_renamed;

void signed_texts_init(struct signed_texts *t, struct rules_fixture *f)
{
    *t = (struct signed_texts){0};
    archive_fixture_init(&t->maker, f);
}

void signed_texts_deinit(struct signed_texts *t)
{
    for (size_t i = 0; i < t->count; i++) {
        free(t->at[i].text);
    }
}

void signed_texts_follow(
    struct signed_texts *t, enum printout_kind kind, uint64_t id, uint64_t period)
{
    assert_true(t->count < SIGNED_TEXTS_MAX);
    t->at[t->count++] = (struct signed_text){.kind = kind, .id = id, .period = period};
}

/* ---- printing ---- */

struct printed {
    char *text; /* NULL: there is no such paper. */
    bool is_signed, has_mark;
};

static bool says_signed(const struct printout *printout, const char *text)
{
    char period[WORDS_SIZE];
    char line[WORDS_NAME_SIZE];
    snprintf(line, sizeof line, "\n%s. Подписана: ", words_period(printout->period, period));
    return strstr(text, line) != NULL || strstr(text, ". Закрыта вместе с годом: ") != NULL ||
        (printout->period->period_kind < ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_YEAR &&
            strstr(text, ". Подписана: ") != NULL);
}

/* The council decides after the signing, so its column is no part of what is signed. It is the last
 * cell of the heading, and of each row with a number. */
static void drop_decisions(char *text)
{
    char *line = strstr(text, "Решение педсовета\t\n") != NULL ? strstr(text, "\n№\t") : NULL;
    for (; line != NULL; line = strchr(line + 1, '\n')) {
        char *end = strchr(line + 1, '\n');
        const size_t digits = strspn(line + 1, "0123456789");
        if (strncmp(line, "\n№\t", strlen("\n№\t")) == 0 ||
            (digits > 0 && line[1 + digits] == '\t')) {
            char *cell = (char *)memrchr(line, '\t', (size_t)(end - 1 - line)) + 1;
            memmove(cell, end, strlen(end) + 1);
        }
    }
}

/* An auditor prints, whom no entry can lock out. */
static struct printed print_one(struct signed_texts *t, struct signed_text one)
{
    struct printed printed = {0};
    struct printout *printout = printout_create(&(struct printout_options){.kind = one.kind,
        .id = one.id,
        .period = one.period,
        .school = LEDGER_SCHOOL,
        .now_ms = t->maker.f->ledger.clock_ms});
    const int status = archive_fixture_answer(&t->maker, printout_calls(printout));
    assert_true(status == STATUS_OK || status == STATUS_NOT_FOUND);
    if (status == STATUS_OK) {
        const struct bytes text = printout_text(printout);
        printed.text = strndup((const char *)text.data, text.size);
        drop_decisions(printed.text);
        printed.has_mark = strstr(printed.text, CHANGED) != NULL;
        printed.is_signed = one.kind == PRINTOUT_PAGE ? says_signed(printout, printed.text)
                                                      : strstr(printed.text, UNSIGNED) == NULL &&
                strstr(printed.text, "\tПропущено уроков") != NULL &&
                strstr(printed.text, "имя\tПропущено уроков") == NULL &&
                strstr(printed.text, "имя\t\tПропущено уроков") == NULL;
    }
    printout_free(printout);
    return printed;
}

/* A class is signed if its sheet has subjects, and names no page that is not signed. Of a journal
 * only the cover counts: its list is that of today, and its pages are followed by themselves. */
static struct printed print(struct signed_texts *t, struct signed_text one)
{
    if (one.kind != PRINTOUT_JOURNAL) {
        return print_one(t, one);
    }
    struct printed journal = print_one(t, one);
    one.kind = PRINTOUT_SHEET;
    const struct printed sheet = print_one(t, one);
    char *list = journal.text != NULL ? strstr(journal.text, "Список класса") : NULL;
    if (list != NULL) {
        *list = '\0';
    }
    journal.is_signed = sheet.is_signed;
    free(sheet.text);
    return journal;
}

void signed_texts_take(struct signed_texts *t, uint64_t page, uint64_t period)
{
    for (size_t i = 0; i < t->count; i++) {
        struct signed_text *one = &t->at[i];
        if ((page == 0 || one->kind != PRINTOUT_PAGE || one->id == page) &&
            (period == 0 || one->period == period)) {
            const struct printed printed = print(t, *one);
            free(one->text);
            one->text = printed.is_signed && !printed.has_mark ? strdup(printed.text) : NULL;
            free(printed.text);
        }
    }
}

/* ---- comparing ---- */

/* Takes each « (ныне …)» out of the text. */
static void keep_former_names(char *text)
{
    for (char *at = strstr(text, NOW); at != NULL; at = strstr(at, NOW)) {
        const char *end = strchr(at, ')');
        assert_non_null(end);
        memmove(at, end + 1, strlen(end + 1) + 1);
    }
}

static bool has_hidden(const char *text)
{
    return strstr(text, "Данные\u00a0") != NULL || strstr(text, NAME_CHANGED) != NULL ||
        strstr(text, words_hidden_text(false)) != NULL ||
        strstr(text, words_hidden_text(true)) != NULL;
}

/* A hidden name has another place in the alphabet, so rows may move. Then only the short cells are
 * compared, in any order: marks, means and days. */
static uint64_t hash_short_cells(const char *text)
{
    enum { SHORT = 5, PRIME = 1000003 };
    uint64_t sum = 0;
    while (*text != '\0') {
        const size_t size = strcspn(text, "\t\n");
        uint64_t hash = 1;
        for (size_t i = 0; size <= SHORT && i < size; i++) {
            hash = (hash ^ (uint8_t)text[i]) * PRIME;
        }
        sum += hash * hash;
        text += size + 1;
    }
    return sum;
}

/* Whether the earlier cell says «ныне» with a name that the later one has. */
static bool has_name_of_now(const char *earlier, const char *later)
{
    for (const char *at = strstr(earlier, NOW); at != NULL; at = strstr(at, NOW)) {
        at += strlen(NOW);
        if (memmem(later, strlen(later), at, strcspn(at, ")")) != NULL) {
            return true;
        }
    }
    return false;
}

/* A cell that was taken with «ныне» shows two signings, at which a name was not the same. If that
 * name changes again, also back to the first one, the cell gives the second one as its former name.
 */
static bool is_same_cell(struct bytes then, struct bytes now)
{
    char *taken = strndup((const char *)then.data, then.size);
    char *cell = strndup((const char *)now.data, now.size);
    const bool is_renamed = strstr(cell, NOW) != NULL;
    keep_former_names(cell);
    const bool has_second_name = is_renamed && has_name_of_now(taken, cell);
    keep_former_names(taken);
    const bool is_same = has_second_name || strcmp(taken, cell) == 0;
    free(taken);
    free(cell);
    return is_same;
}

static bool has_same_cells(const char *then, const char *now)
{
    for (;; then++, now++) {
        const size_t sizes[] = {strcspn(then, "\t\n"), strcspn(now, "\t\n")};
        const bool is_same = is_same_cell(bytes_of(then, sizes[0]), bytes_of(now, sizes[1]));
        then += sizes[0];
        now += sizes[1];
        if (!is_same || *then != *now || *then == '\0') {
            return is_same && *then == *now;
        }
    }
}

static void compare(const struct signed_texts *t, const struct signed_text *one, char *now)
{
    char *then = strdup(one->text);
    signed_texts_compared++;
    signed_texts_renamed += strstr(now, NOW) != NULL;
    const bool may_move_rows = has_hidden(then) || has_hidden(now);
    if (may_move_rows) {
        keep_former_names(then);
        keep_former_names(now);
    }
    const bool is_same =
        may_move_rows ? hash_short_cells(then) == hash_short_cells(now) : has_same_cells(then, now);
    if (!is_same) {
        (void)fprintf(stderr, "Signed:\n%s\nNow:\n%s\n", then, now);
        fail_msg("at index %" PRIu64 " the %s of %" PRIu64 " for period %" PRIu64
                 " differs from what was signed, and does not say so",
            t->maker.f->ledger.last, printout_kind_name(one->kind), one->id, one->period);
    }
    free(then);
}

/* A sheet that names a new page as not signed says that it has changed too. */
void signed_texts_check(struct signed_texts *t, size_t count)
{
    for (size_t i = 0; i < t->count && count > 0; i++) {
        const struct signed_text *one = &t->at[t->next++ % t->count];
        if (one->text == NULL) {
            continue;
        }
        const struct printed now = print(t, *one);
        if (now.text != NULL && !now.has_mark && (now.is_signed || one->kind == PRINTOUT_PAGE)) {
            compare(t, one, now.text);
        }
        free(now.text);
        count--;
    }
}
