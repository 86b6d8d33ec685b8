/* How a request to an SMS provider is made, what its answers mean, and when no SMS is sent. These
 * are the keys sms_… of a portal's file and of the setting `mail`. docs/operating/notices.md
 * describes them.
 *
 * The template holds a password, so no error message quotes it. Threads: any. */
#ifndef PROTO_CHANNELS_SMS_SETTING_H
#define PROTO_CHANNELS_SMS_SETTING_H

#include "base/buffer.h"

#include <stdbool.h>

enum { SMS_SETTING_VALUE_SIZE = 256 };

/* A value that is not given is empty. */
struct sms_setting {
    char request[SMS_SETTING_VALUE_SIZE]; /* A template, such as "form to={digits}&msg={text}". */
    /* Each lists texts to search for in the provider's answer, with a | between them. */
    char success[SMS_SETTING_VALUE_SIZE], wrong_number[SMS_SETTING_VALUE_SIZE],
        account_fault[SMS_SETTING_VALUE_SIZE], refusal[SMS_SETTING_VALUE_SIZE];
    char quiet[SMS_SETTING_VALUE_SIZE]; /* The quiet hours, such as "21:00-08:00". */
};

/* The format of a request, which the first word of the template names. */
enum sms_format { SMS_QUERY, SMS_FORM, SMS_JSON, SMS_FORMATS };

struct sms_values {
    const char *to; /* A telephone number, such as "+79281234567". */
    const char *text, *id;
};

/* Returns a static error text and sets *key to the wrong key's name, or returns NULL if valid. */
const char *sms_setting_fault(const struct sms_setting *sms, bool has_provider, const char **key);

/* Appends the query or the body, and a NUL. Values are escaped, so none can end its field. Returns
 * SMS_FORMATS if the template is invalid, or there is no memory. */
enum sms_format sms_setting_write_request(
    const struct sms_setting *sms, const struct sms_values *values, struct buffer *out);

/* Whether the answer contains one of these texts. White space and quotes are ignored, and a text
 * that ends in a digit does not match the start of a longer number. */
bool sms_setting_answer_has(const char *answer, const char *texts);

#endif
