/* What outside witnesses have signed. The nodes only carry it, and a forger can drop or replace it.
 * So each statement is verified with a recorded key, and the portal keeps what it has once seen. */
#include "base/time_units.h"
#include "portal/witness/look_job.h"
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

static struct bytes bytes_of_text(const char *text)
{
    return bytes_of(text, strlen(text));
}

static bool has_text(const json_t *object, const char *name, const char *text)
{
    return strcmp(look_text(object, name), text) == 0;
}

/* ---- the recorded witnesses ---- */

static json_t *find_witness(const struct look *look, const char *key)
{
    for (size_t i = 0; i < json_array_size(look->witnesses); i++) {
        json_t *witness = json_array_get(look->witnesses, i);
        if (has_text(witness, "key", key)) {
            return witness;
        }
    }
    return NULL;
}

/* The first title stays beside a later one, so that no witness can be hidden under a new name. */
static void note_witness(struct look *look, const Zhurnal__V1__RecordedWitness *recorded)
{
    json_t *witness = find_witness(look, recorded->key);
    if (witness == NULL) {
        witness =
            json_pack("{s:s, s:s, s:I, s:[]}", "key", recorded->key, "firstTitle", recorded->title,
                "recordedAt", (json_int_t)(recorded->recorded_at_ms / MS_IN_S), "days");
        if (json_array_append_new(look->witnesses, witness) != 0) {
            return;
        }
    }
    (void)json_object_set_new(witness, "title", json_string(recorded->title));
    look_set(witness, "endedAt", recorded->ended_at_ms / MS_IN_S);
    (void)json_object_del(witness, "missing");
}

bool statements_list_witnesses(struct look *look, unsigned place)
{
    Zhurnal__V1__ListWitnessesRequest request = ZHURNAL__V1__LIST_WITNESSES_REQUEST__INIT;
    request.school = look->options->school;
    const Zhurnal__V1__ListWitnessesResponse *reply = look_ask(
        look, place, (struct nodes_question){.request = &request.base, .needs_newest = true});
    if (reply == NULL) {
        return false;
    }
    for (size_t i = 0; i < json_array_size(look->witnesses); i++) {
        (void)json_object_set_new(json_array_get(look->witnesses, i), "missing", json_true());
    }
    for (size_t i = 0; i < reply->n_witnesses; i++) {
        note_witness(look, reply->witnesses[i]);
    }
    look->audits = json_array();
    for (size_t i = 0; i < reply->n_audits; i++) {
        const Zhurnal__V1__RecordedAudit *audit = reply->audits[i];
        (void)json_array_append_new(look->audits,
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
    return has_text(a, "source", look_text(b, "source")) &&
        has_text(a, "word", look_text(b, "word")) &&
        look_number(a, "entry") == look_number(b, "entry") &&
        look_number(a, "signedFrom") == look_number(b, "signedFrom");
}

/* Takes over `found`, and returns the case as it is kept. `since` tells apart the cases of one
 * witness. NULL: it is not kept. A witness whose key was stolen must not fill the disk, but its
 * first open case is always kept. */
static json_t *keep_case(struct look *look, const json_t *witness, json_t *found, int64_t since)
{
    size_t count = 0, open = 0;
    look_set(found, "signedFrom", since);
    for (size_t i = 0; i < json_array_size(look->cases); i++) {
        json_t *kept = json_array_get(look->cases, i);
        if (!has_text(kept, "key", look_text(witness, "key"))) {
            continue;
        }
        if (is_same_case(kept, found)) {
            json_decref(found);
            return kept;
        }
        count++;
        open += look_number(kept, "endedAt") == 0;
    }
    if (count >= CASES_OF_WITNESS_MAX && open > 0) {
        json_decref(found);
        return NULL;
    }
    (void)json_object_set(found, "key", json_object_get(witness, "key"));
    return json_array_append_new(look->cases, found) == 0 ? found : NULL;
}

/* ---- statements ---- */

static bool is_of_school(const struct look *look, const struct checkpoint *checkpoint)
{
    return checkpoint->school == look->options->school &&
        memcmp(checkpoint->cluster, look->options->cluster, UUID_SIZE) == 0;
}

/* A cosignature from the future would hide a silence and end later alarms, so it has to wait. */
static void take_cosignature(
    const struct look *look, json_t *witness, const struct note_key *key, const char *note)
{
    struct checkpoint checkpoint;
    struct error err;
    int64_t time;
    if (checkpoint_open_cosigned(bytes_of_text(note), key, &checkpoint, &time, &err) == STATUS_OK &&
        is_of_school(look, &checkpoint) && time <= look->options->now + CLOCKS_APART_S &&
        (time > look_number(witness, "signedAt") ||
            (time == look_number(witness, "signedAt") &&
                checkpoint.size > (uint64_t)look_number(witness, "size")))) {
        (void)json_object_set_new(witness, "cosigned", json_string(note));
        look_set(witness, "signedAt", time);
        look_set(witness, "size", (json_int_t)checkpoint.size);
    }
}

static void take_alarm(
    struct look *look, const json_t *witness, const struct note_key *key, const char *note)
{
    struct witness_alarm alarm;
    struct error err;
    int64_t time;
    if (alarm_open(bytes_of_text(note), key, &alarm, &time, &err) != STATUS_OK ||
        !is_of_school(look, &alarm.shown)) {
        return;
    }
    json_t *kept = keep_case(look, witness, statements_case("witness", &alarm), alarm.raised);
    if (kept != NULL && time > look_number(kept, "signedAt")) {
        look_set(kept, "signedAt", time);
        (void)json_object_set_new(kept, "note", json_string(note));
    }
}

static void note_stranger(struct look *look, const char *line)
{
    struct note_key key;
    struct error err;
    if (find_witness(look, line) != NULL || json_array_size(look->strangers) >= STRANGERS_MAX ||
        note_key_parse(bytes_of_text(line), &key, &err) != STATUS_OK) {
        return;
    }
    for (size_t i = 0; i < json_array_size(look->strangers); i++) {
        if (strcmp(json_string_value(json_array_get(look->strangers, i)), key.name) == 0) {
            return;
        }
    }
    (void)json_array_append_new(look->strangers, json_string(key.name));
}

/* The key that a statement names is not believed: each one is tried with each recorded key. */
void statements_take(struct look *look, const Zhurnal__V1__GetProofResponse *reply)
{
    for (size_t i = 0; i < json_array_size(look->witnesses); i++) {
        json_t *witness = json_array_get(look->witnesses, i);
        struct note_key key;
        struct error err;
        if (note_key_parse(bytes_of_text(look_text(witness, "key")), &key, &err) != STATUS_OK) {
            continue;
        }
        for (size_t k = 0; k < reply->n_witnesses; k++) {
            take_cosignature(look, witness, &key, reply->witnesses[k]->cosigned);
            take_alarm(look, witness, &key, reply->witnesses[k]->alarm);
        }
    }
    for (size_t k = 0; k < reply->n_witnesses; k++) {
        note_stranger(look, reply->witnesses[k]->key);
    }
}

/* ---- judging ---- */

/* What the fresh nodes say to a cosigned checkpoint: the gravest word. False: none has answered.
 * Without the leaves, a difference across a recovery can only be called lost. */
static bool prove(struct look *look, const struct checkpoint *cosigned, enum witness_word *gravest)
{
    bool is_answered = false;
    *gravest = WITNESS_SAME;
    for (unsigned place = 0; place < CONTACTS_NODES_MAX; place++) {
        const Zhurnal__V1__GetProofResponse *reply =
            look->is_fresh[place] ? look_ask_proof(look, place, cosigned->size, 0) : NULL;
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

/* A forger may show a witness an old tree for ever, which it then cosigns each hour. So the
 * cosignature confirms no later time than that at which the portal saw the next entry. */
static void count_cosignature(const struct look *look, json_t *witness, uint64_t size)
{
    int64_t time = look_number(witness, "signedAt");
    int64_t next = witness_times_seen(&look->kept, size + 1);
    json_t *days = json_object_get(witness, "days");
    time = next != 0 && next < time ? next : time;
    look_set(witness, "confirmedAt", time);
    size_t count = json_array_size(days);
    if (count == 0 || json_integer_value(json_array_get(days, count - 1)) < time / S_IN_DAY) {
        (void)json_array_append_new(days, json_integer(time / S_IN_DAY));
    }
    if (json_array_size(days) > DAYS_KEPT) {
        (void)json_array_remove(days, 0);
    }
}

static void check_witness(struct look *look, json_t *witness)
{
    struct witness_alarm alarm = {.raised = look->options->now};
    struct checkpoint cosigned;
    struct error err;
    int64_t time = look_number(witness, "signedAt");
    (void)json_object_del(witness, "confirmedAt");
    if (checkpoint_parse(bytes_of_text(look_text(witness, "cosigned")), &cosigned, &err) !=
            STATUS_OK ||
        !prove(look, &cosigned, &alarm.word)) {
        return;
    }
    if (alarm.word == WITNESS_SAME) {
        count_cosignature(look, witness, cosigned.size);
    } else if (alarm.word != WITNESS_BEHIND || look->options->now - time >= BEHIND_S) {
        /* The witness has signed a history that is not served. That is as good as its alarm, which
         * a forger may keep from the nodes. */
        alarm.held = cosigned.size;
        alarm.seen = time;
        json_t *kept = keep_case(look, witness, statements_case("cosignature", &alarm), time);
        (void)json_object_set(kept, "note", json_object_get(witness, "cosigned"));
    }
}

/* A witness ends its own alarm, by the cosignature that follows `witness --accept`. The head ends
 * what the portal has found, and the alarms of a witness that checks the school no more. */
static void check_case(struct look *look, json_t *one)
{
    const json_t *witness = find_witness(look, look_text(one, "key"));
    bool is_alarm = has_text(one, "source", "witness");
    bool is_of_head = !is_alarm || look_number(witness, "endedAt") != 0;
    int64_t cosigned = look_number(witness, "signedAt");
    if (json_is_true(json_object_get(one, "closed"))) {
        return;
    }
    if (is_alarm && cosigned > look_number(one, "signedAt")) {
        if (look_number(one, "endedAt") == 0) {
            look_set(one, "endedAt", cosigned);
        }
    } else if (is_of_head && look->options->outcome != NULL) {
        look_set(one, "endedAt", look->options->now);
        (void)json_object_set_new(one, "closed", json_true());
        look->has_closed = true;
    } else {
        (void)json_object_del(one, "endedAt");
    }
}

void statements_check(struct look *look)
{
    for (size_t i = 0; i < json_array_size(look->witnesses); i++) {
        check_witness(look, json_array_get(look->witnesses, i));
    }
    for (size_t i = 0; i < json_array_size(look->cases); i++) {
        check_case(look, json_array_get(look->cases, i));
    }
}
