#include "journal/entry/lesson_texts.h"

#include "proto/short_names.h"

#define TEXT(message, field) ((struct lesson_text){&(message)->field, &(message)->field##_part})

static const struct lesson_text none;

static struct lesson_text of_correction(Zhurnal__V1__EntryCorrected *corrected)
{
    switch ((int)corrected->value_case) {
    case ZHURNAL__V1__ENTRY_CORRECTED__VALUE_TOPIC:
        return (struct lesson_text){.in_draft = &corrected->topic};
    case ZHURNAL__V1__ENTRY_CORRECTED__VALUE_HOMEWORK:
        return (struct lesson_text){.in_draft = &corrected->homework};
    default:
        return none;
    }
}

static struct lesson_text first_of(const Zhurnal__V1__Event *event)
{
    switch ((int)event->kind_case) {
    case KIND(LESSON_HELD):
        return TEXT(event->lesson_held, topic);
    case KIND(HOMEWORK_SET):
        return TEXT(event->homework_set, text);
    case KIND(WORK_SET):
        return TEXT(event->work_set, title);
    case KIND(WORK_PLANNED):
        return TEXT(event->work_planned, title);
    case KIND(NOTE_ADDED):
        return TEXT(event->note_added, text);
    case KIND(ENTRY_CORRECTED):
        return of_correction(event->entry_corrected);
    default:
        return none;
    }
}

bool lesson_texts_at(const Zhurnal__V1__Event *event, size_t i, struct lesson_text *text)
{
    if (event->kind_case == KIND(PLAN_SET) && i / 2 < event->plan_set->n_topics) {
        Zhurnal__V1__PlanTopic *planned = event->plan_set->topics[i / 2];
        *text = i % 2 == 0 ? TEXT(planned, topic) : TEXT(planned, homework);
    } else if (i == 0) {
        *text = first_of(event);
    } else if (event->kind_case == KIND(HOMEWORK_SET) && i <= event->homework_set->n_attachments) {
        *text = TEXT(event->homework_set->attachments[i - 1], name);
    } else {
        *text = none;
    }
    return text->in_draft != NULL;
}

bool lesson_texts_are_in(uint32_t kind)
{
    return kind == KIND(LESSON_HELD) || kind == KIND(HOMEWORK_SET) || kind == KIND(WORK_SET) ||
        kind == KIND(WORK_PLANNED) || kind == KIND(NOTE_ADDED) || kind == KIND(PLAN_SET) ||
        kind == KIND(ENTRY_CORRECTED);
}

struct lesson_text_count lesson_texts_count(const Zhurnal__V1__Event *event)
{
    struct lesson_text_count count = {0};
    struct lesson_text text;
    for (size_t i = 0; lesson_texts_at(event, i, &text); i++) {
        count.in_draft += **text.in_draft != '\0';
        count.in_parts += text.part != NULL && *text.part != 0;
    }
    return count;
}

void lesson_texts_hide(const Zhurnal__V1__Event *event, const char *placeholder)
{
    struct lesson_text text;
    for (size_t i = 0; lesson_texts_at(event, i, &text); i++) {
        if (**text.in_draft != '\0') {
            *text.in_draft = (char *)(uintptr_t)placeholder; /* Safe: no code writes to the text. */
        }
    }
}
