/* The witnesses and the auditors of a school. No event here can be corrected or voided, because a
 * forger can write as the head. So every recorded event stays in every answer. */
#include "base/base64.h"
#include "base/hex.h"
#include "base/sha256.h"
#include "journal/facts/derive.h"
#include "journal/rules/known.h"
#include "journal/rules/validator.h"
#include "proto/short_names.h"

enum {
    WITNESS_RECORDS_MAX = 100,
    AUDIT_RECORDS_MAX = 2000,
    WITNESS_TITLE_MAX = 400,
    KEY_NAME_MAX = 100,
    KEY_ID_SIZE = 4,
    KEY_SIZE = 32,
    KEY_TYPE_COSIGNATURE = 4,
    KEY_TEXT_SIZE = BASE64_SIZE(1 + KEY_SIZE),
    KEY_TAIL_SIZE = 1 + 2 * KEY_ID_SIZE + 1 + KEY_TEXT_SIZE, /* All that follows the name. */
};

/* Reads NAME+ID+KEY. Verdicts depend on this function and must never change, so it does not use the
 * reader of proto/proof/, which may learn further kinds of keys. */
static bool read_key(const char *line, uint8_t key[KEY_SIZE])
{
    uint8_t hashed[KEY_NAME_MAX + 1 + KEY_TEXT_SIZE], hash[SHA256_SIZE];
    char id[2 * KEY_ID_SIZE + 1];
    size_t name = strcspn(line, "+ \n"), size = 0;
    const char *tail = line + name;
    if (name == 0 || name > KEY_NAME_MAX || strlen(tail) != KEY_TAIL_SIZE || tail[0] != '+' ||
        tail[1 + 2 * KEY_ID_SIZE] != '+' || strpbrk(tail, "-_") != NULL) {
        return false;
    }
    uint8_t *typed = hashed + name + 1;
    memcpy(hashed, line, name);
    hashed[name] = '\n';
    if (!base64_decode(
            bytes_of(tail + KEY_TAIL_SIZE - KEY_TEXT_SIZE, KEY_TEXT_SIZE), typed, &size) ||
        size != 1 + KEY_SIZE || typed[0] != KEY_TYPE_COSIGNATURE) {
        return false;
    }
    sha256_of(bytes_of(hashed, name + 1 + size), hash);
    memcpy(key, typed + 1, KEY_SIZE);
    return strncmp(hex_encode(hash, KEY_ID_SIZE, id), tail + 1, sizeof id - 1) == 0;
}

/* Returns the WitnessRecorded of this key, or NULL if there is none or it was ended. */
static const struct fact *find_witness(struct facts *facts, const uint8_t key[KEY_SIZE])
{
    FOR_EACH_FACT_BACKWARDS (fact, facts, ROW_WITNESSES, 0, ANY_KIND) {
        if (memcmp(fact->witness.key, key, KEY_SIZE) == 0) {
            return fact->kind == KIND(WITNESS_RECORDED) ? fact : NULL;
        }
    }
    return NULL;
}

static void rows_of_witness(struct fact_rows *rows, const struct fact *fact)
{
    (void)fact;
    fact_rows_add_one(rows, ROW_WITNESSES);
}

static bool rule_witness_recorded(struct validation *j)
{
    const Zhurnal__V1__WitnessRecorded *recorded = j->event->witness_recorded;
    uint8_t key[KEY_SIZE];
    if (!known_value(
            j, known_is_text(recorded->title) && strlen(recorded->title) <= WITNESS_TITLE_MAX)) {
        return false;
    }
    if (!read_key(recorded->key, key)) {
        return validator_refuse(j, RULE_NOT_WITNESS_KEY);
    }
    const struct fact_list list = facts_with_history(j->facts, ROW_WITNESSES, 0, 0);
    return known_unheld(j, find_witness(j->facts, key)) &&
        (list.count < WITNESS_RECORDS_MAX || validator_refuse(j, RULE_ROW_FULL));
}

static void derive_witness_recorded(struct derivation *d)
{
    (void)read_key(d->event->witness_recorded->key, d->fact.witness.key);
    derive_add(d);
}

const struct event_row event_witness_recorded = {
    .kind = KIND(WITNESS_RECORDED),
    .level = 10,
    .by = BY_HEAD,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "",
    .needs = "",
    .meaning = "a witness outside the district (свидетель) checks the journal, and signs with "
               "this key",
    .russian = "Свидетель",
    .rule = rule_witness_recorded,
    .derive = derive_witness_recorded,
    .stored_in = rows_of_witness,
    .scope = event_scope_of_school,
};

static bool rule_witness_ended(struct validation *j)
{
    uint8_t key[KEY_SIZE];
    return (read_key(j->event->witness_ended->key, key) && find_witness(j->facts, key) != NULL) ||
        validator_refuse(j, RULE_WITNESS_UNKNOWN);
}

static void derive_witness_ended(struct derivation *d)
{
    (void)read_key(d->event->witness_ended->key, d->fact.witness.key);
    derive_add(d);
}

const struct event_row event_witness_ended = {
    .kind = KIND(WITNESS_ENDED),
    .level = 10,
    .by = BY_HEAD,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "",
    .needs = "the witness",
    .meaning =
        "a witness no longer checks the journal (свидетель больше не следит); it stays in the list",
    .russian = "Свидетель больше не следит",
    .rule = rule_witness_ended,
    .derive = derive_witness_ended,
    .stored_in = rows_of_witness,
    .scope = event_scope_of_school,
};

static void rows_of_audit(struct fact_rows *rows, const struct fact *fact)
{
    (void)fact;
    fact_rows_add_one(rows, ROW_AUDITS);
}

static bool rule_audit_recorded(struct validation *j)
{
    const char *title = j->event->audit_recorded->title;
    return known_day(j) &&
        known_value(j, known_is_text(title) && strlen(title) <= WITNESS_TITLE_MAX) &&
        (j->event->day <= j->today || validator_refuse(j, RULE_IN_FUTURE)) &&
        (facts_with_history(j->facts, ROW_AUDITS, 0, 0).count < AUDIT_RECORDS_MAX ||
            validator_refuse(j, RULE_ROW_FULL));
}

const struct event_row event_audit_recorded = {
    .kind = KIND(AUDIT_RECORDED),
    .level = 11,
    .by = BY_HEAD,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "",
    .meaning = "an auditor outside the district has compared entries and pages on that day "
               "(внешняя проверка)",
    .russian = "Внешняя проверка",
    .rule = rule_audit_recorded,
    .derive = derive_add,
    .stored_in = rows_of_audit,
    .scope = event_scope_of_school,
};
