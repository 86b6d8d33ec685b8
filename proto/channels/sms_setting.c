#include "proto/channels/sms_setting.h"

#include "base/status.h"
#include "proto/channels/quiet_hours.h"

#include <stdio.h>
#include <string.h>

#define SMALL_LETTERS "abcdefghijklmnopqrstuvwxyz"
#define DIGITS        "0123456789"

static const char BLANKS[] = " \t\r\n";

static bool is_one_of(char letter, const char *letters)
{
    return letter != '\0' && strchr(letters, letter) != NULL;
}

/* ---- the request ---- */

enum field { FIELD_TO, FIELD_DIGITS, FIELD_TEXT, FIELD_ID, FIELDS };

struct writing {
    enum sms_format format;
    const char *values[FIELDS];
    struct buffer *out; /* NULL: the template is only checked. */
    bool lacks_memory;
};

static void put(struct writing *w, const char *text, size_t size)
{
    w->lacks_memory |= w->out != NULL && buffer_append(w->out, text, size) != STATUS_OK;
}

/* Writes a value, escaped by RFC 3986, section 2.3, or for JSON by RFC 8259, section 7. */
static void put_value(struct writing *w, const char *value)
{
    char escape[sizeof "\\u0000"];
    for (const char *at = value; *at != '\0'; at++) {
        const unsigned char byte = (unsigned char)*at;
        const bool is_plain = w->format == SMS_JSON
            ? byte >= ' ' && !is_one_of(*at, "\"\\")
            : is_one_of(*at, SMALL_LETTERS "ABCDEFGHIJKLMNOPQRSTUVWXYZ" DIGITS "-._~");
        if (is_plain) {
            put(w, at, 1);
        } else {
            (void)snprintf(
                escape, sizeof escape, w->format == SMS_JSON ? "\\u%04x" : "%%%02X", byte);
            put(w, escape, strlen(escape));
        }
    }
}

/* Returns the size of the placeholder, such as {text}, that begins at `at`, or 0 if none does. */
static size_t measure_field(const char *at)
{
    const size_t letters = *at == '{' ? strspn(at + 1, SMALL_LETTERS "_") : 0;
    return letters > 0 && at[letters + 1] == '}' ? letters + 2 : 0;
}

static size_t find_word(const char *text, size_t size, const char *const *words, size_t count)
{
    size_t i = 0;
    while (i < count && (strlen(words[i]) != size || memcmp(words[i], text, size) != 0)) {
        i++;
    }
    return i;
}

/* Returns the size of this JSON escape, or 0 if it is broken: an inserted value could finish it. */
static size_t measure_escape(const char *at)
{
    enum { HEX_DIGITS = 4 };
    if (at[1] == 'u') {
        return strspn(at + 2, DIGITS "abcdefABCDEF") >= HEX_DIGITS ? 2 + HEX_DIGITS : 0;
    }
    return is_one_of(at[1], "\"\\/bfnrt") ? 2 : 0;
}

/* Writes the template's character or escape at `at`. Returns its size, or 0 if it is invalid. */
static size_t put_own(struct writing *w, const char *at, bool *is_in_string)
{
    size_t size = 1;
    if (w->format == SMS_JSON) {
        size = *at == '\\' ? measure_escape(at) : 1;
        *is_in_string ^= *at == '"';
    } else if (*at == '%') {
        size = strspn(at + 1, DIGITS "abcdefABCDEF") >= 2;
    } else if ((unsigned char)*at <= ' ' || (unsigned char)*at > '~' || is_one_of(*at, "#{}")) {
        size = 0;
    }
    put(w, at, size);
    return size;
}

/* Writes the request by the template. Returns what is wrong with the template, or NULL. */
static const char *follow_template(struct writing *w, const char *at)
{
    static const char *const formats[SMS_FORMATS] = {"query", "form", "json"};
    static const char *const fields[FIELDS] = {"{to}", "{digits}", "{text}", "{id}"};
    bool has[FIELDS] = {false}, is_in_string = false;
    size_t size = strcspn(at, BLANKS);
    w->format = (enum sms_format)find_word(at, size, formats, SMS_FORMATS);
    if (w->format == SMS_FORMATS) {
        return "sms_request begins with query, form or json, such as: form to={digits}&msg={text}";
    }
    for (at += size + strspn(at + size, BLANKS); *at != '\0'; at += size) {
        size = measure_field(at);
        const size_t field = find_word(at, size, fields, FIELDS);
        if (size == 0) {
            size = put_own(w, at, &is_in_string);
        } else if (field == FIELDS) {
            return "sms_request knows only {to}, {digits}, {text} and {id}";
        } else if (w->format == SMS_JSON && !is_in_string) {
            return "sms_request needs quotes around each value of JSON, such as \"{text}\"";
        } else {
            has[field] = true;
            put_value(w, w->values[field]);
        }
        if (size == 0) {
            return w->format == SMS_JSON
                ? "sms_request has a backslash that JSON does not know: write \\\\"
                : "sms_request has a character that must be encoded: write a space as %20, % as "
                  "%25";
        }
    }
    if (is_in_string) {
        return "sms_request has a quote that is not closed";
    }
    return has[FIELD_TEXT] && (has[FIELD_TO] || has[FIELD_DIGITS])
        ? NULL
        : "sms_request needs {text}, and {to} or {digits}";
}

enum sms_format sms_setting_write_request(
    const struct sms_setting *sms, const struct sms_values *values, struct buffer *out)
{
    struct writing w = {.out = out,
        .values = {[FIELD_TO] = values->to,
            [FIELD_DIGITS] = values->to + (values->to[0] == '+'),
            [FIELD_TEXT] = values->text,
            [FIELD_ID] = values->id}};
    const char *fault = follow_template(&w, sms->request);
    put(&w, "", 1);
    return fault == NULL && !w.lacks_memory ? w.format : SMS_FORMATS;
}

/* ---- the answer ---- */

static const char IGNORED[] = " \t\r\n\"";

/* Whether the answer begins with `text`, which ends at a | or at its NUL. */
static bool begins_with(const char *answer, const char *text)
{
    char last = '\0';
    for (text += strspn(text, IGNORED); *text != '\0' && *text != '|';
         text += strspn(text, IGNORED)) {
        answer += last != '\0' ? strspn(answer, IGNORED) : 0;
        if (*answer != *text) {
            return false;
        }
        last = *text++;
        answer++;
    }
    return last != '\0' && !(is_one_of(last, DIGITS) && is_one_of(*answer, DIGITS));
}

bool sms_setting_answer_has(const char *answer, const char *texts)
{
    for (const char *text = texts; *text != '\0'; text += *text == '|') {
        for (const char *at = answer; *at != '\0'; at++) {
            if (begins_with(at, text)) {
                return true;
            }
        }
        text += strcspn(text, "|");
    }
    return false;
}

/* ---- all keys ---- */

const char *sms_setting_fault(const struct sms_setting *sms, bool has_provider, const char **key)
{
    struct writing w = {.values = {"", "", "", ""}};
    const char *of_answer = sms->success[0] != '\0' ? "sms_success"
        : sms->wrong_number[0] != '\0'              ? "sms_wrong_number"
        : sms->account_fault[0] != '\0'             ? "sms_account_fault"
        : sms->refusal[0] != '\0'                   ? "sms_refusal"
                                                    : NULL;
    const bool has_request = sms->request[0] != '\0', has_quiet = sms->quiet[0] != '\0';
    *key = has_request ? "sms_request" : of_answer != NULL ? of_answer : "sms_quiet";
    if (!has_provider && (has_request || has_quiet || of_answer != NULL)) {
        return "the keys that begin with sms_ need sms, the provider's URL, in the same file";
    }
    const char *fault = has_request ? follow_template(&w, sms->request) : NULL;
    if (fault != NULL) {
        return fault;
    }
    if (has_request && sms->success[strspn(sms->success, "|\" \t")] == '\0') {
        return "sms_request needs sms_success: a text that only the answer to an accepted SMS has";
    }
    *key = "sms_quiet";
    return has_quiet && !quiet_hours_are_valid(sms->quiet) ? "sms_quiet needs " QUIET_HOURS_FORM
                                                           : NULL;
}
