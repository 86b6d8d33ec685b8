#include "proto/credentials/credential_entry.h"

#include "base/time_units.h"
#include "base/wall_clock.h"

#include <sodium/utils.h>

#include <stdio.h>
#include <time.h>

uint32_t credential_entry_day(void)
{
    enum { CENTURY = 1900, YEAR = 10000, MONTH = 100 };
    const time_t now = (time_t)(wall_clock_ms() / MS_IN_S);
    struct tm day;
    (void)localtime_r(&now, &day);
    return (uint32_t)((day.tm_year + CENTURY) * YEAR + (day.tm_mon + 1) * MONTH + day.tm_mday);
}

static bool seal(
    const struct keys *keys, const struct new_credential *new, char sealed[KEYS_SEALED_SIZE])
{
    char secret[KEYS_SECRET_MAX + 1];
    char hash[KEYS_HASH_SIZE];
    const struct keys_owner owner = {.school = new->school, .person = new->person};
    (void)snprintf(secret, sizeof secret, "%s", new->secret);
    if (new->one_time) {
        keys_clean_code(secret);
    }
    bool is_hashed = keys_hash(secret, hash);
    if (is_hashed) {
        keys_seal(keys, &owner, hash, sealed);
    }
    sodium_memzero(secret, sizeof secret);
    return is_hashed;
}

bool credential_entry_make(
    struct credential_entry *entry, const struct keys *keys, const struct new_credential *new)
{
    struct draft_builder *builder = &entry->builder;
    *entry = (struct credential_entry){.set = ZHURNAL__V1__CREDENTIAL_SET__INIT,
        .part = ZHURNAL__V1__PERSONAL__INIT,
        .parts = {&entry->part}};
    draft_builder_init(builder, new->school);
    draft_builder_set_actor(builder, new->actor, new->role);
    uuid7(wall_clock_ms(), builder->id);
    keys_login(keys, new->school, new->login, entry->login);
    builder->request.n_personal = 1;
    builder->request.personal = entry->parts;
    builder->event.kind_case = ZHURNAL__V1__EVENT__KIND_CREDENTIAL_SET;
    builder->event.credential_set = &entry->set;
    builder->event.day = credential_entry_day();
    entry->set.person = new->person;
    entry->set.login_hmac = (ProtobufCBinaryData){sizeof entry->login, entry->login};
    entry->set.secret_part = 1;
    entry->set.one_time = new->one_time;
    entry->set.expires_ms = new->expires_ms;
    entry->part.subject = new->person;
    entry->part.basis = ZHURNAL__V1__BASIS__BASIS_SERVICE;
    entry->part.text = entry->sealed;
    return seal(keys, new, entry->sealed);
}
