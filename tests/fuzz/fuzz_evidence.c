/* What somebody hands to an auditor: a report, a checkpoint, a receipt, or the entries and tables
 * of an archive. */
#include "cli/audit/evidence.h"
#include "documents/archive/archive_compare.h"
#include "documents/archive/archive_drawn.h"
#include "documents/archive/archive_entry.h"
#include "tests/fuzz/input.h"

static void expect_texts(void *arg, const struct archive_difference *difference)
{
    (void)arg;
    expect(strlen(difference->row) + strlen(difference->heading) + strlen(difference->shown) +
            strlen(difference->truth) <
        2000);
}

/* One half is the archive's file, and the other the true one. */
static void compare_halves(const uint8_t *data, size_t size, const char *name)
{
    const struct archive_file shown = {name, bytes_of(data, size / 2)};
    const struct archive_file truth = {name, bytes_of(data + size / 2, size - size / 2)};
    expect(archive_compare((struct archive_files){&shown, 1}, (struct archive_files){&truth, 1},
               expect_texts, NULL) == STATUS_OK);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct archive_names names;
    struct bytes rest = bytes_of(data, size);
    struct evidence_list list = {0};
    struct receipt receipt;
    struct error err = {0};
    const int status = evidence_parse(&list, "kept", rest, &err);
    expect(status == STATUS_OK ? list.count > 0 : err.text[0] != '\0');
    evidence_free(&list);
    (void)receipt_parse(rest, &receipt, &err);
    (void)archive_drawn_parse(rest, &(struct archive_drawn){0});
    compare_halves(data, size, "tables/marks.csv");
    compare_halves(data, size, "index.html");
    for (struct archive_entry entry; archive_entry_take(&rest, &entry);) {
        struct bytes opened;
        uint8_t bare[SHA256_SIZE];
        archive_entry_bare_hash(&entry, bare);
        (void)archive_entry_may_be_omitted(&entry);
        (void)archive_entry_opens(&entry, 1, &opened);
        archive_entry_names(&entry, &names);
        struct archive_erasures erasures = {0};
        (void)archive_entry_note_erased(&entry, &names, &erasures);
        (void)archive_erasures_find_unblocked(&erasures);
        archive_erasures_deinit(&erasures);
    }
    return 0;
}
