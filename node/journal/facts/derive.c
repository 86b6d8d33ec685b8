#include "node/journal/facts/derive.h"

#include "node/journal/entry/kind.h"
#include "node/journal/facts/accounts.h"
#include "node/journal/facts/notices.h"
#include "node/journal/facts/people.h"

#include <string.h>

/* One event on its way. */
struct derivation {
    struct facts *facts;
    const Zhurnal__V1__Event *event;
    struct derive_target target;
    struct fact fact; /* Filled by its kind, then added. */
    derive_cb add;
    void *arg;
};

static void say(struct derivation *d)
{
    d->add(d->arg, &d->fact);
}

static uint8_t small(uint32_t value)
{
    return value < UINT8_MAX ? (uint8_t)value : UINT8_MAX;
}

const struct fact *derive_lesson(struct facts *facts, uint64_t lesson)
{
    return facts_only(facts_of(facts, ROW_LESSON, lesson, 0), KIND(LESSON_HELD));
}

const struct fact *derive_work(struct facts *facts, uint64_t work)
{
    return facts_only(facts_of(facts, ROW_WORK, work, 0), KIND(WORK_SET));
}

/* held: of derive_lesson(); NULL where the lesson is not known, which only level 1 accepts. */
static uint64_t page_of(const struct fact *held)
{
    return held != NULL ? held->lesson.page : 0;
}

static bool is_other_day(const struct derivation *d, const struct fact *held)
{
    return held != NULL && held->day != d->fact.day;
}

/* ---- school and year ---- */

static void say_policy(struct derivation *d, const Zhurnal__V1__PolicyAdopted *e)
{
    d->fact.policy.day_end_minutes = e->day_end_minutes;
    d->fact.policy.next_day_minutes = e->next_day_minutes;
    d->fact.policy.checking_days = e->checking_days;
    d->fact.policy.composition_days = e->composition_days;
    d->fact.policy.refuse_after_days = e->refuse_after_days;
    d->fact.policy.marks_minimum = e->marks_minimum;
    d->fact.policy.next_school_day = e->next_school_day;
    say(d);
}

static void say_period(struct derivation *d, const Zhurnal__V1__PeriodDefined *e)
{
    d->fact.period.period = e->period;
    d->fact.period.year = e->year;
    d->fact.period.first_day = e->first_day;
    d->fact.period.last_day = e->last_day;
    d->fact.period.period_kind = small((uint32_t)e->period_kind);
    d->fact.period.number = small(e->number);
    d->fact.period.first_grade = small(e->first_grade);
    d->fact.period.last_grade = small(e->last_grade);
    say(d);
}

static void say_page(struct derivation *d, const Zhurnal__V1__PageOpened *e)
{
    d->fact.page.page = e->page;
    d->fact.page.subject = e->subject;
    d->fact.page.year = e->year;
    d->fact.page.owner_kind = small((uint32_t)e->owner_case);
    d->fact.page.owner = e->owner_case == ZHURNAL__V1__PAGE_OPENED__OWNER_CLASS_ID ? e->class_id
        : e->owner_case == ZHURNAL__V1__PAGE_OPENED__OWNER_GROUP                   ? e->group
        : e->owner_case == ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL                   ? e->pupil
                                                                                   : 0;
    say(d);
}

static bool say_school(struct derivation *d, const Zhurnal__V1__Event *e)
{
    switch ((int)e->kind_case) {
    case KIND(SCHOOL_REGISTERED):
        d->fact.school.school = e->school_registered->school;
        d->fact.school.utc_offset_minutes = e->school_registered->utc_offset_minutes;
        break;
    case KIND(UTC_OFFSET_SET):
        d->fact.utc_offset.from_ms = e->utc_offset_set->from_ms;
        d->fact.utc_offset.minutes = e->utc_offset_set->minutes;
        break;
    case KIND(POLICY_ADOPTED):
        say_policy(d, e->policy_adopted);
        return true;
    case KIND(SCHOOL_YEAR_OPENED):
        d->fact.year.year = e->school_year_opened->year;
        d->fact.year.first_day = e->school_year_opened->first_day;
        d->fact.year.last_day = e->school_year_opened->last_day;
        d->fact.year.week_days = small(e->school_year_opened->week_days);
        break;
    case KIND(PERIOD_DEFINED):
        say_period(d, e->period_defined);
        return true;
    case KIND(CALENDAR_DAY_SET):
        d->fact.calendar.whole_school = e->calendar_day_set->n_class_ids == 0;
        d->fact.calendar.no_lessons = e->calendar_day_set->no_lessons;
        d->fact.calendar.as_weekday = small(e->calendar_day_set->as_weekday);
        break;
    case KIND(BELL_SCHEDULE_SET):
        break;
    case KIND(CLASS_FORMED):
        d->fact.class_formed.class_id = e->class_formed->class_id;
        d->fact.class_formed.year = e->class_formed->year;
        d->fact.class_formed.grade = small(e->class_formed->grade);
        break;
    case KIND(CLASS_CLOSED):
        d->fact.class_formed.class_id = e->class_closed->class_id;
        break;
    case KIND(SUBJECT_DEFINED):
        d->fact.subject.subject = e->subject_defined->subject;
        d->fact.subject.scale = small((uint32_t)e->subject_defined->scale);
        d->fact.subject.marked = e->subject_defined->marked;
        break;
    case KIND(GROUP_FORMED):
        d->fact.group.group = e->group_formed->group;
        d->fact.group.year = e->group_formed->year;
        break;
    case KIND(PAGE_OPENED):
        say_page(d, e->page_opened);
        return true;
    case KIND(PLAN_SET):
        d->fact.page.page = e->plan_set->page;
        break;
    case KIND(TIMETABLE_SET):
        d->fact.page.page = e->timetable_set->page;
        break;
    default:
        return false;
    }
    say(d);
    return true;
}

/* ---- people ---- */

static void say_post(
    struct derivation *d, uint64_t person, uint64_t of, uint32_t from_day, uint32_t to_day)
{
    d->fact.post.person = person;
    d->fact.post.of = of;
    d->fact.post.from_day = from_day;
    d->fact.post.to_day = to_day;
    say(d);
}

static bool say_posts(struct derivation *d, const Zhurnal__V1__Event *e)
{
    switch ((int)e->kind_case) {
    case KIND(TEACHING_ASSIGNED):
        say_post(d, e->teaching_assigned->teacher, e->teaching_assigned->page,
            e->teaching_assigned->from_day, e->teaching_assigned->to_day);
        return true;
    case KIND(TEACHING_ENDED):
        say_post(
            d, e->teaching_ended->teacher, e->teaching_ended->page, 0, e->teaching_ended->last_day);
        return true;
    case KIND(CLASS_TEACHER_ASSIGNED):
        say_post(d, e->class_teacher_assigned->teacher, e->class_teacher_assigned->class_id,
            e->class_teacher_assigned->from_day, e->class_teacher_assigned->to_day);
        return true;
    case KIND(CLASS_TEACHER_ENDED):
        say_post(d, e->class_teacher_ended->teacher, e->class_teacher_ended->class_id, 0,
            e->class_teacher_ended->last_day);
        return true;
    default:
        return false;
    }
}

static void say_role(struct derivation *d, uint64_t person, uint32_t role, uint64_t class_id,
    uint32_t from_day, uint32_t to_day)
{
    d->fact.role.person = person;
    d->fact.role.role = small(role);
    d->fact.role.class_id = class_id;
    d->fact.role.from_day = from_day;
    d->fact.role.to_day = to_day;
    say(d);
}

static bool say_roles(struct derivation *d, const Zhurnal__V1__Event *e)
{
    switch ((int)e->kind_case) {
    case KIND(ROLE_GRANTED):
        say_role(d, e->role_granted->person, (uint32_t)e->role_granted->role,
            e->role_granted->class_id, e->role_granted->from_day, e->role_granted->to_day);
        return true;
    case KIND(ROLE_REVOKED):
        say_role(d, e->role_revoked->person, (uint32_t)e->role_revoked->role,
            e->role_revoked->class_id, d->facts->until_level_8 ? 0 : e->role_revoked->last_day,
            e->role_revoked->last_day);
        return true;
    case KIND(ACTING_HEAD_APPOINTED):
        say_role(d, e->acting_head_appointed->person, ZHURNAL__V1__ROLE__ROLE_HEAD, 0,
            e->acting_head_appointed->from_day, e->acting_head_appointed->to_day);
        return true;
    default:
        return false;
    }
}

static void say_move(struct derivation *d, uint64_t pupil, uint64_t from, uint64_t to)
{
    d->fact.move.pupil = pupil;
    d->fact.move.from = from;
    d->fact.move.to = to;
    say(d);
}

static bool say_moves(struct derivation *d, const Zhurnal__V1__Event *e)
{
    switch ((int)e->kind_case) {
    case KIND(PUPIL_ENROLLED):
        say_move(d, e->pupil_enrolled->pupil, 0, e->pupil_enrolled->class_id);
        return true;
    case KIND(PUPIL_LEFT):
        d->fact.move.for_good = !d->facts->until_level_8;
        say_move(d, e->pupil_left->pupil, e->pupil_left->class_id, 0);
        return true;
    case KIND(PUPIL_MOVED):
        say_move(d, e->pupil_moved->pupil, e->pupil_moved->from_class, e->pupil_moved->to_class);
        return true;
    case KIND(GROUP_JOINED):
        say_move(d, e->group_joined->pupil, 0, e->group_joined->group);
        return true;
    case KIND(GROUP_LEFT):
        say_move(d, e->group_left->pupil, e->group_left->group, 0);
        return true;
    default:
        return false;
    }
}

static void say_person(struct derivation *d, uint64_t person, uint32_t surname, uint32_t given_name,
    uint32_t patronymic, uint32_t birth_date)
{
    d->fact.person.person = person;
    d->fact.person.surname = surname;
    d->fact.person.given_name = given_name;
    d->fact.person.patronymic = patronymic;
    d->fact.person.birth_date = birth_date;
    say(d);
}

static void say_plan(
    struct derivation *d, uint64_t pupil, uint64_t subject, uint32_t from_day, uint32_t to_day)
{
    d->fact.plan.pupil = pupil;
    d->fact.plan.subject = subject;
    d->fact.plan.from_day = from_day;
    d->fact.plan.to_day = to_day;
    say(d);
}

static bool say_people(struct derivation *d, const Zhurnal__V1__Event *e)
{
    const Zhurnal__V1__PersonRegistered *registered = e->person_registered;
    const Zhurnal__V1__PersonUpdated *updated = e->person_updated;
    switch ((int)e->kind_case) {
    case KIND(PERSON_REGISTERED):
        say_person(d, registered->person, registered->surname_part, registered->given_name_part,
            registered->patronymic_part, registered->birth_date_part);
        return true;
    case KIND(PERSON_UPDATED):
        say_person(d, updated->person, updated->surname_part, updated->given_name_part,
            updated->patronymic_part, updated->birth_date_part);
        return true;
    case KIND(INDIVIDUAL_PLAN_SET):
        say_plan(d, e->individual_plan_set->pupil, e->individual_plan_set->subject,
            e->individual_plan_set->from_day, e->individual_plan_set->to_day);
        return true;
    case KIND(EXEMPTION_SET):
        say_plan(d, e->exemption_set->pupil, e->exemption_set->subject, e->exemption_set->from_day,
            e->exemption_set->to_day);
        return true;
    case KIND(GUARDIAN_LINKED):
        d->fact.guardian.guardian = e->guardian_linked->guardian;
        d->fact.guardian.pupil = e->guardian_linked->pupil;
        d->fact.guardian.guardian_kind = small((uint32_t)e->guardian_linked->guardian_kind);
        d->fact.guardian.restricted = e->guardian_linked->restricted;
        say(d);
        return true;
    case KIND(GUARDIAN_UNLINKED):
        d->fact.guardian.guardian = e->guardian_unlinked->guardian;
        d->fact.guardian.pupil = e->guardian_unlinked->pupil;
        say(d);
        return true;
    default:
        return say_posts(d, e) || say_roles(d, e) || say_moves(d, e);
    }
}

/* ---- lessons ---- */

static void say_substitution(struct derivation *d, const Zhurnal__V1__SubstitutionSet *e)
{
    d->fact.slot = small(e->slot);
    d->fact.substitution.absent = e->absent;
    d->fact.substitution.substitute = e->substitute;
    d->fact.substitution.page = e->page;
    d->fact.substitution.held_page = e->held_page;
    d->fact.substitution.from_day = e->from_day;
    d->fact.substitution.to_day = e->to_day;
    say(d);
}

static void say_attendance(struct derivation *d, const Zhurnal__V1__AttendanceTaken *e)
{
    const struct fact *held = derive_lesson(d->facts, e->lesson);
    d->fact.attendance.lesson = e->lesson;
    d->fact.attendance.page = page_of(held);
    d->fact.attendance.other_day = is_other_day(d, held);
    say(d);
    for (size_t i = 0; i < e->n_exceptions; i++) {
        const Zhurnal__V1__AttendanceException *x = e->exceptions[i];
        d->fact.attendance.pupil = x->pupil;
        d->fact.attendance.code = small((uint32_t)x->code);
        d->fact.attendance.late_minutes =
            x->late_minutes < UINT16_MAX ? (uint16_t)x->late_minutes : UINT16_MAX;
        say(d);
    }
}

static void say_text(struct derivation *d, uint64_t lesson, uint64_t pupil)
{
    d->fact.text.lesson = lesson;
    d->fact.text.page = page_of(derive_lesson(d->facts, lesson));
    d->fact.text.pupil = pupil;
    say(d);
}

static void say_work(struct derivation *d, const Zhurnal__V1__WorkSet *e)
{
    d->fact.work.work = e->work;
    d->fact.work.lesson = e->lesson;
    d->fact.work.page = page_of(derive_lesson(d->facts, e->lesson));
    d->fact.work.work_kind = small((uint32_t)e->work_kind);
    d->fact.work.weight = small(e->weight);
    d->fact.work.marks = small(e->marks);
    /* Level 1 accepts the same work twice. */
    d->fact.work.reweighed = d->event->replaces != NULL || derive_work(d->facts, e->work) != NULL;
    say(d);
}

static void say_checked(struct derivation *d, const Zhurnal__V1__WrittenWorkChecked *e)
{
    const struct fact *work = derive_work(d->facts, e->work);
    d->fact.work.work = e->work;
    d->fact.work.finished_day = e->finished_day;
    d->fact.work.lesson = work != NULL ? work->work.lesson : 0;
    d->fact.work.page = work != NULL ? work->work.page : 0;
    say(d);
}

static void say_mark(struct derivation *d, const Zhurnal__V1__MarkSet *e)
{
    d->fact.slot = e->slot > 0 ? small(e->slot) : 1;
    d->fact.mark.pupil = e->pupil;
    d->fact.mark.weight = small(e->weight);
    if (e->given_for_case == ZHURNAL__V1__MARK_SET__GIVEN_FOR_WORK) {
        const struct fact *work = derive_work(d->facts, e->work);
        d->fact.mark.work = e->work;
        d->fact.mark.lesson = work != NULL ? work->work.lesson : 0;
        d->fact.mark.weight = work != NULL ? work->work.weight : 0;
    } else {
        d->fact.mark.lesson = e->lesson;
    }
    const struct fact *held = derive_lesson(d->facts, d->fact.mark.lesson);
    d->fact.mark.page = page_of(held);
    d->fact.mark.other_day = is_other_day(d, held);
    if (e->mark != NULL) {
        d->fact.mark.mark_kind = small((uint32_t)e->mark->mark_kind);
        d->fact.mark.number = small(e->mark->number);
    }
    say(d);
}

static bool say_lessons(struct derivation *d, const Zhurnal__V1__Event *e)
{
    switch ((int)e->kind_case) {
    case KIND(LESSON_HELD):
        d->fact.slot = small(e->lesson_held->slot);
        d->fact.lesson.lesson = e->lesson_held->lesson;
        d->fact.lesson.page = e->lesson_held->page;
        d->fact.lesson.plan_number = e->lesson_held->plan_number;
        say(d);
        return true;
    case KIND(LESSON_CANCELLED):
        d->fact.slot = small(e->lesson_cancelled->slot);
        d->fact.change.page = e->lesson_cancelled->page;
        say(d);
        return true;
    case KIND(LESSON_MOVED):
        d->fact.slot = small(e->lesson_moved->slot);
        d->fact.change.page = e->lesson_moved->page;
        d->fact.change.to_day = e->lesson_moved->to_day;
        d->fact.change.to_slot = small(e->lesson_moved->to_slot);
        say(d);
        return true;
    case KIND(SUBSTITUTION_SET):
        say_substitution(d, e->substitution_set);
        return true;
    case KIND(STAFF_AWAY):
        d->fact.away.person = e->staff_away->person;
        d->fact.away.from_day = e->staff_away->from_day;
        d->fact.away.to_day = e->staff_away->to_day;
        say(d);
        return true;
    case KIND(ATTENDANCE_TAKEN):
        say_attendance(d, e->attendance_taken);
        return true;
    case KIND(ABSENCE_EXCUSED):
        d->fact.excuse.pupil = e->absence_excused->pupil;
        d->fact.excuse.from_day = e->absence_excused->from_day;
        d->fact.excuse.to_day = e->absence_excused->to_day;
        d->fact.excuse.reason = small((uint32_t)e->absence_excused->absence_reason);
        say(d);
        return true;
    default:
        return false;
    }
}

static bool say_entries(struct derivation *d, const Zhurnal__V1__Event *e)
{
    switch ((int)e->kind_case) {
    case KIND(HOMEWORK_SET):
        d->fact.text.due_day = e->homework_set->due_day;
        say_text(d, e->homework_set->lesson, 0);
        return true;
    case KIND(NOTE_ADDED):
        say_text(d, e->note_added->lesson, 0);
        return true;
    case KIND(COMMENT_ADDED):
        say_text(d, e->comment_added->lesson, e->comment_added->pupil);
        return true;
    case KIND(WORK_SET):
        say_work(d, e->work_set);
        return true;
    case KIND(WRITTEN_WORK_CHECKED):
        say_checked(d, e->written_work_checked);
        return true;
    case KIND(MARK_SET):
        say_mark(d, e->mark_set);
        return true;
    default:
        return false;
    }
}

/* ---- messages ---- */

static void say_to(struct derivation *d, const uint64_t *ids, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        d->fact.message.of = ids[i];
        say(d);
    }
}

/* It stands with whom it is for, and with its author. An answer goes to the author of the message
 * that it answers. */
static void say_message(struct derivation *d, const Zhurnal__V1__MessageSent *e)
{
    d->fact.message.message = d->target.index;
    d->fact.message.message_event = (uint16_t)d->target.event;
    say_to(d, &d->fact.author, 1);
    say_to(d, &d->target.author, d->target.author != d->fact.author);
    say_to(d, &e->class_id, 1);
    say_to(d, e->pupils, e->n_pupils);
    say_to(d, e->guardians, e->n_guardians);
    say_to(d, e->staff, e->n_staff);
}

static bool say_messages(struct derivation *d, const Zhurnal__V1__Event *e)
{
    switch ((int)e->kind_case) {
    case KIND(MESSAGE_SENT):
        say_message(d, e->message_sent);
        return true;
    case KIND(MESSAGE_READ):
        d->fact.message.of = d->fact.author;
        d->fact.message.message = d->target.index;
        d->fact.message.message_event = (uint16_t)d->target.event;
        say(d);
        return true;
    case KIND(DIARY_ACKNOWLEDGED):
        d->fact.message.of = e->diary_acknowledged->pupil;
        say(d);
        return true;
    default:
        return false;
    }
}

/* ---- periods and control ---- */

static uint64_t subject_of(struct derivation *d, uint64_t page)
{
    const struct fact *opened =
        people_in_force(facts_of(d->facts, ROW_PAGE, page, 0), KIND(PAGE_OPENED));
    return opened != NULL ? opened->page.subject : 0;
}

static void put_mark(struct derivation *d, const Zhurnal__V1__Mark *mark)
{
    if (mark != NULL) {
        d->fact.final.mark_kind = small((uint32_t)mark->mark_kind);
        d->fact.final.number = small(mark->number);
    }
}

static bool say_finals(struct derivation *d, const Zhurnal__V1__Event *e)
{
    switch ((int)e->kind_case) {
    case KIND(FINAL_MARK_SET):
        d->fact.final.pupil = e->final_mark_set->pupil;
        d->fact.final.page = e->final_mark_set->page;
        d->fact.final.period = e->final_mark_set->period;
        d->fact.final.subject = subject_of(d, e->final_mark_set->page);
        put_mark(d, e->final_mark_set->mark);
        say(d);
        return true;
    case KIND(MARKS_BROUGHT):
        d->fact.final.pupil = e->marks_brought->pupil;
        d->fact.final.period = e->marks_brought->period;
        d->fact.final.subject = e->marks_brought->subject;
        put_mark(d, e->marks_brought->final_mark);
        say(d);
        d->fact.final.of_lessons = true;
        for (size_t i = 0; i < e->marks_brought->n_marks; i++) {
            put_mark(d, e->marks_brought->marks[i]);
            say(d);
        }
        return true;
    default:
        return false;
    }
}

/* Pages on which nothing was found have a fact without a remark. */
static void say_inspection(struct derivation *d, const Zhurnal__V1__InspectionRecorded *e)
{
    for (size_t i = 0; i < e->n_pages; i++) {
        d->fact.remark.page = e->pages[i];
        say(d);
    }
    for (size_t i = 0; i < e->n_remarks; i++) {
        d->fact.remark.remark = e->remarks[i]->remark;
        d->fact.remark.page = e->remarks[i]->page;
        d->fact.remark.due_day = e->remarks[i]->due_day;
        say(d);
    }
}

static void say_remark(struct derivation *d, uint64_t remark)
{
    const struct fact *recorded =
        people_in_force(facts_of(d->facts, ROW_REMARK, remark, 0), KIND(INSPECTION_RECORDED));
    d->fact.remark.remark = remark;
    d->fact.remark.page = recorded != NULL ? recorded->remark.page : 0;
    say(d);
}

static void say_extension(struct derivation *d, const Zhurnal__V1__DeadlineExtended *e)
{
    d->fact.extension.page = e->page;
    d->fact.extension.teacher = e->teacher;
    d->fact.extension.from_day = e->from_day;
    d->fact.extension.to_day = e->to_day;
    d->fact.extension.due_day = e->due_day;
    say(d);
}

static bool say_inspections(struct derivation *d, const Zhurnal__V1__Event *e)
{
    switch ((int)e->kind_case) {
    case KIND(INSPECTION_RECORDED):
        say_inspection(d, e->inspection_recorded);
        return true;
    case KIND(REMARK_ANSWERED):
        say_remark(d, e->remark_answered->remark);
        return true;
    case KIND(REMARK_CLOSED):
        say_remark(d, e->remark_closed->remark);
        return true;
    case KIND(DEADLINE_EXTENDED):
        say_extension(d, e->deadline_extended);
        return true;
    default:
        return false;
    }
}

static bool say_closings(struct derivation *d, const Zhurnal__V1__Event *e)
{
    switch ((int)e->kind_case) {
    case KIND(PAGE_SIGNED_OFF):
        d->fact.control.page = e->page_signed_off->page;
        d->fact.control.period = e->page_signed_off->period;
        break;
    case KIND(UNLOCK_GRANTED):
        d->fact.control.page = e->unlock_granted->page;
        d->fact.control.period = e->unlock_granted->period;
        d->fact.control.to_day = e->unlock_granted->to_day;
        break;
    case KIND(SUMMARY_SHEET_ISSUED):
        d->fact.closing.of = e->summary_sheet_issued->class_id;
        d->fact.closing.period = e->summary_sheet_issued->period;
        d->fact.closing.revision = e->summary_sheet_issued->revision;
        break;
    case KIND(YEAR_CLOSED):
        d->fact.closing.of = e->year_closed->year;
        break;
    default:
        return false;
    }
    say(d);
    return true;
}

static void say_node(struct derivation *d, const Zhurnal__V1__Event *e)
{
    if (e->kind_case == KIND(NODE_ADDED) &&
        e->node_added->directory.len == sizeof d->fact.node.directory) {
        d->fact.node.node = e->node_added->node;
        memcpy(
            d->fact.node.directory, e->node_added->directory.data, sizeof d->fact.node.directory);
        say(d);
    }
}

static void say_credential(struct derivation *d, const Zhurnal__V1__Event *e)
{
    const Zhurnal__V1__CredentialSet *set = e->credential_set;
    if (e->kind_case == KIND(CREDENTIAL_SET)) {
        d->fact.credential.person = set->person;
        accounts_login(
            bytes_of(set->login_hmac.data, set->login_hmac.len), d->fact.credential.login);
        d->fact.credential.expires_ms = set->expires_ms;
        d->fact.credential.one_time = set->one_time;
        say(d);
    }
}

void derive_facts(struct facts *facts, const struct fact *head, const Zhurnal__V1__Event *event,
    struct derive_target target, derive_cb add, void *arg)
{
    struct derivation d; /* An initializer would clear the fact once more. */
    d.facts = facts;
    d.event = event;
    d.target = target;
    d.add = add;
    d.arg = arg;
    fact_clear(&d.fact);
    memcpy(&d.fact, head, offsetof(struct fact, school));
    if (!say_entries(&d, event) && !say_lessons(&d, event) && !say_school(&d, event) &&
        !say_people(&d, event) && !say_messages(&d, event) && !say_finals(&d, event) &&
        !say_inspections(&d, event) && !say_closings(&d, event)) {
        say_node(&d, event);
        say_credential(&d, event);
        if (notices_fact(facts, event, &d.fact)) {
            say(&d);
        }
    }
}
