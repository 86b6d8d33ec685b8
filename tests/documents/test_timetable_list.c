/* A timetable gives the same lessons as a list, as a grid of any shape, and from aSc Timetables. */
#include "documents/tables/lessons/timetable_cell.h"
#include "tests/lib/test.h"

#include <stdlib.h>
#include <string.h>

enum { CLASSES = 3, DAYS = 5, SLOTS = 4, SEEDS = 60 };

static struct arena arena;
static struct notes notes;
static struct timetable_list list;

static int set_up(void **state)
{
    (void)state;
    arena_init(&arena, WORKBOOK_ARENA_LIMIT);
    notes_init(&notes, &arena, NOTES_RUSSIAN);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    arena_reset(&arena);
    return 0;
}

#define ADD(text, ...) \
    ((text) = notes_format(&notes, "%s%s", text, notes_format(&notes, __VA_ARGS__)))

static int by_text(const void *a, const void *b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

/* Returns a line "class weekday.slot.week|subject|teacher|room|group" for each lesson, sorted. */
static const char *read_file(const char *text)
{
    struct workbook book = {0};
    const struct bytes content = bytes_of(text, strlen(text));
    list = (struct timetable_list){0};
    notes_init(&notes, &arena, NOTES_RUSSIAN);
    if (workbook_form_of(content) == WORKBOOK_XML) {
        timetable_asc_read(&list, "asc.xml", content, &notes);
    } else {
        assert_int_equal(workbook_read(&book, NULL, content, &notes), STATUS_OK);
        assert_true(timetable_list_fits(&book.sheets[0], &notes));
        timetable_list_read(&list, &book.sheets[0], &(struct timetable_options){0}, &notes);
    }
    const char **lines = arena_alloc(&arena, (list.count + 1) * sizeof *lines);
    assert_non_null(lines);
    for (size_t i = 0; i < list.count; i++) {
        const struct listed_hour *at = &list.at[i];
        lines[i] = notes_format(&notes, "%u%s %u.%u.%u|%s|%s|%s|%s\n", at->class_title.grade,
            at->class_title.letter, at->weekday, at->slot, at->week, at->subject, at->teacher,
            at->room, at->group);
    }
    qsort((void *)lines, list.count, sizeof *lines, by_text);
    const char *all = "";
    for (size_t i = 0; i < list.count; i++) {
        ADD(all, "%s", lines[i]);
    }
    return all;
}

static void assert_noted(enum note_kind kind, uint32_t row, const char *words)
{
    for (size_t i = 0; i < notes.count; i++) {
        const struct note *note = &notes.at[i];
        if (note->kind == kind && note->place.row == row && strstr(note->text, words) != NULL) {
            return;
        }
    }
    fail_msg("no note of row %u says: %s", row, words);
}

static void test_what_a_cell_says(void **state)
{
    (void)state;
    static const char *const cases[][2] = {
        {"Алгебра", "5А 1.1.0|Алгебра|||\n"},
        {"Русский язык (14)", "5А 1.1.0|Русский язык||14|\n"},
        {"История России Иванова И.И. каб.12а", "5А 1.1.0|История России|Иванова И.И.|12а|\n"},
        {"Химия И. И. Иванова", "5А 1.1.0|Химия|И. И. Иванова||\n"},
        {"Физика, Рогов Лев Ильич, каб. 3", "5А 1.1.0|Физика|Рогов Лев Ильич|3|\n"},
        {"Физ-ра с/з", "5А 1.1.0|Физ-ра||с/з|\n"},
        {"Англ. яз. Цой И. Л./Ким А. А. 12/14",
            "5А 1.1.0|Англ. яз.|Ким А. А.|14|2\n5А 1.1.0|Англ. яз.|Цой И. Л.|12|1\n"},
        {"Труд (2 гр.) / Информатика (1 гр.)", "5А 1.1.0|Информатика|||1\n5А 1.1.0|Труд|||2\n"},
        {"Музыка (нечёт.) / ИЗО (чёт.)", "5А 1.1.1|Музыка|||\n5А 1.1.2|ИЗО|||\n"},
        {"Химия24", "5А 1.1.0|Химия||24|\n"},
        {"Модуль2", "5А 1.1.0|Модуль2|||\n"},
        {"Химия Б204", "5А 1.1.0|Химия||Б204|\n"},
        {"Физкультура Сп.зал 2", "5А 1.1.0|Физкультура||Сп.зал 2|\n"},
        {"Химия-II", "5А 1.1.0|Химия|||2\n"},
        {"Химия Цой И.Л.:2", "5А 1.1.0|Химия|Цой И.Л.||2\n"},
        {"Подготовка к экзамену", "5А 1.1.0|Подготовка к экзамену|||\n"},
        {"Черч.чет", "5А 1.1.2|Черч.|||\n"},
        {"Труд / Химия 1/2/3", "5А 1.1.0|Труд||1/2/3|1\n5А 1.1.0|Химия||1/2/3|2\n"},
        {"Цой И. Химия", "5А 1.1.0|Химия|Цой И.||\n"},
        {"Труд, Химия Ким А. А., Цой И. Л.", "5А 1.1.0|Труд|||1\n5А 1.1.0|Химия|||2\n"},
        {"Химия [ИУП(б) 305]|Труд [7]", "5А 1.1.0|Труд||7|2\n5А 1.1.0|Химия||ИУП(б) 305|1\n"},
        {"Химия 5\\Труд 7", "5А 1.1.0|Труд||7|2\n5А 1.1.0|Химия||5|1\n"},
        {"Физ-ра с\\з", "5А 1.1.0|Физ-ра||с\\з|\n"},
        {"Химия ЦойИ.Л. 5", "5А 1.1.0|Химия|Цой И.Л.|5|\n"},
        {"КимАА_ЦойИЛ/ Труд", "5А 1.1.0|Труд|Ким А.А.||1\n5А 1.1.0|Труд|Цой И.Л.||2\n"},
        {"ИсторияРК", "5А 1.1.0|ИсторияРК|||\n"},
        {"ОРКиСЭ", "5А 1.1.0|ОРКиСЭ|||\n"},
        {"====", ""},
        {"—", ""},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        assert_string_equal(
            read_file(notes_format(&notes, "День\tУрок\t5А\nПн\t1\t%s\n", cases[i][0])),
            cases[i][1]);
        assert_int_equal(notes_status(&notes), STATUS_OK);
    }
}

static void test_what_a_cell_of_a_teacher_says(void **state)
{
    (void)state;
    static const char both[] = "8А 1.1.0|Труд|Цой И. Л.||\n8Б 1.1.0|Труд|Цой И. Л.||\n";
    static const char *const cases[][2] = {
        {"8А, 8Б", both},
        {"8 а,б", both},
        {"8 б/а", both},
        {"8аб", both},
        {"8 Ч,Ш (дер)", "8Ч 1.1.0|Труд (дер)|Цой И. Л.||\n8Ш 1.1.0|Труд (дер)|Цой И. Л.||\n"},
        {"8А (3D)", "8А 1.1.0|Труд (3D)|Цой И. Л.||\n"},
        {"8А (14)", "8А 1.1.0|Труд|Цой И. Л.|14|\n"},
        {"8А (Физика)", "8А 1.1.0|Физика|Цой И. Л.||\n"},
        {"8А, с/з", "8А 1.1.0|Труд|Цой И. Л.|с/з|\n"},
        {"8а-в", ""},
        {"8а-в Химия", ""},
        {"8 А Б В", ""},
        {"8А и 8Б", ""},
        {"8А Химия / 9Б Физика", ""},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        assert_string_equal(read_file(notes_format(&notes,
                                "Учитель\tПредмет\tПн\t\tВт\n\t\t1\t2\t1\t2\nЦой И. "
                                "Л.\tТруд\t%s\nКим А. А.\tИЗО\t\t9В\n",
                                cases[i][0])),
            notes_format(&notes, "%s9В 1.2.0|ИЗО|Ким А. А.||\n", cases[i][1]));
        if (cases[i][1][0] == '\0') {
            assert_noted(NOTE_WARNING, 3, "не прочитано");
        }
    }
}

static void test_a_lone_teacher_continues_only_the_lesson_right_above(void **state)
{
    (void)state;
    assert_string_equal(
        read_file("День;Урок;5А;5Б\nПн;1;Химия 14;Труд\n;2;Цой И. Л.;\n;3;Ким А. А.;Ким А. А.\n"),
        "5А 1.1.0|Химия|Цой И. Л.|14|\n5А 1.2.0|Химия|Цой И. Л.|14|\n5Б 1.1.0|Труд|||\n");
    assert_noted(NOTE_NOT_READ, 4, "непонятно");
}

/* Some of these words, each once, in any order and with any signs between them. */
static const char *random_text(const char *const *words, size_t count, unsigned seed)
{
    static const char *const signs[] = {" ", " ", ", ", " / ", " - "};
    const char *text = words[0];
    for (size_t i = 1, first = (size_t)rand_r(&seed); i < count; i++) {
        if (rand_r(&seed) % 3 == 0) {
            ADD(text, "%s%s", signs[rand_r(&seed) % 5], words[1 + (first + 3 * i) % (count - 1)]);
        }
    }
    return text;
}

static void assert_told(const char *told, const char *text, const char *word, unsigned seed)
{
    const char *name = word + (strstr(word, "гр.") != NULL ? strlen("гр.") : 0);
    if (strstr(text, word) != NULL && strstr(told, name) == NULL) {
        fail_msg("seed %u: %s loses %s", seed, text, word);
    }
}

/* The preview lists these parts, so that a person sees also those that no lesson gets. */
static void test_each_word_of_a_lesson_is_in_one_of_its_parts(void **state)
{
    static const char *const words[] = {"Химия", "Физика", "Цой И. Л.", "Ким А. А.", "Юн Б. Б.",
        "214", "305", "гр.7", "гр.8", "девочки", "проект"};
    (void)state;
    for (unsigned seed = 1; seed <= 10 * SEEDS; seed++) {
        const char *text = random_text(words, sizeof words / sizeof *words, seed);
        struct timetable_cell cell = {0};
        timetable_cell_read(&cell, text, &notes);
        const char *told = timetable_cell_split(&cell, &notes);
        for (size_t i = 0; i < sizeof words / sizeof *words; i++) {
            assert_told(told, text, words[i], seed);
        }
    }
}

/* ---- one timetable in many shapes ---- */

static const char *const class_names[CLASSES] = {"5А", "5Б", "10А"};
static const char *const day_names[][DAYS] = {
    {"Пн", "Вт", "Ср", "Чт", "Пт"}, {"ПОНЕДЕЛЬНИК", "ВТОРНИК", "СРЕДА", "ЧЕТВЕРГ", "ПЯТНИЦА"}};

struct made {
    const char *const *days;
    /* The subject is "" where there is no lesson. */
    struct {
        const char *subject, *teacher, *room, *all;
    } at[CLASSES][DAYS][SLOTS];
};

static void make(struct made *made, unsigned seed)
{
    static const char *const subjects[] = {"", "Алгебра", "Русский язык", "ИЗО", "Окружающий мир"};
    static const char *const teachers[] = {"Цой И. Л.", "Рогова Инна Львовна"};
    static const char *const rooms[] = {"7", "12а", "214", "спортзал"};
    made->days = day_names[seed % 2];
    for (size_t i = 0; i < (size_t)CLASSES * DAYS * SLOTS; i++) {
        const char *subject = subjects[rand_r(&seed) % 5];
        const char *teacher = subject[0] != '\0' ? teachers[rand_r(&seed) % 2] : "";
        const char *room = subject[0] != '\0' ? rooms[rand_r(&seed) % 4] : "";
        __typeof__(&made->at[0][0][0]) at =
            &made->at[i / SLOTS / DAYS][i / SLOTS % DAYS][i % SLOTS];
        at->subject = subject;
        at->teacher = teacher;
        at->room = room;
        at->all = notes_format(&notes, "%s %s %s", subject, teacher, room);
    }
}

static const char *as_list(const struct made *made)
{
    const char *text = "Расписание уроков\nКласс;День недели;Урок;Предмет;Учитель;Кабинет\n";
    for (size_t i = 0; i < (size_t)CLASSES * DAYS * SLOTS; i++) {
        const size_t c = i / SLOTS / DAYS;
        const size_t d = i / SLOTS % DAYS;
        const size_t s = i % SLOTS;
        ADD(text, "%s;%s;%zu;%s;%s;%s\n", class_names[c], s == 0 ? made->days[d] : "", s + 1,
            made->at[c][d][s].subject, made->at[c][d][s].teacher, made->at[c][d][s].room);
    }
    return text;
}

/* The teacher stands in the row below the subject, and the room in a column of its own. */
static const char *with_classes_above(const struct made *made)
{
    const char *text = "Утверждаю\n\t\t\t5 а\t\t5-Б\t\t10A\t\n"
                       "День\t№\tВремя\tПредмет\tКаб.\tПредмет\tКаб.\tПредмет\tКаб.\n";
    for (size_t i = 0; i < (size_t)DAYS * SLOTS; i++) {
        const size_t d = i / SLOTS;
        const size_t s = i % SLOTS;
        const char *below = "\t\t";
        ADD(text, "%s\t%zu\t%zu:00-%zu:40", s == 0 ? made->days[d] : "", s + 1, s + 8, s + 8);
        for (size_t c = 0; c < CLASSES; c++) {
            ADD(text, "\t%s\t%s", made->at[c][d][s].subject, made->at[c][d][s].room);
            ADD(below, "\t%s\t", made->at[c][d][s].teacher);
        }
        ADD(text, "\n%s\n", below);
    }
    return text;
}

static const char *with_a_grid_for_each_class(const struct made *made)
{
    const char *text = "";
    for (size_t c = 0; c < CLASSES; c++) {
        ADD(text, "%s класс\n№", class_names[c]);
        for (size_t d = 0; d < DAYS; d++) {
            ADD(text, "\t%s", made->days[d]);
        }
        for (size_t i = 0; i < (size_t)DAYS * SLOTS; i++) {
            const char *start =
                i % DAYS == 0 ? notes_format(&notes, "\n%zu урок", i / DAYS + 1) : "";
            ADD(text, "%s\t%s", start, made->at[c][i % DAYS][i / DAYS].all);
        }
        ADD(text, "\n");
    }
    return text;
}

static const char *with_a_row_for_each_class(const struct made *made)
{
    const char *text = "Класс";
    const char *slots = "";
    for (size_t i = 0; i < (size_t)DAYS * SLOTS; i++) {
        ADD(text, "\t%s", i % SLOTS == 0 ? made->days[i / SLOTS] : "");
        ADD(slots, "\t%zu", i % SLOTS + 1);
    }
    ADD(text, "\n%s", slots);
    for (size_t c = 0; c < CLASSES; c++) {
        ADD(text, "\n%s", class_names[c]);
        for (size_t i = 0; i < (size_t)DAYS * SLOTS; i++) {
            ADD(text, "\t%s", made->at[c][i / SLOTS][i % SLOTS].all);
        }
    }
    return text;
}

static const char *with_a_title_for_each_day(const struct made *made)
{
    static const char *const days[] = {"понедельник", "вторник", "среду", "четверг", "пятницу"};
    const char *text = "";
    for (size_t i = 0; i < (size_t)DAYS * SLOTS; i++) {
        if (i % SLOTS == 0) {
            ADD(text, "Расписание на %s\n№\t5А (матем.)\tБалл\t\t5Б\tБалл\t\t10А\tБалл\n",
                days[i / SLOTS]);
        }
        ADD(text, "%s", i % SLOTS == 2 ? "Большая перемена\n" : "");
        for (size_t c = 0; c < CLASSES; c++) {
            ADD(text, "%zu\t%s\t7%s", i % SLOTS + 1, made->at[c][i / SLOTS][i % SLOTS].all,
                c + 1 < CLASSES ? "\t" : "\n");
        }
    }
    return text;
}

static const char *with_a_list_for_each_day(const struct made *made)
{
    const char *text = "";
    for (size_t i = 0; i < (size_t)CLASSES * DAYS * SLOTS; i++) {
        const size_t c = i / SLOTS / DAYS;
        const size_t d = i / SLOTS % DAYS;
        const size_t s = i % SLOTS;
        if (s == 0) {
            ADD(text, "%s%s%s\nНомер\tНазвание\tКабинет\tУчитель\n", d == 0 ? class_names[c] : "",
                d == 0 ? " класс\n" : "", made->days[d]);
        }
        ADD(text, "%zu\t%s\t%s\t%s\n", s + 1, made->at[c][d][s].subject, made->at[c][d][s].room,
            made->at[c][d][s].teacher);
    }
    return text;
}

static void check_shapes(unsigned seed)
{
    const char *(*const shapes[])(const struct made *) = {as_list, with_classes_above,
        with_a_grid_for_each_class, with_a_row_for_each_class, with_a_title_for_each_day,
        with_a_list_for_each_day};
    struct made made;
    size_t count = 0;
    make(&made, seed);
    for (size_t i = 0; i < (size_t)CLASSES * DAYS * SLOTS; i++) {
        count += made.at[i / SLOTS / DAYS][i / SLOTS % DAYS][i % SLOTS].subject[0] != '\0';
    }
    const char *expected = read_file(as_list(&made));
    for (size_t i = 0; i < sizeof shapes / sizeof *shapes; i++) {
        const char *text = shapes[i](&made);
        const char *read = read_file(text);
        if (strcmp(read, expected) != 0 || list.count != count || notes.counts[NOTE_FAULT] > 0) {
            fail_msg("seed %u, shape %zu:\n%s\ngives\n%s", seed, i, text, read);
        }
    }
}

static void test_all_shapes_give_the_same_lessons(void **state)
{
    (void)state;
    for (unsigned seed = 1; seed <= SEEDS; seed++) {
        arena_reset(&arena);
        check_shapes(seed);
    }
}

/* ---- merged cells ---- */

enum { LESSON_ROWS = 3, GRID_ROWS = SLOTS * LESSON_ROWS };

/* Rectangles of cells, over classes and over the rows of lessons. */
struct merged_grid {
    struct merged_cell {
        size_t row, class, rows, classes;
        const char *subject, *room; /* Both are "" in an empty cell. */
    } cells[GRID_ROWS][CLASSES];
    const struct merged_cell *over[GRID_ROWS][CLASSES];
};

static void merge_at_random(struct merged_grid *grid, unsigned seed)
{
    static const char *const subjects[] = {"Алгебра", "Химия", "Физика", "История"};
    for (size_t i = 0; i < (size_t)GRID_ROWS * CLASSES; i++) {
        const size_t row = i / CLASSES;
        const size_t class = i % CLASSES;
        if (grid->over[row][class] != NULL) {
            continue;
        }
        struct merged_cell *cell = &grid->cells[row][class];
        *cell = (struct merged_cell){row, class, 1, 1, "", ""};
        if (row % LESSON_ROWS == 0 || rand_r(&seed) % 3 > 0) {
            cell->subject = subjects[rand_r(&seed) % 4];
            cell->room = notes_format(&notes, "%zu", 100 + i);
            while (class + cell->classes < CLASSES &&
                grid->over[row][class + cell->classes] == NULL && rand_r(&seed) % 2 == 0) {
                cell->classes++;
            }
            while (row + cell->rows < GRID_ROWS && rand_r(&seed) % 3 == 0) {
                cell->rows++;
            }
        }
        for (size_t k = 0; k < cell->rows * cell->classes; k++) {
            grid->over[row + k / cell->classes][class + k % cell->classes] = cell;
        }
    }
}

/* With columns for rooms, a cell of several classes covers these too, and names its room itself. */
static const char *merged_as_html(const struct merged_grid *grid, bool has_rooms)
{
    const char *text = "<table><tr><td>День<td>Урок";
    for (size_t c = 0; c < CLASSES; c++) {
        ADD(text, "<td>%s%s", class_names[c], has_rooms ? "<td>Каб." : "");
    }
    for (size_t row = 0; row < GRID_ROWS; row++) {
        ADD(text, "<tr><td>%s", row == 0 ? "Пн" : "");
        if (row % LESSON_ROWS == 0) {
            ADD(text, "<td rowspan=%d>%zu", LESSON_ROWS, row / LESSON_ROWS + 1);
        }
        for (const struct merged_cell *at = grid->cells[row]; at < grid->cells[row] + CLASSES;
             at++) {
            if (at->classes == 1 && has_rooms) {
                ADD(text, "<td rowspan=%zu>%s<td rowspan=%zu>%s", at->rows, at->subject, at->rows,
                    at->room);
            } else if (at->classes > 0) {
                ADD(text, "<td rowspan=%zu colspan=%zu>%s %s", at->rows,
                    at->classes * (1 + has_rooms), at->subject, at->room);
            }
        }
    }
    return ADD(text, "</table>");
}

/* How often the list has this cell's lesson for the class and the slot, at the cell's own place. */
static size_t count_lessons(
    const struct merged_cell *cell, size_t class, size_t slot, bool has_rooms)
{
    size_t count = 0;
    for (const struct listed_hour *at = list.at; at < list.at + list.count; at++) {
        const char *name =
            notes_format(&notes, "%u%s", at->class_title.grade, at->class_title.letter);
        count += at->slot == slot && strcmp(at->room, cell->room) == 0 &&
            strcmp(at->subject, cell->subject) == 0 && strcmp(name, class_names[class]) == 0 &&
            at->place.row == 2 + cell->row && at->place.column == 3 + cell->class * (1 + has_rooms);
    }
    return count;
}

static void assert_merged_cells_count_once(unsigned seed)
{
    struct merged_grid grid = {0};
    size_t count = 0;
    arena_reset(&arena);
    merge_at_random(&grid, seed);
    const char *text = merged_as_html(&grid, seed % 2 == 0);
    const char *read = read_file(text);
    for (size_t i = 0; i < (size_t)GRID_ROWS * CLASSES; i++) {
        const size_t row = i / CLASSES;
        const struct merged_cell *cell = grid.over[row][i % CLASSES];
        if (cell->subject[0] == '\0' || (row != cell->row && row % LESSON_ROWS != 0)) {
            continue;
        }
        count++;
        if (count_lessons(cell, i % CLASSES, row / LESSON_ROWS + 1, seed % 2 == 0) != 1) {
            fail_msg("seed %u, room %s:\n%s\ngives\n%s", seed, cell->room, text, read);
        }
    }
    assert_int_equal(list.count, count);
}

static void test_a_merged_cell_counts_once_for_each_class_and_lesson(void **state)
{
    (void)state;
    for (unsigned seed = 1; seed <= SEEDS; seed++) {
        assert_merged_cells_count_once(seed);
    }
}

static void test_a_merged_teacher_or_room_counts_for_each_class(void **state)
{
    (void)state;
    assert_string_equal(
        read_file("<table><tr><td>День<td>Урок<td>5А<td>Каб.<td>5Б<td>Каб.<tr><td>Пн<td>1"
                  "<td>Химия<td>7<td>Химия<td>8<tr><td><td><td colspan=4>Цой И. Л.</table>"),
        "5А 1.1.0|Химия|Цой И. Л.|7|\n5Б 1.1.0|Химия|Цой И. Л.|8|\n");
    assert_string_equal(read_file("<table><tr><td>День<td>Урок<td>5А<td>Каб.<tr><td>Пн<td>1"
                                  "<td>Химия<td>7<tr><td><td><td>Труд<td rowspan=2>8"
                                  "<tr><td><td>2<td>Труд</table>"),
        "5А 1.1.0|Труд||8|2\n5А 1.1.0|Химия||7|1\n5А 1.2.0|Труд||8|\n");
}

static void assert_has_line(const char *lines, const char *line, unsigned seed)
{
    if (strstr(lines, line) == NULL) {
        fail_msg("seed %u:%s", seed, line);
    }
}

/* A title that is not understood stands in place of that of one day. */
static void test_no_lesson_inherits_across_an_unknown_title(void **state)
{
    static const char *const titles[] = {"Завтра", "Расписание на 2-й день", "Втроник", "Замены"};
    (void)state;
    for (unsigned seed = 1; seed <= SEEDS; seed++) {
        struct made made;
        arena_reset(&arena);
        make(&made, seed);
        const char *expected = notes_format(&notes, "\n%s", read_file(as_list(&made)));
        const size_t count = list.count;
        const char *text = with_a_title_for_each_day(&made);
        const char *title = text;
        size_t lost = 0;
        for (unsigned day = 0; day < seed % DAYS; day++) {
            title = strstr(title + 1, "Расписание");
        }
        for (size_t i = 0; i < (size_t)CLASSES * SLOTS; i++) {
            lost += made.at[i / SLOTS][seed % DAYS][i % SLOTS].subject[0] != '\0';
        }
        const char *read = read_file(notes_format(
            &notes, "%.*s%s%s", (int)(title - text), text, titles[seed % 4], strchr(title, '\n')));
        for (; *read != '\0'; read = strchr(read, '\n') + 1) {
            const int size = (int)strcspn(read, "\n");
            assert_has_line(expected, notes_format(&notes, "\n%.*s\n", size, read), seed);
        }
        assert_int_equal(list.count, count - lost);
        assert_int_equal(notes.counts[NOTE_FAULT], 1);
    }
}

static void test_grids_as_schools_draw_them(void **state)
{
    static const char *const cases[][2] = {
        {"Расписание для 5А\nУрок;;День недели\n№;Время;Пн;Вт\n1;08.45-09.30;Химия;Труд\n"
         "Расписание для 5Б\nУрок;;День недели\n№;Время;Пн;Вт\n1;08.45-09.30;ИЗО;\n",
            "5А 1.1.0|Химия|||\n5А 2.1.0|Труд|||\n5Б 1.1.0|ИЗО|||\n"},
        {";;5А;;;5Б;\nПонедельник;1;Химия;32;1;Труд;41\n;2;ИЗО;32;2;;\n",
            "5А 1.1.0|Химия||32|\n5А 1.2.0|ИЗО||32|\n5Б 1.1.0|Труд||41|\n"},
        {"Учитель;Предмет;Понедельник;;Вторник\n;;1;2;1\nЦой И. Л.;Химия;5А;5б 12;\n;Труд;;;6А\n"
         "Ким А. А.;ИЗО;5Б;;5А-Музыка\n",
            "5А 1.1.0|Химия|Цой И. Л.||\n5А 2.1.0|Музыка|Ким А. А.||\n5Б 1.1.0|ИЗО|Ким А. А.||\n"
            "5Б 1.2.0|Химия|Цой И. Л.|12|\n6А 2.1.0|Труд|Цой И. Л.||\n"},
        {"День;Урок;Цой И. Л.;Ким А. А.\nПн;1;5А Химия;5Б ИЗО\n",
            "5А 1.1.0|Химия|Цой И. Л.||\n5Б 1.1.0|ИЗО|Ким А. А.||\n"},
        {"Учитель;Предмет;Пн;;Вт\n;;1;2;1\nЦой И. Л.;ИЗО;5А;5Б;\n;Труд;;6А;6Б\n",
            "5А 1.1.0|ИЗО|Цой И. Л.||\n5Б 1.2.0|ИЗО|Цой И. Л.||\n6А 1.2.0|Труд|Цой И. Л.||\n"
            "6Б 2.1.0|Труд|Цой И. Л.||\n"},
        {";5А;;5Б\nУрок;Пн;Вт;Пн;Вт\n1;Химия;;;ИЗО\n", "5А 1.1.0|Химия|||\n5Б 2.1.0|ИЗО|||\n"},
        {"Класс;День;Урок;Предмет\n5А;Пн;1;Химия\nПредмет;Класс;День;Урок\nИЗО;5Б;Вт;2\n",
            "5А 1.1.0|Химия|||\n5Б 2.2.0|ИЗО|||\n"},
        {"5А;;;5Б\n№;Пн;Вт;№;Пн;Вт\n1;Химия;;1;;Труд\n6А;;;6Б\n№;Пн;Вт;№;Пн;Вт\n1;ИЗО\n",
            "5А 1.1.0|Химия|||\n5Б 2.1.0|Труд|||\n6А 1.1.0|ИЗО|||\n"},
        {"Цой И. Л., химия\n№;Пн;Вт\n1;5А;5Б\n",
            "5А 1.1.0|химия|Цой И. Л.||\n5Б 2.1.0|химия|Цой И. Л.||\n"},
        {"Цой И. Л.\n№;Пн;Вт\n1;5А-Химия;\n", "5А 1.1.0|Химия|Цой И. Л.||\n"},
        {"5А класс;;;5Б класс\n№;Пн;Вт;№;Пн;Вт\n1;Химия;;1;;Труд\n",
            "5А 1.1.0|Химия|||\n5Б 2.1.0|Труд|||\n"},
        {"ФИО;Предмет;Классы;Часов\nЦой И. Л.;Химия;8А, 8б;4\n;Итого;;4\n",
            "8А 0.0.0|Химия|Цой И. Л.||\n8Б 0.0.0|Химия|Цой И. Л.||\n"},
        {"Учитель;Предмет;8А;8Б\nЦой И. Л.;Химия;2;\n;Труд;0;1\n",
            "8А 0.0.0|Химия|Цой И. Л.||\n8Б 0.0.0|Труд|Цой И. Л.||\n"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        assert_string_equal(read_file(cases[i][0]), cases[i][1]);
        assert_int_equal(notes.counts[NOTE_FAULT] + notes.counts[NOTE_WARNING], 0);
    }
}

static void test_a_lesson_never_gets_the_wrong_day(void **state)
{
    (void)state;
    (void)read_file(
        "День\t№\t5А\t5Б\nПн\t1\tАлгебра\t\n\t2\tХимия\t\n\t1\tФизика\t\nВт\t2\tТруд\t\n");
    assert_noted(NOTE_FAULT, 4, "«Физика» не указан день недели");
    (void)read_file("День\t№\t5А\t5Б\nПн\t1\tАлгебра\t\nВтроник\t2\tХимия\t\n");
    assert_noted(NOTE_FAULT, 3, "«Втроник» непонятен");
    (void)read_file("Класс;День;Урок;Предмет\n5А;Втроник;1;Химия\n");
    assert_noted(NOTE_FAULT, 2, "«Втроник» непонятен");
}

/* ---- aSc Timetables ---- */

#define ASC(cards)                                                                                            \
    "<?xml version='1.0' encoding='UTF-8'?><timetable>"                                                       \
    "<periods><period period='1' starttime='8:30' endtime='9:10'/></periods>"                                 \
    "<subjects><subject id='S' name='Труд' short='Т'/></subjects>"                                       \
    "<teachers><teacher id='T1' name='Цой Инна'/><teacher id='T2' name='Ким Анна'/></teachers>" \
    "<classrooms><classroom id='R' name='Мастерская' short='14'/></classrooms>"                     \
    "<classes><class id='A' name='5a'/><class id='B' name='5 Б'/><class id='X' name='Хор'/>"              \
    "</classes><groups><group id='GA' classid='A' name='Весь класс' entireclass='1'/>"               \
    "<group id='GB' classid='B' name='1 группа' entireclass='0'/></groups><lessons>"                    \
    "<lesson id='L1' subjectid='S' classids='A,B,X' groupids='GA,GB' teacherids='T1'/>"                       \
    "<lesson id='L2' subjectid='S' classids='A' teacherids='T1,T2' classroomids='R'/>"                        \
    "</lessons><cards>" cards "</cards></timetable>"

static void test_asc_of_2012(void **state)
{
    (void)state;
    assert_string_equal(
        read_file(ASC("<card lessonid='L1' period='1' days='01000' weeks='11' classroomids='R'/>"
                      "<card lessonid='L2' period='3' days='00001' weeks='01' terms='1'/>\n"
                      "<card lessonid='L2' period='0' days='10000'/>\n"
                      "<card lessonid='L2' period='2' days='10000' weeks='100'/>\n"
                      "<card lessonid='L2' period='2' days='10000' terms='10'/>\n"
                      "<card lessonid='L9' period='2' days='10000'/>")),
        "5А 2.1.0|Труд|Цой Инна|14|\n5А 5.3.2|Труд|Ким Анна||\n5А 5.3.2|Труд|Цой Инна||\n"
        "5Б 2.1.0|Труд|Цой Инна|14|1 группа\n");
    assert_int_equal(list.bells[0][0][1].from_minute, 510);
    assert_noted(NOTE_NOT_READ, 1, "«Хор» – не название класса");
    assert_noted(NOTE_NOT_READ, 2, "уроки считают");
    assert_noted(NOTE_NOT_READ, 3, "только нечётные и чётные");
    assert_noted(NOTE_NOT_READ, 4, "только часть года");
    assert_noted(NOTE_NOT_READ, 5, "нет класса или предмета");
}

static void test_asc_of_2008_and_other_xml(void **state)
{
    (void)state;
    assert_string_equal(read_file(ASC("<card day='0' period='2' subjectid='S' teacherid='T2' "
                                      "classroomid='R' classids='B'/>")),
        "5Б 1.2.0|Труд|Ким Анна|14|\n");
    assert_noted(NOTE_NOT_READ, 1, "не поставлен в расписание");
    (void)read_file("<?xml version='1.0'?><school/>");
    assert_noted(NOTE_FAULT, 0, "не выгрузка из aSc");
}

static void test_a_list_of_pupils_is_no_timetable(void **state)
{
    static const char *const texts[] = {
        "Класс:;5А\n№;ФИО;Дата рождения\n1;Ким Ян;03.04.2015\n",
        "Класс;5А\n1;Ким Ян;03.04.2015\n",
        "5А класс;;5Б класс\nКим Ян;;Ли Ада\n",
        "Фамилия, имя;пн;ср\n;07.09;09.09\nКим Ян;5;4\n",
    };
    (void)state;
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
        struct workbook book = {0};
        assert_int_equal(
            workbook_read(&book, NULL, bytes_of(texts[i], strlen(texts[i])), &notes), STATUS_OK);
        assert_false(timetable_list_fits(&book.sheets[0], &notes));
    }
}

static void test_what_only_the_cells_tell(void **state)
{
    (void)state;
    static const char *const cases[][2] = {
        /* Days side by side, each with a band of classes below the first. */
        {";Расписание на среду;;;Расписание на четверг\n;5А;5Б;;5А;5Б\n1;Химия;;1;Труд\n2;;;2\n"
         ";6А;6Б;;6А;6Б\n1;;ИЗО;1;;Физика\n2;;;2\n",
            "5А 3.1.0|Химия|||\n5А 4.1.0|Труд|||\n6Б 3.1.0|ИЗО|||\n6Б 4.1.0|Физика|||\n"},
        /* The same below a grid of the whole width. */
        {"День;Урок;7А;;7Б\nПн;1;ИЗО;;Труд\n;Расписание на среду;;;Расписание на четверг\n"
         ";5А;5Б;;5А;5Б\n1;Химия;;1;Труд\n2;;;2\n",
            "5А 3.1.0|Химия|||\n5А 4.1.0|Труд|||\n7А 1.1.0|ИЗО|||\n7Б 1.1.0|Труд|||\n"},
        /* A grid of the whole width below them, and others side by side below that. */
        {"Расписание 5А;;;Расписание 5Б\n;Пн;Вт;;Пн;Вт\n1;Химия;;1;Труд\n2;;;2;;ИЗО\n"
         "7А\nУрок;Пн;Вт;Ср;Чт;Пт\n1;ИЗО;;Труд;;Химия\n2;;;;Физика\n"
         "Расписание 8А;;;;Расписание 8Б\n;Пн;Вт;Ср;;Пн;Вт\n1;;;Химия;1;Труд\n2;;;;2\n",
            "5А 1.1.0|Химия|||\n5Б 1.1.0|Труд|||\n5Б 2.2.0|ИЗО|||\n7А 1.1.0|ИЗО|||\n"
            "7А 3.1.0|Труд|||\n7А 4.2.0|Физика|||\n7А 5.1.0|Химия|||\n8А 3.1.0|Химия|||\n"
            "8Б 1.1.0|Труд|||\n"},
        {";Расписание на среду;;;Расписание на четверг\n;5А;5Б;;5А;5Б\n1;Химия;;1;Труд\n2;;;2\n"
         "День;Урок;7А;;7Б\n;;Предмет;Каб.;Предмет;Каб.\nПн;1;ИЗО;3;Труд;14\n;2;;;Химия;2\n",
            "5А 3.1.0|Химия|||\n5А 4.1.0|Труд|||\n7А 1.1.0|ИЗО||3|\n7Б 1.1.0|Труд||14|\n"
            "7Б 1.2.0|Химия||2|\n"},
        /* Lessons below a header that is not understood are still no list of people. */
        {";;Профиль;Универсальный\nПн;1;Химия;Труд\nВт;1;ИЗО;Физика\n", ""},
        /* A list of lessons below a load gives no posts. */
        {"ФИО;Предмет;Класс;Часов\nЦой И. Л.;ИЗО;8А;1\nКласс;День;Урок;Предмет\n5А;Пн;1;Химия\n",
            "8А 0.0.0|ИЗО|Цой И. Л.||\n"},
        /* Each class has its own numbers, and its rooms have no heading. */
        {";;5А;;;5Б\nПн;1;Химия;12;1;ИЗО;14\n;2;Труд;Подвал;2;;\n;3;ИЗО;14;3;;\n;;;;4;Труд;7\n",
            "5А 1.1.0|Химия||12|\n5А 1.2.0|Труд||Подвал|\n5А 1.3.0|ИЗО||14|\n5Б 1.1.0|ИЗО||14|\n"
            "5Б 1.4.0|Труд||7|\n"},
        /* Each class has its own days too, and a lesson without a number. */
        {"5А;;;5Б\nПн;доп;Хор;Пн;1;Труд\n;1;Химия;;2;\n;2;;;3;\n;3;;;доп;Хор\nВт;1;;Ср;1;ИЗО\n",
            "5А 1.1.0|Химия|||\n5Б 1.1.0|Труд|||\n5Б 3.1.0|ИЗО|||\n"},
        /* Below the grid stands what its short names mean. */
        {"День;Урок;5А;5Б\nПн;1;ИЗО\n;;ИЗО - Рисование\n", "5А 1.1.0|ИЗО|||\n"},
        /* Each class of a load has its group and its hours. */
        {"ФИО;Предмет;Классы 2026/27;Часов\nЦой И. Л.;ИЗО;8а(2)-0,5, 5б-1,5в-2;4\n"
         "Вакансия (Ким А. А.);Труд;8а-1;1\n",
            "5Б 0.0.0|ИЗО|Цой И. Л.||\n5В 0.0.0|ИЗО|Цой И. Л.||\n8А 0.0.0|ИЗО|Цой И. Л.||2\n"
            "8А 0.0.0|Труд|||\n"},
        /* The room stands below the teacher. */
        {"День;№;5А;;5Б\nВторн.;1;Химия;Цой И.Л.\n;;;В206 (корпус)\n",
            "5А 2.1.0|Химия|Цой И.Л.|В206 корпус|\n"},
        {"Расписание для 8M2\nУрок;Пн;Вт\n1;Проектная;Химия\n;работа\n2;;ИЗО\n",
            "8М2 1.1.0|Проектная работа|||\n8М2 2.1.0|Химия|||\n8М2 2.2.0|ИЗО|||\n"},
        /* Each group has a column with its name. */
        {"День;Урок;10А;;;\n;;Гум.;Каб.;Техн.;Каб.\nПн;1;Химия;4;химия;4\n;2;;;Физика;5\n"
         ";3;Право;6/1;ИЗО;7\n",
            "10А 1.1.0|Химия||4|\n10А 1.2.0|Физика||5|2\n10А 1.3.0|ИЗО||7|2\n"
            "10А 1.3.0|Право||6/1|1\n"},
        /* A whole day in a cell. */
        {"<table><tr><td>День<td>5 класс<td>6 класс<tr><td>Пн<td><div>1.<b>Химия</b>каб.2</div>"
         "<div>2.Русский<br>язык</div><td></table>",
            "5 1.1.0|Химия||2|\n5 1.2.0|Русский язык|||\n"},
        /* A lesson of the whole class is merged over both rows, and that of a group is not. */
        {"<table><tr><td>День<td>Урок<td>5А<td>5Б<td>5В<tr><td rowspan=2>Пн<td rowspan=2>1"
         "<td rowspan=2>Химия<td>Труд<td><tr><td><td>ИЗО</table>",
            "5А 1.1.0|Химия|||\n5Б 1.1.0|Труд|||1\n5В 1.1.0|ИЗО|||2\n"},
        {"Цой И. Л.\nУрок;Пн;Вт\n1;-;5А-Химия-I\n2;-;-\n", "5А 2.1.0|Химия|Цой И. Л.||1\n"},
        {"Класс;День;Урок;Предмет;Учитель\n5А;Пн;1;Инф/Черчение;Цой И. Л.\n",
            "5А 1.1.0|Инф/Черчение|Цой И. Л.||\n"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        assert_string_equal(read_file(cases[i][0]), cases[i][1]);
        assert_int_equal(notes_status(&notes), STATUS_OK);
    }
}

static void test_what_stands_below_grids_side_by_side_is_named(void **state)
{
    (void)state;
    assert_string_equal(read_file("Расписание 5А;;;Расписание 5Б\n;Пн;Вт;;Пн;Вт\n1;Химия;;1;Труд\n"
                                  "2;;;2\nПитание;;;;Столовая\n1;завтрак\n2;обед\n"),
        "5А 1.1.0|Химия|||\n5Б 1.1.0|Труд|||\n");
    assert_noted(NOTE_NOT_READ, 5, "Строка не прочитана");
}

static void test_bells_and_what_is_uncertain(void **state)
{
    (void)state;
    assert_string_equal(read_file("День;Урок;Время;5А;Каб.\nПн;;8.00-8.40;Классный час\n"
                                  ";1;8.50-9.30;Химия;2026-09-22\n;2;9.40-10.20;ИЗО\n;;;Концерт\n"
                                  ";0;8.00-8.40;Хор\nВт;1;8.50-9.30;;14\n"),
        "5А 1.1.0|Химия|||\n5А 1.2.0|ИЗО|||1\n5А 1.2.0|Концерт|||2\n");
    assert_int_equal(notes_status(&notes), STATUS_OK);
    assert_int_equal(list.zero_place.row, 2);
    assert_noted(NOTE_WARNING, 3, "превратил в даты");
    assert_noted(NOTE_WARNING, 7, "нет урока");

    (void)read_file("1;8:30-9:10\nДень;Урок;5А\nПн;1;Химия\n");
    assert_int_equal(list.bells[0][0][1].to_minute, 550);
    (void)read_file("Класс;День;Урок;Предмет;Начало;Конец\n5А;Пн;1;Химия;08:30;09:15\n");
    assert_int_equal(list.bells[0][0][1].to_minute, 555);

    assert_string_equal(read_file("Химия;Физика;Алгебра\nИстория;Музыка;Химия\n"), "");
    assert_noted(NOTE_NOT_READ, 0, "таблицу не нашли");
}

/* Returns "shift.weekday.slot=minute" for each bell. The weekday 0 is any. */
static const char *read_bells(const char *text)
{
    struct workbook book = {0};
    const char *all = "";
    list = (struct timetable_list){0};
    assert_int_equal(workbook_read(&book, NULL, bytes_of(text, strlen(text)), &notes), STATUS_OK);
    timetable_list_read(&list, &book.sheets[0], &(struct timetable_options){0}, &notes);
    for (unsigned i = 0; i < TIMETABLE_SHIFTS * (DAYS_IN_WEEK + 1); i++) {
        const unsigned shift = i / (DAYS_IN_WEEK + 1);
        const unsigned day = i % (DAYS_IN_WEEK + 1);
        for (unsigned slot = 0; slot <= TIMETABLE_SLOTS_MAX; slot++) {
            if (list.bells[shift][day][slot].to_minute != 0) {
                ADD(all, "%u.%u.%u=%u ", shift + 1, day, slot,
                    list.bells[shift][day][slot].from_minute);
            }
        }
    }
    assert_false(list.bells_differ);
    return all;
}

static void test_a_sheet_of_bells(void **state)
{
    (void)state;
    static const char shifts[] = "1.0.1=480 1.0.2=540 2.0.1=840 2.0.2=900 ";
    static const char *const cases[][2] = {
        {"Звонки\nУрок;1 смена;Перемена;2 смена\n1;8:00-8:40;20;14:00-14:40\n"
         "2;9:00-9:40;10;15:00-15:40\n",
            shifts},
        {"Звонки\n1 смена\n1 урок;8.00;8.40\n2 урок;9.00;9.40\n2 смена (6-8 классы)\n"
         "1 урок;14.00;14.40\n2 урок;15.00;15.40\n",
            shifts},
        {"Звонки\n№;Урок;Перемена\n1;8:00-8:40;8:40-9:10\n2;9:10-9:50;\n", "1.0.1=480 1.0.2=550 "},
        {"Звонки;;;Звонки на субботу\n1;8:00-8:40;;1;9:00-9:30\n2;9:00-9:40;;2;9:40-10:10\n",
            "1.0.1=480 1.0.2=540 1.6.1=540 1.6.2=580 "},
        {"Звонки\nУрок;Пн;Вт – Чт\n1;8:00-8:40;8:30-9:10\n2;9:00-9:40;\n",
            "1.1.1=480 1.1.2=540 1.2.1=510 1.3.1=510 1.4.1=510 "},
        {"Звонки для 1 класса\n1;8:00-8:35\n2;9:00-9:35\n", ""},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        assert_string_equal(read_bells(cases[i][0]), cases[i][1]);
    }
    assert_noted(NOTE_NOT_READ, 2, "не для всех классов");
    assert_string_equal(
        read_file("День;Урок;Звонки;5А\nПн;1;8:00-8:40;Хор\n;2;9:00-9:40;\n"), "5А 1.1.0|Хор|||\n");
}

static void test_bells_keep_their_shift_and_number_in_any_layout(void **state)
{
    (void)state;
    for (unsigned round = 1; round <= SEEDS; round++) {
        unsigned seed = round;
        const unsigned count = 2 + (unsigned)rand_r(&seed) % 5;
        const bool is_beside = rand_r(&seed) % 2 == 0;
        const char *gap = rand_r(&seed) % 2 == 0 ? ";" : " – ";
        const char *word = rand_r(&seed) % 2 == 0 ? " урок" : "";
        const char *rest = rand_r(&seed) % 2 == 0 ? ";10" : "";
        const char *text = "Расписание звонков;\n";
        const char *wanted[2] = {"", ""};
        for (unsigned i = 0; i < 2 * count; i++) {
            const unsigned shift = is_beside ? i % 2 : i / count;
            const unsigned slot = 1 + (is_beside ? i / 2 : i % count);
            const unsigned hour = 7 + 6 * shift + slot;
            ADD(text, "%u%s;%u.00%s%u.40%s%s", slot, word, hour, gap, hour, rest,
                is_beside && shift == 0 ? ";" : "\n");
            ADD(wanted[shift], "%u.0.%u=%u ", shift + 1, slot, hour * 60);
        }
        assert_string_equal(read_bells(text), ADD(wanted[0], "%s", wanted[1]));
    }
}

/* As initials, some letters are also words: «В», and «К» for a room. */
static void test_every_letter_may_be_an_initial(void **state)
{
    (void)state;
    for (const char *at = "АБВГДЕЁЖЗИЙКЛМНОПРСТУФХЦЧШЩЪЫЬЭЮЯ"; *at != '\0'; at += 2) {
        arena_reset(&arena);
        const char *const names[] = {notes_format(&notes, "Сомов %.2s.", at),
            notes_format(&notes, "Сомов %.2s. Л.", at), notes_format(&notes, "Сомов Л.%.2s.", at)};
        for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
            const char *expected = notes_format(&notes, "5А 1.1.0|Химия|%s|12|\n", names[i]);
            const char *grid = notes_format(&notes, "День;Урок;5А\nПн;1;Химия %s 12\n", names[i]);
            const char *rows = notes_format(
                &notes, "Учитель;Класс;День;Урок;Предмет;Кабинет\n%s;5А;Пн;1;Химия;12\n", names[i]);
            assert_string_equal(read_file(grid), expected);
            assert_string_equal(read_file(rows), expected);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(test_what_a_cell_says),
        TEST_WITH_FIXTURE(test_what_a_cell_of_a_teacher_says),
        TEST_WITH_FIXTURE(test_a_lone_teacher_continues_only_the_lesson_right_above),
        TEST_WITH_FIXTURE(test_each_word_of_a_lesson_is_in_one_of_its_parts),
        TEST_WITH_FIXTURE(test_every_letter_may_be_an_initial),
        TEST_WITH_FIXTURE(test_all_shapes_give_the_same_lessons),
        TEST_WITH_FIXTURE(test_a_merged_cell_counts_once_for_each_class_and_lesson),
        TEST_WITH_FIXTURE(test_a_merged_teacher_or_room_counts_for_each_class),
        TEST_WITH_FIXTURE(test_no_lesson_inherits_across_an_unknown_title),
        TEST_WITH_FIXTURE(test_grids_as_schools_draw_them),
        TEST_WITH_FIXTURE(test_what_only_the_cells_tell),
        TEST_WITH_FIXTURE(test_what_stands_below_grids_side_by_side_is_named),
        TEST_WITH_FIXTURE(test_bells_and_what_is_uncertain),
        TEST_WITH_FIXTURE(test_a_sheet_of_bells),
        TEST_WITH_FIXTURE(test_bells_keep_their_shift_and_number_in_any_layout),
        TEST_WITH_FIXTURE(test_a_lesson_never_gets_the_wrong_day),
        TEST_WITH_FIXTURE(test_a_list_of_pupils_is_no_timetable),
        TEST_WITH_FIXTURE(test_asc_of_2012),
        TEST_WITH_FIXTURE(test_asc_of_2008_and_other_xml),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
