/* Puts pupils into the groups that a plain list names. A pupil's first group applies from the day
 * on which the pupil joined the class, so that old marks find their page. A text that is not
 * understood causes one question, whose default leaves it out. */
#include "documents/import/divisions.h"

#include <inttypes.h>
#include <string.h>

/* A pupil of the list, with the pupil's current class. */
struct member {
    struct lists *l;
    uint64_t id;
    struct list_person *row; /* NULL if the list has only groups. */
    const char *name, *class_name;
    struct held_span enrolment;
    struct list_year *year;
    const struct listed_group *cell; /* The cell that is being read. */
};

static struct job_note *note_on(const struct member *m, enum job_section section, const char *text)
{
    struct job_note *note = job_note(m->l, section, m->cell->place, "%s", text);
    note->name = m->name;
    note->class_name = m->class_name;
    note->person = m->row == NULL || m->row->held != NULL ? m->id : 0;
    return note;
}

/* Returns the one note for the key `about`. The first call creates it, without a text. */
static struct job_note *note_once(
    const struct member *m, enum job_section section, const char *about)
{
    struct lists *l = m->l;
    const struct lookup_key key = LOOKUP_KEY(MODEL_SAID, lookup_text(about), 0);
    struct job_note *note = lookup_first(&l->school->lookup, key);
    if (note == NULL) {
        note = job_note(l, section, m->cell->place, "%s", "");
        lookup_add(l, &l->school->lookup, key, note);
    }
    return note;
}

static const char *column_of(const struct member *m)
{
    const struct place place = m->cell->place;
    return job_format(m->l, "%s %s",
        notes_place(&m->l->notes, (struct place){place.file, place.sheet, 0, place.column}),
        m->cell->heading);
}

/* Whether the span lasts to the year's end. A move into the next year ends it on that last day. */
static bool lasts(struct held_span span, const struct list_year *year)
{
    return span.to == 0 || span.to >= year->last_day;
}

/* Returns the enrolment in which the pupil ends the year. Its `of` is 0 if there is none. */
static struct held_span last_enrolment(struct held_spans enrolments, const struct list_year *year)
{
    for (size_t i = enrolments.count; i-- > 0;) {
        if (enrolments.at[i].from <= year->last_day && lasts(enrolments.at[i], year)) {
            return enrolments.at[i];
        }
    }
    return (struct held_span){0};
}

/* ---- events ---- */

static bool is_taught(const struct lists *l, const struct division *division)
{
    bool found = false;
    for (const struct study_group *g = division->groups; g != NULL && !found; g = g->next) {
        found = holdings_has_lessons(l, g->id);
    }
    return found;
}

/* Ends a membership. Before the first lesson, a change of group voids it instead. */
static void leave_group(const struct member *m, struct held_span span, uint32_t day)
{
    struct lists *l = m->l;
    struct planned *item;
    if (day <= span.from) {
        item = plan_void(
            l, THING_GROUPS, m->cell->place, holdings_find(l, KIND(GROUP_JOINED), m->id, span.of));
    } else {
        item = PLAN_MAKE(l, GROUPS, m->cell->place, holdings_day_after(day, -1), GROUP_LEFT);
        item->event->group_left->group = span.of;
        item->event->group_left->pupil = m->id;
    }
    (void)plan_add(l, item);
}

/* The pupil's history in a division, compared with the group that the list names. */
struct past {
    const struct study_group *other; /* The group in which the pupil is now, or NULL. */
    struct held_span span;           /* The pupil's time in `other`. */
    uint32_t first_free;             /* The day after the last group that has ended, or 0. */
    bool is_inside, was_inside;
};

static struct past past_of(
    const struct member *m, const struct division *division, const struct study_group *group)
{
    struct past past = {0};
    for (const struct study_group *g = division->groups; g != NULL; g = g->next) {
        const struct held_spans spans = holdings_spans(m->l, KIND(GROUP_JOINED), m->id, g->id);
        for (size_t i = 0; i < spans.count; i++) {
            const struct held_span span = spans.at[i];
            if (lasts(span, m->year)) {
                past.is_inside |= g == group;
                past.other = g;
                past.span = span;
            } else if (span.to >= m->enrolment.from && span.to >= span.from) {
                const uint32_t next = holdings_day_after(span.to, 1);
                past.was_inside |= g == group;
                past.first_free = next > past.first_free ? next : past.first_free;
            }
        }
    }
    return past;
}

static void join_group(
    const struct member *m, const struct division *division, const struct study_group *group)
{
    struct lists *l = m->l;
    const struct past past = past_of(m, division, group);
    if (past.is_inside) {
        plan_count_stored(l, THING_GROUPS);
        return;
    }
    if (past.was_inside || (past.other != NULL && m->row != NULL && m->row->is_moved)) {
        (void)note_on(m, SECTION_KEPT,
            job_format(l,
                past.was_inside
                    ? SAY(l, "has left the group %s, and an import does not undo this",
                          "В группе «%s» уже не состоит, и список этого не возвращает")
                    : SAY(l, "joins the group %s if you import the file again after the move",
                          "В группу «%s» попадёт, если после перевода загрузить файл "
                          "ещё раз"),
                group->name));
        return;
    }
    const bool is_first = past.other == NULL && past.first_free == 0 && !group->is_optional;
    uint32_t day = enrolments_usual_day(l, m->year, !is_first && is_taught(l, division));
    day = day > m->enrolment.from ? day : m->enrolment.from;
    day = day > past.first_free ? day : past.first_free;
    /* Join a day later: a membership that a move has ended cannot be voided, so it keeps a day. */
    if (past.span.to != 0 && day <= past.span.from) {
        day = holdings_day_after(past.span.from, 1);
    }
    struct planned *item = PLAN_MAKE(l, GROUPS, m->cell->place, day, GROUP_JOINED);
    item->event->group_joined->group = group->id;
    item->event->group_joined->pupil = m->id;
    plan_join(l, true);
    if (past.other != NULL) {
        leave_group(m, past.span, day);
    }
    if (plan_add(l, item)) {
        (void)note_on(m, SECTION_CHANGED,
            job_format(l, SAY(l, "in the group %s from %s%s%s", "В группе «%s» с %s%s%s"),
                group->name, job_day(l, day),
                past.other != NULL ? SAY(l, ", and no longer in ", ". Прежде: ") : "",
                past.other != NULL ? past.other->label : ""));
    }
    plan_join(l, false);
    if (m->row != NULL) {
        m->row->is_touched = true;
    }
}

/* Plans a group and its page. A timetable that is imported later finds it by its name and page. */
static void form_group(const struct member *m, struct division *division, unsigned number)
{
    struct lists *l = m->l;
    const char *name = job_format(l, "%s, %s, группа %u", m->class_name, division->name, number);
    const struct new_page page = {.place = m->cell->place,
        .id = plan_new_id(l),
        .year = m->year->id,
        .subject = division->subject,
        .class_id = m->enrolment.of,
        .group = plan_new_id(l),
        .group_name = name,
        .division = division->id,
        .division_name = division->name};
    if (plan_open_page(l, &page)) {
        job_note(l, SECTION_NEW, page.place, SAY(l, "the group %s", "Группа «%s»"), name);
    }
    divisions_add_group(l, division, (struct study_group){.id = page.group, .name = name});
}

/* ---- questions ---- */

/* Returns the group that the cell names, or NULL if the cells with this text are left out. */
static const struct study_group *find_group(const struct member *m, struct division *division)
{
    struct lists *l = m->l;
    const char *text = m->cell->text;
    const char *usual = job_answer(l, "division");
    const char *heading =
        usual != NULL && !divisions_has_name(m->cell->heading) ? usual : m->cell->heading;
    const struct study_group *found = divisions_find_group(l, division, heading, text);
    /* Form a group only if the heading says "group": under a bare subject, numbers may be marks. */
    if (found == NULL && division->subject != 0 && divisions_number(text) != 0 &&
        value_has(m->cell->heading, PEOPLE_GROUP_WORDS) &&
        holdings_pages_of(l, m->enrolment.of, division->subject) == NULL) {
        form_group(m, division, divisions_number(text));
        found = divisions_find_group(l, division, heading, text);
    }
    if (found != NULL) {
        return found;
    }
    const char *about = job_format(l, "%s, %s", m->class_name, division->name);
    if (division->groups == NULL) {
        note_once(m, SECTION_UNREAD, about)->text = job_format(l,
            SAY(l, "not read: %s has no groups. Form them in the portal, and import the file again",
                "Не прочитано: %s — групп нет. Создайте их в разделе «Учебные группы» и загрузите "
                "файл ещё раз"),
            about);
        return NULL;
    }
    const char *key = job_key(l, "member", NOWHERE, job_format(l, "%s|%s", about, text));
    struct job_note *note = note_once(m, SECTION_QUESTIONS, key);
    if (note->key == NULL) {
        note->name = about;
        note->text = strcmp(text, "+") == 0
            ? SAY(l, "the file names no group. Into which do these pupils go?",
                  "Группа в файле не названа. В какую записать этих учеников?")
            : job_format(l, SAY(l, "which group is '%s'?", "Какая группа названа «%s»?"),
                  notes_excerpt(&l->notes, text));
        for (const struct study_group *g = division->groups; g != NULL; g = g->next) {
            job_choice(l, note, g->label, g->name);
        }
        job_choice(l, note, "skip", SAY(l, "leave these cells out", "Не читать эти клетки"));
        (void)job_ask(l, note, key, "skip");
    }
    found = note->is_open ? NULL : division->groups;
    while (found != NULL && strcmp(found->label, note->answer) != 0) {
        found = found->next;
    }
    return found;
}

/* Asks which division the column is for. Returns the name of a division, "all" or "skip". */
static const char *ask_column(const struct member *m)
{
    struct lists *l = m->l;
    const char *key = job_key(l, "division", NOWHERE, m->cell->heading);
    struct job_note *note = note_once(m, SECTION_QUESTIONS, key);
    if (note->key != NULL) {
        return note->is_open ? "skip" : note->answer;
    }
    note->place.row = 0;
    note->text = job_format(l,
        SAY(l, "which groups does the column '%s' refer to?", "О каких группах столбец «%s»?"),
        notes_excerpt(&l->notes, m->cell->heading));
    HOLDINGS_EACH (at, l, CLASS_FORMED, 0, 0) {
        const Zhurnal__V1__ClassFormed *class = held_event(at->thing)->class_formed;
        for (const struct division *d =
                 class->year == m->year->id ? divisions_of(l, class->class_id, class->year) : NULL;
             d != NULL && d->subject == 0; d = d->next) {
            const struct job_choice *choice = note->choices;
            while (choice != NULL && strcmp(choice->value, d->name) != 0) {
                choice = choice->next;
            }
            if (choice == NULL) {
                job_choice(l, note, d->name, d->name);
            }
        }
    }
    job_choice(l, note, "all", SAY(l, "those of all subjects", "Одно деление для всех предметов"));
    job_choice(l, note, "skip", SAY(l, "leave the column out", "Не читать столбец"));
    const char *answer = job_ask(l, note, key, "skip");
    return note->is_open ? "skip" : answer;
}

static struct divisions find_divisions(const struct member *m)
{
    struct lists *l = m->l;
    struct division *first = divisions_of(l, m->enrolment.of, m->year->id);
    const char *usual = job_answer(l, "division");
    struct divisions found = divisions_named(first, m->cell->heading);
    if (found.count > 0) {
        return found;
    }
    if (first == NULL || first->subject != 0) {
        note_once(m, SECTION_UNREAD, column_of(m))->text = job_format(l,
            SAY(l, "the column '%s' is not read for classes without groups",
                "Столбец «%s» не прочитан у классов, где нет групп"),
            notes_excerpt(&l->notes, m->cell->heading));
        return found;
    }
    const char *name =
        usual != NULL && !divisions_has_name(m->cell->heading) ? usual : ask_column(m);
    for (struct division *d = first; d != NULL && found.count < DIVISIONS_NAMED_MAX; d = d->next) {
        if (strcmp(name, "all") == 0 && d->subject == 0 && !d->groups->is_optional) {
            found.at[found.count++] = d;
        }
    }
    found = found.count > 0 || strcmp(name, "skip") == 0 ? found : divisions_named(first, name);
    if (found.count == 0 && strcmp(name, "skip") != 0) {
        const char *text = job_format(l,
            SAY(l, "not read: %s has no division '%s'", "Не прочитано: у %s нет деления «%s»"),
            m->class_name, notes_excerpt(&l->notes, name));
        note_once(m, SECTION_UNREAD, text)->text = text;
    }
    return found;
}

/* The result is cached: it is the same for all pupils of a class, and slow to compute. */
static const struct divisions *divisions_for(const struct member *m)
{
    const struct lookup_key key =
        LOOKUP_KEY(MODEL_COLUMN, m->enrolment.of, lookup_text(column_of(m)));
    struct divisions *found = lookup_first(&m->l->school->lookup, key);
    if (found == NULL) {
        found = job_array(m->l, 1, sizeof *found);
        *found = find_divisions(m);
        lookup_add(m->l, &m->l->school->lookup, key, found);
    }
    return found;
}

static void plan_member(struct member *m, const struct listed_group *cells)
{
    struct lists *l = m->l;
    for (m->cell = cells; m->cell != NULL; m->cell = m->cell->next) {
        const struct divisions *divisions = divisions_for(m);
        for (size_t i = 0; i < divisions->count; i++) {
            const struct study_group *group = find_group(m, divisions->at[i]);
            const struct lookup_key key = LOOKUP_KEY(MODEL_MEMBER, m->id, divisions->at[i]->id);
            const struct study_group *before = lookup_first(&l->school->lookup, key);
            if (group != NULL && before == NULL) {
                lookup_add(l, &l->school->lookup, key, group);
                join_group(m, divisions->at[i], group);
            } else if (group != NULL && group != before) {
                (void)note_on(m, SECTION_FAULTS,
                    job_format(l,
                        SAY(l, "the file has this pupil in two groups: %s and %s",
                            "В файле ученик сразу в двух группах: «%s» и «%s»"),
                        before->name, group->name));
            }
        }
    }
}

/* ---- a list of people ---- */

void members_plan(struct lists *l)
{
    for (struct list_person *p = l->school->persons; p != NULL; p = p->next) {
        struct list_person *pupil = people_first(p);
        if (p->listed == NULL || p->is_skipped || !persons_counts(pupil) ||
            pupil->homeroom == NULL) {
            continue;
        }
        struct member m = {.l = l,
            .id = pupil->id,
            .row = pupil,
            .name = pupil->text,
            .class_name = pupil->homeroom->name,
            .enrolment = last_enrolment(pupil->enrolments, pupil->homeroom->year),
            .year = pupil->homeroom->year};
        if (m.enrolment.of == pupil->homeroom->id) {
            plan_member(&m, p->listed->groups);
        }
    }
}

/* ---- a list of groups alone ---- */

/* A pupil of the journal, whom a row may name. */
struct enrolled {
    struct member member;
    struct likeness likeness;
};

static void list_enrolled(struct lists *l, struct list_year *year, const char *division)
{
    for (size_t i = 0; i < l->holdings->person_count; i++) {
        const Zhurnal__V1__Person *person = l->holdings->persons[i];
        const struct held_span enrolment =
            last_enrolment(holdings_enrolments(l, person->person), year);
        const uint64_t class_id = enrolment.of;
        const Zhurnal__V1__ClassFormed *class = holdings_class(l, class_id);
        if (class == NULL || class->year != year->id) {
            continue;
        }
        const struct division *own = divisions_of(l, class_id, year->id);
        /* Find the wanted set of groups by part of its name: one of its subjects is enough. */
        while (division != NULL && own != NULL && own->subject == 0 &&
            strstr(own->name, division) == NULL) {
            own = own->next;
        }
        struct enrolled *pupil = job_array(l, 1, sizeof *pupil);
        *pupil =
            (struct enrolled){{l, person->person, NULL, holdings_person_name(l, person->person),
                                  holdings_class_name(l, class_id), enrolment, year, NULL},
                likeness_of_held(l, person)};
        /* Index each pupil by class. Index by name alone only if the class has these groups. */
        MODEL_ADD(l, MODEL_ENROLLED, pupil->likeness.keys[LIKE_SURNAME],
            lookup_name(pupil->member.class_name), pupil);
        if (division == NULL || (own != NULL && own->subject == 0)) {
            MODEL_ADD(l, MODEL_ENROLLED, pupil->likeness.keys[LIKE_SURNAME], 0, pupil);
        }
    }
}

/* A group opens no diary, so a name is enough if it fits one pupil. Returns NULL after a note. */
static struct enrolled *find_enrolled(struct lists *l, const struct listed_person *listed)
{
    enum { OFFERED_MAX = 8 };
    const struct likeness own = likeness_of(l, listed->name, listed->born);
    const struct class_title *title = &listed->class_title;
    const uint64_t class =
        title->grade != 0 ? lookup_name(job_format(l, "%u%s", title->grade, title->letter)) : 0;
    struct enrolled *near[OFFERED_MAX];
    struct enrolled *same = NULL;
    size_t count = 0;
    size_t same_count = 0;
    for (const struct lookup_item *at = MODEL_ALL(l, MODEL_ENROLLED, own.keys[LIKE_SURNAME], class);
         at != NULL && count < OFFERED_MAX; at = at->next) {
        struct enrolled *pupil = at->thing;
        if (likeness_close_name(&own, &pupil->likeness)) {
            near[count++] = pupil;
            if (likeness_same_name(&own, &pupil->likeness) &&
                likeness_part(&own, &pupil->likeness, LIKE_BORN) <= LIKE_UNKNOWN) {
                same = pupil;
                same_count++;
            }
        }
    }
    if (same_count == 1 || (count == 1 && strchr(listed->name.given, '.') != NULL)) {
        return same_count == 1 ? same : near[0];
    }
    struct job_note *note =
        job_note(l, count > 0 ? SECTION_QUESTIONS : SECTION_WARNINGS, listed->place, "%s",
            count > 0 ? SAY(l, "which pupil is this?", "Какой это ученик?")
                      : SAY(l, "left out: these classes have no such pupil",
                            "Строка пропущена: в этих классах нет такого ученика"));
    note->name = person_name_text(&l->notes, &listed->name);
    if (count == 0) {
        return NULL;
    }
    for (size_t i = 0; i < count; i++) {
        const uint32_t born = near[i]->likeness.born;
        job_choice(l, note, job_format(l, "%" PRIu64, near[i]->member.id),
            job_format(l, "%s, %s %s", near[i]->member.name, near[i]->member.class_name,
                born != 0 ? job_day(l, born) : ""));
    }
    job_choice(l, note, "skip", SAY(l, "leave the row out", "Пропустить строку"));
    const char *answer = job_ask(l, note, job_key(l, "pupil", note->place, note->name), NULL);
    for (size_t i = 0; i < count; i++) {
        if (strcmp(answer, job_format(l, "%" PRIu64, near[i]->member.id)) == 0) {
            return near[i];
        }
    }
    return NULL;
}

/* Returns the list's school year: the answer `year` (in spring maybe the next), or the usual. */
static struct list_year *chosen_year(struct lists *l)
{
    const char *wanted = job_answer(l, "year");
    IN_FORCE_EACH (at, l, SCHOOL_YEAR_OPENED, 0, 0) {
        const Zhurnal__V1__SchoolYearOpened *e = held_event(at->thing)->school_year_opened;
        if (wanted != NULL &&
            (strcmp(wanted, e->label) == 0 ||
                strcmp(wanted, job_format(l, "%" PRIu64, e->year)) == 0)) {
            struct list_year *year = job_array(l, 1, sizeof *year);
            *year = (struct list_year){
                .id = e->year, .first_day = e->first_day, .last_day = e->last_day};
            return year;
        }
    }
    if (wanted != NULL && !l->options.founds) {
        job_fault(l, NOWHERE,
            SAY(l, "the journal has no school year %s", "Учебного года «%s» в журнале нет"),
            notes_excerpt(&l->notes, wanted));
    }
    return years_usual(l);
}

void members_plan_alone(struct lists *l)
{
    const char *division = job_answer(l, "division");
    bool has_groups = false;
    people_read_sheets(l);
    list_enrolled(
        l, chosen_year(l), division != NULL && strcmp(division, "all") != 0 ? division : NULL);
    for (size_t i = 0; i < l->people.count; i++) {
        has_groups = has_groups || l->people.at[i].groups != NULL;
    }
    for (size_t i = 0; i < l->people.count; i++) {
        const struct listed_person *listed = &l->people.at[i];
        /* A list of names alone gives the members of a division with one group, such as a club. */
        const struct listed_group bare = {listed->place, "", "+", NULL};
        struct enrolled *pupil =
            listed->groups != NULL || !has_groups ? find_enrolled(l, listed) : NULL;
        if (pupil != NULL) {
            plan_member(&pupil->member, has_groups ? listed->groups : &bare);
        } else {
            people_tables_leave_out(l, listed);
        }
    }
}
