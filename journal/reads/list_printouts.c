/* ListPrintouts: the diaries that families want on paper. A person who may print a diary sees who
 * waits for it. A family sees what it has asked for. */
#include "journal/facts/merges.h"
#include "journal/facts/notifications.h"
#include "journal/facts/people.h"
#include "journal/reads/calls.h"
#include "proto/words/collate.h"

#include <stdlib.h>

/* Sorts in the order in which the sheets are handed out: 5А before 10А, and in a class by name. */
static int by_class(const void *left, const void *right)
{
    const Zhurnal__V1__Printout *a = *(Zhurnal__V1__Printout *const *)left;
    const Zhurnal__V1__Printout *b = *(Zhurnal__V1__Printout *const *)right;
    long grades[] = {strtol(a->class_name, NULL, 10), strtol(b->class_name, NULL, 10)};
    int order = (grades[0] > grades[1]) - (grades[0] < grades[1]);
    order = order != 0 ? order : collate(a->class_name, b->class_name);
    return order != 0 ? order : collate(a->name, b->name);
}

/* Skips a pupil who has left the school. */
static bool add(
    struct reading *reading, const struct fact *asked, Zhurnal__V1__ListPrintoutsResponse *out)
{
    struct source *source = &reading->source;
    uint64_t pupil = asked->printout.pupil;
    const struct fact *enrolled = people_enrolment(&source->facts, pupil, reading->access.today);
    if (enrolled == NULL || !read_rights_to_person(&reading->access, READ_RIGHTS_DIARY, pupil) ||
        notifications_printout_has_ended(&source->facts, asked, reading->access.today)) {
        return true;
    }
    Zhurnal__V1__Printout *printout = source_new(source, &zhurnal__v1__printout__descriptor);
    if (printout == NULL) {
        return false;
    }
    printout->pupil = pupil;
    printout->name = source_person_name(source, pupil);
    printout->class_name = source_class_name(source, enrolled->move.to);
    printout->weekly = asked->printout.weekly;
    printout->printed_to_day = notifications_printed_to(&source->facts, pupil);
    const uint64_t author = merges_kept(&source->facts, asked->author);
    if (read_rights_to_person(&reading->access, READ_RIGHTS_ROSTER, author)) {
        printout->author_name = source_person_name(source, author);
    }
    return printout->name != NULL && printout->class_name != NULL &&
        printout->author_name != NULL && SOURCE_ADD(source, out, printouts, printout);
}

static bool is_listed(const Zhurnal__V1__ListPrintoutsResponse *out, uint64_t pupil)
{
    for (size_t i = 0; i < out->n_printouts; i++) {
        if (out->printouts[i]->pupil == pupil) {
            return true;
        }
    }
    return false;
}

int reads_list_printouts(struct reading *reading, const void *request, void *reply)
{
    Zhurnal__V1__ListPrintoutsResponse *out = reply;
    struct facts_walk walk;
    struct fact_row row;
    struct fact_list list;
    bool ok = true;
    (void)request;
    facts_walk_open(&walk, &reading->source.facts, ROW_PRINTOUT, 0, 0);
    while (ok && facts_walk_next(&walk, &row, &list)) {
        uint64_t pupil = merges_kept(&reading->source.facts, row.a);
        const struct fact *asked = notifications_printout(&reading->source.facts, pupil);
        ok = asked == NULL || is_listed(out, pupil) || add(reading, asked, out);
    }
    facts_walk_close(&walk);
    if (out->n_printouts > 1) {
        qsort(out->printouts, out->n_printouts, sizeof *out->printouts, by_class);
    }
    return ok ? STATUS_OK : reading_no_memory(reading);
}
