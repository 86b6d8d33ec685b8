/* The parts of zhurnalctl school. Functions return an exit code, and have printed any error.
 * Threads: one. */
#ifndef CLI_SETUP_SCHOOL_SCHOOL_H
#define CLI_SETUP_SCHOOL_SCHOOL_H

#include "cli/setup/district/district.h"
#include <zhurnal/v1/journal.pb-c.h>

enum { SCHOOL_TEXT_SIZE = 512, SCHOOL_HEAD_NAMES = 3 };

/* The facts about a school from the command line, or from the imported file. */
struct school_facts {
    char name[SCHOOL_TEXT_SIZE];
    bool has_zone;
    int32_t utc_offset_minutes;
    char head[SCHOOL_HEAD_NAMES][SCHOOL_TEXT_SIZE]; /* Surname, given name, patronymic. */
};

/* The school on which a command works, and the head in whose name it records. */
struct headed_school {
    uint64_t id;
    uint64_t head; /* 0: the school has no head. */
};

/* Returns the base name of the certificate and key files used to call as the school's front end. */
const char *school_caller(uint64_t school, char name[DISTRICT_FILE_NAME_SIZE]);
/* Makes the certificate and key that school_caller() names, if the directory lacks them. */
int school_make_caller(struct district_directory *district, uint64_t school);

/* The options of `school add`, except for a file to import. Other commands use them too. */
struct school_wish {
    const char *name, *zone, *head, *login; /* NULL: not given. */
    uint64_t school;
    bool new_code, new_card;
    /* May be NULL. Called before a portal learns of the school, and before the head gets a code. */
    int (*when_registered)(const struct district_directory *district, uint64_t school);
};
int school_add(const struct context *context, const struct school_wish *wish);
/* Returns whether this --name equals the school's name, once its spaces are normalized. */
bool school_has_name(const Zhurnal__V1__ListedSchool *listed, const char *name);

/* ---- school_entries.c: it is no error if the journal has an entry already ---- */

/* Sends the same bytes until a node answers. `answer` is set only if the result is EXIT_OK. The
 * gRPC code `fine` also gives EXIT_OK. */
int school_call(const struct district_directory *district, const char *caller,
    const ProtobufCMessage *request, enum grpc_code fine, struct rpc_answer *answer);
int school_append(const struct district_directory *district, const char *caller,
    const Zhurnal__V1__AppendRequest *request, enum grpc_code fine);

/* Records the school and the role of its head, as the founder. */
int school_register(const struct district_directory *district, const struct headed_school *school,
    const struct school_facts *facts);
/* Records the head's name. The call uses the certificate of the school's front end. */
int school_name_head(const struct district_directory *district, const struct headed_school *school,
    const struct school_facts *facts);

/* The id of a new head is derived from the school and the name, with the school's key. So it
 * distinguishes a repeated command from another school of the same name, and hides the name. */
int school_head_id(const struct district_directory *district, uint64_t school,
    const struct school_facts *facts, uint64_t *head);

/* Finds or adds the school in the inventory. If that is full, prints an error and returns NULL. */
struct added_school *school_note(struct district_directory *district, uint64_t school);
/* Records a new one-time code, which cancels the head's password. *given is in the inventory. */
int school_set_code(struct district_directory *district, const struct headed_school *school,
    const char *login, const char **given);
/* Records a new card of codes for the head, which cancels the old card. *text is set to the
 * printable card, and the caller frees it. */
int school_give_card(
    const struct district_directory *district, const struct headed_school *school, char **text);
/* Sets *given to the inventory's code if the head can still sign in by it, and else to NULL. */
int school_check_code(struct district_directory *district, const struct headed_school *school,
    const char *login, const char **given);
/* Whether the directory's key matches the school's newest codes and passwords. */
enum key_fit { KEY_FIT_UNUSED, KEY_FIT_OPENS, KEY_FIT_FAILS };
int school_check_key(struct district_directory *district, uint64_t school, enum key_fit *key);
/* Sets *person to the holder of the login, or to 0 if nobody has it. */
int school_login_holder(
    struct district_directory *district, uint64_t school, const char *login, uint64_t *person);

/* ---- old_copy.c: these need district_connect() ---- */

/* Checks the directory's key for the school's passwords. Makes a missing front-end certificate. */
int old_copy_check_school(struct district_directory *district, uint64_t school);

/* Names each school whose passwords the directory's key does not open, and then clears *all_fit. */
int old_copy_name_wrong_keys(struct district_directory *district, bool *all_fit);
#define OLD_COPY_AFTER_RESTORE                                                       \
    "If the journal was restored from before --new-portal-key, run zhurnalctl join " \
    "--new-authority on its machine, and then setup"

/* Checks that no key for a new machine is outdated. school: its portal's only one, or 0 for all. */
int old_copy_check_plan(struct district_directory *district, bool has_portal, uint64_t school);

/* Makes front-end certificates for the schools that another copy of the directory has added. */
int old_copy_catch_up(struct district_directory *district);

/* ---- school_list.c ---- */

enum { SCHOOL_ADDRESS_SIZE = 2 * SITE_NAME_SIZE };

/* Fails if the feature level is below `needed`. The error has "a school can", and then `what`. */
int school_need_level(const struct district_directory *district, uint32_t needed, const char *what);
/* Calls GetSchool as the auditor. `answer` is set only if the result is EXIT_OK. */
int school_get(const struct district_directory *district, uint64_t id, struct rpc_answer *answer);
/* Gets the time zone that is in force now, by the cluster's clock. */
int school_get_zone(const struct district_directory *district, uint64_t id, int32_t *minutes);
/* Calls school_list_all(), and points *listed into the answer. An unknown school is an error. */
int school_list_one(struct district_directory *district, uint64_t school, struct rpc_answer *answer,
    const Zhurnal__V1__ListedSchool **listed);
/* Calls ListSchools at the leader. `answer` is set only if the result is EXIT_OK. */
int school_list_all(struct district_directory *district, struct rpc_answer *answer);
/* Calls ListPersons for today's heads and acting heads. `answer` is set only if the result is
 * EXIT_OK, and its code may be GRPC_NOT_FOUND. */
int school_list_heads(
    const struct district_directory *district, uint64_t school, struct rpc_answer *answer);
/* Returns the person `wanted` (0: anybody) if the answer of school_list_heads() has her. Otherwise
 * returns the head, or else an acting head, or else NULL. */
const Zhurnal__V1__Person *school_head_among(const struct rpc_answer *heads, uint64_t wanted);
/* Writes the school's web address into `address`, and returns it. NULL: there is no portal. */
const char *school_address(
    const struct district_directory *district, uint64_t school, char address[SCHOOL_ADDRESS_SIZE]);
int school_list(struct district_directory *district);
/* Lists only ids and names, for a caller without the district's directory, such as an auditor. */
int school_list_names(const struct context *context);

/* ---- school_choice.c ---- */

/* Sets *id to the school that school add means. On input, *id is the given number, or 0. Refuses a
 * name or a time zone that this school does not have. */
int school_choose(struct district_directory *district, const struct school_facts *facts,
    uint64_t *id, bool *is_registered);

/* ---- school_change.c ---- */

struct school_changing {
    uint64_t school;
    uint32_t from_day; /* 0: today. */
    const char *name;  /* NULL: the name is not changed. */
    bool has_zone;
    int32_t utc_offset_minutes;
};

/* Records one entry, or none if all the changes are in force already. */
int school_change(struct district_directory *district, const struct school_changing *wish);

/* ---- school_close.c ---- */

struct school_closing {
    uint64_t school;
    uint32_t day;       /* 0: today, unless the school is closed already. */
    const char *reason; /* NULL: the school is reopened. */
};

/* Records nothing if the school is already closed or open as requested. */
int school_close(struct district_directory *district, const struct school_closing *wish);

/* ---- school_head.c ---- */

struct new_head {
    uint64_t id;
    bool is_new;                 /* Nobody of the staff has the name. */
    bool was_head, has_password; /* has_password is known only if was_head. */
    bool has_replaced;
    unsigned later_roles; /* How many appointments for a later day were cancelled. */
};

/* Finds the person by head->id or, if that is 0, by the name. It records nothing. */
int school_find_head(struct district_directory *district, uint64_t school,
    const struct school_facts *facts, struct new_head *head);
/* Records one entry as the founder, which makes this person the only head from today on. */
int school_replace_head(
    struct district_directory *district, uint64_t school, struct new_head *head);

#endif
