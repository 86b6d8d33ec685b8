/* What somebody hands to an auditor: a report, a checkpoint, a receipt, or the entries of an
 * archive. */
#include "cli/audit/evidence.h"
#include "documents/archive/archive_entry.h"
#include "tests/fuzz/input.h"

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
