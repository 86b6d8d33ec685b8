/* The key that only the portals of a school have. It protects logins and the hashes of passwords.
 * The journal stores both, but an auditor or a thief of the log cannot test guesses against them.
 *
 * Threads: any. keys_hash() and keys_verify() take a tenth of a second and 32 MiB, so call them on
 * the thread pool. */
#ifndef PROTO_CREDENTIALS_KEYS_H
#define PROTO_CREDENTIALS_KEYS_H

#include "base/status.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum {
    KEYS_KEY_SIZE = 32,
    KEYS_LOGIN_SIZE = 32,   /* The HMAC of a login. */
    KEYS_HASH_SIZE = 128,   /* An argon2id string, with its NUL. */
    KEYS_SEALED_SIZE = 256, /* An encrypted hash in base64, with its NUL. */
    KEYS_CODE_SIZE = 15,    /* A code such as "4821-9930-1754". */
    KEYS_SECRET_MAX = 200,
    KEYS_MAIL_PERIOD_MS = 30 * 60 * 1000,
    KEYS_ADDRESS_CODE_SIZE = 7, /* A code such as "482193". */
    KEYS_BROWSER_KEY_SIZE = 45, /* 32 bytes in base64, with the NUL. */
    KEYS_CALENDAR_SIZE = 16,
    KEYS_CARD_CODES = 300,
    /* One reserve code for each day of a month. They are numbered after the other codes. */
    KEYS_CARD_RESERVE_CODES = 31,
    KEYS_CARD_CODE_SIZE = 9, /* A code such as "48219930". */
    KEYS_MARK_SIZE = 60,     /* A keys_mark() token: 16 digits, 32 bytes in base64, and the NUL. */
};

struct keys {
    uint8_t login_key[KEYS_KEY_SIZE];
    uint8_t seal_key[KEYS_KEY_SIZE];
    uint8_t browser_key[KEYS_KEY_SIZE];
    uint8_t address_key[KEYS_KEY_SIZE];
    uint8_t mail_key[KEYS_KEY_SIZE];
    uint8_t calendar_key[KEYS_KEY_SIZE];
    uint8_t unsubscribe_key[KEYS_KEY_SIZE];
    uint8_t card_key[KEYS_KEY_SIZE];
    uint8_t push_key[KEYS_KEY_SIZE];   /* The VAPID private key for pushes (RFC 8292). */
    char nobodys_hash[KEYS_HASH_SIZE]; /* The hash of a password that nobody knows. */
};

/* Writes a new key to a new file that only its owner can read. STATUS_EXISTS: the file is there. */
int keys_create(const char *path, struct error *err);
/* Reads the key file by keys_read(), and derives all keys by keys_derive(). */
int keys_open(struct keys *keys, const char *path, struct error *err);

/* Writes the given key to a new file, as keys_create() does. */
int keys_write(const char *path, const uint8_t key[KEYS_KEY_SIZE], struct error *err);
/* Reads a key file. STATUS_INVALID: it is missing, holds no key, or others may read it. */
int keys_read(const char *path, uint8_t key[KEYS_KEY_SIZE], struct error *err);
/* Like keys_read(), but accepts any file mode: for a caller that only warns about the mode. */
int keys_read_any_mode(const char *path, uint8_t key[KEYS_KEY_SIZE], struct error *err);
/* Derives the key of one school from the key of a portal that serves all schools. A school's own
 * portal gets only this key, which reveals nothing about the keys of other schools. */
void keys_of_school(
    const uint8_t district[KEYS_KEY_SIZE], uint64_t school, uint8_t key[KEYS_KEY_SIZE]);
/* Derives all keys of struct keys from the key of one school. */
void keys_derive(struct keys *keys, const uint8_t key[KEYS_KEY_SIZE]);

/* The account to which an encrypted hash belongs. It cannot be decrypted for another account. */
struct keys_owner {
    uint64_t school, person;
};

/* A login that begins with this byte is a name at an external sign-in provider, which the school
 * has bound to an account. UTF-8 never has this byte, so nobody can type such a login. */
#define KEYS_BOUND "\xff"
bool keys_is_bound(const char *login);
/* Returns the login as people see it, without the byte KEYS_BOUND. */
const char *keys_login_name(const char *login);

/* Hashes a login. Case, ё and repeated spaces are ignored: «Иванова  Анна» is «иванова анна». In a
 * bound login they matter, because a provider may give such names to different people. */
void keys_login(
    const struct keys *keys, uint64_t school, const char *login, uint8_t out[KEYS_LOGIN_SIZE]);

/* Makes a code of twelve digits in three groups. Digits can be read out and typed in any layout. */
void keys_make_code(char code[KEYS_CODE_SIZE]);
/* Removes the spaces and hyphens between the groups of a code. */
void keys_clean_code(char *code);

/* Hashes a password or code with argon2id. Returns false if there is no memory. */
bool keys_hash(const char *secret, char hash[KEYS_HASH_SIZE]);
bool keys_verify(const char *hash, const char *secret);

void keys_seal(const struct keys *keys, const struct keys_owner *owner,
    const char hash[KEYS_HASH_SIZE], char sealed[KEYS_SEALED_SIZE]);
/* Returns false if the hash was encrypted with another key, or for another account. */
bool keys_unseal(const struct keys *keys, const struct keys_owner *owner, const char *sealed,
    char hash[KEYS_HASH_SIZE]);

/* Derives the code by which a person proves that she receives the messages sent to this address. It
 * is always the same. channel is a zhurnal.v1.NoticeChannel. */
void keys_address_code(const struct keys *keys, const struct keys_owner *owner, unsigned channel,
    const char *address, char code[KEYS_ADDRESS_CODE_SIZE]);

/* Derives the code with which a parent signs in after forgetting the password, in the form of
 * keys_make_code(). `credential` is a hash that changes with each password. now_ms is since 1970
 * UTC. A code is accepted during the period in which it was made, and during the next one. */
void keys_mail_code(const struct keys *keys, const struct keys_owner *owner,
    const uint8_t credential[KEYS_KEY_SIZE], int64_t now_ms, char code[KEYS_CODE_SIZE]);
bool keys_is_mail_code(const struct keys *keys, const struct keys_owner *owner,
    const uint8_t credential[KEYS_KEY_SIZE], int64_t now_ms, const char *typed);

/* Identifies a printed card of codes, by the values of its CardIssued event. */
struct keys_card {
    struct keys_owner owner;
    uint64_t nonce;
};
/* Derives the code with this number on the card. number counts from 1. */
void keys_card_code(const struct keys *keys, const struct keys_card *card, unsigned number,
    char code[KEYS_CARD_CODE_SIZE]);
/* Whether `typed` is the card's code with this number. Spaces and hyphens are ignored. */
bool keys_is_card_code(
    const struct keys *keys, const struct keys_card *card, unsigned number, const char *typed);
/* Signs a hash with the key for printed cards, as for the cookie that spares a device the codes. */
void keys_card_sign(
    const struct keys *keys, const uint8_t hash[KEYS_KEY_SIZE], uint8_t mac[KEYS_KEY_SIZE]);

/* Derives the key for the data that a person's browser stores for use without a network. It is
 * always the same for one person, and the browser knows it only while that person is signed in. */
void keys_browser_key(
    const struct keys *keys, const struct keys_owner *owner, char key[KEYS_BROWSER_KEY_SIZE]);

/* Signs the hash of what a personal device stores about its session. */
void keys_device_token(
    const struct keys *keys, const uint8_t hash[KEYS_KEY_SIZE], uint8_t mac[KEYS_KEY_SIZE]);

/* Derives the secret in the URL of a calendar that the owner made for this pupil at made_at_ms. */
void keys_calendar(const struct keys *keys, const struct keys_owner *owner, uint64_t pupil,
    int64_t made_at_ms, uint8_t secret[KEYS_CALENDAR_SIZE]);

/* Makes the token ("mark") that a browser stores after a sign-in with this login. It later proves
 * that sign-in to each portal of the school. browser: a number that no other browser has. */
void keys_mark(const struct keys *keys, const uint8_t login[KEYS_LOGIN_SIZE], uint64_t browser,
    char mark[KEYS_MARK_SIZE]);
bool keys_is_mark(const struct keys *keys, const uint8_t login[KEYS_LOGIN_SIZE], const char *mark);
/* Returns the browser's number from a valid mark, or else a new number. mark may be NULL. */
uint64_t keys_browser_of(
    const struct keys *keys, const uint8_t login[KEYS_LOGIN_SIZE], const char *mark);

#endif
