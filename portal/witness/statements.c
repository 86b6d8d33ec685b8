/* Verifies the cosignatures and alarms of outside witnesses. A forger can drop or replace them at
 * the nodes. So each is verified with a recorded key, and the portal keeps what it has seen. */
#include "base/bytes.h"
#include "base/time_units.h"
#include "portal/witness/school_check_job.h"
#include "proto/proof/witness_times.h"
#include <zhurnal/v1/journal.pb-c.h>

#include <string.h>

enum {
    DAYS_KEPT = 31,
    CLOCKS_APART_S = 900,
    BEHIND_S = 3600,
    CASES_OF_WITNESS_MAX = 100,
    STRANGERS_MAX = 16,
};

static bool has_text(const json_t *object, const char *name, const char *text)
{
    return strcmp(school_check_text(object, name), text) == 0;
}

/* ---- the recorded witnesses ---- */

static json_t *find_witness(const struct school_check *check, const char *key)
{
    for (size_t i = 0; i < json_array_size(check->witnesses); i++) {
        json_t *witness = json_array_get(check->witnesses, i);
        if (has_text(witness, "key", key)) {
            return witness;
        }
    }
    return NULL;
}

/* Adds or updates a witness. Its first title is kept too, so that renaming cannot hide it. */
static void note_witness(struct school_check *check, const Zhurnal__V1__RecordedWitness *recorded)
{
    json_t *witness = find_witness(check, recorded->key);
    if (witness == NULL) {
        witness =
            json_pack("{s:s, s:s, s:I, s:[]}", "key", recorded->key, "firstTitle", recorded->title,
                "recordedAt", (json_int_t)(recorded->recorded_at_ms / MS_IN_S), "days");
        if (json_array_append_new(check->witnesses, witness) != 0) {
            return;
        }
    }
    (void)json_object_set_new(witness, "title", json_string(recorded->title));
    school_check_set(witness, "endedAt", recorded->ended_at_ms / MS_IN_S);
    (void)json_object_del(witness, "missing");
}

bool statements_list_witnesses(struct school_check *check, unsigned place)
{
    Zhurnal__V1__ListWitnessesRequest request = ZHURNAL__V1__LIST_WITNESSES_REQUEST__INIT;
    request.school = check->options->school;
    const Zhurnal__V1__ListWitnessesResponse *reply = school_check_ask(
        check, place, (struct nodes_question){.request = &request.base, .needs_newest = true});
    if (reply == NULL) {
        return false;
    }
    for (size_t i = 0; i < json_array_size(check->witnesses); i++) {
        (void)json_object_set_new(json_array_get(check->witnesses, i), "missing", json_true());
    }
    for (size_t i = 0; i < reply->n_witnesses; i++) {
        note_witness(check, reply->witnesses[i]);
    }
    check->audits = json_array();
    for (size_t i = 0; i < reply->n_audits; i++) {
        const Zhurnal__V1__RecordedAudit *audit = reply->audits[i];
        (void)json_array_append_new(check->audits,
            json_pack("{s:s, s:I, s:b, s:I}", "title", audit->title, "day", (json_int_t)audit->day,
                "agreed", audit->agreed, "recordedAt",
                (json_int_t)(audit->recorded_at_ms / MS_IN_S)));
    }
    return true;
}

/* ---- cases ---- */

json_t *statements_case(const char *source, const struct witness_alarm *alarm)
{
    return json_pack("{s:s, s:s, s:I, s:I, s:I, s:I, s:I}", "source", source, "word",
        witness_word_text(alarm->word), "entry", (json_int_t)alarm->entry, "differing",
        (json_int_t)alarm->differing, "held", (json_int_t)alarm->held, "seenAt",
        (json_int_t)alarm->seen, "raisedAt", (json_int_t)alarm->raised);
}

static bool is_same_case(const json_t *a, const json_t *b)
{
    return has_text(a, "source", school_check_text(b, "source")) &&
        has_text(a, "word", school_check_text(b, "word")) &&
        school_check_number(a, "entry") == school_check_number(b, "entry") &&
        school_check_number(a, "signedFrom") == school_check_number(b, "signedFrom");
}

/* Stores the alarm `found`, and owns it. Returns the stored one, or NULL if it is not stored.
 * `since` tells apart the alarms of one witness. Their number is limited, so that a stolen key
 * cannot fill the disk, but an alarm is always stored if the witness has no open one. */
static json_t *keep_case(
    struct school_check *check, const json_t *witness, json_t *found, int64_t since)
{
    size_t count = 0, open = 0;
    school_check_set(found, "signedFrom", since);
    for (size_t i = 0; i < json_array_size(check->cases); i++) {
        json_t *kept = json_array_get(check->cases, i);
        if (!has_text(kept, "key", school_check_text(witness, "key"))) {
            continue;
        }
        if (is_same_case(kept, found)) {
            json_decref(found);
            return kept;
        }
        count++;
        open += school_check_number(kept, "endedAt") == 0;
    }
    if (count >= CASES_OF_WITNESS_MAX && open > 0) {
        json_decref(found);
        return NULL;
    }
    (void)json_object_set(found, "key", json_object_get(witness, "key"));
    return json_array_append_new(check->cases, found) == 0 ? found : NULL;
}

/* ---- statements ---- */

static bool is_of_school(const struct school_check *check, const struct checkpoint *checkpoint)
{
    return checkpoint->school == check->options->school &&
        memcmp(checkpoint->cluster, check->options->cluster, UUID_SIZE) == 0;
}

/* A cosignature dated in the future is ignored for now: it would hide a silence and end alarms. */
static void take_cosignature(
    const struct school_check *check, json_t *witness, const struct note_key *key, const char *note)
{
    struct checkpoint checkpoint;
    struct error err;
    int64_t time;
    if (checkpoint_open_cosigned(bytes_of_text(note), key, &checkpoint, &time, &err) == STATUS_OK &&
        is_of_school(check, &checkpoint) && time <= check->options->now + CLOCKS_APART_S &&
        (time > school_check_number(witness, "signedAt") ||
            (time == school_check_number(witness, "signedAt") &&
                checkpoint.size > (uint64_t)school_check_number(witness, "size")))) {
        (void)json_object_set_new(witness, "cosigned", json_string(note));
        school_check_set(witness, "signedAt", time);
        school_check_set(witness, "size", (json_int_t)checkpoint.size);
    }
}

static void take_alarm(
    struct school_check *check, const json_t *witness, const struct note_key *key, const char *note)
{
    struct witness_alarm alarm;
    struct error err;
    int64_t time;
    if (alarm_open(bytes_of_text(note), key, &alarm, &time, &err) != STATUS_OK ||
        !is_of_school(check, &alarm.shown)) {
        return;
    }
    json_t *kept = keep_case(check, witness, statements_case("witness", &alarm), alarm.raised);
    if (kept != NULL && time > school_check_number(kept, "signedAt")) {
        school_check_set(kept, "signedAt", time);
        (void)json_object_set_new(kept, "note", json_string(note));
    }
}

static void note_stranger(struct school_check *check, const char *line)
{
    struct note_key key;
    struct error err;
    if (find_witness(check, line) != NULL || json_array_size(check->strangers) >= STRANGERS_MAX ||
        note_key_parse(bytes_of_text(line), &key, &err) != STATUS_OK) {
        return;
    }
    for (size_t i = 0; i < json_array_size(check->strangers); i++) {
        if (strcmp(json_string_value(json_array_get(check->strangers, i)), key.name) == 0) {
            return;
        }
    }
    (void)json_array_append_new(check->strangers, json_string(key.name));
}

/* The key that a statement names is not trusted: each statement is tried with each recorded key. */
void statements_take(struct school_check *check, const Zhurnal__V1__GetProofResponse *reply)
{
    for (size_t i = 0; i < json_array_size(check->witnesses); i++) {
        json_t *witness = json_array_get(check->witnesses, i);
        struct note_key key;
        struct error err;
        if (note_key_parse(bytes_of_text(school_check_text(witness, "key")), &key, &err) !=
            STATUS_OK) {
            continue;
        }
        for (size_t k = 0; k < reply->n_witnesses; k++) {
            take_cosignature(check, witness, &key, reply->witnesses[k]->cosigned);
            take_alarm(check, witness, &key, reply->witnesses[k]->alarm);
        }
    }
    for (size_t k = 0; k < reply->n_witnesses; k++) {
        note_stranger(check, reply->witnesses[k]->key);
    }
}

/* ---- checking ---- */

/* Compares a cosigned checkpoint with each up-to-date node, and gives the worst result. False: none
 * answered. No leaves are compared, so a difference in another epoch counts as WITNESS_LOST. */
static bool prove(
    struct school_check *check, const struct checkpoint *cosigned, enum witness_word *gravest)
{
    bool is_answered = false;
    *gravest = WITNESS_SAME;
    for (unsigned place = 0; place < CONTACTS_NODES_MAX; place++) {
        const Zhurnal__V1__GetProofResponse *reply =
            check->is_fresh[place] ? school_check_ask_proof(check, place, cosigned->size, 0) : NULL;
        struct checkpoint served;
        if (reply == NULL || !proof_reply_checkpoint(reply, &served)) {
            continue;
        }
        enum witness_word word = proof_reply_continues(reply, cosigned) ? WITNESS_SAME
            : served.epoch != cosigned->epoch                           ? WITNESS_LOST
            : served.size < cosigned->size                              ? WITNESS_BEHIND
                                                                        : WITNESS_CHANGED;
        *gravest = word > *gravest ? word : *gravest;
        is_answered = true;
    }
    return is_answered;
}

/* Notes up to when the witness confirms the history. A forger may keep showing it an old tree to
 * cosign, so that time is at most when the portal saw the next entry. */
static void count_cosignature(const struct school_check *check, json_t *witness, uint64_t size)
{
    int64_t time = school_check_number(witness, "signedAt");
    int64_t next = witness_times_seen(&check->kept, size + 1);
    json_t *days = json_object_get(witness, "days");
    time = next != 0 && next < time ? next : time;
    school_check_set(witness, "confirmedAt", time);
    size_t count = json_array_size(days);
    if (count == 0 || json_integer_value(json_array_get(days, count - 1)) < time / S_IN_DAY) {
        (void)json_array_append_new(days, json_integer(time / S_IN_DAY));
    }
    if (json_array_size(days) > DAYS_KEPT) {
        (void)json_array_remove(days, 0);
    }
}

static void check_witness(struct school_check *check, json_t *witness)
{
    struct witness_alarm alarm = {.raised = check->options->now};
    struct checkpoint cosigned;
    struct error err;
    int64_t time = school_check_number(witness, "signedAt");
    (void)json_object_del(witness, "confirmedAt");
    if (checkpoint_parse(bytes_of_text(school_check_text(witness, "cosigned")), &cosigned, &err) !=
            STATUS_OK ||
        !prove(check, &cosigned, &alarm.word)) {
        return;
    }
    if (alarm.word == WITNESS_SAME) {
        count_cosignature(check, witness, cosigned.size);
    } else if (alarm.word != WITNESS_BEHIND || check->options->now - time >= BEHIND_S) {
        /* The witness has cosigned a history that the nodes do not serve. That counts as its alarm,
         * because a forger may keep the real alarm from the nodes. */
        alarm.held = cosigned.size;
        alarm.seen = time;
        json_t *kept = keep_case(check, witness, statements_case("cosignature", &alarm), time);
        (void)json_object_set(kept, "note", json_object_get(witness, "cosigned"));
    }
}

/* Ends an alarm if it is over. A witness ends its own by a later cosignature (`witness --accept`).
 * The head teacher ends the portal's alarms, and those of a witness that was removed. */
static void check_case(struct school_check *check, json_t *one)
{
    const json_t *witness = find_witness(check, school_check_text(one, "key"));
    bool is_alarm = has_text(one, "source", "witness");
    bool is_of_head = !is_alarm || school_check_number(witness, "endedAt") != 0;
    int64_t cosigned = school_check_number(witness, "signedAt");
    if (json_is_true(json_object_get(one, "closed"))) {
        return;
    }
    if (is_alarm && cosigned > school_check_number(one, "signedAt")) {
        if (school_check_number(one, "endedAt") == 0) {
            school_check_set(one, "endedAt", cosigned);
        }
    } else if (is_of_head && check->options->outcome != NULL) {
        school_check_set(one, "endedAt", check->options->now);
        (void)json_object_set_new(one, "closed", json_true());
        check->has_closed = true;
    } else {
        (void)json_object_del(one, "endedAt");
    }
}

void statements_check(struct school_check *check)
{
    for (size_t i = 0; i < json_array_size(check->witnesses); i++) {
        check_witness(check, json_array_get(check->witnesses, i));
    }
    for (size_t i = 0; i < json_array_size(check->cases); i++) {
        check_case(check, json_array_get(check->cases, i));
    }
}
