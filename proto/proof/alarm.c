#include "proto/proof/alarm.h"

#include "proto/proof/proof_text.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>

#define FIRST_LINE "zhurnal/alarm/v1\n"

char *alarm_text(const struct witness_alarm *alarm, char out[ALARM_TEXT_SIZE])
{
    assert(alarm->word != WITNESS_SAME && alarm->seen >= 0 && alarm->raised >= 0);
    char shown[CHECKPOINT_TEXT_SIZE];
    int size = snprintf(out, ALARM_TEXT_SIZE,
        FIRST_LINE "word %s\nentry %" PRIu64 "\ndiffering %" PRIu64 "\nheld %" PRIu64
                   "\nseen %" PRId64 "\nraised %" PRId64 "\n%s",
        witness_word_text(alarm->word), alarm->entry, alarm->differing, alarm->held, alarm->seen,
        alarm->raised, checkpoint_text(&alarm->shown, shown));
    assert(size > 0 && size < ALARM_TEXT_SIZE);
    return out;
}

static bool take_alarm_word(struct bytes *rest, enum witness_word *word)
{
    for (*word = WITNESS_BEHIND; *word <= WITNESS_CHANGED; (*word)++) {
        if (proof_take_word(rest, witness_word_text(*word))) {
            return proof_take_word(rest, "\n");
        }
    }
    return false;
}

static bool take_count(struct bytes *rest, const char *label, uint64_t *value)
{
    return proof_take_word(rest, label) && proof_take_number(rest, '\n', value);
}

static bool take_time(struct bytes *rest, const char *label, int64_t *time)
{
    uint64_t value = 0;
    bool valid = take_count(rest, label, &value) && value <= INT64_MAX;
    *time = valid ? (int64_t)value : 0;
    return valid;
}

bool alarm_parse_text(struct bytes text, struct witness_alarm *alarm)
{
    return proof_take_word(&text, FIRST_LINE "word ") && take_alarm_word(&text, &alarm->word) &&
        take_count(&text, "entry ", &alarm->entry) &&
        take_count(&text, "differing ", &alarm->differing) &&
        take_count(&text, "held ", &alarm->held) && take_time(&text, "seen ", &alarm->seen) &&
        take_time(&text, "raised ", &alarm->raised) && checkpoint_parse_text(text, &alarm->shown);
}

int alarm_sign(const struct witness_alarm *alarm, const struct note_signer *witness, int64_t time,
    struct buffer *note)
{
    assert(note->size == 0 && witness->key.type == NOTE_KEY_WITNESS);
    char text[ALARM_TEXT_SIZE];
    alarm_text(alarm, text);
    int status = buffer_append(note, text, strlen(text));
    return status != STATUS_OK ? status : signed_note_sign(note, witness, time);
}

int alarm_open(struct bytes note, const struct note_key *witness, struct witness_alarm *alarm,
    int64_t *time, struct error *err)
{
    struct signed_note parsed;
    int status = signed_note_parse(note, &parsed, err);
    if (status != STATUS_OK) {
        return status;
    }
    if (!alarm_parse_text(parsed.text, alarm)) {
        return error_set(err, STATUS_INVALID, "the signed note is not an alarm of a witness");
    }
    status = witness->type == NOTE_KEY_WITNESS ? signed_note_verify(&parsed, witness, time)
                                               : STATUS_NOT_FOUND;
    return status == STATUS_OK
        ? STATUS_OK
        : error_set(err, status, "the alarm has no valid signature of %s", witness->name);
}
