/* The calls that read, one file each: docs/api/reading.md says what they answer. All are of the
 * form that reading.h describes, and take and fill the messages of the same name in JournalService;
 * GetCredential is of AccountService, the notices and subscriptions of NoticeService. */
#ifndef JOURNAL_READS_CALLS_H
#define JOURNAL_READS_CALLS_H

#include "journal/reads/shared/reading.h"

int reads_count_texts(struct reading *reading, const void *request, void *reply);
int reads_list_erasures(struct reading *reading, const void *request, void *reply);
int reads_list_requests(struct reading *reading, const void *request, void *reply);
int reads_get_class(struct reading *reading, const void *request, void *reply);
int reads_get_control(struct reading *reading, const void *request, void *reply);
int reads_list_absences(struct reading *reading, const void *request, void *reply);
int reads_list_sessions(struct reading *reading, const void *request, void *reply);
int reads_get_year_results(struct reading *reading, const void *request, void *reply);
int reads_get_credential(struct reading *reading, const void *request, void *reply);
int reads_get_diary(struct reading *reading, const void *request, void *reply);
int reads_get_overall_marks(struct reading *reading, const void *request, void *reply);
int reads_get_report_card(struct reading *reading, const void *request, void *reply);
int reads_get_file_use(struct reading *reading, const void *request, void *reply);
int reads_list_files(struct reading *reading, const void *request, void *reply);
int reads_get_access(struct reading *reading, const void *request, void *reply);
int reads_get_history(struct reading *reading, const void *request, void *reply);
int reads_list_changes(struct reading *reading, const void *request, void *reply);
int reads_list_messages(struct reading *reading, const void *request, void *reply);
int reads_list_notices(struct reading *reading, const void *request, void *reply);
int reads_get_page(struct reading *reading, const void *request, void *reply);
int reads_preview_merge(struct reading *reading, const void *request, void *reply);
int reads_list_pages(struct reading *reading, const void *request, void *reply);
int reads_get_person(struct reading *reading, const void *request, void *reply);
int reads_list_persons(struct reading *reading, const void *request, void *reply);
int reads_list_printouts(struct reading *reading, const void *request, void *reply);
int reads_list_witnesses(struct reading *reading, const void *request, void *reply);
int reads_get_roster(struct reading *reading, const void *request, void *reply);
int reads_list_schools(struct reading *reading, const void *request, void *reply);
int reads_sample_credentials(struct reading *reading, const void *request, void *reply);
int reads_get_school(struct reading *reading, const void *request, void *reply);
int reads_get_subscriptions(struct reading *reading, const void *request, void *reply);
int reads_get_timetable(struct reading *reading, const void *request, void *reply);

#endif
