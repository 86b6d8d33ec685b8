#include "tests/lib/school/school_writing.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

/* Corrections. A correction is a new entry that names the old one and gives the new value. */

enum {
    CORRECTIONS_MAX = 1 /* Before this one, so that all are made before the page is signed off. */
};

/* Makes the event added last a correction of the one that the action names. */
static void replace(struct writing *w, Zhurnal__V1__CorrectionReason reason, uint32_t reason_part)
{
    draft_replace(w->draft, w->action->ref_entry, w->action->ref_event, reason, reason_part);
}

static const char *mark_text(unsigned number, char out[8])
{
    (void)snprintf(out, 8, "%.0u%s", number % 10, number == 0 ? "«.»" : "");
    return out;
}

/* Changes the mark to another number. One correction in twenty is corrected again. */
void writing_correct_mark(struct writing *w, char *label)
{
    const struct school_action *action = w->action;
    const struct school_pupil *pupil = writing_pupil(w, action->pupil);
    Zhurnal__V1__Mark *mark = writing_add_mark(w, pupil, action->mark_slot)->mark;
    if (mark->number == action->mark_number) {
        mark->mark_kind = ZHURNAL__V1__MARK_KIND__MARK_KIND_NUMBER;
        mark->number = action->mark_number >= 4 ? action->mark_number - 1 : 4;
    }
    if (draw_chance(&w->stream, 300)) {
        replace(w, ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_REASSESSED,
            draft_part(w->draft, pupil->id, ZHURNAL__V1__BASIS__BASIS_SERVICE,
                "Пересдача темы после урока"));
    } else {
        replace(w, ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP, 0);
    }
    w->expected->corrections++;
    writing_tally(w, action->pupil, action->mark_number, mark->number);
    w->expected->mark_sum += mark->number;
    w->expected->mark_sum -= action->mark_number;
    if (action->corrections < CORRECTIONS_MAX && draw_chance(&w->stream, 50)) {
        struct school_action next =
            writing_follow_up(w, ACTION_CORRECT_MARK, writing_correction_delay(&w->stream));
        next.mark_number = mark->number;
        next.corrections = action->corrections + 1;
        queue_add(&w->school->queue, &next);
    }
    char old[8];
    char new[8];
    (void)snprintf(label, SCHOOL_LABEL_SIZE, "исправление, %s, %s: отметка %s → %s", w->class_name,
        w->subject->name, mark_text(action->mark_number, old), mark_text(mark->number, new));
}

void writing_void_mark(struct writing *w, char *label)
{
    Zhurnal__V1__EntryVoided *e = DRAFT_ADD(w->draft, entry_voided, ENTRY_VOIDED);
    e->ref = draft_ref(w->draft, w->action->ref_entry, w->action->ref_event);
    e->reason = ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP;
    w->expected->marks--;
    writing_tally(w, w->action->pupil, w->action->mark_number, 0);
    w->expected->mark_sum -= w->action->mark_number;
    (void)snprintf(
        label, SCHOOL_LABEL_SIZE, "отмена, %s, %s: отметка", w->class_name, w->subject->name);
}

void writing_correct_homework(struct writing *w, char *label)
{
    const struct text_lesson lesson = writing_text_lesson(w);
    char text[TEXT_SIZE];
    text_homework(&w->stream, &lesson, text);
    writing_add_homework(w, text);
    replace(w, ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_OTHER, 0);
    (void)snprintf(label, SCHOOL_LABEL_SIZE, "исправление, %s, %s: домашнее задание", w->class_name,
        w->subject->name);
}

/* One pupil came later. */
void writing_correct_attendance(struct writing *w, char *label)
{
    const struct school_action *action = w->action;
    struct school_action corrected = *action;
    corrected.absent &= ~((uint64_t)1 << corrected.pupil);
    corrected.late |= (uint64_t)1 << corrected.pupil;
    w->action = &corrected;
    writing_add_attendance(w);
    w->action = action;
    replace(w, ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_CAME_LATER, 0);
    w->expected->absent--;
    w->expected->late++;
    (void)snprintf(label, SCHOOL_LABEL_SIZE, "исправление, %s, %s: опоздал, а не отсутствовал",
        w->class_name, w->subject->name);
}
