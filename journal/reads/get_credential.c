/* GetCredential and SampleCredentials: by which password or code a person may sign in. */
#include "base/mail_address.h"
#include "journal/facts/accounts.h"
#include "journal/facts/notifications.h"
#include "journal/model/contacts.h"
#include "journal/reads/calls.h"
#include "journal/reads/card_answers.h"
#include "proto/codec/field_bytes.h"

enum { SAMPLES = 8 };

/* Ended sessions are listed for a day more than the longest life of a portal's cookie. */
static const int64_t ENDED_FOR_MS = INT64_C(181) * 24 * 3600 * 1000;

static char *secret_of(struct reading *reading, const struct fact *credential)
{
    const Zhurnal__V1__Event *event = source_event(&reading->source, credential);
    bool is_there = event->kind_case == ZHURNAL__V1__EVENT__KIND_CREDENTIAL_SET;
    return source_open_part(
        &reading->source, credential, is_there ? event->credential_set->secret_part : 0);
}

static bool add_ended(struct source *source, struct fact_list list, uint64_t since_index,
    Zhurnal__V1__GetCredentialResponse *reply)
{
    size_t count = reply->n_ended_sessions;
    uint64_t *ids = arena_alloc(source->arena, (count + list.count + 1) * sizeof *ids);
    if (ids == NULL) {
        return false;
    }
    if (count > 0) {
        memcpy(ids, reply->ended_sessions, count * sizeof *ids);
    }
    FOR_EACH_FACT_IN (ended, &source->facts, list, ANY_KIND) {
        if (ended->index >= since_index && ended->session.id != 0) {
            ids[count++] = ended->session.id;
        }
    }
    reply->ended_sessions = ids;
    reply->n_ended_sessions = count;
    return true;
}

/* Lists the ended sessions of this credential. Earlier ones have ended with their credential. */
static bool list_ended(
    struct source *source, const struct fact *credential, Zhurnal__V1__GetCredentialResponse *reply)
{
    struct facts_walk walk;
    struct fact_row row;
    struct fact_list list;
    bool has_memory = add_ended(source,
        facts_with_history(&source->facts, ROW_DISOWNED, credential->credential.person, 0),
        credential->index, reply);
    facts_walk_open(&walk, &source->facts, ROW_ENDED_SESSIONS, credential->credential.person,
        accounts_period(source->reader->now_ms - ENDED_FOR_MS));
    while (has_memory && facts_walk_next(&walk, &row, &list)) {
        has_memory = add_ended(source, list, credential->index, reply);
    }
    facts_walk_close(&walk);
    return has_memory;
}

static bool describe(struct reading *reading, const struct fact *fact, uint64_t session,
    Zhurnal__V1__GetCredentialResponse *credential)
{
    const struct journal_reader *reader = reading->source.reader;
    const struct journal_progress progress = journal_progress(reader->views, reader->journal);
    credential->person = fact->credential.person;
    credential->secret = secret_of(reading, fact);
    credential->one_time = fact->credential.one_time;
    credential->expires_ms = contacts_expiry(&reading->source, fact, reading->access.today);
    credential->epoch = progress.epoch;
    credential->level = progress.level;
    return list_ended(&reading->source, fact, credential) &&
        card_answers_credential(reading, fact, session, credential);
}

/* Adds the person to the holders if he has an account, and gets e-mails at the address. False: out
 * of memory. */
static bool add_holder(struct reading *reading, uint64_t person, const char *address,
    const Zhurnal__V1__GetCredentialRequest *asked, Zhurnal__V1__GetCredentialResponse *reply)
{
    char plain[MAIL_ADDRESS_SIZE];
    struct source *source = &reading->source;
    const struct fact *account = accounts_of_person(&source->facts, person);
    const struct fact *fact = notifications_subscription(
        &source->facts, person, ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_EMAIL);
    const Zhurnal__V1__Event *event = fact != NULL ? source_event(source, fact) : NULL;
    if (account == NULL || event == NULL ||
        event->kind_case != ZHURNAL__V1__EVENT__KIND_SUBSCRIPTION_SET) {
        return true;
    }
    char *own = source_part(source, fact, event->subscription_set->address_part);
    if (own == NULL || !mail_address_to_plain(own, plain) || strcmp(plain, address) != 0 ||
        contacts_is_hidden(source, fact) || contacts_is_hidden(source, account)) {
        return own != NULL;
    }
    Zhurnal__V1__AddressHolder *holder =
        source_new(source, &zhurnal__v1__address_holder__descriptor);
    if (!SOURCE_ADD(source, reply, holders, holder)) {
        return false;
    }
    holder->address = own;
    holder->code = event->subscription_set->code;
    holder->credential = source_new(source, &zhurnal__v1__get_credential_response__descriptor);
    return holder->credential != NULL &&
        describe(reading, account, asked->session, holder->credential);
}

/* Reads all addresses of the school, so that timing does not reveal whether one is known. */
static int list_holders(struct reading *reading, const Zhurnal__V1__GetCredentialRequest *asked,
    Zhurnal__V1__GetCredentialResponse *reply)
{
    char address[MAIL_ADDRESS_SIZE];
    struct facts_walk walk;
    struct fact_row row;
    struct fact_list list;
    bool has_memory = true;
    (void)mail_address_to_plain(asked->address, address);
    facts_walk_open(&walk, &reading->source.facts, ROW_SUBSCRIPTION, 0, 0);
    while (has_memory && facts_walk_next(&walk, &row, &list)) {
        has_memory = row.b != ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_EMAIL ||
            add_holder(reading, row.a, address, asked, reply);
    }
    facts_walk_close(&walk);
    return has_memory ? STATUS_OK : reading_no_memory(reading);
}

int reads_get_credential(struct reading *reading, const void *request, void *reply)
{
    const Zhurnal__V1__GetCredentialRequest *asked = request;
    Zhurnal__V1__GetCredentialResponse *credential = reply;
    uint64_t login[2];
    if (asked->login_hmac.len != ACCOUNTS_HMAC_SIZE) {
        return error_set(reading->err, STATUS_INVALID, "login_hmac has %zu bytes, not %d",
            asked->login_hmac.len, ACCOUNTS_HMAC_SIZE);
    }
    accounts_login(field_bytes(asked->login_hmac), login);
    const struct fact *fact = accounts_of_login(&reading->source.facts, login);
    if (fact == NULL || contacts_is_hidden(&reading->source, fact)) {
        return asked->address[0] != '\0'
            ? list_holders(reading, asked, credential)
            : error_set(reading->err, STATUS_NOT_FOUND, "nobody has this login");
    }
    return describe(reading, fact, asked->session, credential) ? STATUS_OK
                                                               : reading_no_memory(reading);
}

/* ---- SampleCredentials ---- */

/* newest has room for SAMPLES facts, and stays sorted with the newest first. */
static void keep_if_newer(const struct fact *newest[SAMPLES], const struct fact *fact)
{
    for (size_t i = 0; i < SAMPLES && fact != NULL; i++) {
        if (newest[i] == NULL || fact->index > newest[i]->index) {
            const struct fact *older = newest[i];
            newest[i] = fact;
            fact = older;
        }
    }
}

int reads_sample_credentials(struct reading *reading, const void *request, void *reply)
{
    Zhurnal__V1__SampleCredentialsResponse *out = reply;
    const struct fact *newest[SAMPLES] = {0};
    struct facts_walk walk;
    struct fact_row row;
    struct fact_list list;
    (void)request;
    facts_walk_open(&walk, &reading->source.facts, ROW_ACCOUNT, 0, 0);
    while (facts_walk_next(&walk, &row, &list)) {
        const struct fact *last = list.count > 0 ? &list.at[list.count - 1] : NULL;
        const struct fact *oldest = newest[SAMPLES - 1];
        if (last != NULL && (oldest == NULL || last->index > oldest->index) &&
            !contacts_is_hidden(&reading->source, last)) {
            keep_if_newer(newest, last);
        }
    }
    facts_walk_close(&walk);
    for (size_t i = 0; i < SAMPLES && newest[i] != NULL; i++) {
        Zhurnal__V1__CredentialSample *sample =
            source_new(&reading->source, &zhurnal__v1__credential_sample__descriptor);
        if (!SOURCE_ADD(&reading->source, out, samples, sample)) {
            return reading_no_memory(reading);
        }
        sample->person = newest[i]->credential.person;
        sample->secret = secret_of(reading, newest[i]);
    }
    return STATUS_OK;
}
