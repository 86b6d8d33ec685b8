#include "cli/audit/compare/stored.h"

#include <assert.h>
#include <string.h>

enum place { IN_FILES, IN_LOG, IN_VIEWS, IN_REPORTS };

enum topic {
    TOPIC_ENTRIES,
    TOPIC_PAGES,
    TOPIC_LEVEL,
    TOPIC_REGISTER,
    TOPIC_REPORTS,
    TOPIC_LESSONS,
    TOPIC_FILES,
    TOPIC_READS,
    TOPIC_WITNESSES,
    TOPIC_SETTINGS,
    TOPIC_UPKEEP,
    TOPICS
};

static const char *const topic_words[TOPICS] = {
    [TOPIC_PAGES] = "данные страниц, дневников и прав доступа",
    [TOPIC_LEVEL] = "версия правил, по которой работают серверы",
    [TOPIC_REGISTER] = "реестр исправлений",
    [TOPIC_REPORTS] = "итоговые отметки и списки в отчётах",
    [TOPIC_LESSONS] = "уроки, задания, текущие отметки и пропуски в отчётах",
    [TOPIC_FILES] = "файлы заданий, сданных работ и сообщений",
    [TOPIC_READS] = "сведения о том, кто читал данные",
    [TOPIC_WITNESSES] = "подписи свидетелей",
    [TOPIC_SETTINGS] = "ключи и настройки серверов",
    [TOPIC_UPKEEP] = "служебные данные",
};

static const struct stored_row {
    const char *name;
    enum place place;
    enum stored_coverage coverage;
    enum topic topic;
} rows[] = {
#define STORED(place, name, coverage, topic) {name, IN_##place, STORED_##coverage, TOPIC_##topic},
#include "cli/audit/compare/stored.def"
#undef STORED
};
enum { ROWS = sizeof rows / sizeof *rows };

static enum stored_coverage coverage_in(enum comparison_scope scope, const struct stored_row *row)
{
    if (row->coverage != STORED_COMPARED && row->coverage != STORED_SAMPLED) {
        return row->coverage;
    }
    return scope == COMPARE_NONE ? STORED_NOT_COMPARED
        : scope == COMPARE_ALL   ? STORED_COMPARED
                                 : row->coverage;
}

bool stored_list(
    enum comparison_scope scope, enum stored_coverage coverage, char words[STORED_WORDS_SIZE])
{
    bool has_topic[TOPICS] = {false};
    size_t used = 0;
    for (size_t i = 0; i < ROWS; i++) {
        has_topic[rows[i].topic] |= coverage_in(scope, &rows[i]) == coverage;
    }
    words[0] = '\0';
    for (enum topic topic = TOPIC_ENTRIES + 1; topic < TOPICS; topic++) {
        if (has_topic[topic]) {
            used += (size_t)snprintf(words + used, STORED_WORDS_SIZE - used, "%s%s",
                used > 0 ? "; " : "", topic_words[topic]);
            assert(used < STORED_WORDS_SIZE);
        }
    }
    return used > 0;
}

const char *stored_name_views_table(const char *table)
{
    for (size_t i = 0; i < ROWS; i++) {
        if (rows[i].place == IN_VIEWS && strcmp(rows[i].name, table) == 0) {
            return topic_words[rows[i].topic];
        }
    }
    return NULL;
}
