/* The rules of level 2, one for each kind of event or for several that are alike; event_table.c
 * says which is whose.
 *
 * A rule looks at what the event refers to, at who may write there, and at time limits; it sets
 * j->result. It returns false with the verdict filled where it refuses (judge_refuse()). Rights and
 * corrections that hold for all kinds were checked before (judge.h). */
#ifndef NODE_JOURNAL_RULES_RULES_H
#define NODE_JOURNAL_RULES_RULES_H

#include "node/journal/rules/judge.h"

/* setup.c */
bool rule_school_registered(struct judgement *j);
bool rule_utc_offset_set(struct judgement *j);
bool rule_policy_adopted(struct judgement *j);
bool rule_school_year_opened(struct judgement *j);
bool rule_period_defined(struct judgement *j);
bool rule_calendar_day_set(struct judgement *j);
bool rule_bell_schedule_set(struct judgement *j);
bool rule_class_formed(struct judgement *j);
bool rule_class_closed(struct judgement *j);
bool rule_subject_defined(struct judgement *j);
bool rule_group_formed(struct judgement *j);
bool rule_page_opened(struct judgement *j);
bool rule_plan_set(struct judgement *j);
bool rule_timetable_set(struct judgement *j);

/* accounts.c */
bool rule_credential_set(struct judgement *j);

/* people.c */
bool rule_person_registered(struct judgement *j);
bool rule_person_updated(struct judgement *j);
bool rule_role_granted(struct judgement *j);
bool rule_role_revoked(struct judgement *j);
bool rule_acting_head_appointed(struct judgement *j);
bool rule_teaching_assigned(struct judgement *j);
bool rule_teaching_ended(struct judgement *j);
bool rule_class_teacher_assigned(struct judgement *j);
bool rule_class_teacher_ended(struct judgement *j);
bool rule_pupil_enrolled(struct judgement *j);
bool rule_pupil_left(struct judgement *j);
bool rule_pupil_moved(struct judgement *j);
bool rule_group_joined(struct judgement *j);
bool rule_group_left(struct judgement *j);
bool rule_individual_plan_set(struct judgement *j);
bool rule_exemption_set(struct judgement *j);
bool rule_guardian_linked(struct judgement *j);
bool rule_guardian_unlinked(struct judgement *j);

/* corrections.c */
bool rule_entry_corrected(struct judgement *j);
bool rule_entry_voided(struct judgement *j);

/* lessons.c */
bool rule_lesson_held(struct judgement *j);
bool rule_attendance_taken(struct judgement *j);
bool rule_homework_set(struct judgement *j);
bool rule_note_added(struct judgement *j);
bool rule_comment_added(struct judgement *j);

/* marks.c */
bool rule_work_set(struct judgement *j);
bool rule_written_work_checked(struct judgement *j);
bool rule_mark_set(struct judgement *j);

/* finals.c */
bool rule_final_mark_set(struct judgement *j);
bool rule_marks_brought(struct judgement *j);

/* timetable.c */
bool rule_lesson_cancelled(struct judgement *j);
bool rule_lesson_moved(struct judgement *j);
bool rule_substitution_set(struct judgement *j);
bool rule_staff_away(struct judgement *j);

/* families.c */
bool rule_absence_excused(struct judgement *j);
bool rule_message_sent(struct judgement *j);
bool rule_message_read(struct judgement *j);
bool rule_diary_acknowledged(struct judgement *j);

/* notices.c */
bool rule_subscription_set(struct judgement *j);
bool rule_subscription_ended(struct judgement *j);
bool rule_notice_progress(struct judgement *j);
bool rule_notice_delivered(struct judgement *j);
bool rule_notice_failed(struct judgement *j);
bool rule_printout_requested(struct judgement *j);
bool rule_printout_ended(struct judgement *j);

/* inspections.c */
bool rule_inspection_recorded(struct judgement *j);
bool rule_remark_answered(struct judgement *j);
bool rule_remark_closed(struct judgement *j);
bool rule_page_signed_off(struct judgement *j);
bool rule_unlock_granted(struct judgement *j);
bool rule_deadline_extended(struct judgement *j);
bool rule_summary_sheet_issued(struct judgement *j);
bool rule_year_closed(struct judgement *j);
bool rule_printout_issued(struct judgement *j);

#endif
