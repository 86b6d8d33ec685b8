/* Loaded by LD_PRELOAD into all that a test script starts: passwords get the cheapest argon2id that
 * libsodium makes. A hash names its own cost, so checking it is cheap too.
 *
 * The product has no setting for this. A test of overload calls use_real_password_cost(). */
#include <sodium.h>

#include <dlfcn.h>

int crypto_pwhash_str_alg(char out[crypto_pwhash_STRBYTES], const char *const passwd,
    unsigned long long passwdlen, unsigned long long opslimit, size_t memlimit, int alg)
{
    int (*real)(char *, const char *, unsigned long long, unsigned long long, size_t, int);
    *(void **)&real = dlsym(RTLD_NEXT, "crypto_pwhash_str_alg");
    (void)opslimit;
    (void)memlimit;
    return real(
        out, passwd, passwdlen, crypto_pwhash_OPSLIMIT_MIN, crypto_pwhash_MEMLIMIT_MIN, alg);
}
