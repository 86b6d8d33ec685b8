/* Plans the links between guardians and pupils. A link opens a diary, so the preview names each
 * one. A list never lifts a restriction, and never brings back a link that was ended. */
#include "documents/import/steps.h"

#include <inttypes.h>
#include <string.h>

#define GUARDIAN(kind) ZHURNAL__V1__GUARDIAN_KIND__GUARDIAN_KIND_##kind

/* Returns the event in force with the latest day about this link. NULL: all were voided. */
static const Zhurnal__V1__Event *last_word(const struct lists *l, uint64_t pupil, uint64_t guardian)
{
    const Zhurnal__V1__Event *last = NULL;
    IN_FORCE_EACH (at, l, GUARDIAN_LINKED, pupil, guardian) {
        if (last == NULL || held_event(at->thing)->day >= last->day) {
            last = held_event(at->thing);
        }
    }
    return last;
}

static bool reads(const Zhurnal__V1__Event *last)
{
    return last != NULL && last->kind_case == KIND(GUARDIAN_LINKED) &&
        !last->guardian_linked->restricted;
}

/* Adds a note about the guardian, with the class of the pupil. */
#define note_on(l, section, link, ...) \
    with_class(people_note_at(l, section, (link)->place, (link)->guardian, __VA_ARGS__), link)
static struct job_note *with_class(struct job_note *note, const struct list_link *link)
{
    note->class_name = link->pupil->homeroom != NULL ? link->pupil->homeroom->name : NULL;
    return note;
}

static void add_link(
    struct lists *l, const struct list_link *link, uint32_t day, Zhurnal__V1__GuardianKind kind)
{
    struct planned *item = PLAN_MAKE(l, PUPILS, link->place, day, GUARDIAN_LINKED);
    Zhurnal__V1__GuardianLinked *linked = item->event->guardian_linked;
    linked->guardian = link->guardian->id;
    linked->pupil = link->pupil->id;
    linked->guardian_kind = kind;
    linked->restricted = link->is_restricted || link->is_refused;
    link->pupil->is_touched = link->guardian->is_touched = true;
    if (!plan_add(l, item)) {
        (void)note_on(l, SECTION_DEPUTY, link,
            SAY(l,
                "works in the school office: with two-factor sign-in, only the head can link this "
                "person to %s",
                "При защите входа работника администрации записывает родителем только "
                "директор. Ребёнок — %s"),
            link->pupil->text);
        return;
    }
    (void)note_on(l, linked->restricted ? SECTION_CHANGED : SECTION_ACCESS, link,
        linked->restricted
            ? SAY(l, "is a guardian of %s, and may not read the diary",
                  "Представитель без доступа к дневнику. Ребёнок — %s")
            : SAY(l, "gains access to the diary of %s", "Получит доступ к дневнику. Ребёнок — %s"),
        link->pupil->text);
}

static const char *remark_key(struct lists *l, const struct list_link *link, const char *what)
{
    return job_key(l, what, link->place,
        job_format(l, "%s|%s|%s", link->guardian->text, link->pupil->text, link->remark));
}

static void compare_link(struct lists *l, const struct list_link *link)
{
    const Zhurnal__V1__Event *last = last_word(l, link->pupil->id, link->guardian->id);
    if (reads(last) && link->is_restricted) {
        add_link(l, link, last->day > l->today ? last->day : l->today,
            last->guardian_linked->guardian_kind);
        return;
    }
    plan_count_stored(l, THING_PUPILS);
    /* The user said no, but somebody else may have given this parent access meanwhile. */
    if (link->remark != NULL && job_answer_is(l, remark_key(l, link, "remark"), "no") &&
        reads(last)) {
        note_on(l, SECTION_WARNINGS, link,
            SAY(l,
                "already reads the diary of %s, and the answer 'no' does not close it. Close it on "
                "the pupil's card in the portal",
                "Уже читает дневник, и ответ «Не открывать» его не закроет. Ребёнок — %s. "
                "Нажмите «Закрыть дневник» в карточке ученика"),
            link->pupil->text)
            ->pattern = "";
    }
    if (!reads(last) && !link->is_restricted) {
        (void)note_on(l, SECTION_KEPT, link,
            SAY(l,
                "has no access to the diary of %s: it was restricted or ended in the journal, and "
                "an import does not restore it",
                "Доступ к дневнику закрыт в журнале, и список его не открывает. Ребёнок — %s"),
            link->pupil->text);
    }
}

/* Checks that the guardian is not a parent who has lost access, listed under another id or with a
 * typo in the name. If that parent's name is erased, any new parent may be the same person. */
static bool is_cleared(struct lists *l, const struct list_link *link)
{
    HOLDINGS_EACH (at, l, GUARDIAN_LINKED, link->pupil->id, 0) {
        const uint64_t id = holdings_key(l, held_event(at->thing)).b;
        const Zhurnal__V1__Person *barred = holdings_person(l, id);
        const Zhurnal__V1__Event *last = last_word(l, link->pupil->id, id);
        if (barred == NULL || last == NULL || reads(last)) {
            continue;
        }
        const struct likeness likeness = likeness_of_held(l, barred);
        if (barred->name_state == 0 && !likeness_near_name(&likeness, &link->guardian->likeness)) {
            continue;
        }
        struct job_note *note = note_on(l, SECTION_QUESTIONS, link,
            barred->name_state != 0 ? SAY(l,
                                          "somebody whose name is hidden (%s) may not read the "
                                          "diary of %s. Shall this person read it?",
                                          "У человека, чьё имя скрыто (%s), доступ к дневнику "
                                          "закрыт. Ребёнок — %s. "
                                          "Открыть дневник этому родителю?")
                                    : SAY(l,
                                          "%s may not read the diary of %s. Shall this person with "
                                          "a similar name read it?",
                                          "У человека с похожим именем (%s) доступ к дневнику "
                                          "закрыт. Ребёнок — %s. "
                                          "Открыть дневник этому родителю?"),
            holdings_person_name(l, id), link->pupil->text);
        job_choice(l, note, "no", SAY(l, "no", "Не открывать"));
        job_choice(
            l, note, "yes", SAY(l, "yes, it is another person", "Открыть: это другой человек"));
        const char *about = job_format(l, "%s|%s", link->guardian->text, link->pupil->text);
        return strcmp(job_ask(l, note, job_key(l, "barred", link->place, about), NULL), "yes") == 0;
    }
    return true;
}

/* Asks about a remark. The user must read each remark, so these questions are never grouped.
 * Returns whether the parent is recorded. A "no" that the user has given is recorded as a
 * restriction, because otherwise the next list would open the diary. */
static bool ask_of_remark(struct lists *l, struct job_note *note, struct list_link *link,
    const char *what, const char *otherwise)
{
    note->pattern = "";
    job_choice(l, note, "no", SAY(l, "give no access", "Не открывать"));
    job_choice(l, note, "yes", SAY(l, "give access to the diary", "Открыть дневник"));
    const bool opens = strcmp(job_ask(l, note, remark_key(l, link, what), otherwise), "yes") == 0;
    link->is_refused = !opens && note->is_answered;
    return opens || link->is_refused;
}

bool guardians_ask_barred(struct lists *l, struct list_link *link)
{
    struct job_note *note = note_on(l, SECTION_QUESTIONS, link,
        SAY(l,
            "the row of %s has the remark '%s'. It may be about any parent, so none is read "
            "without an answer. May this one read the diary?",
            "Ребёнок — %s. В строке есть пометка «%s». Мы не знаем, о ком она, и без ответа не "
            "запишем никого из родителей. Открыть дневник этому родителю?"),
        link->pupil->text, link->remark);
    note->waits_in_portal = true; /* A portal user could not confirm a preselected choice. */
    const bool is_read = ask_of_remark(l, note, link, "rights", "no");
    link->remark = NULL;
    return is_read;
}

/* Asks about a remark like «Отцу сведения не давать», and returns whether the parent is recorded.
 * Only the portal requires an answer, because existing scripts give none. */
static bool passes_remark(struct lists *l, struct list_link *link)
{
    if (link->remark == NULL) {
        return true;
    }
    struct job_note *note = note_on(l, SECTION_QUESTIONS, link,
        SAY(l,
            "the row of %s also says '%s', which is not understood. May this parent read the "
            "diary?",
            "Ребёнок — %s. В строке ещё написано: «%s». Таких пометок журнал не понимает. "
            "Открыть дневник этому родителю?"),
        link->pupil->text, link->remark);
    note->waits_in_portal = !job_answer_is(l, "remarks", "read");
    return ask_of_remark(l, note, link, "remark", "yes");
}

/* Returns the first day of the file's years, or today if earlier: parents get codes in August. */
static uint32_t first_day(const struct lists *l)
{
    uint32_t day = l->today;
    for (const struct list_year *year = l->school->years; year != NULL; year = year->next) {
        day = year->first_day < day ? year->first_day : day;
    }
    return day;
}

static bool is_in_file(const struct lists *l, const struct list_person *pupil, uint64_t guardian)
{
    MODEL_EACH (at, l, MODEL_LINKS, (uintptr_t)pupil, 0) {
        const struct list_link *link = at->thing;
        if (link->guardian->id == guardian && !link->guardian->is_disabled && !link->is_refused) {
            return true;
        }
    }
    return false;
}

uint64_t guardians_reader_by(const struct lists *l, const held_fact *fact)
{
    const struct lookup_key key = holdings_key(l, held_event(fact));
    const Zhurnal__V1__Event *last = last_word(l, key.a, key.b);
    return last == held_event(fact) && reads(last) && key.b != key.a ? key.b : 0;
}

/* Offers to end a guardian's access. The file may be incomplete, so only an answer ends it. */
static void offer_to_end(
    struct lists *l, struct list_person *pupil, uint64_t guardian, uint32_t since)
{
    const char *key = job_format(l, "access-%" PRIu64 "-%" PRIu64, pupil->id, guardian);
    const bool ends = job_answer_is(l, key, "end");
    struct job_note *note = people_note(l, ends ? SECTION_CHANGED : SECTION_KEPT, pupil,
        ends ? SAY(l, "%s loses access to the diary", "%s теряет доступ к дневнику")
             : SAY(l, "%s is not a guardian in this file, but keeps access to the diary",
                   "%s: по файлу это не представитель ученика, но доступ к дневнику останется"),
        holdings_person_name(l, guardian));
    job_choice(l, note, "keep", SAY(l, "keep the access", "Оставить доступ"));
    job_choice(l, note, "end", SAY(l, "end the access", "Закрыть доступ"));
    (void)job_ask(l, note, key, "keep");
    pupil->is_touched = true;
    if (ends) {
        struct planned *item = PLAN_MAKE(
            l, PUPILS, pupil->place, since > l->today ? since : l->today, GUARDIAN_UNLINKED);
        item->event->guardian_unlinked->guardian = guardian;
        item->event->guardian_unlinked->pupil = pupil->id;
        (void)plan_add(l, item);
    }
}

/* A user who deletes a parent from the list must learn that the parent still reads the diary. */
static void note_others(struct lists *l, struct list_person *pupil)
{
    HOLDINGS_EACH (at, l, GUARDIAN_LINKED, pupil->id, 0) {
        const uint64_t id = guardians_reader_by(l, at->thing);
        if (id != 0 && !is_in_file(l, pupil, id)) {
            offer_to_end(l, pupil, id, held_event(at->thing)->day);
        }
    }
}

static bool files_name_guardians(const struct lists *l)
{
    return l->roster->has_guardians || l->people.has_parents;
}

const char *guardians_of_missing(struct lists *l, uint64_t pupil)
{
    const char *text = "";
    HOLDINGS_EACH (at, l, GUARDIAN_LINKED, pupil, 0) {
        const uint64_t id = guardians_reader_by(l, at->thing);
        if (id != 0 && files_name_guardians(l)) {
            text = job_format(l, "%s%s%s", text,
                text[0] != '\0'
                    ? ", "
                    : SAY(l, ". The diary stays open to: ", ". Дневник по-прежнему читают: "),
                holdings_person_name(l, id));
        }
    }
    return text;
}

void guardians_plan(struct lists *l, struct list_person *pupil)
{
    MODEL_EACH (at, l, MODEL_LINKS, (uintptr_t)pupil, 0) {
        struct list_link *link = at->thing;
        struct list_person *guardian = link->guardian;
        if (!persons_counts(guardian) || guardian->is_disabled) {
            continue;
        }
        if (pupil->held != NULL &&
            holdings_all(l, KIND(GUARDIAN_LINKED), pupil->id, guardian->id) != NULL) {
            persons_register(l, guardian);
            compare_link(l, link);
        } else if (link->is_restricted || link->is_refused ||
            (is_cleared(l, link) && passes_remark(l, link))) {
            persons_register(l, guardian);
            add_link(l, link, first_day(l),
                guardian == pupil      ? GUARDIAN(SELF)
                    : link->is_trustee ? GUARDIAN(TRUSTEE)
                                       : GUARDIAN(PARENT));
        }
    }
    if (files_name_guardians(l) && pupil->held != NULL) {
        note_others(l, pupil);
    }
}
