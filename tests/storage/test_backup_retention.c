/* Which of the chains of backups go, with given times. */
#include "storage/chain/backup_retention.h"
#include "tests/lib/test.h"

#include <string.h>

enum { DAYS_MAX = 64, ACT = 100 };

static const int64_t DAY_MS = 24 * INT64_C(60) * 60 * 1000;

static struct own_chain chain_list[DAYS_MAX];

static int64_t day(size_t number)
{
    return (int64_t)(number + 1) * DAY_MS;
}

/* A letter is a day: F has a full backup, and i an increment. S has a full one after a scrub, and M
 * one after a mend, which has no scrubbed index. D has a full one whose damage shows when it is
 * read, O one of another history, and K one with the key of a former authority. A dot has
 * nothing. */
static struct backup_retention given(const char *days, uint64_t keep, size_t today)
{
    uint64_t scrubbed = 0;
    uint64_t scrubs = 0;
    size_t first = DAYS_MAX;
    for (size_t i = 0; days[i] != '\0'; i++) {
        scrubbed = days[i] == 'S' ? ++scrubs * ACT : days[i] == 'M' ? 0 : scrubbed;
        if (strchr(".i", days[i]) == NULL) {
            chain_list[--first] = (struct own_chain){.last = i,
                .scrubbed = scrubbed,
                .is_ours = true,
                .history = days[i] == 'O' ? HISTORY_OTHER : HISTORY_CONTINUED,
                .has_former_key = days[i] == 'K',
                .agreed_ms = day(i)};
        }
    }
    return (struct backup_retention){.keep = keep,
        .makes_chains = true,
        .chains = chain_list + first,
        .count = DAYS_MAX - first,
        .present = chain_list + first,
        .agreed_ms = day(today)};
}

/* `staying` has a dot in place of each backup that goes. */
static void assert_stay(
    const struct backup_retention *retention, const char *days, const char *staying)
{
    char found[DAYS_MAX + 1] = "";
    memcpy(found, days, strlen(days) + 1);
    for (struct own_chain *chain; (chain = backup_retention_to_read(retention)) != NULL;) {
        chain->is_damaged = days[chain->last] == 'D';
        chain->is_read = !chain->is_damaged;
    }
    for (size_t i = 0; i < retention->count; i++) {
        char *full = &found[retention->chains[i].last];
        if (backup_retention_goes(retention, &retention->chains[i]) != NULL) {
            memset(full, '.', 1 + strspn(full + 1, "i"));
        }
    }
    assert_string_equal(found, staying);
}

/* Today is the last day. */
static void expect(const char *days, uint64_t keep, const char *staying)
{
    const struct backup_retention retention = given(days, keep, strlen(days) - 1);
    assert_stay(&retention, days, staying);
}

static void keep_counts_full_backups_and_a_chain_goes_whole(void **state)
{
    (void)state;
    expect("FFFF", 3, ".FFF");
    expect("FiiiFiii", 2, "FiiiFiii");
    expect("FiiiFiiiF", 2, "....FiiiF");
    expect("FiiiFiiiFi", 1, "........Fi");
    expect("Fiiiiiiiiiiiiiiiiiiii", 1, "Fiiiiiiiiiiiiiiiiiiii");
}

static void a_chain_that_a_jump_has_begun_pushes_out_only_old_ones(void **state)
{
    (void)state;
    struct backup_retention retention = given("FFFF", 2, 3);
    retention.makes_chains = false;
    retention.every_ms = 2 * DAY_MS;
    retention.chains[1].ahead_ms = 400 * DAY_MS;
    assert_stay(&retention, "FFFF", "FFFF");
    retention.agreed_ms = day(4);
    assert_stay(&retention, "FFFF", ".FFF");

    retention = given("..FiFiF", 2, 0);
    retention.chains[0].agreed_ms = day(0);
    assert_stay(&retention, "..FiFiF", "..FiFiF");
}

static void a_damaged_chain_pushes_no_chain_out(void **state)
{
    (void)state;
    expect("FiDiF", 2, "FiDiF");
    expect("FiDiFF", 2, "....FF");
    expect("FFFDi", 2, "FFFDi");
    expect("FSDiiiiiiii", 5, "FSDiiiiiiii");
}

static void older_chains_go_seven_days_after_a_scrub(void **state)
{
    (void)state;
    expect("FiFiSiiiiii", 3, "FiFiSiiiiii");
    expect("FiFiSiiiiiii", 3, "....Siiiiiii");
    expect("FiFiS", 2, "..FiS");
    struct backup_retention retention = given("FiFiSi", 3, 5);
    assert_int_equal(backup_retention_next_ms(&retention), day(4 + BACKUP_AFTER_SCRUB_DAYS));
    retention = given("FiSiFi", 3, 5);
    assert_int_equal(backup_retention_next_ms(&retention), day(2 + BACKUP_AFTER_SCRUB_DAYS));
    retention = given("SiFi", 3, 3);
    assert_int_equal(backup_retention_next_ms(&retention), INT64_MAX);
}

static void a_power_cut_before_the_scrub_does_not_shorten_the_seven_days(void **state)
{
    (void)state;
    struct backup_retention retention = given("FiFiSi", 3, 10);
    retention.chains[0].ahead_ms = 2 * DAY_MS;
    retention.chains[0].agreed_ms -= 2 * DAY_MS;
    assert_stay(&retention, "FiFiSi", "FiFiSi");
    assert_int_equal(backup_retention_next_ms(&retention), day(4 + BACKUP_AFTER_SCRUB_DAYS));
}

static void a_clock_that_is_far_off_does_not_change_the_seven_days(void **state)
{
    (void)state;
    for (int64_t days = -400; days <= 400; days += 800) {
        const struct backup_retention retention = given("FiFiSi", 3, 10);
        retention.chains[0].ahead_ms = days * DAY_MS;
        assert_int_equal(backup_retention_next_ms(&retention), day(4 + BACKUP_AFTER_SCRUB_DAYS));
    }
}

static void a_later_scrub_does_not_lengthen_the_wait_of_an_earlier_one(void **state)
{
    (void)state;
    expect("FiSiiiSiii", 5, "..SiiiSiii");
}

static void a_chain_from_after_a_repair_waits_for_the_next_scrub(void **state)
{
    (void)state;
    expect("SiiiiiiiMiiiiiiiiF", 5, "SiiiiiiiMiiiiiiiiF");
    expect("SiMiSiiiiii", 5, "SiMiSiiiiii");
    expect("SiMiSiiiiiii", 5, "....Siiiiiii");
}

static void without_chains_a_scrub_shortens_nothing(void **state)
{
    static const char days[] = "FS........F";
    (void)state;
    struct backup_retention retention = given(days, 3, strlen(days) - 1);
    retention.makes_chains = false;
    assert_stay(&retention, days, days);
    assert_int_equal(backup_retention_next_ms(&retention), INT64_MAX);
}

static void a_chain_of_another_history_neither_goes_nor_counts(void **state)
{
    (void)state;
    expect("OiFFF", 2, "Oi.FF");
    expect("FOF", 2, "FOF");
    expect("OFSiiiiiii", 2, "O.Siiiiiii");
}

static void a_chain_of_a_former_key_neither_goes_nor_counts(void **state)
{
    (void)state;
    expect("KiFFF", 2, "Ki.FF");
    expect("FKF", 2, "FKF");
    expect("KFSiiiiiii", 2, "K.Siiiiiii");
    expect("FFK", 1, "FFK");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(keep_counts_full_backups_and_a_chain_goes_whole),
        cmocka_unit_test(a_chain_that_a_jump_has_begun_pushes_out_only_old_ones),
        cmocka_unit_test(a_damaged_chain_pushes_no_chain_out),
        cmocka_unit_test(older_chains_go_seven_days_after_a_scrub),
        cmocka_unit_test(a_power_cut_before_the_scrub_does_not_shorten_the_seven_days),
        cmocka_unit_test(a_clock_that_is_far_off_does_not_change_the_seven_days),
        cmocka_unit_test(a_later_scrub_does_not_lengthen_the_wait_of_an_earlier_one),
        cmocka_unit_test(a_chain_from_after_a_repair_waits_for_the_next_scrub),
        cmocka_unit_test(without_chains_a_scrub_shortens_nothing),
        cmocka_unit_test(a_chain_of_another_history_neither_goes_nor_counts),
        cmocka_unit_test(a_chain_of_a_former_key_neither_goes_nor_counts),
    };
    return cmocka_run_group_tests_name("storage/chain/backup_retention", tests, NULL, NULL);
}
