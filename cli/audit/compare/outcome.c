#include "cli/audit/compare/outcome.h"

#include "base/civil_day.h"
#include "base/numbers.h"
#include "base/version.h"
#include "cli/audit/compare/stored.h"
#include "cli/common/json_out.h"
#include "cli/common/text.h"
#include "journal/reports/catalogue.h"
#include "journal/rules/event_table.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

enum language { ENGLISH, RUSSIAN, LANGUAGES };

const char *const comparison_scope_names[COMPARE_SCOPES] = {"sample", "all", "none"};

static const struct {
    const char *key, *words[LANGUAGES];
} reasons[UNCOMPARED_REASONS] = {
    [UNCOMPARED_NOT_ASKED] = {"not_asked", {"--compare none was given", "задано --compare none"}},
    [UNCOMPARED_NO_NODES] = {"no_nodes",
        {"no running node was verified", "проверены только файлы, без работающих узлов"}},
    [UNCOMPARED_SOME_SCHOOLS] = {"some_schools",
        {"that needs the log of all schools", "для неё нужны записи всех школ"}},
    [UNCOMPARED_RELEASE] = {"release",
        {"it runs another release. Verify it with the zhurnalctl of its own release",
            "на узле другая версия программы"}},
    [UNCOMPARED_EPOCH] = {"restored",
        {"it was restored or recovered meanwhile. Verify again",
            "узел восстановили во время проверки"}},
    [UNCOMPARED_NO_ANSWER] = {"no_answer",
        {"it has not answered. Verify again when it does", "узел не ответил"}},
    [UNCOMPARED_BEHIND] = {"behind",
        {"it lacks the newest entries. Verify again when it has them", "узел отстаёт от других"}},
    [UNCOMPARED_REFUSED] = {"refused", {"it has answered with an error", "узел ответил ошибкой"}},
    [UNCOMPARED_INDEX] = {"index",
        {"its answers came from different indexes of the log. Verify again when there are fewer "
         "writes",
            "ответы менялись во время сверки"}},
    [UNCOMPARED_HERE] = {"rebuild",
        {"the rebuild on this machine has failed. If it ran out of disk space, set TMPDIR to a "
         "larger disk",
            "ошибка на машине проверяющего"}},
};

static const struct {
    const char *key, *words[LANGUAGES];
} kinds[SHOWN_IN_KINDS] = {
    [SHOWN_IN_CLASS] = {"class", {"the class and its results", "класс и его итоги"}},
    [SHOWN_IN_SHEET] = {"sheet", {"the report sheet", "сводная ведомость"}},
    [SHOWN_IN_PAGE] = {"page", {"the page", "страница"}},
    [SHOWN_IN_DIARY] = {"diary", {"the diary", "дневник"}},
    [SHOWN_IN_CARD] = {"report_card", {"the report card", "табель"}},
    [SHOWN_IN_REPORT] = {"report", {"the tables of reports", "таблицы для отчётов"}},
    [SHOWN_IN_VIEWS] = {"views", {"the views", "данные сервера"}},
};

/* A field that is not listed here is printed under its own name. */
static const char *const field_words[][1 + LANGUAGES] = {{"mark", "the mark", "отметка"},
    {"final_mark", "the final mark", "итоговая отметка"}, {"day", "the day", "дата"},
    {"decision", "the decision", "решение"}, {"author", "the author", "автор"},
    {"weight", "the weight", "вес"}, {"topic", "the topic", "тема"},
    {"gone_index", "the entry that ends it", "номер отменившей записи"},
    {"columns", "the columns", "столбцы"}, {"index", "a damaged index", "повреждённый индекс"}};

static const struct difference *differences_of(
    const struct comparison_outcome *outcome, size_t *count)
{
    *count = outcome->differences.size / sizeof(struct difference);
    return (const void *)outcome->differences.bytes;
}

void heard_nodes_add(struct heard_nodes *heard, uint64_t node, size_t members)
{
    if (!numbers_have(heard->ids, heard->count, node)) {
        assert(heard->count < ENDPOINTS_MAX);
        heard->ids[heard->count++] = node;
    }
    heard->members = members > heard->members ? members : heard->members;
    heard->members = heard->count > heard->members ? heard->count : heard->members;
}

uint64_t comparison_count_differing(const struct comparison_outcome *outcome)
{
    uint64_t count = 0;
    for (size_t i = 0; i < outcome->node_count; i++) {
        count += outcome->nodes[i].differing;
    }
    return count;
}

bool compared_node_is_complete(const struct compared_node *node)
{
    for (size_t k = 0; k < UNCOMPARED_REASONS; k++) {
        if (node->uncompared[k].holds) {
            return false;
        }
    }
    return true;
}

bool comparison_is_complete(const struct comparison_outcome *outcome)
{
    bool is_complete = outcome->choice == UNCOMPARED_NOTHING;
    for (size_t i = 0; i < outcome->node_count; i++) {
        is_complete = is_complete && compared_node_is_complete(&outcome->nodes[i]);
    }
    return is_complete;
}

/* ---- one difference in words ---- */

static void write_quoted(const char *text, FILE *out)
{
    (void)fputs("«", out);
    text_write(text, strlen(text), out);
    (void)fputs("»", out);
}

static void write_named(const char *word, const char *name, uint64_t id, FILE *out)
{
    if (name[0] == '\0' && id == 0) {
        return;
    }
    (void)fprintf(out, "%s ", word);
    if (name[0] != '\0') {
        write_quoted(name, out);
    }
    if (id != 0) {
        (void)fprintf(out, name[0] != '\0' ? " (%" PRIu64 ")" : "%" PRIu64, id);
    }
}

static void write_day(const char *before, uint32_t day, enum language language, FILE *out)
{
    char text[WORDS_SIZE];
    (void)fprintf(out, "%s%s", before,
        language == RUSSIAN ? words_date(day, text) : civil_day_text(day, text));
}

static void write_place(const struct difference *d, enum language language, FILE *out)
{
    static const char *const person[][LANGUAGES] = {
        {", pupil", ", ученик"}, {", person", ", человек"}};
    const bool ru = language == RUSSIAN;
    write_named(ru ? "школа" : "school", d->school_name, d->place.school, out);
    write_named(ru ? ", класс" : ", class", d->class_name, d->place.class_id, out);
    write_named(ru ? ", предмет" : ", subject", d->subject_name, d->place.subject, out);
    write_named(person[d->is_of_adult][language], d->pupil_name, d->place.pupil, out);
    write_named(ru ? ", период" : ", period", d->period_name, d->place.period, out);
    if (d->place.day != 0) {
        write_day(ru ? ", день " : ", day ", d->place.day, language, out);
    }
    write_named(ru ? ", запись №" : ", entry", "", d->place.entry, out);
}

static const char *field_in_words(const char *field, enum language language)
{
    for (size_t i = 0; i < sizeof field_words / sizeof *field_words; i++) {
        if (strcmp(field, field_words[i][0]) == 0) {
            return field_words[i][1 + language];
        }
    }
    return field;
}

static const char *name_event(const struct cell_place *place, enum language language)
{
    const struct event_row *row = event_table_find(place->event_kind);
    return row == NULL ? NULL : language == RUSSIAN ? row->russian : event_table_name(row->kind);
}

/* Writes which value differs, for example "the page 3, the mark". */
static void write_what(const struct difference *d, enum language language, FILE *out)
{
    const struct cell_place *place = &d->place;
    const char *event = name_event(place, language);
    (void)fputs(kinds[d->shown_in].words[language], out);
    write_named("", "", d->shown_in == SHOWN_IN_PAGE ? place->page : 0, out);
    if (event == NULL) {
        write_named(language == RUSSIAN ? ", таблица" : ", table", place->table, 0, out);
    } else if (!difference_is_of_mark(d)) {
        (void)fprintf(out, ", %s", event);
    }
    if (place->field[0] != '\0') {
        (void)fprintf(out, ", %s", field_in_words(place->field, language));
    }
}

static void write_value(
    const struct difference *d, const struct cell_value *value, enum language language, FILE *out)
{
    static const char *const words[][LANGUAGES] = {[CELL_NOTHING] = {"nothing", "нет"},
        [CELL_RECORD] = {"one", "есть"},
        [CELL_HIDDEN] = {"a text", "текст"}};
    if (value->kind == CELL_TEXT) {
        write_quoted(value->text, out);
    } else if (value->kind == CELL_PLAIN && strcmp(d->place.field, "day") == 0) {
        write_day("", (uint32_t)strtoul(value->text, NULL, 10), language, out);
    } else {
        (void)fputs(value->kind == CELL_PLAIN ? value->text : words[value->kind][language], out);
    }
}

static void write_difference(const struct comparison_outcome *outcome, const struct difference *d,
    enum language language, FILE *out)
{
    const bool is_one = (d->nodes & (d->nodes - 1)) == 0;
    const char *before = language == RUSSIAN ? (is_one ? "узел " : "узлы ")
        : is_one                             ? "node "
                                             : "nodes ";
    for (size_t i = 0; i < outcome->node_count; i++) {
        if ((d->nodes >> i & 1) != 0) {
            (void)fprintf(out, "%s%s", before, outcome->nodes[i].name);
            before = ", ";
        }
    }
    (void)fputs(": ", out);
    write_place(d, language, out);
    (void)fputs("; ", out);
    write_what(d, language, out);
    if (d->served.kind == CELL_RECORD && d->rebuilt.kind == CELL_RECORD) {
        (void)fputs(language == RUSSIAN ? ": хранится не то, что следует из записей"
                                        : ": it does not match the log",
            out);
        return;
    }
    (void)fputs(language == RUSSIAN ? ": показано " : ": served ", out);
    write_value(d, &d->served, language, out);
    (void)fputs(language == RUSSIAN ? ", по записям " : ", but the log gives ", out);
    write_value(d, &d->rebuilt, language, out);
}

/* ---- on standard error ---- */

static void say_uncompared(const struct compared_node *node, enum uncompared reason)
{
    const char *rows = node->uncompared[reason].answers > 0 ? "some rows" : "all rows";
    const char *detail = node->uncompared[reason].detail;
    say("warning: not compared: %s of node %s, because %s%s%s%s", rows, node->name,
        reasons[reason].words[ENGLISH], detail[0] != '\0' ? " (" : "", detail,
        detail[0] != '\0' ? ")" : "");
}

void comparison_say(const struct comparison_outcome *outcome)
{
    size_t count;
    const struct difference *all = differences_of(outcome, &count);
    for (size_t i = 0; i < outcome->node_count; i++) {
        for (enum uncompared reason = 0; reason < UNCOMPARED_REASONS; reason++) {
            if (outcome->nodes[i].uncompared[reason].holds) {
                say_uncompared(&outcome->nodes[i], reason);
            }
        }
    }
    for (size_t i = 0; i < count; i++) {
        (void)fputs("zhurnalctl: ", stderr);
        write_difference(outcome, &all[i], ENGLISH, stderr);
        (void)fputc('\n', stderr);
    }
    if (count > 0) {
        say("ranges of rows that do not match the log: %" PRIu64
            ". The views or the tables of reports of these nodes were changed. Tell the head, and "
            "have their data directories copied before anybody repairs them. To see it again, "
            "verify with --compare %s --seed %" PRIu64,
            comparison_count_differing(outcome), comparison_scope_names[outcome->scope],
            outcome->seed);
    }
}

bool comparison_covers_cluster(const struct comparison_outcome *outcome)
{
    if (outcome->choice != UNCOMPARED_NOTHING) {
        say("NOT COMPARED: all that the nodes serve, because %s",
            reasons[outcome->choice].words[ENGLISH]);
    } else if (outcome->heard.count < outcome->heard.members) {
        say("NOT COMPARED: the endpoints lead to %zu of the cluster's %zu nodes. Name them all",
            outcome->heard.count, outcome->heard.members);
    } else if (!comparison_is_complete(outcome)) {
        say("NOT COMPARED: the data listed in the warnings. A forger could cause this on purpose: "
            "if it happens again, tell the head");
    } else {
        return true;
    }
    return false;
}

/* ---- in the report ---- */

static void write_node(const struct compared_node *node, FILE *out)
{
    (void)fprintf(out, "сверено строк %" PRIu64, node->rows);
    if (node->differing > 0) {
        (void)fputs(", есть неверные", out);
    }
    for (size_t k = 0; k < UNCOMPARED_REASONS; k++) {
        if (!node->uncompared[k].holds) {
            continue;
        }
        (void)fputs("; НЕ СВЕРЕНО", out);
        (void)fprintf(out, ": %s", reasons[k].words[RUSSIAN]);
        if (k == UNCOMPARED_RELEASE) {
            (void)fprintf(out, " (%s, у проверяющего %s)", node->version, zhurnal_version);
        }
    }
    (void)fputc('\n', out);
}

static void write_scope(const struct comparison_outcome *outcome,
    void (*put_label)(FILE *out, const char *label), FILE *out)
{
    const uint64_t *covered = outcome->covered;
    char words[STORED_WORDS_SIZE];
    (void)fprintf(out,
        "за все годы: классов %" PRIu64 ", страниц %" PRIu64 ", учеников %" PRIu64 "\n",
        covered[SHOWN_IN_CLASS], covered[SHOWN_IN_PAGE], covered[SHOWN_IN_DIARY]);
    if (stored_list(outcome->scope, STORED_COMPARED, words)) {
        put_label(out, "  полностью");
        (void)fprintf(out, "%s\n", words);
    }
    if (stored_list(outcome->scope, STORED_SAMPLED, words)) {
        put_label(out, "  выборочно");
        (void)fprintf(out, "%s (--seed %" PRIu64 ")\n", words, outcome->seed);
    }
    if (stored_list(outcome->scope, STORED_NOT_COMPARED, words)) {
        put_label(out, "  не входят");
        (void)fprintf(out, "%s\n", words);
    }
}

void comparison_write_report(const struct comparison_outcome *outcome,
    void (*put_label)(FILE *out, const char *label), FILE *out)
{
    char label[sizeof "Узел " + MACHINE_NAME_SIZE];
    size_t count;
    const struct difference *all = differences_of(outcome, &count);
    put_label(out, "Сверка с узлами");
    if (outcome->choice != UNCOMPARED_NOTHING) {
        (void)fprintf(out, "не проводилась: %s\n", reasons[outcome->choice].words[RUSSIAN]);
    } else {
        write_scope(outcome, put_label, out);
    }
    for (size_t i = 0; i < outcome->node_count; i++) {
        (void)snprintf(label, sizeof label, "Узел %s", outcome->nodes[i].name);
        put_label(out, label);
        write_node(&outcome->nodes[i], out);
    }
    put_label(out, "Расхождений");
    if (count > 0) {
        (void)fprintf(out, "ЕСТЬ: названо %zu\n\n", count);
    } else {
        const bool is_all = outcome->node_count == 0 || comparison_is_complete(outcome);
        (void)fputs(is_all ? "нет\n" : "нет, но сверено не всё\n", out);
    }
    for (size_t i = 0; i < count; i++) {
        (void)fprintf(out, "%zu. ", i + 1);
        write_difference(outcome, &all[i], RUSSIAN, out);
        (void)fputc('\n', out);
    }
}

/* ---- JSON ---- */

static json_t *id_json(uint64_t id)
{
    return id != 0 ? json_out_decimal(id) : NULL;
}

static json_t *count_json(uint64_t count)
{
    return count != 0 ? json_integer((json_int_t)count) : NULL;
}

static json_t *name_json(const char *name)
{
    return name[0] != '\0' ? json_out_text(name) : NULL;
}

/* Converts a cell to JSON. A whole record or a hidden text is shown only as `true`. */
static json_t *value_json(const struct cell_value *value)
{
    return value->kind == CELL_NOTHING                          ? json_null()
        : value->kind == CELL_PLAIN || value->kind == CELL_TEXT ? json_out_text(value->text)
                                                                : json_true();
}

static const char *name_report(const struct difference *d)
{
    if (d->shown_in == SHOWN_IN_REPORT) {
        return catalogue_reader_of(d->place.table);
    }
    return d->shown_in == SHOWN_IN_SHEET ? "sheet" : NULL;
}

static json_t *difference_json(const struct comparison_outcome *outcome, const struct difference *d)
{
    const struct cell_place *place = &d->place;
    const bool is_adult = d->is_of_adult;
    json_t *nodes = json_array();
    for (size_t i = 0; i < outcome->node_count; i++) {
        if ((d->nodes >> i & 1) != 0) {
            (void)json_array_append_new(nodes, json_out_node(outcome->nodes[i].node));
        }
    }
    return json_pack("{so sI ss ss* so* so* ss* sI so* so* so* so* so* so* so* so* so* so* so* so* "
                     "so* so* so* so* so* so so}",
        "nodes", nodes, "index", (json_int_t)d->index, "in", kinds[d->shown_in].key, "report",
        name_report(d), "table", name_json(place->table), "entry", count_json(place->entry),
        "event", name_event(place, ENGLISH), "school", (json_int_t)place->school, "school_name",
        name_json(d->school_name), "class", id_json(place->class_id), "class_name",
        name_json(d->class_name), "subject", id_json(place->subject), "subject_name",
        name_json(d->subject_name), "page", id_json(place->page), is_adult ? "person" : "pupil",
        id_json(place->pupil), is_adult ? "person_name" : "pupil_name", name_json(d->pupil_name),
        "period", id_json(place->period), "period_name", name_json(d->period_name), "day",
        count_json(place->day), "from_day", count_json(place->from_day), "to_day",
        count_json(place->to_day), "row", count_json(place->row), "row_texts",
        name_json(d->row_texts), "heading", name_json(place->column), "field",
        name_json(place->field), "served", value_json(&d->served), "rebuilt",
        value_json(&d->rebuilt));
}

static json_t *node_json(const struct compared_node *node)
{
    json_t *uncompared = json_array();
    for (size_t k = 0; k < UNCOMPARED_REASONS; k++) {
        if (node->uncompared[k].holds) {
            (void)json_array_append_new(uncompared,
                json_pack("{ss so* so*}", "reason", reasons[k].key, "answers",
                    count_json(node->uncompared[k].answers), "detail",
                    name_json(node->uncompared[k].detail)));
        }
    }
    return json_pack("{so ss sI sI sI so}", "node", json_out_node(node->node), "version",
        node->version, "compared", (json_int_t)node->compared, "rows", (json_int_t)node->rows,
        "differing", (json_int_t)node->differing, "not_compared", uncompared);
}

json_t *comparison_json(const struct comparison_outcome *outcome)
{
    if (outcome->choice != UNCOMPARED_NOTHING) {
        return json_pack(
            "{sb ss}", "complete", false, "not_compared", reasons[outcome->choice].key);
    }
    json_t *questions = json_object(), *nodes = json_array(), *differences = json_array();
    size_t count;
    const struct difference *all = differences_of(outcome, &count);
    for (size_t i = 0; i < SHOWN_IN_VIEWS; i++) {
        (void)json_object_set_new(
            questions, kinds[i].key, json_integer((json_int_t)outcome->covered[i]));
    }
    for (size_t i = 0; i < outcome->node_count; i++) {
        (void)json_array_append_new(nodes, node_json(&outcome->nodes[i]));
    }
    for (size_t i = 0; i < count; i++) {
        (void)json_array_append_new(differences, difference_json(outcome, &all[i]));
    }
    return json_pack("{sb ss so so so so}", "complete", comparison_is_complete(outcome), "scope",
        comparison_scope_names[outcome->scope], "seed", json_out_decimal(outcome->seed),
        "questions", questions, "nodes", nodes, "differences", differences);
}
