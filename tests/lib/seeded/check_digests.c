/* What the evening's digest says of the next school day: its outlook, and its text. */
#include "portal/notifications/digest.h"
#include "tests/lib/seeded/checks.h"
#include "tests/lib/test.h"
#include "tests/lib/views_fixture.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define START     "day %u from slot %u, minute %u, remote %d"
#define CANCELLED "slot %u: %s is cancelled, moved %d"
#define CHANGED   "slot %u: %s for «%s», room %.0u"

enum { PHRASE_SIZE = 200 };

/* ---- the model ---- */

struct school_day {
    unsigned day;
    const struct model_lesson *first; /* That he must attend. NULL: there is none. */
    bool is_remote;
};

/* Level 12 goes by slots. */
static bool begins_before(
    const struct model *m, const struct model_lesson *a, const struct model_lesson *b)
{
    const unsigned minute_a = a->time.to != 0 ? a->time.from : ~0U;
    const unsigned minute_b = b->time.to != 0 ? b->time.from : ~0U;
    return m->is_new && minute_a != minute_b ? minute_a < minute_b
        : a->slot != b->slot                 ? a->slot < b->slot
                                             : a->taught_page < b->taught_page;
}

static struct school_day next_school_day(const struct seeded *s, unsigned pupil)
{
    struct school_day next = {.day = s->draw.today, .is_remote = true};
    for (bool is_found = false; !is_found;) {
        assert_true(++next.day < MODEL_DAYS);
        MODEL_EACH_LESSON (l, &s->model, next.day) {
            is_found = is_found || model_is_of_pupil(l, pupil);
            if (model_is_of_pupil(l, pupil) && !l->is_cancelled &&
                model_must_attend(&s->model, l)) {
                next.is_remote = next.is_remote && model_is_remote_for(l, pupil);
                next.first =
                    next.first == NULL || begins_before(&s->model, l, next.first) ? l : next.first;
            }
        }
    }
    next.is_remote = next.is_remote && next.first != NULL;
    return next;
}

/* 0: it has none, or nobody goes there. */
static unsigned new_room_of(const struct model_lesson *l, unsigned pupil)
{
    return l->room != l->usual_room && !model_is_remote_for(l, pupil) ? l->room : 0;
}

/* ---- the outlook ---- */

static const Zhurnal__V1__ListNoticesResponse *read_outlooks(const struct seeded *s)
{
    Zhurnal__V1__ListNoticesRequest request = ZHURNAL__V1__LIST_NOTICES_REQUEST__INIT;
    Zhurnal__V1__DigestProgress digests = ZHURNAL__V1__DIGEST_PROGRESS__INIT;
    digests.hour = SEEDED_DIGEST_HOUR;
    digests.through_index = request.after_index = s->f->ledger.last;
    request.digest = &digests;
    request.outlooks_from_person = 1;
    const Zhurnal__V1__ListNoticesResponse *reply =
        views_read_as(s->f, 0, 0, VIEWS_CALL(list_notices, reads_list_notices), &request);
    assert_int_equal(reply->n_notices, s->model.n_classes * MODEL_CLASS_SIZE);
    return reply;
}

static void show_day(struct seeded_comparison *c, const Zhurnal__V1__OutlookDay *day)
{
    SEEDED_SHOWN(c, START, seeded_day(day->day), day->first_slot, day->first_minute, day->remote);
    for (size_t i = 0; i < day->n_lines; i++) {
        const Zhurnal__V1__OutlookLine *line = day->lines[i];
        SEEDED_SHOWN(c, CANCELLED, line->slot, line->cancelled ? line->subject_name : "nothing",
            line->moved);
    }
    for (size_t i = 0; i < day->n_changes; i++) {
        const Zhurnal__V1__OutlookLine *line = day->changes[i];
        SEEDED_SHOWN(c, CHANGED, line->slot, line->subject_name, line->replaced_subject_name,
            (unsigned)strtoul(line->new_room, NULL, 10));
    }
}

static void expect_day(const struct seeded *s, struct seeded_comparison *c, unsigned pupil)
{
    const struct school_day next = next_school_day(s, pupil);
    SEEDED_EXPECT(c, START, next.day, next.first != NULL ? next.first->slot : 0,
        next.first != NULL ? next.first->time.from : 0, next.is_remote);
    MODEL_EACH_LESSON (l, &s->model, next.day) {
        if (model_is_of_pupil(l, pupil) && l->is_cancelled) {
            SEEDED_EXPECT(c, CANCELLED, l->slot, seeded_subjects[l->page], l->moved_to != NULL);
        } else if (model_is_of_pupil(l, pupil) &&
            (l->taught_page != l->page || new_room_of(l, pupil) != 0)) {
            SEEDED_EXPECT(c, CHANGED, l->slot, seeded_subjects[l->taught_page],
                l->taught_page != l->page ? seeded_subjects[l->page] : "", new_room_of(l, pupil));
        }
    }
}

void seeded_check_outlooks(const struct seeded *s, struct seeded_comparison *c)
{
    const Zhurnal__V1__ListNoticesResponse *reply = read_outlooks(s);
    for (size_t i = 0; i < reply->n_notices; i++) {
        const Zhurnal__V1__Outlook *outlook = reply->notices[i]->outlook;
        const unsigned pupil = (unsigned)reply->notices[i]->ref->pupil - SEEDED_PUPIL;
        seeded_set_whose(c, "pupil", pupil);
        for (size_t k = 0; k < outlook->n_days; k++) {
            show_day(c, outlook->days[k]);
        }
        expect_day(s, c, pupil);
    }
}

/* ---- the text ---- */

static void expect_count(
    struct seeded_comparison *c, const char *text, const char *phrase, unsigned count)
{
    unsigned found = 0;
    for (const char *at = text; (at = strstr(at, phrase)) != NULL; at++) {
        found++;
    }
    SEEDED_EXPECT(c, "«%s» %u times", phrase, count);
    SEEDED_SHOWN(c, "«%s» %u times", phrase, found);
}

static void expect_start(struct seeded_comparison *c, const char *text, struct school_day next)
{
    char phrase[PHRASE_SIZE];
    const struct model_lesson *first = next.first;
    const bool is_at_school = first != NULL && !next.is_remote;
    expect_count(c, text, "дистанционно", next.is_remote);
    expect_count(c, text, "школа с", is_at_school && first->time.to != 0);
    expect_count(c, text, "приходить", is_at_school && first->time.to == 0);
    if (first != NULL && first->time.to != 0) {
        snprintf(phrase, sizeof phrase, " с %u:%02u", first->time.from / 60, first->time.from % 60);
        expect_count(c, text, phrase, 1);
    }
}

static void expect_changes(const struct seeded *s, struct seeded_comparison *c, const char *text,
    unsigned pupil, struct school_day next)
{
    unsigned cancelled = 0;
    unsigned replaced = 0;
    unsigned rooms = 0;
    MODEL_EACH_LESSON (l, &s->model, next.day) {
        const bool takes_place = model_is_of_pupil(l, pupil) && !l->is_cancelled;
        cancelled += model_is_of_pupil(l, pupil) && l->is_cancelled && l->moved_to == NULL;
        replaced += takes_place && l->taught_page != l->page;
        rooms += takes_place && new_room_of(l, pupil) != 0;
    }
    expect_count(c, text, "вместо урока", replaced);
    expect_count(c, text, "каб. ", rooms);
    if (next.first != NULL) {
        expect_count(c, text, " отмен", cancelled);
    }
}

void seeded_check_digests(const struct seeded *s, struct seeded_comparison *c)
{
    static char text[SUMMARY_TEXT_SIZE];
    const Zhurnal__V1__ListNoticesResponse *reply = read_outlooks(s);
    const uint32_t today = seeded_date(s->draw.today);
    for (size_t i = 0; i < reply->n_notices; i++) {
        const Zhurnal__V1__Notice *notification = reply->notices[i];
        const unsigned pupil = (unsigned)notification->ref->pupil - SEEDED_PUPIL;
        const struct school_day next = next_school_day(s, pupil);
        (void)digest_text(
            &(struct summary){
                .notifications = &notification, .count = 1, .digest_day = today, .today = today},
            text);
        seeded_set_whose(c, "pupil", pupil);
        expect_start(c, text, next);
        expect_changes(s, c, text, pupil, next);
    }
}
