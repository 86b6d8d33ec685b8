#include "cli/setup/pairing/holdings.h"

#include "proto/codec/field_bytes.h"
#include "proto/codec/guard.h"
#include "rpc/certs/signer.h"
#include "storage/founding.h"

/* The prefix keeps this hash apart from those of certificates and signed settings. */
static void hash_request(
    const uint8_t box_key[SEALED_BOX_KEY_SIZE], struct bytes machine_key, uint8_t *hash)
{
    static const char PREFIX[] = "zhurnal holdings";
    struct sha256 sha;
    sha256_init(&sha);
    sha256_update(&sha, PREFIX, sizeof PREFIX);
    sha256_update(&sha, box_key, SEALED_BOX_KEY_SIZE);
    sha256_update(&sha, machine_key.data, machine_key.size);
    sha256_final(&sha, hash);
}

/* ---- the administrator's side ---- */

int holdings_ask(struct holdings_asking *asking, const struct authority *authority,
    struct bytes machine_key, struct error *err)
{
    uint8_t hash[SHA256_SIZE];
    *asking = (struct holdings_asking){.message = ZHURNAL__PAIRING__V1__ASSIGNMENT__INIT,
        .request = ZHURNAL__PAIRING__V1__HOLDINGS_REQUEST__INIT};
    sealed_box_make_keys(&asking->box);
    hash_request(asking->box.public_key, machine_key, hash);
    int status = authority_sign(authority, hash, &asking->signature, err);
    if (status == STATUS_OK) {
        status = certificate_to_der(authority_certificate(authority), &asking->authority, err);
    }
    asking->request.box_key =
        (ProtobufCBinaryData){.data = asking->box.public_key, .len = SEALED_BOX_KEY_SIZE};
    asking->request.signature =
        (ProtobufCBinaryData){.data = asking->signature.bytes, .len = asking->signature.size};
    asking->message.authority =
        (ProtobufCBinaryData){.data = asking->authority.bytes, .len = asking->authority.size};
    asking->message.holdings_request = &asking->request;
    return status;
}

/* Checks a machine's answer. Its portal's key may be empty, as the portal may have lost it. */
static bool is_valid(const Zhurnal__Pairing__V1__Holdings *holdings)
{
    const Zhurnal__Pairing__V1__PortalAssignment *portal = holdings->portal;
    bool valid = holdings->school <= IDENTITY_SCHOOL_MAX &&
        (portal == NULL ||
            (site_name_is_valid(portal->name) &&
                (portal->key.len == 0 || portal->key.len == ASSIGNMENT_KEY_SIZE)));
    for (size_t i = 0; valid && portal != NULL && i < portal->n_school_keys; i++) {
        const Zhurnal__Pairing__V1__SchoolKey *key = portal->school_keys[i];
        valid = key->key.len == ASSIGNMENT_KEY_SIZE && key->school != 0 &&
            key->school <= IDENTITY_SCHOOL_MAX;
    }
    for (size_t i = 0; valid && i < holdings->n_members; i++) {
        valid = founding_address_is_valid(holdings->members[i]->address);
    }
    return valid;
}

int holdings_open(const struct holdings_asking *asking, struct bytes sealed, struct arena *arena,
    const Zhurnal__Pairing__V1__Holdings **holdings, struct error *err)
{
    struct buffer clear = {0};
    *holdings = NULL;
    if (sealed_box_open(&asking->box, sealed, &clear)) {
        const Zhurnal__Pairing__V1__Holdings *read = (const void *)guard_decode(
            &zhurnal__pairing__v1__holdings__descriptor, buffer_bytes(&clear), arena, NULL);
        *holdings = read != NULL && is_valid(read) ? read : NULL;
    }
    buffer_wipe(&clear);
    return *holdings != NULL
        ? STATUS_OK
        : error_set(err, STATUS_MALFORMED, "the data that it has sent back cannot be read");
}

void holdings_asking_deinit(struct holdings_asking *asking)
{
    buffer_deinit(&asking->authority);
    buffer_deinit(&asking->signature);
    explicit_bzero(&asking->box, sizeof asking->box);
}

/* ---- the machine's side ---- */

int holdings_check_authority(
    struct bytes authority, const Zhurnal__Pairing__V1__Offer *offer, struct error *err)
{
    struct certificate given;
    if (certificate_parse_der(authority, &given, NULL) != STATUS_OK || !given.authority ||
        !bytes_equal(
            field_bytes(offer->new_authority), bytes_of(given.key_sha256, FINGERPRINT_SIZE))) {
        return error_set(err, STATUS_DENIED,
            "root has not approved this CA with zhurnalctl join --new-authority");
    }
    return STATUS_OK;
}

int holdings_check_request(const Zhurnal__Pairing__V1__Assignment *message,
    const Zhurnal__Pairing__V1__Offer *offer, struct bytes machine_key, struct error *err)
{
    const Zhurnal__Pairing__V1__HoldingsRequest *request = message->holdings_request;
    uint8_t hash[SHA256_SIZE];
    int status = holdings_check_authority(field_bytes(message->authority), offer, err);
    if (status != STATUS_OK) {
        return status;
    }
    if (request->box_key.len == SEALED_BOX_KEY_SIZE) {
        hash_request(request->box_key.data, machine_key, hash);
        if (signer_verify(field_bytes(message->authority), hash, field_bytes(request->signature))) {
            return STATUS_OK;
        }
    }
    return error_set(err, STATUS_DENIED, "the new CA has not signed this request");
}

int holdings_seal(const Zhurnal__Pairing__V1__Holdings *holdings,
    const Zhurnal__Pairing__V1__HoldingsRequest *request, struct buffer *sealed, struct error *err)
{
    struct buffer clear = {0};
    const size_t size = zhurnal__pairing__v1__holdings__get_packed_size(holdings);
    uint8_t *encoded = buffer_reserve(&clear, size + 1);
    const bool is_sealed = encoded != NULL &&
        sealed_box_seal(request->box_key.data,
            bytes_of(encoded, zhurnal__pairing__v1__holdings__pack(holdings, encoded)), sealed);
    if (encoded != NULL) {
        buffer_commit(&clear, size);
    }
    buffer_wipe(&clear);
    return is_sealed ? STATUS_OK : error_set(err, STATUS_INVALID, "the answer cannot be encrypted");
}
