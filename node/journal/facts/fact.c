#include "node/journal/facts/fact.h"

#include "node/journal/entry/kind.h"
#include <zhurnal/v1/entry.pb-c.h>

#include <string.h>

/* Rows while they are listed. */
struct listing {
    uint64_t school;
    struct fact_row *rows;
    size_t count;
};

/* a 0 means that there is no such row. Who is substituted by himself has one row, not two. */
static inline void add(struct listing *l, enum fact_row_kind kind, uint64_t a, uint64_t b)
{
    bool is_new = a != 0;
    for (size_t i = 0; i < l->count && is_new; i++) {
        is_new = l->rows[i].kind != kind || l->rows[i].a != a || l->rows[i].b != b;
    }
    if (is_new) {
        l->rows[l->count++] = (struct fact_row){.school = l->school, .kind = kind, .a = a, .b = b};
    }
}

/* Level 1 accepts lessons of pages that are not known. */
static void add_days(struct listing *l, uint32_t day, uint64_t page)
{
    if (page != 0) {
        l->rows[l->count++] = (struct fact_row){
            .school = l->school, .kind = ROW_DAYS, .a = fact_ten_days(day), .b = page};
    }
}

static void add_one(struct listing *l, enum fact_row_kind kind)
{
    l->rows[l->count++] = (struct fact_row){.school = l->school, .kind = kind};
}

/* False: the kind is not of this group. */
static bool list_set_up(struct listing *l, const struct fact *fact)
{
    switch (fact->kind) {
    case KIND(SCHOOL_REGISTERED):
        l->school = fact->school.school; /* The event itself is recorded in school 0. */
        add_one(l, ROW_SCHOOL);
        return true;
    case KIND(UTC_OFFSET_SET):
    case KIND(POLICY_ADOPTED):
    case KIND(DEADLINE_EXTENDED):
        add_one(l, ROW_SCHOOL);
        return true;
    case KIND(SCHOOL_YEAR_OPENED):
    case KIND(PERIOD_DEFINED):
    case KIND(YEAR_CLOSED):
        add_one(l, ROW_YEARS);
        return true;
    case KIND(CALENDAR_DAY_SET):
    case KIND(BELL_SCHEDULE_SET):
        add_one(l, ROW_CALENDAR);
        return true;
    case KIND(SUBJECT_DEFINED):
        add(l, ROW_SUBJECT, fact->subject.subject, 0);
        return true;
    case KIND(CLASS_FORMED):
    case KIND(CLASS_CLOSED):
        add(l, ROW_CLASS, fact->class_formed.class_id, 0);
        add(l, ROW_NAMED_BY, fact->class_formed.year, 0);
        return true;
    case KIND(GROUP_FORMED):
        add(l, ROW_GROUP, fact->group.group, 0);
        add(l, ROW_NAMED_BY, fact->group.year, 0);
        return true;
    case KIND(PAGE_OPENED):
        add(l, ROW_PAGE, fact->page.page, 0);
        add(l, ROW_PAGES_OF, fact->page.owner, 0);
        add(l, ROW_NAMED_BY, fact->page.year, 0);
        add(l, ROW_NAMED_BY, fact->page.subject, 0);
        return true;
    case KIND(PLAN_SET):
    case KIND(TIMETABLE_SET):
        add(l, ROW_PAGE, fact->page.page, 0);
        return true;
    case KIND(NODE_ADDED):
    case KIND(NODE_REMOVED):
        add(l, ROW_NODE, fact->node.node, 0);
        return true;
    default:
        return false;
    }
}

static bool list_people(struct listing *l, const struct fact *fact)
{
    switch (fact->kind) {
    case KIND(PERSON_REGISTERED):
    case KIND(PERSON_UPDATED):
        add(l, ROW_PERSON, fact->person.person, 0);
        return true;
    case KIND(ROLE_GRANTED):
    case KIND(ROLE_REVOKED):
    case KIND(ACTING_HEAD_APPOINTED):
        add(l, ROW_PERSON, fact->role.person, 0);
        return true;
    case KIND(TEACHING_ASSIGNED):
    case KIND(TEACHING_ENDED):
        add(l, ROW_PAGE, fact->post.of, 0);
        add(l, ROW_PERSON, fact->post.person, 0);
        return true;
    case KIND(CLASS_TEACHER_ASSIGNED):
    case KIND(CLASS_TEACHER_ENDED):
        add(l, ROW_CLASS, fact->post.of, 0);
        add(l, ROW_PERSON, fact->post.person, 0);
        return true;
    case KIND(PUPIL_ENROLLED):
    case KIND(PUPIL_LEFT):
    case KIND(PUPIL_MOVED):
        add(l, ROW_PUPIL, fact->move.pupil, 0);
        add(l, ROW_CLASS, fact->move.from, 0);
        add(l, ROW_CLASS, fact->move.to, 0);
        return true;
    case KIND(GROUP_JOINED):
    case KIND(GROUP_LEFT):
        add(l, ROW_PUPIL, fact->move.pupil, 0);
        add(l, ROW_GROUP, fact->move.to != 0 ? fact->move.to : fact->move.from, 0);
        return true;
    case KIND(INDIVIDUAL_PLAN_SET):
        add(l, ROW_PUPIL, fact->plan.pupil, 0);
        return true;
    case KIND(EXEMPTION_SET):
        add(l, ROW_PERSON, fact->plan.pupil, 0);
        return true;
    case KIND(GUARDIAN_LINKED):
    case KIND(GUARDIAN_UNLINKED):
        add(l, ROW_PERSON, fact->guardian.pupil, 0);
        add(l, ROW_PERSON, fact->guardian.guardian, 0);
        return true;
    case KIND(ABSENCE_EXCUSED):
        add(l, ROW_PERSON, fact->excuse.pupil, 0);
        return true;
    case KIND(SUBSTITUTION_SET):
        add(l, ROW_PERSON, fact->substitution.substitute, 0);
        add(l, ROW_PERSON, fact->substitution.absent, 0);
        return true;
    case KIND(STAFF_AWAY):
        add(l, ROW_PERSON, fact->away.person, 0);
        return true;
    default:
        return false;
    }
}

static bool list_lessons(struct listing *l, const struct fact *fact)
{
    switch (fact->kind) {
    case KIND(LESSON_HELD):
        add(l, ROW_LESSON, fact->lesson.lesson, 0);
        add_days(l, fact->day, fact->lesson.page);
        return true;
    case KIND(LESSON_CANCELLED):
        add_days(l, fact->day, fact->change.page);
        return true;
    case KIND(LESSON_MOVED):
        add_days(l, fact->day, fact->change.page);
        if (fact_ten_days(fact->change.to_day) != fact_ten_days(fact->day)) {
            add_days(l, fact->change.to_day, fact->change.page);
        }
        return true;
    case KIND(ATTENDANCE_TAKEN):
        add(l, ROW_LESSON, fact->attendance.lesson, 0);
        if (fact->attendance.other_day && fact->attendance.pupil != 0) {
            add_days(l, fact->day, fact->attendance.page);
        }
        return true;
    case KIND(HOMEWORK_SET):
        add(l, ROW_LESSON, fact->text.lesson, 0);
        if (fact->text.due_day != 0) {
            add_days(l, fact->text.due_day, fact->text.page);
        }
        return true;
    case KIND(NOTE_ADDED):
    case KIND(COMMENT_ADDED):
        add(l, ROW_LESSON, fact->text.lesson, 0);
        return true;
    case KIND(WORK_SET):
    case KIND(WRITTEN_WORK_CHECKED):
        add(l, ROW_WORK, fact->work.work, 0);
        add(l, ROW_LESSON, fact->work.lesson, 0);
        if (fact->work.reweighed) {
            add(l, ROW_PAGE, fact->work.page, 0);
        }
        return true;
    case KIND(MARK_SET):
        add(l, ROW_LESSON, fact->mark.lesson, 0);
        if (fact->mark.other_day) {
            add_days(l, fact->day, fact->mark.page);
        }
        return true;
    default:
        return false;
    }
}

static void list_control(struct listing *l, const struct fact *fact)
{
    switch (fact->kind) {
    case KIND(FINAL_MARK_SET):
    case KIND(MARKS_BROUGHT):
        add(l, ROW_FINALS, fact->final.pupil, fact->final.subject);
        break;
    case KIND(INSPECTION_RECORDED):
    case KIND(REMARK_ANSWERED):
    case KIND(REMARK_CLOSED):
        add(l, ROW_REMARK, fact->remark.remark, 0);
        add(l, ROW_PAGE, fact->remark.page, 0);
        break;
    case KIND(PAGE_SIGNED_OFF):
    case KIND(UNLOCK_GRANTED):
        add(l, ROW_PAGE, fact->control.page, 0);
        break;
    case KIND(SUMMARY_SHEET_ISSUED):
        add(l, ROW_CLASS, fact->closing.of, 0);
        break;
    case KIND(MESSAGE_SENT):
    case KIND(MESSAGE_READ):
    case KIND(DIARY_ACKNOWLEDGED):
        add(l, ROW_MESSAGES, fact->message.of, fact_month(fact->day));
        break;
    case KIND(CREDENTIAL_SET):
        add(l, ROW_ACCOUNT, fact->credential.person, 0);
        add(l, ROW_LOGIN, fact->credential.login[0], fact->credential.login[1]);
        break;
    case KIND(SUBSCRIPTION_SET):
    case KIND(SUBSCRIPTION_ENDED):
        add(l, ROW_SUBSCRIPTION, fact->subscription.person, fact->subscription.channel);
        break;
    case KIND(NOTICE_PROGRESS):
        add_one(l, ROW_NOTICES);
        break;
    case KIND(PRINTOUT_ISSUED):
        add(l, ROW_PRINTOUT, fact->printout.pupil, 1);
        if (fact->printout.weekly) {
            break; /* The request goes on. */
        }
        /* fallthrough */
    case KIND(PRINTOUT_REQUESTED):
    case KIND(PRINTOUT_ENDED):
        add(l, ROW_PRINTOUT, fact->printout.pupil, 0);
        break;
    default:
        break; /* It leaves no fact. */
    }
}

size_t fact_rows(uint64_t school, const struct fact *fact, struct fact_row rows[FACT_ROWS_MAX])
{
    struct listing l = {.school = school, .rows = rows};
    if (!list_lessons(&l, fact) && !list_people(&l, fact) && !list_set_up(&l, fact)) {
        list_control(&l, fact);
    }
    assert(l.count <= FACT_ROWS_MAX);
    return l.count;
}

bool fact_clashes(const struct fact *a, const struct fact *b)
{
    if (a->kind != b->kind) {
        return false;
    }
    switch (a->kind) {
    /* One in its row. */
    case KIND(SCHOOL_REGISTERED):
    case KIND(SUBJECT_DEFINED):
    case KIND(CLASS_FORMED):
    case KIND(CLASS_CLOSED):
    case KIND(GROUP_FORMED):
    case KIND(PAGE_OPENED):
    case KIND(PERSON_REGISTERED):
    case KIND(NODE_ADDED):
        return true;
    /* Without an id it is one of its page's day. Only level 1 accepts that. */
    case KIND(LESSON_HELD):
        return b->lesson.lesson != 0 || a->day == b->day;
    case KIND(SCHOOL_YEAR_OPENED):
        return a->year.year == b->year.year;
    case KIND(PERIOD_DEFINED):
        return a->period.period == b->period.period;
    case KIND(ATTENDANCE_TAKEN):
        return a->attendance.pupil == b->attendance.pupil;
    case KIND(WORK_SET):
    case KIND(WRITTEN_WORK_CHECKED):
        return a->work.work == b->work.work;
    case KIND(MARK_SET):
        return a->mark.pupil == b->mark.pupil && a->mark.work == b->mark.work && a->slot == b->slot;
    case KIND(FINAL_MARK_SET):
        return a->final.period == b->final.period;
    case KIND(INSPECTION_RECORDED):
    case KIND(REMARK_CLOSED):
        return a->remark.remark == b->remark.remark;
    case KIND(YEAR_CLOSED):
        return a->closing.of == b->closing.of;
    case KIND(SUMMARY_SHEET_ISSUED):
        return a->closing.period == b->closing.period && a->closing.revision == b->closing.revision;
    default:
        return false; /* Any number may be in force; or the latest one holds. */
    }
}

/* ---- corrections ---- */

static bool is_of_same_post(const struct fact *a, const struct fact *b)
{
    switch (a->kind) {
    case KIND(TEACHING_ASSIGNED):
    case KIND(TEACHING_ENDED):
    case KIND(CLASS_TEACHER_ASSIGNED):
    case KIND(CLASS_TEACHER_ENDED):
        return a->post.person == b->post.person;
    case KIND(ROLE_GRANTED):
    case KIND(ROLE_REVOKED):
    case KIND(ACTING_HEAD_APPOINTED):
        return a->role.role == b->role.role && a->role.class_id == b->role.class_id;
    case KIND(PUPIL_ENROLLED):
    case KIND(PUPIL_LEFT):
    case KIND(PUPIL_MOVED):
    case KIND(GROUP_JOINED):
    case KIND(GROUP_LEFT):
        return a->move.from == b->move.from && a->move.to == b->move.to;
    case KIND(INDIVIDUAL_PLAN_SET):
    case KIND(EXEMPTION_SET):
        return a->plan.subject == b->plan.subject;
    case KIND(GUARDIAN_LINKED):
    case KIND(GUARDIAN_UNLINKED):
        return a->guardian.guardian == b->guardian.guardian;
    case KIND(SUBSTITUTION_SET):
        return a->substitution.absent == b->substitution.absent &&
            a->substitution.page == b->substitution.page &&
            a->substitution.held_page == b->substitution.held_page;
    default:
        return true;
    }
}

static bool is_of_same_ids(const struct fact *a, const struct fact *b)
{
    switch (a->kind) {
    case KIND(CLASS_FORMED):
        return a->class_formed.year == b->class_formed.year;
    case KIND(GROUP_FORMED):
        return a->group.year == b->group.year;
    case KIND(PAGE_OPENED):
        return a->page.owner == b->page.owner && a->page.subject == b->page.subject &&
            a->page.year == b->page.year;
    case KIND(SCHOOL_YEAR_OPENED):
        return a->year.year == b->year.year;
    case KIND(PERIOD_DEFINED):
        return a->period.period == b->period.period && a->period.year == b->period.year;
    case KIND(LESSON_HELD):
        return a->lesson.page == b->lesson.page;
    case KIND(COMMENT_ADDED):
        return a->text.pupil == b->text.pupil;
    case KIND(WORK_SET):
        return a->work.lesson == b->work.lesson;
    case KIND(MARK_SET):
        return a->mark.pupil == b->mark.pupil && a->mark.work == b->mark.work;
    case KIND(FINAL_MARK_SET):
    case KIND(MARKS_BROUGHT):
        return a->final.period == b->final.period && a->final.page == b->final.page;
    case KIND(DEADLINE_EXTENDED):
        return a->extension.page == b->extension.page &&
            a->extension.teacher == b->extension.teacher;
    default:
        return is_of_same_post(a, b);
    }
}

bool fact_is_of_same(uint64_t school, const struct fact *fact, const struct fact *other)
{
    struct fact_row rows[FACT_ROWS_MAX];
    struct fact_row others[FACT_ROWS_MAX];
    return fact->kind == other->kind && fact->day == other->day && fact->slot == other->slot &&
        fact_rows(school, fact, rows) > 0 && fact_rows(school, other, others) > 0 &&
        rows[0].kind == others[0].kind && rows[0].a == others[0].a && rows[0].b == others[0].b &&
        is_of_same_ids(fact, other);
}
