/* Where pushes may go, and RFC 8291's example. Only a socket of this test is ever called. */
#include "base/base64.h"
#include "portal/notifications/courier_push.h"
#include "tests/lib/environment.h"
#include "tests/lib/random.h"
#include "tests/lib/test.h"

#include <arpa/inet.h>
#include <poll.h>
#include <stdio.h>
#include <unistd.h>

/* The browser of RFC 8291 §5. */
#define KEY \
    "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4"
#define AUTH "BTBZMqHH6r4Tts7J_aSIgg"
#define KEYS " " KEY " " AUTH

static const char HOSTS[] = "push.example *.below.example 127.0.0.1:8090";

static size_t decode(const char *text, uint8_t *out)
{
    uint8_t bytes[PUSH_BODY_MAX];
    size_t size;
    assert_true(base64_decode(bytes_of(text, strlen(text)), bytes, &size));
    memcpy(out, bytes, size);
    return size;
}

static void the_example_of_rfc_8291_comes_out(void **state)
{
    (void)state;
    struct push_address address;
    struct push_once once;
    struct push_body body, wanted;
    char ours[PUSH_PUBLIC_TEXT_SIZE];
    assert_true(push_address_read(&address, "https://push.example/a" KEYS, HOSTS));
    (void)decode("yfWPiYE-n46HLnH0KqZOF1fJJU3MYrct3AELtAQ-oRw", once.secret);
    (void)decode("DGv6ra1nlYgDCS1FRnbzlw", once.salt);
    wanted.size = decode("DGv6ra1nlYgDCS1FRnbzlwAAEABBBP4z9KsN6nGRTbVYI_"
                         "c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmYWAmS"
                         "6TlzAC8wEqKK6PBru3jl7A_"
                         "yl95bQpu6cVPTpK4Mqgkf1CXztLVBSt2Ks3oZwbuwXPXLWyouBWLVWGNWQexSgSxsj_Qu"
                         "lcy4a-fN",
        wanted.bytes);
    assert_true(push_crypto_encrypt(
        &address.browser, &once, "When I grow up, I want to be a watermelon", &body));
    assert_int_equal(body.size, wanted.size);
    assert_memory_equal(body.bytes, wanted.bytes, wanted.size);
    assert_true(push_crypto_public_key(once.secret, ours));
    assert_string_equal(ours,
        "BP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmYWAmS6TlzAC8wEqKK6PBru3jl7A8");
    memset(once.secret, UINT8_MAX, sizeof once.secret);
    assert_true(push_crypto_public_key(once.secret, ours));
}

/* The origin; "": it is refused. */
static const char *origin_of(const char *endpoint, const char *hosts)
{
    static struct push_address address;
    char text[2 * PUSH_ADDRESS_SIZE];
    (void)snprintf(text, sizeof text, "%s" KEYS, endpoint);
    return push_address_read(&address, text, hosts) ? address.origin : "";
}

static void the_services_of_four_browsers_are_the_default(void **state)
{
    (void)state;
    assert_string_equal(origin_of("https://fcm.googleapis.com/fcm/send/d1:APA-9_b", ""),
        "https://fcm.googleapis.com");
    assert_string_equal(
        origin_of("https://jmt17.google.com/fcm/send/d1:APA-9_b", ""), "https://jmt17.google.com");
    assert_string_equal(
        origin_of("https://web.push.apple.com:443/QG", ""), "https://web.push.apple.com");
    assert_string_not_equal(
        origin_of("https://updates.push.services.mozilla.com/wpush/v2/gA", ""), "");
    assert_string_not_equal(
        origin_of("https://wns2-db5p.notify.windows.com/w/?token=B%2b%3d", ""), "");
    assert_string_equal(origin_of("http://127.0.0.1:8090/a", ""), "");
    assert_string_equal(origin_of("https://fcm.googleapis.com/a", HOSTS), "");
}

static void only_https_to_a_listed_host_is_taken(void **state)
{
    (void)state;
    static const char *const refused[] = {"", "https://push.example", "http://push.example/a",
        "ftp://push.example/a", "HTTPS://push.example/a", "https://push.example:8443/a",
        "https://push.example:0443/a", "https://push.example./a", "https://xpush.example/a",
        "https://a.push.example/a", "https://push.example.other.example/a",
        "https://push.example@other.example/a", "https://other.example@push.example/a",
        "https://other.example#.below.example/a", "https://other.example?.below.example/a",
        "https://other.example\\.below.example/a", "https://other.example%2f.below.example/a",
        "https://below.example/a", "https://.below.example/a", "https://xbelow.example/a",
        "https://*.below.example/a", "https://push.example/a#b", "https://push.example/a\r\nb:c",
        "https://push.example/\"", "https://push.example/я", "https://127.0.0.1:8090/a",
        "http://127.0.0.1:8091/a", "http://127.0.0.1/a", "http://[::1]:8090/a"};
    for (size_t i = 0; i < sizeof refused / sizeof *refused; i++) {
        if (origin_of(refused[i], HOSTS)[0] != '\0') {
            fail_msg("%s is taken", refused[i]);
        }
    }
    assert_string_equal(
        origin_of("https://a.b.below.example/", HOSTS), "https://a.b.below.example");
    assert_string_equal(origin_of("http://127.0.0.1:8090/a", HOSTS), "http://127.0.0.1:8090");
    char endpoint[PUSH_ADDRESS_SIZE];
    const int longest = PUSH_ADDRESS_SIZE - (int)sizeof("https://push.example/" KEYS);
    for (int more = 0; more < 2; more++) {
        (void)snprintf(endpoint, sizeof endpoint, "https://push.example/%0*d", longest + more, 0);
        assert_int_equal(origin_of(endpoint, HOSTS)[0] == '\0', more);
    }
}

static void the_keys_must_be_those_of_a_browser(void **state)
{
    (void)state;
    struct push_address address;
    char off_the_curve[] = "https://push.example/a" KEYS;
    strchr(off_the_curve, ' ')[9] = 'A';
    assert_false(push_address_read(&address, off_the_curve, HOSTS));
    assert_false(push_address_read(&address, "https://push.example/a " KEY, HOSTS));
    assert_false(push_address_read(&address, "https://push.example/a " AUTH " " KEY, HOSTS));
    assert_false(push_address_read(&address, "https://push.example/a" KEYS " x", HOSTS));
}

static void a_list_of_hosts_has_only_names_or_this_machine(void **state)
{
    (void)state;
    static const char *const wrong[] = {"*", "*.", "*.example", "https://push.example",
        "Push.example", "10.0.0.1", "10.0.0.1:80", "127.0.0.1", "127.0.0.1:0", "127.0.0.1:65536",
        "a.example,b.example"};
    assert_true(push_hosts_are_valid("") && push_hosts_are_valid(HOSTS));
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++) {
        assert_false(push_hosts_are_valid(wrong[i]));
    }
}

/* Whatever is taken after some signs were changed, a listed host stands before its first slash. */
static void no_change_of_signs_leads_to_another_host(void **state)
{
    (void)state;
    static const char signs[] = "@:/\\#?.%[] \t-a0";
    struct random_stream random = {from_environment("ZHURNAL_SEED", 1)};
    unsigned taken = 0;
    for (int round = 0; round < 20000; round++) {
        char endpoint[] = "https://other.example.below.example:443/a.example/b";
        for (unsigned n = 1 + random_below(&random, 3); n > 0; n--) {
            endpoint[random_below(&random, sizeof endpoint - 1)] =
                signs[random_below(&random, sizeof signs - 1)];
        }
        const char *origin = origin_of(endpoint, HOSTS);
        if (origin[0] != '\0') {
            const char *host = origin + strlen("https://"), *rest = endpoint + strlen(origin);
            assert_memory_equal(endpoint, "https://", strlen("https://"));
            assert_memory_equal(endpoint, origin, strlen(origin));
            assert_true(rest[0] == '/' || strncmp(rest, ":443/", strlen(":443/")) == 0);
            assert_null(strpbrk(host, "@:/\\#?%[] \t"));
            assert_string_equal(host + strlen(host) - strlen(".below.example"), ".below.example");
            taken++;
        }
    }
    assert_true(taken > 0);
}

static bool is_public(const char *text)
{
    struct sockaddr_in v4 = {.sin_family = AF_INET};
    struct sockaddr_in6 v6 = {.sin6_family = AF_INET6};
    if (inet_pton(AF_INET, text, &v4.sin_addr) == 1) {
        return push_ip_is_public((struct sockaddr *)&v4);
    }
    assert_int_equal(inet_pton(AF_INET6, text, &v6.sin6_addr), 1);
    return push_ip_is_public((struct sockaddr *)&v6);
}

static void private_addresses_are_told_from_public_ones(void **state)
{
    (void)state;
    static const char *const inside[] = {"0.0.0.0", "10.255.0.1", "100.64.0.0", "100.127.255.255",
        "127.0.0.1", "169.254.0.1", "172.16.0.0", "172.31.255.255", "192.168.1.1", "198.19.0.1",
        "224.0.0.1", "255.255.255.255", "::", "::1", "::ffff:10.0.0.1", "64:ff9b::a00:1", "fd00::1",
        "fe80::1", "ff02::1", "2001::1", "2002:a00:1::1"};
    static const char *const outside[] = {"9.255.255.255", "100.63.255.255", "100.128.0.0",
        "172.15.255.255", "172.32.0.0", "223.255.255.255", "2001:200::1", "2a00::1"};
    for (size_t i = 0; i < sizeof inside / sizeof *inside; i++) {
        assert_false(is_public(inside[i]));
    }
    for (size_t i = 0; i < sizeof outside / sizeof *outside; i++) {
        assert_true(is_public(outside[i]));
    }
}

static size_t await_push(struct courier_push *courier, struct courier_answer *answer)
{
    size_t place;
    while (!courier_push_step(courier, &place, answer)) {
        courier_push_sleep(courier, 1000);
    }
    return place;
}

/* The address is this test's own socket, as if a listed name had resolved to it. */
static void the_courier_calls_no_private_address_and_waits_for_no_silent_one(void **state)
{
    (void)state;
    static const struct portal_config config = {.push = "mailto:admin@district.example"};
    static const uint8_t key[PUSH_SECRET_SIZE] = {1};
    struct sockaddr_in own = {.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
    socklen_t size = sizeof own;
    struct pollfd listener = {
        .fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0), .events = POLLIN};
    assert_int_equal(bind(listener.fd, (struct sockaddr *)&own, size), 0);
    assert_int_equal(listen(listener.fd, 1), 0);
    assert_int_equal(getsockname(listener.fd, (struct sockaddr *)&own, &size), 0);
    char host[32], text[PUSH_ADDRESS_SIZE];
    struct push_address address;
    struct courier_answer answer;
    (void)snprintf(host, sizeof host, "127.0.0.1:%d", ntohs(own.sin_port));
    (void)snprintf(text, sizeof text, "http://%s/a" KEYS, host);
    assert_true(push_address_read(&address, text, host));
    address.is_local = false;

    courier_library_init();
    struct courier_push *courier = courier_push_open(&config, key);
    assert_true(courier_push_begin(courier, 0, &address, "text"));
    assert_int_equal(await_push(courier, &answer), 0);
    assert_string_equal(answer.reason, "its name resolves to a private address");
    assert_int_equal(poll(&listener, 1, 0), 0);

    /* The socket never answers, and a later push ends all the same. */
    struct push_address silent = address;
    silent.is_local = true;
    *strrchr(silent.endpoint, 'a') = 'b';
    assert_true(courier_push_begin(courier, 0, &silent, "text"));
    assert_true(courier_push_begin(courier, 1, &address, "text"));
    assert_int_equal(await_push(courier, &answer), 1);
    courier_push_close(courier);
    (void)close(listener.fd);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_example_of_rfc_8291_comes_out),
        cmocka_unit_test(the_services_of_four_browsers_are_the_default),
        cmocka_unit_test(only_https_to_a_listed_host_is_taken),
        cmocka_unit_test(the_keys_must_be_those_of_a_browser),
        cmocka_unit_test(a_list_of_hosts_has_only_names_or_this_machine),
        cmocka_unit_test(no_change_of_signs_leads_to_another_host),
        cmocka_unit_test(private_addresses_are_told_from_public_ones),
        cmocka_unit_test(the_courier_calls_no_private_address_and_waits_for_no_silent_one),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
