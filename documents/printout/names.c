/* Writes a name in the staff's printouts. If it has changed since a signing that the section shows,
 * both names are written: «Иванова (ныне Петрова) Анна». */
#include "documents/printout/job.h"
#include "proto/words/name_order.h"

static const char *shorten(const char *name, enum name_form form, char out[WORDS_NAME_SIZE])
{
    return form == NAME_SHORT   ? words_first(name, 2, out)
        : form == NAME_INITIALS ? words_initials(name, out)
                                : name;
}

/* Finds the first signing at which the name was different. */
static const Zhurnal__V1__Renamed *find(
    Zhurnal__V1__Renamed *const *list, size_t count, struct named named)
{
    for (size_t i = 0; i < count; i++) {
        /* The members of the oneof are ids in one union, so `person` reads whichever is set. */
        if (list[i]->of_case == named.of && list[i]->person == named.id) {
            return list[i];
        }
    }
    return NULL;
}

/* Returns the length of the surname. It ends at a space, or at the no-break space of initials. */
static int surname_size(const char *name)
{
    const char *space = strstr(name, "\u00a0");
    const size_t size = strcspn(name, " ");
    return (int)(space != NULL && space < name + size ? (size_t)(space - name) : size);
}

/* If only the surname has changed, the rest of the name is written once. */
static void put_both(struct html *html, const char *former, const char *present, bool is_person)
{
    const int sizes[] = {surname_size(former), surname_size(present)};
    const bool is_short = sizes[0] + sizes[1] < WORDS_NAME_SIZE; /* Fits html_format()'s limit. */
    if (is_person && is_short && strcmp(former + sizes[0], present + sizes[1]) == 0) {
        html_format(html, "%.*s (ныне %.*s)", sizes[0], former, sizes[1], present);
        html_text(html, former + sizes[0]);
        return;
    }
    html_text(html, former);
    html_text(html, " (ныне ");
    html_text(html, present);
    html_text(html, ")");
}

static void put(
    struct html *html, const Zhurnal__V1__Renamed *renamed, const char *name, enum name_form form)
{
    char texts[2][WORDS_NAME_SIZE];
    if (renamed == NULL) {
        html_text(html, shorten(name, form, texts[0]));
        return;
    }
    const char *present = shorten(renamed->name, form, texts[0]);
    const char *former = shorten(renamed->signed_name, form, texts[1]);
    if (strcmp(former, present) == 0) {
        html_text(html, present);
    } else if (former[0] == '\0') {
        html_text(html, present);
        html_text(html, NAME_CHANGED);
    } else {
        put_both(html, former, present, renamed->of_case == ZHURNAL__V1__RENAMED__OF_PERSON);
    }
}

struct named names_of_row(const Zhurnal__V1__PagePupil *row)
{
    return row->name != NULL ? NAMED(PERSON, row->person, row->name) : NAMED_NOBODY("Вне списка");
}

void names_put(struct printout *printout, struct named named, enum name_form form)
{
    const struct signed_state *state = &printout->signed_state;
    put(&printout->html, find(state->renamed, state->renamed_count, named), named.name, form);
}

void names_put_signer(struct printout *printout, const Zhurnal__V1__PeriodLock *lock)
{
    const struct named signer = NAMED(PERSON, lock->author, lock->author_name);
    put(&printout->html, find(lock->renamed, lock->n_renamed, signer), signer.name, NAME_INITIALS);
}

void names_put_owner(
    struct printout *printout, const Zhurnal__V1__PageSummary *page, const char *name)
{
    names_put(printout,
        page->pupil != 0       ? NAMED(PERSON, page->pupil, name)
            : page->group != 0 ? NAMED(GROUP, page->group, name)
                               : NAMED(CLASS_ID, page->class_id, name),
        NAME_WHOLE);
}

void names_put_class(struct printout *printout)
{
    const uint64_t id = printout->options.id;
    names_put(printout, NAMED(CLASS_ID, id, printout_school_class_name(printout, id)), NAME_WHOLE);
}

/* Sorts the pupils again if a name is hidden. Otherwise the row's position would reveal that the
 * name is hidden, or its first letter. */
void names_place_hidden(
    const struct printout *printout, Zhurnal__V1__PagePupil **pupils, size_t count)
{
    const struct signed_state *state = &printout->signed_state;
    bool has_hidden = false;
    for (size_t i = 0; state->drawn_at != 0 && i < count; i++) {
        const Zhurnal__V1__Renamed *renamed = find(state->renamed, state->renamed_count,
            NAMED(PERSON, pupils[i]->person, pupils[i]->name));
        if (renamed != NULL && renamed->signed_name[0] == '\0') {
            pupils[i]->name = renamed->name;
            has_hidden = true;
        }
    }
    if (has_hidden) {
        name_order_sort_pupils(pupils, count);
    }
}
