#include "portal/notices/alert_text.h"

#include "base/duration.h"
#include "portal/notices/alert_faults.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

enum { LINES_MAX = 1800, NAME_SIZE = 128 }; /* With them the rest of the text always has room. */

__attribute__((format(printf, 2, 3))) static void add(
    struct alert_text *text, const char *format, ...)
{
    const size_t used = strlen(text->body);
    va_list values;
    va_start(values, format);
    (void)vsnprintf(text->body + used, sizeof text->body - used, format, values);
    va_end(values);
}

/* "journal.example", in ASCII. */
static void name_portal(const struct alert_origin *origin, char name[NAME_SIZE])
{
    char link[MAIL_LINK_SIZE];
    const char *host = mail_link_to_ascii(origin->address, link) ? strstr(link, "://") : NULL;
    host = host != NULL ? host + strlen("://") : origin->certificate;
    (void)snprintf(name, NAME_SIZE, "%.*s", (int)strcspn(host, "/"), host);
}

static void add_lines(struct alert_text *text, const struct alert_plan *plan)
{
    const char *lines = plan->result.lines;
    const struct alert_faults faults = alert_faults_of(lines);
    const char *cut = strlen(lines) > LINES_MAX ? memrchr(lines, '\n', LINES_MAX) : NULL;
    char over[ALERT_UNTOLD_SIZE] = "";
    if (plan->result.level == CHECK_LEVEL_OK) {
        add(text, "OK: all is well.\n");
    } else if (strlen(lines) > LINES_MAX) {
        add(text, "%.*s\nThere are more lines.\n", cut != NULL ? (int)(cut - lines) : 0, lines);
    } else {
        add(text, "%s", lines);
    }
    alert_faults_copy_new(over, sizeof over, plan->untold, &faults);
    if (over[0] != '\0') {
        add(text, "\nThis has happened since the last alert too, and is over:\n\n%s", over);
    }
}

static void add_advice(struct alert_text *text, const struct alert_plan *plan)
{
    char calm[DURATION_SIZE];
    const bool flaps = plan->record.relapses + 1 >= ALERT_RELAPSES_MAX;
    add(text,
        "\nWhat to do: run zhurnalctl --tls district status, or zhurnalctl status as root on a "
        "node. The page repair.md of the manual has the steps for each line.\n");
    if (!plan->result.has_leader) {
        add(text, "This machine may be the one that is cut off, so ask on another one too.\n");
    }
    add(text, "You get OK when all has been well for %s%s.\n",
        duration_text(ALERT_CALM_WAITS * plan->wait_ms, calm),
        flaps ? ", or later, because faults keep coming back" : "");
}

void alert_text_write(struct alert_text *text, const struct alert_plan *plan, enum alert_step step,
    const struct alert_origin *origin)
{
    char name[NAME_SIZE];
    char week[DURATION_SIZE];
    name_portal(origin, name);
    (void)duration_text(ALERT_SIGN_WAITS * plan->wait_ms, week);
    (void)snprintf(text->subject, sizeof text->subject, "%s: zhurnal at %s%s",
        check_level_word(plan->result.level), name,
        step == ALERT_FIRST      ? " (first e-mail)"
            : step == ALERT_SIGN ? " (sign of life)"
                                 : "");
    text->body[0] = '\0';
    if (step == ALERT_FIRST) {
        add(text,
            "This address now gets an e-mail when the verdict of zhurnalctl check changes.\n");
    }
    if (step != ALERT_CHANGE) {
        add(text,
            "A sign of life comes every %s. If it does not, the machines or the mail server are "
            "down.\n\n",
            week);
    }
    add_lines(text, plan);
    if (plan->result.level > CHECK_LEVEL_OK) {
        add_advice(text, plan);
    }
    if (step == ALERT_SIGN && plan->sign_place > 0) {
        add(text,
            "\nAnother machine should have sent this e-mail, but did not. Read the logs of the "
            "other portals: journalctl -u zhurnal-portal\n");
    }
    add(text, "\nSent by the portal %s on the machine %s.\n", origin->certificate, origin->machine);
}
