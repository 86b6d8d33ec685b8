/* Records the entries that school add writes itself, and not through an import. */
#include "base/integer.h"
#include "base/steady_clock.h"
#include "base/time_units.h"
#include "base/wall_clock.h"
#include "cli/setup/school/school.h"
#include "proto/credentials/card_entry.h"
#include "proto/credentials/credential_entry.h"
#include <zhurnal/v1/account.pb-c.h>

#include <inttypes.h>
#include <stdio.h>

enum { PAUSE_MS = 200 };

const char *school_caller(uint64_t school, char name[DISTRICT_FILE_NAME_SIZE])
{
    (void)snprintf(name, DISTRICT_FILE_NAME_SIZE, "school-%" PRIu64, school);
    return name;
}

int school_make_caller(struct district_directory *district, uint64_t school)
{
    char name[DISTRICT_FILE_NAME_SIZE];
    return district_make_caller(district, school_caller(school, name), IDENTITY_FRONTEND, school);
}

int school_call(const struct district_directory *district, const char *caller,
    const ProtobufCMessage *request, enum grpc_code fine, struct rpc_answer *answer)
{
    struct context context = district->cluster.context;
    struct cli_session session;
    struct outcome outcome = outcome_of(request);
    const uint64_t until_ns = steady_clock_ns() + context.timeout_s * NS_IN_S;
    context.as = caller;
    int code = session_open(&session, &context);
    if (code != EXIT_OK) {
        return code;
    }
    session.current = district->cluster.leader;
    while (session_call_again(&session, request, &outcome, answer) == GRPC_UNAVAILABLE &&
        steady_clock_ns() < until_ns) {
        rpc_answer_deinit(answer);
        uv_sleep(PAUSE_MS);
    }
    session_close(&session);
    if (answer->code != GRPC_OK && answer->code != fine) {
        code = say_failure(answer->code, answer->sentence);
        rpc_answer_deinit(answer);
    }
    return code;
}

int school_append(const struct district_directory *district, const char *caller,
    const Zhurnal__V1__AppendRequest *request, enum grpc_code fine)
{
    struct rpc_answer answer;
    int code = school_call(district, caller, &request->base, fine, &answer);
    if (code == EXIT_OK) {
        rpc_answer_deinit(&answer);
    }
    return code;
}

static int record(
    const struct district_directory *district, const char *caller, struct draft_builder *builder)
{
    uuid7(wall_clock_ms(), builder->id);
    builder->event.day = credential_entry_day();
    return school_append(district, caller, &builder->request, GRPC_ALREADY_EXISTS);
}

int school_register(const struct district_directory *district, const struct headed_school *school,
    const struct school_facts *facts)
{
    struct draft_builder builder;
    Zhurnal__V1__SchoolRegistered registered = ZHURNAL__V1__SCHOOL_REGISTERED__INIT;
    Zhurnal__V1__RoleGranted granted = ZHURNAL__V1__ROLE_GRANTED__INIT;
    registered.school = school->id;
    registered.name = (char *)facts->name;
    registered.utc_offset_minutes = facts->utc_offset_minutes;
    registered.country = (char *)"RU";
    draft_builder_init(&builder, 0);
    builder.event.kind_case = ZHURNAL__V1__EVENT__KIND_SCHOOL_REGISTERED;
    builder.event.school_registered = &registered;
    int code = record(district, "founder", &builder);
    granted.person = school->head;
    granted.role = ZHURNAL__V1__ROLE__ROLE_HEAD;
    draft_builder_init(&builder, school->id);
    builder.event.kind_case = ZHURNAL__V1__EVENT__KIND_ROLE_GRANTED;
    builder.event.role_granted = &granted;
    return code == EXIT_OK ? record(district, "founder", &builder) : code;
}

int school_name_head(const struct district_directory *district, const struct headed_school *school,
    const struct school_facts *facts)
{
    char caller[DISTRICT_FILE_NAME_SIZE];
    struct draft_builder builder;
    Zhurnal__V1__PersonRegistered person = ZHURNAL__V1__PERSON_REGISTERED__INIT;
    Zhurnal__V1__Personal parts[SCHOOL_HEAD_NAMES];
    Zhurnal__V1__Personal *list[SCHOOL_HEAD_NAMES];
    uint32_t *const fields[] = {
        &person.surname_part, &person.given_name_part, &person.patronymic_part};
    draft_builder_init(&builder, school->id);
    draft_builder_set_actor(&builder, school->head, ZHURNAL__V1__ROLE__ROLE_HEAD);
    for (uint32_t i = 0; i < SCHOOL_HEAD_NAMES && facts->head[i][0] != '\0'; i++) {
        zhurnal__v1__personal__init(list[i] = &parts[i]);
        parts[i].subject = school->head;
        parts[i].basis = ZHURNAL__V1__BASIS__BASIS_LAW;
        parts[i].text = (char *)facts->head[i];
        *fields[i] = i + 1;
        builder.request.n_personal++;
    }
    builder.request.personal = list;
    person.person = school->head;
    builder.event.kind_case = ZHURNAL__V1__EVENT__KIND_PERSON_REGISTERED;
    builder.event.person_registered = &person;
    return record(district, school_caller(school->id, caller), &builder);
}

/* ---- the head's code ---- */

static int open_keys(const struct district_directory *district, uint64_t school, struct keys *keys)
{
    uint8_t key[KEYS_KEY_SIZE];
    int code = district_vault_key(district, school, key);
    if (code == EXIT_OK) {
        keys_derive(keys, key);
    }
    explicit_bzero(key, sizeof key);
    return code;
}

int school_head_id(const struct district_directory *district, uint64_t school,
    const struct school_facts *facts, uint64_t *head)
{
    char text[sizeof facts->head + sizeof "head"];
    uint8_t hmac[KEYS_LOGIN_SIZE];
    struct keys keys;
    int code = open_keys(district, school, &keys);
    if (code == EXIT_OK) {
        /* No login has a line break, so this hash never equals a login's hash in the log. */
        (void)snprintf(
            text, sizeof text, "head\n%s %s %s", facts->head[0], facts->head[1], facts->head[2]);
        keys_login(&keys, school, text, hmac);
        *head = get_u64_le(hmac) % IDENTITY_SCHOOL_MAX + 1;
    }
    explicit_bzero(&keys, sizeof keys);
    return code;
}

struct added_school *school_note(struct district_directory *district, uint64_t school)
{
    struct added_school *noted = inventory_school(&district->inventory, school);
    noted = noted != NULL ? noted : inventory_add_school(&district->inventory, school);
    if (noted == NULL) {
        say("the inventory has room for %d schools", INVENTORY_SCHOOLS_MAX);
    }
    return noted;
}

int school_set_code(struct district_directory *district, const struct headed_school *school,
    const char *login, const char **given)
{
    struct added_school *noted = school_note(district, school->id);
    if (noted == NULL) {
        return EXIT_REFUSED;
    }
    keys_make_code(noted->code);
    *given = noted->code;
    char caller[DISTRICT_FILE_NAME_SIZE];
    struct keys keys;
    struct credential_entry entry;
    const struct new_credential credential = {.school = school->id,
        .actor = school->head,
        .role = ZHURNAL__V1__ROLE__ROLE_HEAD,
        .person = school->head,
        .login = login,
        .secret = noted->code,
        .one_time = true};
    /* Save first, so that a repeated command can print the code even if the answer is lost. */
    int code = district_save(district);
    code = code == EXIT_OK ? open_keys(district, school->id, &keys) : code;
    if (code == EXIT_OK && !credential_entry_make(&entry, &keys, &credential)) {
        say("out of memory");
        code = EXIT_REFUSED;
    }
    explicit_bzero(&keys, sizeof keys);
    return code == EXIT_OK ? school_append(district, school_caller(school->id, caller),
                                 &entry.builder.request, GRPC_OK)
                           : code;
}

int school_give_card(
    const struct district_directory *district, const struct headed_school *school, char **text)
{
    char caller[DISTRICT_FILE_NAME_SIZE];
    struct keys keys;
    struct card_entry entry;
    size_t size;
    FILE *out = open_memstream(text, &size);
    if (out == NULL) {
        say("out of memory");
        return EXIT_REFUSED;
    }
    card_entry_make(&entry, &(struct keys_owner){.school = school->id, .person = school->head});
    int code = open_keys(district, school->id, &keys);
    if (code == EXIT_OK) {
        card_entry_print(&keys, &entry.card, out);
    }
    explicit_bzero(&keys, sizeof keys);
    if (fclose(out) != 0) {
        say("out of memory");
        return EXIT_REFUSED;
    }
    return code == EXIT_OK ? school_append(district, school_caller(school->id, caller),
                                 &entry.builder.request, GRPC_OK)
                           : code;
}

/* Calls GetCredential for a login. An answer of GRPC_NOT_FOUND is not treated as an error. */
static int get_credential(struct district_directory *district, uint64_t school,
    const struct keys *keys, const char *login, struct rpc_answer *answer)
{
    Zhurnal__V1__GetCredentialRequest request = ZHURNAL__V1__GET_CREDENTIAL_REQUEST__INIT;
    char caller[DISTRICT_FILE_NAME_SIZE];
    uint8_t hmac[KEYS_LOGIN_SIZE];
    keys_login(keys, school, login, hmac);
    request.school = school;
    request.login_hmac = (ProtobufCBinaryData){.data = hmac, .len = sizeof hmac};
    request.min_index = leader_group(&district->cluster)->committed_index;
    return school_call(
        district, school_caller(school, caller), &request.base, GRPC_NOT_FOUND, answer);
}

int school_login_holder(
    struct district_directory *district, uint64_t school, const char *login, uint64_t *person)
{
    struct keys keys;
    struct rpc_answer answer;
    int code = open_keys(district, school, &keys);
    code = code == EXIT_OK ? get_credential(district, school, &keys, login, &answer) : code;
    if (code == EXIT_OK) {
        const Zhurnal__V1__GetCredentialResponse *found = (const void *)answer.message;
        *person = answer.code == GRPC_OK ? found->person : 0;
        rpc_answer_deinit(&answer);
    }
    explicit_bzero(&keys, sizeof keys);
    return code;
}

int school_check_key(struct district_directory *district, uint64_t school, enum key_fit *key)
{
    Zhurnal__V1__SampleCredentialsRequest request = ZHURNAL__V1__SAMPLE_CREDENTIALS_REQUEST__INIT;
    char caller[DISTRICT_FILE_NAME_SIZE];
    char hash[KEYS_HASH_SIZE];
    struct keys keys;
    struct rpc_answer answer;
    request.school = school;
    request.min_index = leader_group(&district->cluster)->committed_index;
    int code = school_make_caller(district, school);
    code = code == EXIT_OK ? open_keys(district, school, &keys) : code;
    if (code == EXIT_OK) {
        code = school_call(
            district, school_caller(school, caller), &request.base, GRPC_NOT_FOUND, &answer);
    }
    if (code == EXIT_OK) {
        const Zhurnal__V1__SampleCredentialsResponse *found = (const void *)answer.message;
        bool has_any = false;
        bool opens = false;
        for (size_t i = 0; answer.code == GRPC_OK && i < found->n_samples; i++) {
            const struct keys_owner owner = {.school = school, .person = found->samples[i]->person};
            has_any = has_any || found->samples[i]->secret[0] != '\0';
            opens = opens || keys_unseal(&keys, &owner, found->samples[i]->secret, hash);
        }
        *key = opens ? KEY_FIT_OPENS : has_any ? KEY_FIT_FAILS : KEY_FIT_UNUSED;
        rpc_answer_deinit(&answer);
    }
    explicit_bzero(&keys, sizeof keys);
    return code;
}

int school_check_code(struct district_directory *district, const struct headed_school *school,
    const char *login, const char **given)
{
    const struct added_school *noted = inventory_school(&district->inventory, school->id);
    *given = NULL;
    if (noted == NULL) {
        return EXIT_OK;
    }
    const struct keys_owner owner = {.school = school->id, .person = school->head};
    char hash[KEYS_HASH_SIZE];
    char secret[KEYS_CODE_SIZE];
    struct keys keys;
    struct rpc_answer answer;
    int code = open_keys(district, school->id, &keys);
    code = code == EXIT_OK ? get_credential(district, school->id, &keys, login, &answer) : code;
    if (code == EXIT_OK) {
        const Zhurnal__V1__GetCredentialResponse *found = (const void *)answer.message;
        memcpy(secret, noted->code, sizeof secret);
        keys_clean_code(secret);
        const bool holds = answer.code == GRPC_OK && found->one_time &&
            keys_unseal(&keys, &owner, found->secret, hash) && keys_verify(hash, secret);
        *given = holds ? noted->code : NULL;
        rpc_answer_deinit(&answer);
    }
    explicit_bzero(&keys, sizeof keys);
    return code;
}
