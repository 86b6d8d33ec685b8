/* With the packaged settings, an erasure is complete within the days that the law gives. */
#include "journal/facts/blocks.h"
#include "journal/rules/legal_days.h"
#include "node/backup/backup_schedule.h"
#include "node/erasure/erasure_progress.h"
#include "rpc/cluster/health/erasure.h"
#include "tests/lib/config_fixture.h"
#include "tests/lib/test.h"

#include <stdio.h>
#include <string.h>

enum { TEXT_SIZE = 4096 };

static const int64_t HOUR_MS = INT64_C(60) * 60 * 1000;
static const int64_t DAY_MS = 24 * INT64_C(60) * 60 * 1000;

/* It comes each hour, and so in the night of any time zone. */
static void assert_nightly_timer(void)
{
    char text[TEXT_SIZE] = "";
    FILE *file = fopen("deploy/zhurnal-scrub.timer", "re");
    assert_non_null(file);
    assert_true(fread(text, 1, sizeof text - 1, file) > 0);
    (void)fclose(file);
    const char *line = strstr(text, "\nOnCalendar=");
    assert_non_null(line);
    line += strlen("\nOnCalendar=");
    assert_memory_equal(line, "*:", 2);
}

static void the_steps_add_up_to_less_than_the_law_gives(void **state)
{
    static struct node_config config;
    struct config_fixture f;
    (void)state;
    config_fixture_open(&f);
    config_init(&config);
    node_config_read(&config, config_fixture_name(&f, "deploy/zhurnald.conf"));
    config_fixture_close(&f);
    assert_nightly_timer();

    const int64_t block_ms = BLOCKS_WAIT_MS;
    const int64_t scrub_ms = DAY_MS + HOUR_MS; /* The next night, and the turns of the members. */
    /* At worst the first backup after the scrub fails once, and so does the one that ends the wait.
     */
    assert_true(config.backup.full_every_ms != 0);
    const int64_t backups_ms = erasure_progress_chain_goes_ms(BACKUP_RETRY_MS, 0) + BACKUP_RETRY_MS;
    print_message("block %d h + scrub %d h + backups %d h\n", (int)(block_ms / HOUR_MS),
        (int)(scrub_ms / HOUR_MS), (int)(backups_ms / HOUR_MS));
    assert_true(block_ms + scrub_ms + backups_ms < ERASURE_DUE_DAYS * DAY_MS);
    assert_true(scrub_ms + backups_ms < ERASURE_WARN_DAYS * DAY_MS);
    assert_true(scrub_ms + backups_ms < LEGAL_CLEANING_DAYS * DAY_MS); /* The portal promises it. */
}

static void a_backup_goes_when_there_are_keep_newer_ones(void **state)
{
    struct config_backup backup = {.every_ms = DAY_MS, .keep = 3};
    (void)state;
    assert_int_equal(erasure_progress_backup_goes_ms(&backup, HOUR_MS, 0), HOUR_MS + 3 * DAY_MS);
    assert_int_equal(erasure_progress_backup_goes_ms(&backup, HOUR_MS, 2), HOUR_MS + DAY_MS);
    assert_int_equal(erasure_progress_backup_goes_ms(&backup, HOUR_MS, 5), HOUR_MS + DAY_MS);
    backup.every_ms = INT64_MAX / 2;
    assert_int_equal(erasure_progress_backup_goes_ms(&backup, HOUR_MS, 0), INT64_MAX);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_steps_add_up_to_less_than_the_law_gives),
        cmocka_unit_test(a_backup_goes_when_there_are_keep_newer_ones),
    };
    return cmocka_run_group_tests_name("node/erasure/erasure_progress", tests, NULL, NULL);
}
