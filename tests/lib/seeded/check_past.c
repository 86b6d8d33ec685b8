/* What has been paid, printed or signed stays as it was. */
#include "tests/lib/report_fixture.h"
#include "tests/lib/seeded/checks.h"
#include "tests/lib/test.h"
#include "tests/lib/views_fixture.h"

#include <stdlib.h>
#include <string.h>

static void add_text(struct seeded_lines *lines, const char *whose, const char *text)
{
    for (unsigned number = 1; *text != '\0'; number++) {
        const size_t size = strcspn(text, "\n");
        seeded_add_line(lines, whose, "line %03u: %.*s", number, (int)size, text);
        text += size + (text[size] != '\0');
    }
}

static void compare(struct seeded_comparison *c, const char *then, const char *now)
{
    if (strcmp(then, now) != 0) {
        add_text(&c->expected, c->whose, then);
        add_text(&c->shown, c->whose, now);
    }
}

static const char *read_pay(const struct seeded *s, unsigned last_day)
{
    return report_run(s->f,
        &(struct report_call){.name = "workload",
            .arguments = {{"from", seeded_date(0)}, {"to", seeded_date(last_day)}}});
}

static unsigned count_printouts(const struct seeded *s)
{
    return s->model.n_classes + s->model.n_pages;
}

/* The diaries of each class, and then each page. as_of 0: as they are now. */
static char *print(
    const struct seeded *s, const struct seeded_past *past, unsigned number, uint64_t as_of)
{
    struct printout_options options = {.as_of = as_of};
    if (number < s->model.n_classes) {
        options.kind = PRINTOUT_DIARIES;
        options.id = SEEDED_CLASS + number;
        options.day = seeded_date(past->day);
    } else {
        options.kind = PRINTOUT_PAGE;
        options.id = SEEDED_PAGE + number - s->model.n_classes;
        options.period = SEEDED_PERIOD;
    }
    return seeded_print(s, options);
}

void seeded_free_past(struct seeded_past *past)
{
    free(past->pay);
    for (unsigned i = 0; i < SEEDED_PRINTOUTS; i++) {
        free(past->printouts[i]);
    }
    *past = (struct seeded_past){0};
}

void seeded_keep_past(const struct seeded *s, struct seeded_past *past)
{
    seeded_free_past(past);
    past->day = s->draw.today;
    past->index = s->f->ledger.last;
    past->is_new = s->model.is_new;
    past->pay = strdup(read_pay(s, past->day));
    assert_non_null(past->pay);
    for (unsigned i = 0; i < count_printouts(s); i++) {
        past->printouts[i] = print(s, past, i, 0);
    }
}

void seeded_check_past_pay(
    const struct seeded *s, const struct seeded_past *past, struct seeded_comparison *c)
{
    compare(c, past->pay, read_pay(s, past->day));
}

static void compare_printouts(const struct seeded *s, const struct seeded_past *past,
    uint64_t as_of, struct seeded_comparison *c)
{
    for (unsigned i = 0; i < count_printouts(s); i++) {
        char *text = print(s, past, i, as_of);
        seeded_set_whose(c, "paper", i);
        compare(c, past->printouts[i], text);
        free(text);
    }
}

/* A new paper has the form of the new level. */
void seeded_check_printed_anew(
    const struct seeded *s, const struct seeded_past *past, struct seeded_comparison *c)
{
    if (past->is_new == s->model.is_new) {
        compare_printouts(s, past, 0, c);
    }
}

void seeded_check_printed_as_then(
    const struct seeded *s, const struct seeded_past *past, struct seeded_comparison *c)
{
    compare_printouts(s, past, past->index, c);
}

void seeded_check_signatures(const struct seeded *s, struct seeded_comparison *c)
{
    Zhurnal__V1__GetControlRequest request = ZHURNAL__V1__GET_CONTROL_REQUEST__INIT;
    request.with_changes = true;
    const Zhurnal__V1__GetControlResponse *reply =
        views_read_as(s->f, DEPUTY, 0, VIEWS_CALL(get_control, reads_get_control), &request);
    for (size_t i = 0; i < reply->n_pages; i++) {
        const Zhurnal__V1__PageControl *page = reply->pages[i];
        for (size_t k = 0; k < page->n_locks; k++) {
            SEEDED_SHOWN(c, "page %u: %s", (unsigned)page->page->page - SEEDED_PAGE,
                page->locks[k]->changed ? "changed" : "signed");
        }
    }
    for (unsigned page = 0; page < s->model.n_pages; page++) {
        SEEDED_EXPECT(c, "page %u: signed", page);
    }
}
