#include "cli/audit/compare/outcome.h"

#include "base/civil_day.h"
#include "base/node_name.h"
#include "base/version.h"
#include "cli/common/json_out.h"
#include "cli/common/text.h"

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
        {"its answers were not of one index of the log. Verify again when less is written",
            "ответы менялись во время сверки"}},
    [UNCOMPARED_DAY] = {"day",
        {"its clock did not stay on one day of the school. Verify again",
            "на часах узла менялась дата"}},
    [UNCOMPARED_WITHHELD] = {"withheld",
        {"a block of texts began or ended meanwhile. Verify again",
            "во время проверки менялась блокировка данных"}},
    [UNCOMPARED_HERE] = {"rebuild",
        {"the rebuild on this machine has failed. If it lacks room, set TMPDIR to a larger disk",
            "ошибка на машине проверяющего"}},
};

static const struct {
    const char *key, *one[LANGUAGES], *many;
} kinds[QUESTION_KINDS] = {
    {"class", {"the results of the class", "итоги класса"}, "итоги классов"},
    {"sheet", {"the report", "отчёт"}, "сводные ведомости"},
    {"page", {"the page", "страница"}, "страницы"},
    {"diary", {"the diary", "дневник"}, "дневники"},
    {"report_card", {"the report card", "табель"}, "табели"},
    {"report", {"the report", "отчёт"}, "другие отчёты"},
};

/* Other fields are said by their names in the contract. */
static const char *const field_words[][1 + LANGUAGES] = {{"mark", "the mark", "отметка"},
    {"lessons.marks", "the mark", "отметка"}, {"lesson.marks", "the mark", "отметка"},
    {"final_mark", "the final mark", "итоговая отметка"}, {"mean", "the mean", "средний балл"},
    {"results", "the result", "итог"}, {"results.marks", "the number of marks", "число отметок"},
    {"proposal", "the proposed mark", "предлагаемая отметка"}, {"weight", "the weight", "вес"},
    {"lessons", "the lesson", "урок"}, {"topic", "the topic", "тема"},
    {"homework", "the homework", "задание"}, {"homework.text", "the homework", "задание"},
    {"comments", "the comment", "замечание"}, {"comments.text", "the comment", "замечание"},
    {"attendance", "the absence", "пропуск"}, {"absences", "absences", "пропуски"},
    {"pupils", "the pupil", "ученик"}, {"name", "the name", "имя"},
    {"columns", "a heading", "заголовок"}};

static const struct difference *differences_of(
    const struct comparison_outcome *outcome, size_t *count)
{
    *count = outcome->differences.size / sizeof(struct difference);
    return (const void *)outcome->differences.bytes;
}

uint64_t comparison_count_differing(const struct comparison_outcome *outcome)
{
    uint64_t count = 0;
    for (size_t i = 0; i < outcome->node_count; i++) {
        count += outcome->nodes[i].differing;
    }
    return count;
}

bool comparison_is_complete(const struct comparison_outcome *outcome)
{
    bool is_complete = outcome->choice == UNCOMPARED_NOTHING;
    for (size_t i = 0; i < outcome->node_count; i++) {
        for (size_t k = 0; k < UNCOMPARED_REASONS; k++) {
            is_complete = is_complete && !outcome->nodes[i].uncompared[k].holds;
        }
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

/* ", class «5А» (110)" */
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
    const bool ru = language == RUSSIAN;
    write_named(ru ? "школа" : "school", d->school_name, d->question.school, out);
    write_named(ru ? ", класс" : ", class", d->class_name, d->place.class_id, out);
    write_named(ru ? ", предмет" : ", subject", d->subject_name, d->place.subject, out);
    write_named(ru ? ", ученик" : ", pupil", d->pupil_name, d->place.pupil, out);
    write_named(ru ? ", период" : ", period", d->period_name, d->place.period, out);
    if (d->place.day != 0) {
        write_day(ru ? ", день " : ", day ", d->place.day, language, out);
    }
    write_named(ru ? ", строка" : ", row", d->row_texts, d->row, out);
    write_named(ru ? ", столбец" : ", column", d->heading, 0, out);
}

static void write_question(const struct question *question, enum language language, FILE *out)
{
    (void)fputs(kinds[question->kind].one[language], out);
    write_named("", "", question->page, out);
    if (question->report[0] != '\0') {
        (void)fprintf(out, " %s", question->report);
    }
    if (question->kind == QUESTION_REPORT && question->days.from != 0) {
        write_day(" ", question->days.from, language, out);
    }
    if (question->kind == QUESTION_REPORT && question->days.to != question->days.from) {
        write_day(" – ", question->days.to, language, out);
    }
}

static const char *field_in_words(const char *field, enum language language)
{
    for (size_t i = 0; i < sizeof field_words / sizeof *field_words; i++) {
        const size_t size = strlen(field_words[i][0]);
        const size_t at = strlen(field) >= size ? strlen(field) - size : 0;
        if (strcmp(field + at, field_words[i][0]) == 0 && (at == 0 || field[at - 1] == '.')) {
            return field_words[i][1 + language];
        }
    }
    return field;
}

static void write_value(const struct cell_value *value, enum language language, FILE *out)
{
    static const char *const words[][LANGUAGES] = {[CELL_NOTHING] = {"nothing", "нет"},
        [CELL_RECORD] = {"one", "есть"},
        [CELL_HIDDEN] = {"a text", "текст"}};
    if (value->kind == CELL_TEXT) {
        write_quoted(value->text, out);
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
    char name[NODE_NAME_SIZE];
    for (size_t i = 0; i < outcome->node_count; i++) {
        if ((d->nodes >> i & 1) != 0) {
            (void)fprintf(out, "%s%s", before, node_name(outcome->nodes[i].node, name));
            before = ", ";
        }
    }
    (void)fputs(": ", out);
    write_place(d, language, out);
    (void)fputs("; ", out);
    write_question(&d->question, language, out);
    if (d->place.field[0] != '\0' && d->heading[0] == '\0') {
        (void)fprintf(out, ", %s", field_in_words(d->place.field, language));
    }
    (void)fputs(language == RUSSIAN ? ": показано " : ": served ", out);
    write_value(&d->served, language, out);
    (void)fputs(language == RUSSIAN ? ", по записям " : ", but the log gives ", out);
    write_value(&d->rebuilt, language, out);
}

/* ---- on standard error ---- */

static void say_uncompared(const struct compared_node *node, enum uncompared reason)
{
    char name[NODE_NAME_SIZE];
    char answers[WORDS_SIZE] = "all answers";
    const char *detail = node->uncompared[reason].detail;
    if (node->uncompared[reason].answers > 0) {
        (void)snprintf(answers, sizeof answers, "%" PRIu64 " of the answers",
            node->uncompared[reason].answers);
    }
    say("warning: not compared: %s of node %s, because %s%s%s%s", answers,
        node_name(node->node, name), reasons[reason].words[ENGLISH], detail[0] != '\0' ? " (" : "",
        detail, detail[0] != '\0' ? ")" : "");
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
        say("answers that do not follow from the log: %" PRIu64 ". The views or the tables of "
            "reports of these nodes were changed. Tell the head, and have their data directories "
            "copied before anybody mends them. To see it again, verify with --compare %s --seed "
            "%" PRIu64,
            comparison_count_differing(outcome), comparison_scope_names[outcome->scope],
            outcome->seed);
    }
}

/* Two endpoints may lead to one node. */
static size_t count_distinct_nodes(const struct comparison_outcome *outcome)
{
    size_t count = 0;
    for (size_t i = 0; i < outcome->node_count; i++) {
        size_t first = 0;
        while (outcome->nodes[first].node != outcome->nodes[i].node) {
            first++;
        }
        count += first == i;
    }
    return count;
}

bool comparison_covers_cluster(const struct comparison_outcome *outcome)
{
    const size_t asked = count_distinct_nodes(outcome);
    if (outcome->choice != UNCOMPARED_NOTHING) {
        say("NOT COMPARED: all that the nodes serve, because %s",
            reasons[outcome->choice].words[ENGLISH]);
    } else if (asked < outcome->member_count) {
        say("NOT COMPARED: the endpoints lead to %zu of the cluster's %zu nodes. Name them all",
            asked, outcome->member_count);
    } else if (!comparison_is_complete(outcome)) {
        say("NOT COMPARED: what the warnings name. A forger would aim for that: if it happens "
            "again, tell the head");
    } else {
        return true;
    }
    return false;
}

/* ---- in the report ---- */

static void write_node(const struct compared_node *node, FILE *out)
{
    (void)fprintf(out, "сверено ответов %" PRIu64, node->compared);
    if (node->differing > 0) {
        (void)fprintf(out, ", из них неверных %" PRIu64, node->differing);
    }
    for (size_t k = 0; k < UNCOMPARED_REASONS; k++) {
        if (!node->uncompared[k].holds) {
            continue;
        }
        (void)fputs("; НЕ СВЕРЕНО", out);
        write_named("", "", node->uncompared[k].answers, out);
        (void)fprintf(out, ": %s", reasons[k].words[RUSSIAN]);
        if (k == UNCOMPARED_RELEASE) {
            (void)fprintf(out, " (%s, у проверяющего %s)", node->version, zhurnal_version);
        }
    }
    (void)fputc('\n', out);
}

static void write_scope(const struct comparison_outcome *outcome, FILE *out)
{
    const char *before = ": ";
    (void)fprintf(out, "%s (--seed %" PRIu64 ")",
        outcome->scope == COMPARE_ALL ? "полная" : "итоговые отметки этого года и выборка",
        outcome->seed);
    for (size_t i = 0; i < QUESTION_KINDS; i++) {
        if (outcome->questions[i] > 0) {
            (void)fprintf(out, "%s%s %" PRIu64, before, kinds[i].many, outcome->questions[i]);
            before = ", ";
        }
    }
    (void)fputc('\n', out);
}

void comparison_write_report(const struct comparison_outcome *outcome,
    void (*put_label)(FILE *out, const char *label), FILE *out)
{
    char name[NODE_NAME_SIZE];
    char label[WORDS_SIZE];
    size_t count;
    const struct difference *all = differences_of(outcome, &count);
    put_label(out, "Сверка с узлами");
    if (outcome->choice != UNCOMPARED_NOTHING) {
        (void)fprintf(out, "не проводилась: %s\n", reasons[outcome->choice].words[RUSSIAN]);
    } else {
        write_scope(outcome, out);
    }
    for (size_t i = 0; i < outcome->node_count; i++) {
        (void)snprintf(label, sizeof label, "Узел %s", node_name(outcome->nodes[i].node, name));
        put_label(out, label);
        write_node(&outcome->nodes[i], out);
    }
    put_label(out, "Расхождений");
    if (count > 0) {
        (void)fprintf(
            out, "ЕСТЬ: неверных ответов %" PRIu64 "\n\n", comparison_count_differing(outcome));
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

/* true: there is a record, or a text that is left out. */
static json_t *value_json(const struct cell_value *value)
{
    return value->kind == CELL_NOTHING                          ? json_null()
        : value->kind == CELL_PLAIN || value->kind == CELL_TEXT ? json_out_text(value->text)
                                                                : json_true();
}

static json_t *difference_json(const struct comparison_outcome *outcome, const struct difference *d)
{
    const bool has_days = d->question.kind == QUESTION_REPORT;
    json_t *nodes = json_array();
    for (size_t i = 0; i < outcome->node_count; i++) {
        if ((d->nodes >> i & 1) != 0) {
            (void)json_array_append_new(nodes, json_out_node(outcome->nodes[i].node));
        }
    }
    return json_pack("{so sI ss so* so* so* sI so* so* so* so* so* so* so* so* so* so* so* so* so* "
                     "so* so* so so}",
        "nodes", nodes, "index", (json_int_t)d->index, "in", kinds[d->question.kind].key, "report",
        name_json(d->question.report), "from_day", count_json(has_days ? d->question.days.from : 0),
        "to_day", count_json(has_days ? d->question.days.to : 0), "school",
        (json_int_t)d->question.school, "school_name", name_json(d->school_name), "class",
        id_json(d->place.class_id), "class_name", name_json(d->class_name), "subject",
        id_json(d->place.subject), "subject_name", name_json(d->subject_name), "page",
        id_json(d->place.page), "pupil", id_json(d->place.pupil), "pupil_name",
        name_json(d->pupil_name), "period", id_json(d->place.period), "period_name",
        name_json(d->period_name), "day", count_json(d->place.day), "row", count_json(d->row),
        "row_texts", name_json(d->row_texts), "heading", name_json(d->heading), "field",
        name_json(d->place.field), "served", value_json(&d->served), "rebuilt",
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
    return json_pack("{so ss sI sI so}", "node", json_out_node(node->node), "version",
        node->version, "compared", (json_int_t)node->compared, "differing",
        (json_int_t)node->differing, "not_compared", uncompared);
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
    for (size_t i = 0; i < QUESTION_KINDS; i++) {
        (void)json_object_set_new(
            questions, kinds[i].key, json_integer((json_int_t)outcome->questions[i]));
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
