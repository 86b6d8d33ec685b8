/* The same school a year earlier. It is made from this year, so this year is the same with and
 * without it. Classes, pages and timetables are those of the same grade, under other ids. */
#include "tests/lib/school/school_model.h"
#include "tests/lib/school/school_roster.h"

#include <assert.h>
#include <inttypes.h>

enum { KEPT_GRADE = 6, NINTH = 9, DEBTOR_EVERY = 20, LEAVERS_LEAST = 2 };

static void draw_new_ids(struct school *school)
{
    school->year_id = school_draw_id(school);
    for (unsigned i = 0; i < PERIODS; i++) {
        school->period_ids[i] = i == PERIOD_YEAR ? school->year_id : school_draw_id(school);
    }
    for (unsigned c = 0; c < school->class_count; c++) {
        school->classes[c].id = school_draw_id(school);
    }
    for (unsigned p = 0; p < school->page_count; p++) {
        school->pages[p].id = school_draw_id(school);
        school->pages[p].group = school->pages[p].group != 0 ? school_draw_id(school) : 0;
    }
}

/* Negative: the pupil was not at this school yet. Each tenth class comes from all ninths. */
static int former_class(const struct school *school, const struct school_pupil *pupil)
{
    const struct school_class *class = &school->classes[pupil->class_number];
    unsigned parallels = school->options.parallels;
    if (class->grade == KEPT_GRADE && class->letter == 0 && pupil->number == 0) {
        return pupil->class_number;
    }
    unsigned letter = class->grade == NINTH + 1 ? pupil->number % parallels : class->letter;
    return pupil->class_number - (int)(class->letter + parallels) + (int)letter;
}

static void move_pupils_back(struct school *school)
{
    unsigned count = 0;
    for (unsigned i = 0; i < school->pupil_count; i++) {
        struct school_pupil pupil = school->pupils[i];
        int former = former_class(school, &pupil);
        if (former < 0 || school->classes[former].pupils == CLASS_PUPILS_MAX) {
            continue;
        }
        /* Grade 1 has no marks, and nobody takes a debt into grade 5 or 10. A school in good order
         * has no retakes waiting. */
        unsigned grade = school->classes[former].grade;
        bool may_owe = !school->options.in_good_order && grade != 1 && grade != 4 && grade != NINTH;
        pupil.next_class = pupil.class_number;
        pupil.is_debtor = former == pupil.next_class || (may_owe && count % DEBTOR_EVERY == 0);
        school->pupils[count] = pupil;
        school_join_class(school, (unsigned)former, count++);
    }
    school->pupil_count = count;
}

/* size: that of the same class a year later. */
static void add_leavers(struct school *school, unsigned number, unsigned size)
{
    const struct school_class *class = &school->classes[number];
    if (class->grade != NINTH && class->grade != school->options.grade_to) {
        return;
    }
    for (unsigned i = 0;
         class->pupils < CLASS_PUPILS_MAX && (i < LEAVERS_LEAST || class->pupils < size); i++) {
        school->pupils[school->pupil_count] = school_draw_pupil(school, class->grade);
        school->pupils[school->pupil_count].next_class = NOBODY;
        school_join_class(school, number, school->pupil_count++);
    }
}

/* Nobody was taught alone. Such pages are the last ones. */
static void drop_own_pages(struct school *school)
{
    while (school->pages[school->page_count - 1].pupil != NOBODY) {
        school->page_count--;
    }
    for (unsigned p = 0; p < school->page_count; p++) {
        school->pages[p].alone = 0;
    }
}

static void add_former_teacher(struct school *school)
{
    struct school_page *page = &school->pages[school->page_count - 1];
    assert(school->teacher_count < TEACHERS_MAX);
    struct school_teacher *teacher = &school->teachers[school->teacher_count];
    *teacher = school->teachers[page->teacher];
    teacher->name = school_draw_person(school);
    teacher->id = school_draw_id(school);
    page->teacher = school->teacher_count++;
}

void school_go_back_a_year(struct school *school)
{
    /* The names of the office are drawn later, and are the same in both years. */
    const struct random_stream people = school->people;
    unsigned people_drawn = school->people_drawn;
    unsigned sizes[CLASSES_MAX] = {0};
    struct random_stream seeds = draw_stream(school->options.seed, STREAM_LAST_YEAR);
    school->people = draw_stream(random_next(&seeds), STREAM_PEOPLE);
    school->ids = draw_stream(random_next(&seeds), STREAM_IDS);
    school->year--;
    draw_new_ids(school);
    for (unsigned c = 0; c < school->class_count; c++) {
        sizes[c] = school->classes[c].pupils;
        school->classes[c].pupils = 0;
    }
    move_pupils_back(school);
    for (unsigned c = 0; c < school->class_count; c++) {
        add_leavers(school, c, sizes[c]);
    }
    drop_own_pages(school);
    add_former_teacher(school);
    school->people = people;
    school->people_drawn = people_drawn;
}

uint64_t school_former_teacher(const struct school *school)
{
    assert(school->options.is_last_year);
    return school->teachers[school->teacher_count - 1].id;
}

static const char *decision_of(const struct school_pupil *pupil, unsigned grade)
{
    if (pupil->is_debtor) {
        return pupil->next_class == pupil->class_number ? "KEPT" : "CONDITIONAL";
    }
    return grade == NINTH || grade == SCHOOL_GRADE_MAX ? "GRADUATED" : "PROMOTED";
}

void school_write_decisions(const struct school *school, FILE *out)
{
    assert(school->options.is_last_year);
    (void)fputs("pupil;decision;nextClass;leaving;destination\n", out);
    for (unsigned c = 0; c < school->class_count; c++) {
        const struct school_class *class = &school->classes[c];
        const char *leaving = class->grade == SCHOOL_GRADE_MAX ? "GRADUATED"
            : class->grade == NINTH                            ? "COLLEGE"
                                                               : "OTHER_SCHOOL";
        for (unsigned i = 0; i < class->pupils; i++) {
            const struct school_pupil *pupil = &school->pupils[class->list[i]];
            char next[8] = "";
            if (pupil->next_class != NOBODY) {
                school_name_class(&school->classes[pupil->next_class], next);
            }
            (void)fprintf(out, "%" PRIu64 ";%s;%s;%s;\n", pupil->id,
                decision_of(pupil, class->grade), next, pupil->next_class == NOBODY ? leaving : "");
        }
    }
}
