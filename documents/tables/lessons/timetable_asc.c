/* Reads the XML of aSc Timetables. A "lesson" names a subject, its classes, groups and teachers. A
 * "card" puts one hour of it on a day. The form of 2012 writes days, weeks and terms as masks such
 * as "00100". The form of 2008 has the number of the day, and may repeat the lesson on the card. */
#include "base/time_units.h"
#include "documents/tables/lessons/timetable_list.h"
#include "documents/tables/xml.h"

#include <stdlib.h>
#include <string.h>

enum { ITEMS_MAX = 200000, IDS_MAX = 100, ID_SIZE = 80 };

enum asc_kind { SUBJECT, TEACHER, ROOM, CLASS, GROUP, LESSON, CARD, KINDS };
enum asc_attribute {
    ID,
    NAME,
    SHORT,
    CLASS_ID,
    ENTIRE,
    SUBJECT_ID,
    CLASS_IDS,
    GROUP_IDS,
    TEACHER_IDS,
    TEACHER_ID,
    ROOM_IDS,
    ROOM_ID,
    LESSON_ID,
    PERIOD,
    DAY,
    DAYS,
    WEEKS,
    TERMS,
    ATTRIBUTES
};

static const char *const kind_names[KINDS] = {
    "subject", "teacher", "classroom", "class", "group", "lesson", "card"};
static const char *const attribute_names[ATTRIBUTES] = {"id", "name", "short", "classid",
    "entireclass", "subjectid", "classids", "groupids", "teacherids", "teacherid", "classroomids",
    "classroomid", "lessonid", "period", "day", "days", "weeks", "terms"};

struct asc_item {
    const char *at[ATTRIBUTES]; /* None is NULL. */
    uint32_t line;
    bool is_used; /* For a lesson: it has a card. For a class: it was reported as unread. */
};

struct asc_items {
    struct asc_item *at;
    size_t count, room;
};

struct asc {
    struct timetable_list *list;
    struct notes *notes;
    const char *file;
    struct asc_items items[KINDS];
    size_t item_count;
    bool has_day_0; /* The days count from 0. */
};

/* ---- the document ---- */

static struct place place_of(const struct asc *asc, uint32_t line)
{
    return (struct place){.file = asc->file, .row = line};
}

static int keep(struct asc *asc, struct asc_items *items, const struct xml_element *element)
{
    struct arena *arena = asc->notes->arena;
    if (++asc->item_count > ITEMS_MAX) {
        notes_add(asc->notes, NOTE_FAULT, place_of(asc, element->line), "%s",
            NOTES_IN(asc->notes, "the file has too many records for a timetable",
                "в файле слишком много записей для расписания"));
        return STATUS_INVALID;
    }
    struct asc_item *at = arena_grow(arena, items->at, items->count, sizeof *at, &items->room);
    if (at == NULL) {
        return arena->status;
    }
    items->at = at;
    struct asc_item *item = &at[items->count++];
    *item = (struct asc_item){.line = element->line};
    for (size_t i = 0; i < ATTRIBUTES; i++) {
        const char *text = xml_attribute(element, attribute_names[i]);
        char *copy = text[0] != '\0' ? arena_copy(arena, text, strlen(text)) : NULL;
        for (char *c = copy; c != NULL && *c != '\0'; c++) {
            *c = (char)((unsigned char)*c < ' ' ? ' ' : *c);
        }
        item->at[i] = copy != NULL ? copy + strspn(copy, " ") : "";
    }
    return arena->status;
}

static int on_begin(void *context, const struct xml_element *element)
{
    struct asc *asc = context;
    if (element->depth == 0 && strcmp(element->name, "timetable") != 0) {
        notes_add(asc->notes, NOTE_FAULT, place_of(asc, 0), "%s",
            NOTES_IN(asc->notes, "this XML is not an export of aSc Timetables",
                "этот XML – не выгрузка из aSc Расписания"));
        return STATUS_INVALID;
    }
    unsigned slot;
    struct listed_bell bell;
    if (strcmp(element->name, "period") == 0 &&
        value_number(xml_attribute(element, "period"), &slot) &&
        value_time(xml_attribute(element, "starttime"), &bell.from_minute) &&
        value_time(xml_attribute(element, "endtime"), &bell.to_minute) &&
        bell.from_minute < bell.to_minute) {
        (void)timetable_list_add_bell(asc->list, 0, slot, bell);
    }
    asc->has_day_0 |= strcmp(xml_attribute(element, "day"), "0") == 0;
    for (size_t kind = 0; kind < KINDS && element->depth == 2; kind++) {
        if (strcmp(element->name, kind_names[kind]) == 0) {
            return keep(asc, &asc->items[kind], element);
        }
    }
    return STATUS_OK;
}

static int by_id(const void *left, const void *right)
{
    const struct asc_item *a = left;
    const struct asc_item *b = right;
    return strcmp(a->at[ID], b->at[ID]);
}

/* Takes the next id from a list with commas. Returns NULL if nothing has this id. */
static struct asc_item *next_item(const struct asc *asc, enum asc_kind kind, const char **ids)
{
    char id[ID_SIZE] = "";
    size_t size = strcspn(*ids, ",");
    memcpy(id, *ids, size < sizeof id ? size : 0);
    *ids += size + ((*ids)[size] == ',');
    const struct asc_items *items = &asc->items[kind];
    const struct asc_item key = {.at[ID] = id};
    return id[0] != '\0' && items->count > 0
        ? bsearch(&key, items->at, items->count, sizeof key, by_id)
        : NULL;
}

static const char *name_of(const struct asc_item *item)
{
    return item == NULL ? "" : item->at[item->at[NAME][0] != '\0' ? NAME : SHORT];
}

/* ---- cards ---- */

struct card {
    const struct asc_item *item;
    const struct asc_item *lesson; /* The card's lesson, or the card itself if it names none. */
    struct listed_hour hour;
};

/* An attribute of the card overrides that of its lesson. */
static const char *said(const struct card *card, enum asc_attribute many, enum asc_attribute one)
{
    const char *const texts[] = {
        card->item->at[many], card->item->at[one], card->lesson->at[many], card->lesson->at[one]};
    size_t i = 0;
    while (i + 1 < sizeof texts / sizeof *texts && texts[i][0] == '\0') {
        i++;
    }
    return texts[i];
}

static const char *group_in(const struct asc *asc, const struct card *card, const char *class_id)
{
    const char *ids = said(card, GROUP_IDS, GROUP_IDS);
    for (size_t i = 0; i < IDS_MAX && *ids != '\0'; i++) {
        const struct asc_item *group = next_item(asc, GROUP, &ids);
        if (group != NULL && strcmp(group->at[CLASS_ID], class_id) == 0) {
            return strcmp(group->at[ENTIRE], "1") == 0 ? "" : name_of(group);
        }
    }
    return "";
}

static void add_class(struct asc *asc, const struct card *card, struct asc_item *class)
{
    struct listed_hour hour = card->hour;
    if (!value_class(class->at[NAME], &hour.class_title) &&
        !value_class(class->at[SHORT], &hour.class_title)) {
        if (!class->is_used) {
            notes_add(asc->notes, NOTE_NOT_READ, place_of(asc, class->line),
                NOTES_IN(asc->notes,
                    "%s is not the name of a class such as 5A: its lessons are left out",
                    "«%s» – не название класса, такое как 5А: его уроки пропущены"),
                notes_excerpt(asc->notes, name_of(class)));
        }
        class->is_used = true;
        return;
    }
    hour.group = group_in(asc, card, class->at[ID]);
    const char *ids = said(card, TEACHER_IDS, TEACHER_ID);
    for (size_t i = 0; i == 0 || (i < IDS_MAX && *ids != '\0'); i++) {
        hour.teacher = name_of(next_item(asc, TEACHER, &ids));
        timetable_list_add(asc->list, &hour, asc->notes);
    }
}

/* Reads the card's day and time. Returns NULL, or why the journal cannot store the card. */
static const char *read_time(const struct asc *asc, struct card *card)
{
    struct notes *notes = asc->notes;
    struct listed_hour *hour = &card->hour;
    const char *days = card->item->at[DAYS];
    const char *weeks = said(card, WEEKS, WEEKS);
    if (strchr(days, '1') != NULL) {
        hour->weekday = (unsigned)strcspn(days, "1") + 1;
    } else if (value_number(card->item->at[DAY], &hour->weekday)) {
        hour->weekday += asc->has_day_0;
    }
    if (hour->weekday == 0 || hour->weekday > DAYS_IN_WEEK ||
        strchr(days, '1') != strrchr(days, '1') ||
        !value_number(card->item->at[PERIOD], &hour->slot)) {
        return NOTES_IN(notes, "it is not placed on any weekday", "он не поставлен на день недели");
    }
    if (hour->slot == 0 || hour->slot > TIMETABLE_SLOTS_MAX) {
        return NOTES_IN(notes, "the journal counts lessons from 1 to 30",
            "в журнале уроки считают с 1-го по 30-й");
    }
    hour->week = strcmp(weeks, "10") == 0 ? 1 : strcmp(weeks, "01") == 0 ? 2 : 0;
    if (hour->week == 0 && strchr(weeks, '0') != NULL) {
        return NOTES_IN(notes, "the journal knows only odd and even weeks",
            "журнал различает только нечётные и чётные недели");
    }
    return strchr(card->item->at[TERMS], '0') != NULL
        ? NOTES_IN(notes, "it is only for a part of the year", "он идёт только часть года")
        : NULL;
}

static void read_card(struct asc *asc, const struct asc_item *item)
{
    struct notes *notes = asc->notes;
    const char *ids = item->at[LESSON_ID];
    struct asc_item *lesson = next_item(asc, LESSON, &ids);
    struct card card = {item, lesson != NULL ? lesson : item, {.place = place_of(asc, item->line)}};
    if (lesson != NULL) {
        lesson->is_used = true;
    }
    ids = said(&card, SUBJECT_ID, SUBJECT_ID);
    card.hour.subject = name_of(next_item(asc, SUBJECT, &ids));
    /* A lesson lists the possible rooms, and only its card has the one that is used. */
    ids = item->at[item->at[ROOM_IDS][0] != '\0' ? ROOM_IDS : ROOM_ID];
    const struct asc_item *room = next_item(asc, ROOM, &ids);
    card.hour.room = room != NULL && room->at[SHORT][0] != '\0' ? room->at[SHORT] : name_of(room);
    const char *why = read_time(asc, &card);
    bool is_lesson = why == NULL && card.hour.subject[0] != '\0';
    size_t classes = 0;
    ids = said(&card, CLASS_IDS, CLASS_ID);
    for (size_t i = 0; is_lesson && i < IDS_MAX && *ids != '\0'; i++) {
        struct asc_item *class = next_item(asc, CLASS, &ids);
        if (class != NULL) {
            add_class(asc, &card, class);
            classes++;
        }
    }
    if (classes == 0) {
        const char *lack =
            NOTES_IN(notes, "it has no class or no subject", "у него нет класса или предмета");
        notes_add(notes, NOTE_NOT_READ, card.hour.place,
            NOTES_IN(notes, "the lesson %s is left out: %s", "урок «%s» пропущен: %s"),
            notes_excerpt(notes, card.hour.subject), why != NULL ? why : lack);
    }
}

void timetable_asc_read(
    struct timetable_list *list, const char *file, struct bytes content, struct notes *notes)
{
    struct asc asc = {.list = list, .notes = notes, .file = file};
    const struct xml_handler handler = {.begin = on_begin, .context = &asc};
    if (xml_read(file, content, &handler, notes) != STATUS_OK) {
        return;
    }
    for (size_t kind = 0; kind < CARD; kind++) {
        if (asc.items[kind].count > 1) {
            qsort(asc.items[kind].at, asc.items[kind].count, sizeof(struct asc_item), by_id);
        }
    }
    for (size_t i = 0; i < asc.items[CARD].count && !list->is_full; i++) {
        read_card(&asc, &asc.items[CARD].at[i]);
    }
    for (size_t i = 0; i < asc.items[LESSON].count && !list->is_full; i++) {
        const struct asc_item *lesson = &asc.items[LESSON].at[i];
        const char *ids = lesson->at[SUBJECT_ID];
        if (!lesson->is_used) {
            notes_add(notes, NOTE_NOT_READ, place_of(&asc, lesson->line),
                NOTES_IN(notes, "the lesson %s is not placed in the timetable",
                    "урок «%s» не поставлен в расписание"),
                notes_excerpt(notes, name_of(next_item(&asc, SUBJECT, &ids))));
        }
    }
}
