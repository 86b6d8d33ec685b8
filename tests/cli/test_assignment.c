/* What a new machine accepts: the code as people retype it, and the one message. Also the time
 * zones of school add. */
#include "cli/setup/pairing/assignment.h"
#include "cli/setup/pairing/pairing_code.h"
#include "cli/setup/school/time_zone.h"
#include "proto/proof/checkpoint.h"
#include "rpc/cluster/signed_settings/settings_sign.h"
#include "tests/lib/pairing_fixture.h"
#include "tests/lib/random.h"
#include "tests/lib/test.h"

#include <ctype.h>
#include <unistd.h>

static struct pairing_fixture f, other;

static int set_up(void **state)
{
    (void)state;
    pairing_fixture_init(&f);
    pairing_fixture_init(&other);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    pairing_fixture_deinit(&f);
    pairing_fixture_deinit(&other);
    return 0;
}

/* ---- codes ---- */

static void retype(struct buffer *typed, char sign, struct random_stream *seed)
{
    static const char *const ways[][4] = {{"0", "O", "o", "О"}, {"1", "l", "I", "L"},
        {"-", " ", "", " – "}, {"a", "A", "а", "А"}, {"p", "P", "р", "Р"}};
    char same[] = {(char)(random_next(seed) % 2 == 0 ? sign : toupper(sign)), '\0'};
    const char *text = same;
    for (size_t i = 0; i < sizeof ways / sizeof *ways; i++) {
        text = ways[i][0][0] == sign ? ways[i][random_next(seed) % 4] : text;
    }
    assert_int_equal(buffer_append(typed, text, strlen(text)), STATUS_OK);
}

static void any_code_survives_retyping(void **state)
{
    struct random_stream seed = {1};
    (void)state;
    for (unsigned round = 0; round < 1000; round++) {
        struct pairing_code code;
        struct pairing_code read;
        struct buffer typed = {0};
        char text[PAIRING_CODE_TEXT_SIZE];
        for (size_t i = 0; i < sizeof code; i++) {
            ((uint8_t *)&code)[i] = (uint8_t)random_next(&seed);
        }
        for (const char *at = pairing_code_text(&code, text); *at != '\0'; at++) {
            retype(&typed, *at, &seed);
        }
        assert_int_equal(pairing_code_parse(buffer_bytes(&typed), &read, NULL), STATUS_OK);
        assert_memory_equal(&read, &code, sizeof code);
        assert_int_equal(buffer_append(&typed, "7", 1), STATUS_OK);
        assert_int_equal(pairing_code_parse(buffer_bytes(&typed), &read, NULL), STATUS_INVALID);
        buffer_deinit(&typed);
    }
}

/* ---- the message ---- */

/* words NULL: it must be accepted. */
static void assert_read(const char *words)
{
    struct buffer encoded = {0};
    struct assignment assignment;
    struct error err = {0};
    pairing_fixture_pack(&f, &encoded);
    int status = assignment_read(
        &assignment, buffer_bytes(&encoded), &f.offer, buffer_bytes(&f.node_key.public_key), &err);
    assignment_deinit(&assignment);
    buffer_deinit(&encoded);
    if ((status == STATUS_OK) != (words == NULL) ||
        (words != NULL && strstr(err.text, words) == NULL)) {
        fail_msg("expected '%s', got '%s'", words != NULL ? words : "", err.text);
    }
}

static void no_text_adds_a_line_to_a_configuration(void **state)
{
    static const char *const texts[] = {
        "", "a:1\n[tls]", "a:1 {", "../a:1", "a:1#", "a;b:1", "a:0"};
    char **const places[] = {&f.members[0], &f.node.address, &f.portal.name};
    (void)state;
    assert_read(NULL);
    for (size_t p = 0; p < sizeof places / sizeof *places; p++) {
        char *valid = *places[p];
        for (size_t t = 0; t < sizeof texts / sizeof *texts; t++) {
            *places[p] = (char *)texts[t];
            assert_read(places[p] == &f.portal.name ? "not a host name" : "HOST:PORT");
        }
        *places[p] = valid;
    }
}

static void certificates_are_for_this_machine(void **state)
{
    const ProtobufCBinaryData node = f.node.certificate;
    (void)state;
    f.node.certificate = f.portal.certificate;
    assert_read("not for this machine");
    f.node.certificate = f.message.authority;
    assert_read("not for this machine");
    f.node.certificate = node;
    f.offer.portal_public_key = other.offer.portal_public_key;
    assert_read("not for this machine");
    f.message.portal = NULL;
    assert_read(NULL);
    f.message.authority = other.message.authority;
    assert_read("");
    f.message.authority = node;
    assert_read("no CA certificate");
}

static void a_revoked_name_is_refused(void **state)
{
    struct settings_signer signer = {.authority = f.authority, .now_ms = 1};
    (void)state;
    assert_int_equal(
        signed_settings_create(&signer.settings, authority_certificate(f.authority), NULL), 0);
    assert_int_equal(
        signed_settings_revoke(&signer, IDENTITY_FRONTEND, "portal-1", NULL), STATUS_OK);
    Zhurnal__V1__Order item = signed_settings_at(signer.settings, 0)->message;
    Zhurnal__V1__Order *list = &item;
    f.message.orders = &list;
    f.message.n_orders = 1;
    assert_read("is revoked");
    f.message.portal = NULL;
    assert_read(NULL);
    item.signature.len--;
    assert_read("");
    signed_settings_destroy(signer.settings);
}

static void a_journal_stays_with_its_cluster_and_its_id(void **state)
{
    (void)state;
    f.offer.node = PAIRING_FIXTURE_NODE;
    f.offer.cluster.len = UUID_SIZE;
    f.offer.cluster.data = (uint8_t *)authority_cluster(other.authority);
    assert_read("another cluster");
    f.offer.cluster.data = (uint8_t *)authority_cluster(f.authority);
    assert_read(NULL);
    f.node.founds = true;
    assert_read("holds the data");
    f.node.founds = false;
    f.offer.node_runs = true;
    assert_read("runs a node");
    f.offer.node_runs = false;
    f.offer.node++;
    assert_read("holds the data");
}

static void sub_names_are_letters_before_the_name(void **state)
{
    static const char *const wrong[] = {"", "j.example", "b.other.example", "bb.j.example",
        "B.j.example", "z.j.example", "a.j.example", "b.j.example:1", "b.j.example {",
        "*.j.example"};
    static char *list[] = {(char *)"a.j.example", (char *)"c.j.example"};
    (void)state;
    f.portal.name = (char *)"j.example";
    f.portal.own_sub_name = (char *)"a.j.example";
    assert_read("sub-names");
    f.portal.sub_names = list;
    f.portal.n_sub_names = 2;
    assert_read(NULL);
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++) {
        list[1] = (char *)wrong[i];
        assert_read("sub-names");
    }
    f.portal.n_sub_names = 1;
    f.portal.own_sub_name = (char *)"c.j.example";
    assert_read("sub-names");
    f.portal.name = (char *)"10.0.0.1";
    f.portal.own_sub_name = list[0] = (char *)"a.10.0.0.1";
    assert_read("sub-names");
}

static void a_short_key_is_refused(void **state)
{
    (void)state;
    f.portal.key.len--;
    assert_read("keys of the portal");
}

static void make_log_key(const struct pairing_fixture *of, char private_text[NOTE_KEY_TEXT_SIZE],
    char public_text[NOTE_KEY_TEXT_SIZE])
{
    char name[CHECKPOINT_KEY_NAME_SIZE];
    struct note_signer signer;
    (void)checkpoint_key_name(authority_cluster(of->authority), name);
    assert_int_equal(note_signer_make(&signer, name, NOTE_KEY_LOG, NULL), STATUS_OK);
    (void)note_signer_text(&signer, private_text);
    (void)note_key_text(&signer.key, public_text);
}

static void keys_for_checkpoints_are_of_this_cluster(void **state)
{
    static char own[2][NOTE_KEY_TEXT_SIZE];
    static char foreign[2][NOTE_KEY_TEXT_SIZE];
    static char *list[1];
    (void)state;
    make_log_key(&f, own[0], own[1]);
    make_log_key(&other, foreign[0], foreign[1]);
    f.node.log_key = own[0];
    f.message.log_public_keys = list;
    f.message.n_log_public_keys = 1;
    list[0] = own[1];
    assert_read(NULL);
    list[0] = foreign[1];
    assert_read("does not sign for this cluster");
    list[0] = own[0];
    assert_read("the key for checkpoints");
    list[0] = own[1];
    f.node.log_key = foreign[0];
    assert_read("does not sign for this cluster");
}

/* ---- time zones ---- */

static void zones_are_read_as_people_name_them(void **state)
{
    static const struct {
        const char *text;
        int32_t minutes;
    } zones[] = {{"+03:00", 180}, {"3", 180}, {"UTC+5", 300}, {"utc +5", 300}, {"+0530", 330},
        {"-3:30", -210}, {"MSK", 180}, {"МСК+2", 300}, {"МСК−1", 120}, {"Europe/Moscow", 180},
        {"UTC", 0}};
    static const char *const wrong[] = {"", "+", "180", "+15", "+3:7", "+3:60", "MSK+12",
        "Mars/Olympus", "Asia", "../../etc/passwd"};
    int32_t minutes = 0;
    (void)state;
    for (size_t i = 0; i < sizeof zones / sizeof *zones; i++) {
        assert_true(time_zone_parse(zones[i].text, &minutes));
        assert_int_equal(minutes, zones[i].minutes);
    }
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++) {
        assert_false(time_zone_parse(wrong[i], &minutes));
    }
    if (access("/usr/share/zoneinfo/Asia/Yekaterinburg", R_OK) == 0) {
        assert_true(time_zone_parse("Asia/Yekaterinburg", &minutes));
        assert_int_equal(minutes, 300);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(any_code_survives_retyping),
        TEST_WITH_FIXTURE(no_text_adds_a_line_to_a_configuration),
        TEST_WITH_FIXTURE(keys_for_checkpoints_are_of_this_cluster),
        TEST_WITH_FIXTURE(certificates_are_for_this_machine),
        TEST_WITH_FIXTURE(a_revoked_name_is_refused),
        TEST_WITH_FIXTURE(a_journal_stays_with_its_cluster_and_its_id),
        TEST_WITH_FIXTURE(a_short_key_is_refused),
        TEST_WITH_FIXTURE(sub_names_are_letters_before_the_name),
        cmocka_unit_test(zones_are_read_as_people_name_them),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
