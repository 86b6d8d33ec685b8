/* What the files of this folder share: the state of a running witness check. */
#ifndef PORTAL_WITNESS_SCHOOL_CHECK_JOB_H
#define PORTAL_WITNESS_SCHOOL_CHECK_JOB_H

#include "portal/witness/proof_reply.h"
#include "portal/witness/school_check.h"
#include "proto/proof/witness_dir.h"
#include "proto/proof/witness_files.h"

#include <jansson.h>

struct school_check {
    const struct school_check_options *options;
    struct note_keys log_keys;
    struct witness_school kept;
    /* The file portal.json in the school's folder, and its lists: all witnesses that the journal
     * ever had, the alarms from their statements, and the head's texts that closed alarms. */
    json_t *memory, *witnesses, *cases, *outcomes;
    json_t *strangers; /* The names of witnesses that sign, but are not recorded. */
    json_t *audits;    /* As the journal lists them. NULL: no node has listed them. */

    bool has_files;  /* `kept` was read without an error, and still matches the files on disk. */
    bool may_save;   /* portal.json was read or is missing, so `memory` may overwrite it. */
    bool has_closed; /* This check has closed an alarm by the head teacher's options->outcome. */

    struct arena reply;                /* Holds the reply of the last call. */
    enum grpc_code code;               /* The result of the last call. */
    bool answers[CONTACTS_NODES_MAX];  /* The nodes that are not down. */
    bool is_fresh[CONTACTS_NODES_MAX]; /* The nodes that have all that is committed. */
    unsigned place;                    /* The node that is being compared. */
    struct checkpoint served;          /* The newest checkpoint signed by a fresh node. */
    json_t *served_note;  /* The signed text of `served`. NULL: no up-to-date node signed one. */
    struct error failure; /* The first failure. */
    struct error refusal; /* Why a node that answers gives no proof. */
    bool has_no_key;      /* A node has said that it signs no checkpoints. */
};

/* Asks one node. The reply lives until the next call. NULL: the call failed. */
const void *school_check_ask(
    struct school_check *check, unsigned place, struct nodes_question question);
/* Like school_check_ask(), for GetProof at a node that must be fresh. */
const Zhurnal__V1__GetProofResponse *school_check_ask_proof(
    struct school_check *check, unsigned place, uint64_t old_size, uint64_t leaves_from);

/* These return a member of the object, or 0 and "" if the member is missing. */
static inline json_int_t school_check_number(const json_t *object, const char *name)
{
    return json_integer_value(json_object_get(object, name));
}
static inline const char *school_check_text(const json_t *object, const char *name)
{
    const char *text = json_string_value(json_object_get(object, name));
    return text != NULL ? text : "";
}
static inline void school_check_set(json_t *object, const char *name, json_int_t number)
{
    (void)json_object_set_new(object, name, json_integer(number));
}

/* ---- statements.c ---- */

/* Adds the witnesses and audits that this node lists. False: it has not answered. */
bool statements_list_witnesses(struct school_check *check, unsigned place);
/* Reads the cosignatures and alarms that a node has. Anybody may have written them. */
void statements_take(struct school_check *check, const Zhurnal__V1__GetProofResponse *reply);
/* Checks each witness's newest cosignature against the nodes, and ends alarms that are over. */
void statements_check(struct school_check *check);
/* Returns the alarm as an element of the report's `cases`. NULL: out of memory. */
json_t *statements_case(const char *source, const struct witness_alarm *alarm);

/* ---- named_entry.c ---- */

/* Describes the entry with this school_index as it is today, without texts. NULL: unreadable. */
json_t *named_entry_find(struct school_check *check, uint64_t school_index);

#endif
