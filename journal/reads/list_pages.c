/* ListPages: the pages of a teacher, a class or a pupil on one day. */
#include "journal/facts/people.h"
#include "journal/model/pages.h"
#include "journal/reads/calls.h"

/* The office may list any teacher's pages. */
static bool may_read(const struct read_rights *access, const Zhurnal__V1__ListPagesRequest *request)
{
    switch ((int)request->of_case) {
    case ZHURNAL__V1__LIST_PAGES_REQUEST__OF_TEACHER:
        return request->teacher == read_rights_own_teacher(access) ||
            read_rights_to_all(access, READ_RIGHTS_ROSTER);
    case ZHURNAL__V1__LIST_PAGES_REQUEST__OF_CLASS_ID:
        return read_rights_to_class(access, request->class_id) ||
            read_rights_to_all(access, READ_RIGHTS_ROSTER);
    case ZHURNAL__V1__LIST_PAGES_REQUEST__OF_PUPIL:
        return read_rights_to_person(access, READ_RIGHTS_ROSTER, request->pupil);
    default:
        return true;
    }
}

static bool find_pages(struct reading *reading, const Zhurnal__V1__ListPagesRequest *request,
    struct day_span day, struct page_list *list)
{
    uint64_t person = reading->access.person;
    const uint64_t teacher = read_rights_own_teacher(&reading->access);
    switch ((int)request->of_case) {
    case ZHURNAL__V1__LIST_PAGES_REQUEST__OF_TEACHER:
        return pages_of_teacher(&reading->source, request->teacher, day, list);
    case ZHURNAL__V1__LIST_PAGES_REQUEST__OF_CLASS_ID:
        return pages_of_class(&reading->source, request->class_id, day, list);
    case ZHURNAL__V1__LIST_PAGES_REQUEST__OF_PUPIL:
        return pages_of_pupil(&reading->source, request->pupil, day, list);
    default:
        return pages_of_teacher(&reading->source, teacher, day, list) &&
            (request->day != 0 || pages_add_kept(&reading->source, teacher, day.to, list)) &&
            pages_of_pupil(&reading->source, person, day, list);
    }
}

/* Returns the requested class, or the requested pupil's class on that day, or 0. */
static uint64_t find_class(
    struct reading *reading, const Zhurnal__V1__ListPagesRequest *request, uint32_t day)
{
    if (request->of_case == ZHURNAL__V1__LIST_PAGES_REQUEST__OF_PUPIL) {
        const struct fact *enrolled = people_enrolment(&reading->source.facts, request->pupil, day);
        return enrolled != NULL ? enrolled->move.to : 0;
    }
    return request->of_case == ZHURNAL__V1__LIST_PAGES_REQUEST__OF_CLASS_ID ? request->class_id : 0;
}

int reads_list_pages(struct reading *reading, const void *request, void *reply)
{
    const Zhurnal__V1__ListPagesRequest *asked = request;
    Zhurnal__V1__ListPagesResponse *out = reply;
    struct page_list list = {0};
    struct page_teachers class_teachers = {0};
    struct day_span day = {asked->day, asked->day};
    if (!may_read(&reading->access, asked)) {
        return reading_refuse(reading);
    }
    int status = reading_check_days(reading, &day);
    if (status != STATUS_OK) {
        return status;
    }
    if (asked->day == 0) {
        day = (struct day_span){reading->access.today, reading->access.today};
    }
    bool ok = find_pages(reading, asked, day, &list);
    for (size_t i = 0; ok && i < list.n_at; i++) {
        Zhurnal__V1__PageSummary *page = pages_summary(&reading->source, list.at[i]->opened, day);
        ok = SOURCE_ADD(&reading->source, out, pages, page);
    }
    pages_sort(out->pages, out->n_pages);
    const uint64_t class_id = find_class(reading, asked, day.from);
    if (class_id != 0) {
        ok = ok && pages_class_teachers(&reading->source, class_id, day, &class_teachers);
        out->class_teachers = class_teachers.at;
        out->n_class_teachers = class_teachers.n_at;
    }
    return ok ? STATUS_OK : reading_no_memory(reading);
}
