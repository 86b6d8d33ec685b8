#include "proto/proof/signed_note.h"

#include "base/integer.h"
#include "base/sha256.h"
#include "base/uuid.h"
#include "proto/proof/proof_text.h"

#include <sodium.h>

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <utf8proc.h>

#define DASH    "— "
#define PRIVATE "PRIVATE+KEY+"

enum {
    KEY_SIZE = 32, /* The size of a public key, and of the seed of a private one. */
    ID_SIZE = 4,
    TIME_SIZE = 8,
    SIGNATURE_MAX = ID_SIZE + TIME_SIZE + crypto_sign_BYTES,
};

/* ---- keys ---- */

static bool name_is_valid(struct bytes name)
{
    for (size_t i = 0; i < name.size; i++) {
        if (name.data[i] <= ' ' || name.data[i] > '~' || name.data[i] == '+') {
            return false;
        }
    }
    return name.size > 0 && name.size < NOTE_NAME_SIZE;
}

static uint32_t id_at(const uint8_t bytes[ID_SIZE])
{
    return __builtin_bswap32(get_u32_le(bytes));
}

static uint32_t id_of(const struct note_key *key)
{
    struct sha256 sha;
    uint8_t hash[SHA256_SIZE];
    sha256_init(&sha);
    sha256_update(&sha, key->name, strlen(key->name));
    sha256_update_u8(&sha, '\n');
    sha256_update_u8(&sha, (uint8_t)key->type);
    sha256_update(&sha, key->public_key, KEY_SIZE);
    sha256_final(&sha, hash);
    return id_at(hash);
}

static char *write_key(const char *prefix, const struct note_key *key,
    const uint8_t material[KEY_SIZE], char out[NOTE_KEY_TEXT_SIZE])
{
    uint8_t typed[1 + KEY_SIZE] = {(uint8_t)key->type};
    char encoded[BASE64_SIZE(sizeof typed) + 1];
    memcpy(typed + 1, material, KEY_SIZE);
    snprintf(out, NOTE_KEY_TEXT_SIZE, "%s%s+%08" PRIx32 "+%s", prefix, key->name, key->id,
        proof_base64(typed, sizeof typed, encoded));
    sodium_memzero(typed, sizeof typed);
    sodium_memzero(encoded, sizeof encoded);
    return out;
}

static bool is_space(uint8_t c)
{
    return c == ' ' || c == '\t' || c == '\r' || c == '\n';
}

/* Removes white space around the text, and a byte order mark that an editor may have written. */
static struct bytes trimmed(struct bytes text)
{
    (void)proof_take_word(&text, "\xEF\xBB\xBF");
    while (text.size > 0 && is_space(text.data[0])) {
        text = bytes_of(text.data + 1, text.size - 1);
    }
    while (text.size > 0 && is_space(text.data[text.size - 1])) {
        text.size--;
    }
    return text;
}

/* Reads "<name>+<id>+<base64>", and leaves the public key to the caller. */
static bool read_key(struct bytes text, struct note_key *key, uint8_t material[KEY_SIZE])
{
    struct bytes name;
    struct bytes digits;
    uint8_t id[ID_SIZE];
    uint8_t typed[1 + KEY_SIZE];
    *key = (struct note_key){0};
    bool valid = proof_take_until(&text, '+', &name) && name_is_valid(name) &&
        proof_take_until(&text, '+', &digits) && proof_unhex(digits, id, sizeof id) &&
        proof_unbase64(text, typed, sizeof typed) &&
        (typed[0] == NOTE_KEY_LOG || typed[0] == NOTE_KEY_WITNESS);
    if (valid) {
        memcpy(key->name, name.data, name.size);
        key->id = id_at(id);
        key->type = (enum note_key_type)typed[0];
        memcpy(material, typed + 1, KEY_SIZE);
    }
    sodium_memzero(typed, sizeof typed);
    return valid;
}

char *note_key_text(const struct note_key *key, char out[NOTE_KEY_TEXT_SIZE])
{
    return write_key("", key, key->public_key, out);
}

int note_key_parse(struct bytes text, struct note_key *key, struct error *err)
{
    text = trimmed(text);
    if (proof_take_word(&text, PRIVATE)) {
        return error_set(err, STATUS_INVALID,
            "this is a private key, which must stay secret: take the file that ends in .pub");
    }
    if (!read_key(text, key, key->public_key)) {
        return error_set(
            err, STATUS_INVALID, "this is not a public key of the form NAME+ID+KEY with Ed25519");
    }
    if (key->id != id_of(key)) {
        return error_set(
            err, STATUS_INVALID, "the public key has a wrong character: copy it once more");
    }
    return STATUS_OK;
}

bool note_key_equal(const struct note_key *a, const struct note_key *b)
{
    return a->type == b->type && strcmp(a->name, b->name) == 0 &&
        memcmp(a->public_key, b->public_key, KEY_SIZE) == 0;
}

static int add_key(struct note_keys *keys, struct bytes line, struct error *err)
{
    struct note_key key = {0};
    int status = note_key_parse(line, &key, err);
    if (status != STATUS_OK) {
        return status;
    }
    for (size_t i = 0; i < keys->count; i++) {
        if (note_key_equal(&keys->keys[i], &key)) {
            return STATUS_OK;
        }
    }
    if (keys->count == NOTE_KEYS_MAX) {
        return error_set(err, STATUS_INVALID, "there are more than %d keys", NOTE_KEYS_MAX);
    }
    keys->keys[keys->count++] = key;
    return STATUS_OK;
}

int note_keys_parse(struct bytes text, struct note_keys *keys, struct error *err)
{
    keys->count = 0;
    for (size_t number = 1; text.size > 0; number++) {
        struct bytes line = text;
        if (!proof_take_until(&text, '\n', &line)) {
            text.size = 0;
        }
        line = trimmed(line);
        if (line.size > 0 && line.data[0] != '#' && add_key(keys, line, err) != STATUS_OK) {
            return error_wrap(err, STATUS_INVALID, "line %zu", number);
        }
    }
    return keys->count > 0 ? STATUS_OK : error_set(err, STATUS_INVALID, "there is no key in it");
}

static void grow_from_seed(struct note_signer *signer, uint8_t seed[KEY_SIZE])
{
    crypto_sign_seed_keypair(signer->key.public_key, signer->secret, seed);
    sodium_memzero(seed, KEY_SIZE);
}

int note_signer_make(
    struct note_signer *signer, const char *name, enum note_key_type type, struct error *err)
{
    *signer = (struct note_signer){.key.type = type};
    if (!name_is_valid(bytes_of_text(name))) {
        return error_set(err, STATUS_INVALID,
            "the name of a key has 1 to %d ASCII characters, and no space or plus",
            NOTE_NAME_SIZE - 1);
    }
    uint8_t seed[KEY_SIZE];
    random_bytes(seed, sizeof seed);
    grow_from_seed(signer, seed);
    memcpy(signer->key.name, name, strlen(name));
    signer->key.id = id_of(&signer->key);
    return STATUS_OK;
}

char *note_signer_text(const struct note_signer *signer, char out[NOTE_KEY_TEXT_SIZE])
{
    uint8_t seed[KEY_SIZE];
    crypto_sign_ed25519_sk_to_seed(seed, signer->secret);
    write_key(PRIVATE, &signer->key, seed, out);
    sodium_memzero(seed, sizeof seed);
    return out;
}

int note_signer_parse(struct bytes text, struct note_signer *signer, struct error *err)
{
    uint8_t seed[KEY_SIZE];
    text = trimmed(text);
    if (!proof_take_word(&text, PRIVATE) || !read_key(text, &signer->key, seed)) {
        return error_set(
            err, STATUS_INVALID, "this is not a private key of the form " PRIVATE "NAME+ID+KEY");
    }
    grow_from_seed(signer, seed);
    if (signer->key.id != id_of(&signer->key)) {
        note_signer_wipe(signer);
        return error_set(err, STATUS_INVALID, "the private key is damaged");
    }
    return STATUS_OK;
}

void note_signer_wipe(struct note_signer *signer)
{
    sodium_memzero(signer, sizeof *signer);
}

/* ---- notes ---- */

static bool is_plain_text(struct bytes text)
{
    for (size_t at = 0; at < text.size;) {
        utf8proc_int32_t c = 0;
        utf8proc_ssize_t size =
            utf8proc_iterate(text.data + at, (utf8proc_ssize_t)(text.size - at), &c);
        if (size <= 0 || (c < ' ' && c != '\n')) {
            return false;
        }
        at += (size_t)size;
    }
    return true;
}

struct signature_line {
    struct bytes whole; /* The whole line, with its newline. */
    struct bytes name;
    uint32_t id;
    struct bytes encoded;
};

static bool take_line(struct bytes *rest, struct signature_line *line)
{
    enum { HEAD = 8 }; /* The first 8 characters of base64 contain the id. */
    uint8_t head[HEAD];
    size_t size = 0;
    line->whole = *rest;
    if (!proof_take_word(rest, DASH) || !proof_take_until(rest, '\n', &line->encoded) ||
        !proof_take_until(&line->encoded, ' ', &line->name) || line->name.size == 0 ||
        memchr(line->name.data, '+', line->name.size) != NULL || line->encoded.size < HEAD ||
        !base64_decode(bytes_of(line->encoded.data, HEAD), head, &size) || size < ID_SIZE) {
        return false;
    }
    line->whole.size -= rest->size;
    line->id = id_at(head);
    return true;
}

static bool line_names(const struct signature_line *line, const struct note_key *key)
{
    return line->id == key->id && bytes_equal(line->name, bytes_of_text(key->name));
}

int signed_note_parse(struct bytes whole, struct signed_note *note, struct error *err)
{
    if (whole.size > NOTE_SIZE_MAX || !is_plain_text(whole)) {
        return error_set(err, STATUS_INVALID,
            "a signed note is UTF-8 of at most %d KiB, and its lines end without a carriage return",
            NOTE_SIZE_MAX >> 10);
    }
    size_t end = whole.size;
    while (end >= 2 && memcmp(whole.data + end - 2, "\n\n", 2) != 0) {
        end--;
    }
    if (end < 2 || end == whole.size) {
        return error_set(
            err, STATUS_INVALID, "a signed note ends with an empty line and its signatures");
    }
    note->text = bytes_of(whole.data, end - 1);
    note->signatures = bytes_of(whole.data + end, whole.size - end);
    struct signature_line line;
    struct bytes rest = note->signatures;
    for (int count = 1; rest.size > 0; count++) {
        if (count > NOTE_SIGNATURES_MAX || !take_line(&rest, &line)) {
            return error_set(err, STATUS_INVALID, "signature %d of the note is malformed", count);
        }
    }
    return STATUS_OK;
}

/* Builds the bytes that a key signs. A witness signs the time too. */
static int message_of(
    struct buffer *message, struct bytes text, enum note_key_type type, int64_t time)
{
    char head[48] = "";
    if (type == NOTE_KEY_WITNESS) {
        snprintf(head, sizeof head, "cosignature/v1\ntime %" PRId64 "\n", time);
    }
    int status = buffer_append(message, head, strlen(head));
    return status != STATUS_OK ? status : buffer_append(message, text.data, text.size);
}

static size_t signature_size(enum note_key_type type)
{
    return type == NOTE_KEY_WITNESS ? SIGNATURE_MAX : SIGNATURE_MAX - TIME_SIZE;
}

static int verify_line(
    struct bytes text, const struct signature_line *line, const struct note_key *key, int64_t *time)
{
    uint8_t raw[SIGNATURE_MAX];
    size_t size = signature_size(key->type);
    if (!proof_unbase64(line->encoded, raw, size)) {
        return STATUS_CORRUPT;
    }
    uint64_t stated = key->type == NOTE_KEY_WITNESS ? get_u64_be(raw + ID_SIZE) : 0;
    if (stated > INT64_MAX) {
        return STATUS_CORRUPT;
    }
    *time = (int64_t)stated;
    struct buffer message = {0};
    int status = message_of(&message, text, key->type, *time);
    if (status == STATUS_OK &&
        crypto_sign_verify_detached(raw + size - crypto_sign_BYTES, buffer_bytes(&message).data,
            message.size, key->public_key) != 0) {
        status = STATUS_CORRUPT;
    }
    buffer_deinit(&message);
    return status;
}

int signed_note_verify(const struct signed_note *note, const struct note_key *key, int64_t *time)
{
    int status = STATUS_NOT_FOUND;
    int64_t newest = 0;
    struct signature_line line;
    for (struct bytes rest = note->signatures; take_line(&rest, &line);) {
        int64_t stated = 0;
        if (!line_names(&line, key)) {
            continue;
        }
        status = verify_line(note->text, &line, key, &stated);
        if (status != STATUS_OK) {
            return status;
        }
        newest = stated > newest ? stated : newest;
    }
    if (time != NULL) {
        *time = newest;
    }
    return status;
}

int signed_note_verify_any(
    const struct signed_note *note, const struct note_keys *keys, struct error *err)
{
    bool found = false;
    for (size_t i = 0; i < keys->count; i++) {
        int status = signed_note_verify(note, &keys->keys[i], NULL);
        if (status != STATUS_OK && status != STATUS_NOT_FOUND) {
            return error_set(err, status, "the signature of %s %s", keys->keys[i].name,
                status == STATUS_CORRUPT ? "is wrong" : "was not checked: out of memory");
        }
        found = found || status == STATUS_OK;
    }
    return found ? STATUS_OK : error_set(err, STATUS_NOT_FOUND, "no known key has signed it");
}

int64_t signed_note_cosigned_at(const struct signed_note *note)
{
    uint64_t earliest = UINT64_MAX;
    uint8_t raw[SIGNATURE_MAX];
    struct signature_line line;
    for (struct bytes rest = note->signatures; take_line(&rest, &line);) {
        if (proof_unbase64(line.encoded, raw, sizeof raw) && get_u64_be(raw + ID_SIZE) < earliest) {
            earliest = get_u64_be(raw + ID_SIZE);
        }
    }
    return earliest <= INT64_MAX ? (int64_t)earliest : 0;
}

int signed_note_keep(
    const struct signed_note *note, const struct note_keys *keys, struct buffer *out)
{
    /* Copy the text and one more byte: the empty line that follows it in the parsed note. */
    int status = buffer_append(out, note->text.data, note->text.size + 1);
    for (size_t i = 0; i < keys->count && status == STATUS_OK; i++) {
        struct signature_line line;
        for (struct bytes rest = note->signatures; take_line(&rest, &line);) {
            if (line_names(&line, &keys->keys[i])) {
                status = buffer_append(out, line.whole.data, line.whole.size);
                break;
            }
        }
    }
    return status;
}

/* `text` may point into `note`, so it is copied before that buffer grows. */
static int add_signature(struct buffer *note, struct bytes text, const char *before,
    const struct note_signer *signer, int64_t time)
{
    assert(time >= 0 && text.size > 0 && text.data[text.size - 1] == '\n');
    uint8_t raw[SIGNATURE_MAX];
    size_t size = signature_size(signer->key.type);
    struct buffer message = {0};
    int status = message_of(&message, text, signer->key.type, time);
    if (status == STATUS_OK) {
        put_u32_be(raw, signer->key.id);
        put_u64_be(raw + ID_SIZE, (uint64_t)time); /* Only a witness's signature keeps the time. */
        crypto_sign_detached(raw + size - crypto_sign_BYTES, NULL, buffer_bytes(&message).data,
            message.size, signer->secret);
        char encoded[BASE64_SIZE(SIGNATURE_MAX) + 1];
        char line[sizeof DASH + NOTE_NAME_SIZE + sizeof encoded + 2];
        snprintf(line, sizeof line, "%s" DASH "%s %s\n", before, signer->key.name,
            proof_base64(raw, size, encoded));
        status = buffer_append(note, line, strlen(line));
    }
    buffer_deinit(&message);
    return status;
}

int signed_note_sign(struct buffer *note, const struct note_signer *signer, int64_t time)
{
    return add_signature(note, buffer_bytes(note), "\n", signer, time);
}

int signed_note_cosign(struct buffer *note, const struct note_signer *signer, int64_t time)
{
    struct signed_note parsed = {0};
    int status = signed_note_parse(buffer_bytes(note), &parsed, NULL);
    return status != STATUS_OK ? status : add_signature(note, parsed.text, "", signer, time);
}
