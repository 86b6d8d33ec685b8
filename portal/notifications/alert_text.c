#include "portal/notifications/alert_text.h"

#include "portal/notifications/alert_faults.h"

#include <stdio.h>
#include <string.h>

enum { LINES_MAX = 1800, NAME_SIZE = 128 }; /* Small enough to leave room for the e-mail's rest. */

static void add(struct alert_text *text, const char *part, size_t size)
{
    const size_t used = strlen(text->body);
    (void)snprintf(text->body + used, sizeof text->body - used, "%.*s", (int)size, part);
}

static void add_phrase(
    struct alert_text *text, enum language language, const struct finding *phrase)
{
    char line[FINDING_LINE_SIZE];
    (void)finding_text(phrase, language, line);
    add(text, line, strlen(line));
}

#define say(text, language, ...) add_phrase(text, language, FINDING_OF(__VA_ARGS__))

/* Writes the portal's host name in ASCII, such as "journal.example". */
static void name_portal(const struct alert_origin *origin, char name[NAME_SIZE])
{
    char link[MAIL_LINK_SIZE];
    const char *host = mail_link_to_ascii(origin->address, link) ? strstr(link, "://") : NULL;
    host = host != NULL ? host + strlen("://") : origin->certificate;
    (void)snprintf(name, NAME_SIZE, "%.*s", (int)strcspn(host, "/"), host);
}

/* Adds a line (see check_result.h) and returns the next. Older nodes send no translation. */
static const char *add_line(struct alert_text *text, enum language language, const char *line)
{
    const size_t size = strcspn(line, "\n");
    const char *last_tab = memrchr(line, '\t', size);
    if (language == LANGUAGE_RUSSIAN && last_tab != NULL) {
        add(text, line, strcspn(line, " ") + 1);
        add(text, last_tab + 1, strcspn(last_tab + 1, "\n"));
    } else {
        add(text, line, strcspn(line, "\t\n"));
    }
    add(text, "\n", 1);
    return line + size + (line[size] != '\0');
}

/* Whether `lines` has a line of the same kind. The fault may be merged into it, and not be over. */
static bool may_be_merged(const char *line, const char *lines)
{
    const char *key = line + strcspn(line, "\t\n");
    const size_t size = *key == '\t' ? strcspn(key + 1, "\t\n") : 0;
    return size > 0 && memmem(lines, strlen(lines), key, size + 2) != NULL;
}

static void add_lines(
    struct alert_text *text, enum language language, const struct alert_plan *plan)
{
    const struct alert_faults faults = alert_faults_of(plan->result.lines);
    char over[ALERT_UNTOLD_SIZE] = "";
    size_t shown = 0;
    bool has_over = false;
    if (plan->result.level == CHECK_LEVEL_OK) {
        say(text, language, PHRASE_MAIL_OK);
    }
    for (const char *line = plan->result.lines; *line != '\0';
         line = add_line(text, language, line)) {
        shown += strcspn(line, "\t\n") + 1;
        if (shown > LINES_MAX) {
            say(text, language, PHRASE_MAIL_MORE);
            break;
        }
    }
    alert_faults_copy_new(over, sizeof over, plan->untold, &faults);
    for (const char *line = over; *line != '\0'; line = strchr(line, '\n') + 1) {
        if (may_be_merged(line, plan->result.lines)) {
            continue;
        }
        if (!has_over) {
            say(text, language, PHRASE_MAIL_OVER);
        }
        has_over = true;
        (void)add_line(text, language, line);
    }
}

static void add_advice(
    struct alert_text *text, enum language language, const struct alert_plan *plan)
{
    const bool flaps = plan->record.relapses + 1 >= ALERT_RELAPSES_MAX;
    say(text, language, PHRASE_MAIL_ADVICE);
    if (!plan->result.has_leader) {
        say(text, language, PHRASE_MAIL_CUT_OFF);
    }
    say(text, language, flaps ? PHRASE_MAIL_OK_LATER : PHRASE_MAIL_OK_AFTER,
        detail_duration(ALERT_SETTLED_WAITS * plan->wait_ms));
}

void alert_text_write(struct alert_text *text, const struct alert_plan *plan, enum alert_step step,
    const struct alert_origin *origin)
{
    const enum language language = origin->language;
    const enum finding_key subject = step == ALERT_FIRST ? PHRASE_SUBJECT_FIRST
        : step == ALERT_SIGN                             ? PHRASE_SUBJECT_SIGN
                                                         : PHRASE_SUBJECT;
    char name[NAME_SIZE];
    name_portal(origin, name);
    (void)snprintf(text->subject, sizeof text->subject, "%s: %.280s",
        check_level_word(plan->result.level),
        detail_phrase(subject, detail_plain(name)).in[language]);
    text->body[0] = '\0';
    if (step == ALERT_FIRST) {
        say(text, language, PHRASE_MAIL_FIRST);
    }
    if (step != ALERT_CHANGE) {
        say(text, language, PHRASE_MAIL_SIGN, detail_duration(ALERT_SIGN_WAITS * plan->wait_ms));
    }
    add_lines(text, language, plan);
    if (plan->result.level > CHECK_LEVEL_OK) {
        add_advice(text, language, plan);
    }
    if (step == ALERT_SIGN && plan->sign_place > 0) {
        say(text, language, PHRASE_MAIL_STANDS_IN);
    }
    /* With a fault, do not name the sending machine: it would be taken for the faulty one. */
    if (plan->result.level > CHECK_LEVEL_OK && plan->result.has_leader) {
        say(text, language, PHRASE_MAIL_FOR_ALL);
    } else {
        say(text, language, PHRASE_MAIL_SENDER, detail_plain(origin->certificate),
            detail_plain(origin->machine));
    }
}
