#include "cli/client/names.h"

#include "proto/words/collate.h"

#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { DECIMAL = 10, NAME_SIZE = 64, LIST_SIZE = 1024 };

/* Builds a name such as "half-year-1" from the kind's enum name. A year has no number. */
static void name_period(const Zhurnal__V1__PeriodDefined *period, char name[NAME_SIZE])
{
    const ProtobufCEnumValue *kind = protobuf_c_enum_descriptor_get_value(
        &zhurnal__v1__period_kind__descriptor, (int)period->period_kind);
    const char *word = kind != NULL ? kind->name + strlen("PERIOD_KIND_") : "period";
    size_t size = 0;
    for (; word[size] != '\0' && size + 1 < NAME_SIZE; size++) {
        name[size] = (char)tolower((unsigned char)word[size]);
        if (word[size] == '_') {
            name[size] = '-';
        }
    }
    name[size] = '\0';
    if (period->period_kind != ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_YEAR) {
        (void)snprintf(name + size, NAME_SIZE - size, "-%u", period->number);
    }
}

/* Writes the name and returns the id, or returns 0 if the event is about something else. */
static uint64_t read_name(const Zhurnal__V1__Event *event, enum names_of of, char name[NAME_SIZE])
{
    if (event == NULL) {
        return 0;
    }
    if (of == NAMES_OF_CLASSES && event->kind_case == ZHURNAL__V1__EVENT__KIND_CLASS_FORMED) {
        (void)snprintf(
            name, NAME_SIZE, "%u%s", event->class_formed->grade, event->class_formed->letter);
        return event->class_formed->class_id;
    }
    if (of == NAMES_OF_PERIODS && event->kind_case == ZHURNAL__V1__EVENT__KIND_PERIOD_DEFINED) {
        name_period(event->period_defined, name);
        return event->period_defined->period;
    }
    return 0;
}

/* Finds the first name after `after`, with «5А» before «10А». Returns false if there is none. */
static bool next_name(const Zhurnal__V1__GetSchoolResponse *school, enum names_of of,
    const char *after, char next[NAME_SIZE])
{
    bool found = false;
    for (size_t i = 0; i < school->n_facts; i++) {
        char name[NAME_SIZE];
        if (read_name(school->facts[i]->event, of, name) != 0 && strverscmp(name, after) > 0 &&
            (!found || strverscmp(name, next) < 0)) {
            memcpy(next, name, NAME_SIZE);
            found = true;
        }
    }
    return found;
}

static void list_names(
    const Zhurnal__V1__GetSchoolResponse *school, enum names_of of, char list[LIST_SIZE])
{
    char name[NAME_SIZE] = "";
    char next[NAME_SIZE];
    size_t used = 0;
    list[0] = '\0';
    while (used < LIST_SIZE && next_name(school, of, name, next)) {
        used += (size_t)snprintf(list + used, LIST_SIZE - used, " %s", next);
        memcpy(name, next, NAME_SIZE);
    }
}

/* Finds the id of a name. Two periods for different grades may have the same name, and the user
 * must then give the id. */
static int choose(
    const Zhurnal__V1__GetSchoolResponse *school, enum names_of of, const char *typed, uint64_t *id)
{
    char list[LIST_SIZE];
    size_t found = 0;
    for (size_t i = 0; i < school->n_facts; i++) {
        char name[NAME_SIZE];
        uint64_t named = read_name(school->facts[i]->event, of, name);
        if (named != 0 && strlen(name) == strlen(typed) && collate_begins(name, typed)) {
            *id = named;
            found++;
        }
    }
    if (found != 1) {
        list_names(school, of, list);
        say(found > 0 ? "there are several '%s' this school year: give the id"
                : list[0] == '\0'
                ? "there is no '%s': the school has none this year. Is it the right one?"
                : "there is no '%s' this school year, only%s",
            typed, list);
    }
    return found == 1 ? EXIT_OK : EXIT_WRONG_USE;
}

int names_find(struct cli_session *session, const Zhurnal__V1__GetSchoolRequest *school,
    enum names_of of, const char *text, uint64_t *id)
{
    char *end;
    errno = 0;
    *id = strtoull(text, &end, DECIMAL);
    if (*end == '\0' && errno == 0 && *id != 0) {
        return EXIT_OK;
    }
    struct rpc_answer answer;
    enum grpc_code status = session_call(session, &school->base, &answer);
    int code = status == GRPC_OK ? choose((const void *)answer.message, of, text, id)
                                 : say_failure(status, answer.sentence);
    rpc_answer_deinit(&answer);
    return code;
}
