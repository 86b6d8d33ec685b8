/* verify --against reads a report, a checkpoint and a receipt however somebody has kept them. */
#include "base/hex.h"
#include "cli/audit/evidence.h"
#include "tests/lib/random.h"
#include "tests/lib/test.h"

#include <iconv.h>
#include <stdio.h>

#define CLUSTER "5c1e0f6a9b7d4e32a8c4d1f07b3e9a61"
#define DIGEST  "90b1c7e25a3f48d6e07c19ab54d2f8361e7a0c9b4d5f62873a1e0b9c8d7f6e54"

enum { RECORDS = 1523, MADE_S = 1703275200, TEXT_SIZE = 16384, ROUNDS = 20000 };

/* As the release of format 2 prints them. The release of format 1 has no `verify`. */
static const char REPORT[] =
    "Проверка электронного журнала\n\n"
    "Проверено           22.12.2023 20:00:00 UTC\n"
    "Кем                 Инспектор Иванова, приказ 17\n"
    "Кластер             " CLUSTER "\n"
    "Узлы, запись        11 до 1523, a2 до 1522, 33 до 1498\n"
    "Записей             1523, пропусков нет\n"
    "Внесены             с 01.09.2023 05:00:00 UTC по 22.12.2023 14:10:07 UTC\n"
    "Принято             1500 (событий 20417)\n"
    "Отклонено           12\n"
    "Повторов            3\n"
    "Служебных           8\n"
    "Восстановлений      1\n"
    "Сбросов времени     0\n"
    "Исправлений         40\n"
    "Аннулировано        2\n"
    "С опозданием        77\n"
    "С продлением срока  0\n"
    "Контрольная сумма   " DIGEST "\n"
    "Расхождений         нет\n";
static const char JSON[] =
    "{\"cluster\":\"" CLUSTER
    "\",\"by\":\"Иванова \\\"}\",\"verified_at_s\":1703275200,\"nodes\":[{"
    "\"node\":\"a1\",\"last\":1523}],\"records\":1523,\"accepted\":1500,\"refused\":12,"
    "\"duplicates\":3,\"events\":20417,\"corrections\":40,\"voids\":2,\"late\":77,\"extended\":0,"
    "\"recoveries\":1,\"clock_resets\":0,\"digest\":\"" DIGEST "\"}\n";

static struct note_keys keys;
static char checkpoint[TEXT_SIZE], receipt[TEXT_SIZE];

static int make_proofs(void **state)
{
    char name[CHECKPOINT_KEY_NAME_SIZE];
    uint8_t leaves[3][SHA256_SIZE] = {{1}, {2}};
    struct bytes all = bytes_of(leaves, sizeof leaves);
    const struct merkle_tree tree = merkle_tree_of(&all);
    struct receipt made = {.leaf_data = {9, 8, 7}, .school_index = 3};
    struct checkpoint head = {.school = 77, .epoch = 1, .size = 3};
    struct note_signer signer;
    struct buffer note = {0};
    struct buffer text = {0};
    (void)state;
    assert_true(hex_decode(CLUSTER, head.cluster, UUID_SIZE));
    merkle_leaf(bytes_of(made.leaf_data, sizeof made.leaf_data), leaves[2]);
    merkle_root_of(all, head.root);
    assert_int_equal(
        note_signer_make(&signer, checkpoint_key_name(head.cluster, name), NOTE_KEY_LOG, NULL), 0);
    keys = (struct note_keys){.count = 1, .keys = {signer.key}};
    assert_int_equal(checkpoint_sign(&head, &signer, &note), 0);
    assert_int_equal(merkle_prove_inclusion(&tree, 2, &made.proof), 0);
    made.note = buffer_bytes(&note);
    assert_int_equal(receipt_write(&made, &text), 0);
    memcpy(checkpoint, note.bytes, note.size);
    memcpy(receipt, text.bytes, text.size);
    buffer_deinit(&note);
    buffer_deinit(&text);
    return 0;
}

/* ---- ways to keep a text ---- */

struct file {
    char bytes[TEXT_SIZE];
    size_t size;
};

static void add(struct file *file, const char *text, size_t size)
{
    assert_true(file->size + size < TEXT_SIZE);
    memcpy(file->bytes + file->size, text, size);
    file->size += size;
    file->bytes[file->size] = '\0';
}

static struct file file_of(const char *text)
{
    struct file file = {0};
    add(&file, text, strlen(text));
    return file;
}

static struct file replaced(const char *text, const char *old, const char *new)
{
    struct file file = {0};
    for (const char *at; (at = strstr(text, old)) != NULL; text = at + strlen(old)) {
        add(&file, text, (size_t)(at - text));
        add(&file, new, strlen(new));
    }
    add(&file, text, strlen(text));
    return file;
}

static struct file recoded(const char *text, const char *from, const char *to)
{
    struct file file = {0};
    char *in = (char *)text;
    char *out = file.bytes;
    size_t left = strlen(text);
    size_t room = TEXT_SIZE - 1;
    iconv_t converter = iconv_open(to, from);
    assert_true(converter != (iconv_t)-1);
    assert_true(iconv(converter, &in, &left, &out, &room) != (size_t)-1);
    assert_int_equal(iconv_close(converter), 0);
    file.size = (size_t)(out - file.bytes);
    return file;
}

/* A terminal breaks a line at its edge, and a mail program at a space. */
static struct file wrapped(const char *text, size_t width, bool at_spaces)
{
    struct file file = {0};
    for (size_t column = 0; *text != '\0'; text++) {
        const bool is_letter = ((uint8_t)*text & 0xC0) != 0x80;
        const size_t word = at_spaces && *text == ' ' ? strcspn(text + 1, " \n") : 0;
        if (is_letter && *text != '\n' && column + word >= width && (!at_spaces || *text == ' ')) {
            add(&file, "\n", 1);
            column = 0;
        }
        add(&file, text, 1);
        column = *text == '\n' ? 0 : column + is_letter;
    }
    return file;
}

static struct file quoted_printable(const char *text)
{
    struct file file = file_of("Content-Transfer-Encoding: quoted-printable\r\n\r\n");
    char code[8];
    for (unsigned n = 1; *text != '\0'; text++, n++) {
        const uint8_t byte = (uint8_t)*text;
        add(&file, code,
            (size_t)snprintf(code, sizeof code, byte > '~' || byte == '=' ? "=%02X" : "%c", byte));
        add(&file, "=\r\n", n % 25 == 0 ? 3 : 0);
    }
    return file;
}

static struct file in_a_reply(const char *text)
{
    struct file file = file_of("Message-ID: <" CLUSTER "@mail.example>\nДобрый день! Школа 77, "
                               "кабинет 12.\n\n21.12.2023 10:15, инспектор пишет:\n> > ");
    const struct file quoted = replaced(text, "\n", "\n> > ");
    add(&file, quoted.bytes, quoted.size);
    add(&file, "\n-- \nтел. 8 900 000 00 00\n", strlen("\n-- \nтел. 8 900 000 00 00\n"));
    return file;
}

/* Calls `check` with the text in each form. */
static void keep_in_all_ways(const char *text, void (*check)(const struct evidence_list *list))
{
    const struct file windows = replaced(text, "\n", "\r\n");
    struct file marked = file_of("\xEF\xBB\xBF");
    add(&marked, windows.bytes, windows.size);
    /* PowerShell takes the output for the code page 866, and saves it as UTF-16. */
    const struct file garbled = recoded(windows.bytes, "CP866", "UTF-8");
    const struct file narrow = wrapped(text, 72, true);
    const struct file *const files[] = {&windows, &marked, &garbled, &narrow};
    for (unsigned way = 0; way < 17; way++) {
        const struct file file = way < 4 ? *files[way]
            : way == 4                   ? recoded(windows.bytes, "UTF-8", "UTF-16")
            : way == 5                   ? recoded(marked.bytes, "UTF-8", "UTF-16BE")
            : way == 6                   ? recoded(text, "UTF-8", "UTF-16LE")
            : way == 7                   ? recoded(garbled.bytes, "UTF-8", "UTF-16")
            : way == 8                   ? recoded(text, "UTF-8", "CP1251")
            : way == 9                   ? replaced(text, "\n", "\r")
            : way == 10                  ? replaced(text, "\n", " ")
            : way == 11                  ? replaced(text, " ", "\xC2\xA0")
            : way == 12                  ? wrapped(text, 80, false)
            : way == 13                  ? quoted_printable(text)
            : way == 14                  ? in_a_reply(narrow.bytes)
            : way == 15                  ? replaced(text, "—", "--")
                                         : file_of(text);
        struct evidence_list list = {0};
        struct error err;
        if (evidence_parse(&list, "kept", bytes_of(file.bytes, file.size), &err) != STATUS_OK) {
            fail_msg("way %u: %s", way, err.text);
        }
        check(&list);
        evidence_free(&list);
    }
}

/* ---- what must come out ---- */

static bool is_the_report(const struct evidence *piece)
{
    char digits[2 * SHA256_SIZE + 1];
    return piece->kind == EVIDENCE_REPORT && piece->report.records == RECORDS &&
        strcmp(hex_encode(piece->report.digest, SHA256_SIZE, digits), DIGEST) == 0 &&
        strcmp(hex_encode(piece->checkpoint.cluster, UUID_SIZE, digits), CLUSTER) == 0;
}

static void has_the_report(const struct evidence_list *list)
{
    assert_int_equal(list->count, 1);
    assert_true(is_the_report(&list->pieces[0]));
    assert_int_equal(list->pieces[0].report.recoveries, 1);
    assert_int_equal(list->pieces[0].report.made_s, MADE_S);
}

static void has_the_checkpoint(const struct evidence_list *list)
{
    struct checkpoint opened;
    struct error err;
    const struct evidence *piece = &list->pieces[list->count - 1];
    assert_int_equal(piece->kind, EVIDENCE_CHECKPOINT);
    assert_int_equal(checkpoint_open(buffer_bytes(&piece->note), &keys, &opened, &err), STATUS_OK);
    assert_memory_equal(opened.root, piece->checkpoint.root, SHA256_SIZE);
}

static void has_the_receipt(const struct evidence_list *list)
{
    assert_int_equal(list->count, 2);
    assert_int_equal(list->pieces[0].kind, EVIDENCE_RECEIPT);
    assert_int_equal(list->pieces[0].school_index, 3);
    assert_int_equal(list->pieces[0].leaf_data[2], 7);
    has_the_checkpoint(list);
}

static void has_everything(const struct evidence_list *list)
{
    assert_int_equal(list->count, 6);
    for (size_t i = 0; i < 3; i++) {
        assert_true(is_the_report(&list->pieces[i]));
    }
    has_the_checkpoint(list);
}

static void each_kind_is_read_in_each_form(void **state)
{
    (void)state;
    keep_in_all_ways(REPORT, has_the_report);
    keep_in_all_ways(JSON, has_the_report);
    keep_in_all_ways(checkpoint, has_the_checkpoint);
    keep_in_all_ways(receipt, has_the_receipt);
}

static void one_file_may_hold_several(void **state)
{
    const char *const texts[] = {REPORT, JSON, REPORT, receipt, checkpoint};
    struct file file = {0};
    (void)state;
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
        add(&file, texts[i], strlen(texts[i]));
    }
    keep_in_all_ways(file.bytes, has_everything);
}

static void three_typed_lines_are_enough(void **state)
{
    const struct file file = file_of("Кластер " CLUSTER "\nЗаписей 1523\nСумма " DIGEST);
    struct evidence_list list = {0};
    struct error err;
    (void)state;
    assert_int_equal(evidence_parse(&list, "kept", bytes_of(file.bytes, file.size), &err), 0);
    assert_true(list.count == 1 && is_the_report(&list.pieces[0]));
    evidence_free(&list);
}

static void expect_refusal(struct file file, const char *words)
{
    struct evidence_list list = {0};
    struct error err = {0};
    if (evidence_parse(&list, "kept", bytes_of(file.bytes, file.size), &err) == STATUS_OK ||
        strstr(err.text, words) == NULL) {
        fail_msg("\"%s\" is not in: %s", words, err.text);
    }
    evidence_free(&list);
}

static void a_report_takes_only_its_own_checkpoints(void **state)
{
    static const char heading[] = "\nКонтрольные точки школ (checkpoints: 2)\n\n";
    struct file file = file_of(REPORT);
    struct evidence_list list = {0};
    struct error err = {0};
    (void)state;
    add(&file, heading, strlen(heading));
    for (int i = 0; i < 3; i++) {
        const char *const after_cut[] = {"", checkpoint, receipt, REPORT};
        for (size_t k = 0; i < 2 && k < sizeof after_cut / sizeof *after_cut; k++) {
            struct file cut = file;
            add(&cut, after_cut[k], strlen(after_cut[k]));
            expect_refusal(cut, "fewer checkpoints");
        }
        add(&file, checkpoint, (size_t)(strstr(checkpoint, "\n\n") + 1 - checkpoint));
        add(&file, "Page 2\n", strlen("Page 2\n"));
    }
    assert_int_equal(evidence_parse(&list, "kept", bytes_of(file.bytes, file.size), &err), 0);
    assert_int_equal(list.count, 2);
    assert_int_equal(evidence_checkpoints(&list.pieces[0].report.checkpoints).count, 2);
    assert_int_equal(list.pieces[1].kind, EVIDENCE_CHECKPOINT);
    evidence_free(&list);
    expect_refusal(replaced(file.bytes, "6e54", "6e5"), "must have 64");
    expect_refusal(
        replaced(JSON, "\"late\":77", "\"checkpoints\":[7]"), "is not a valid checkpoint");
}

static void a_wrong_file_gets_its_cause(void **state)
{
    struct file second_is_cut = file_of(REPORT);
    (void)state;
    add(&second_is_cut, REPORT, (size_t)(strstr(REPORT, "Сбросов") - REPORT));
    expect_refusal(second_is_cut, "«Контрольная сумма» must have 64");
    expect_refusal(file_of("\xEF\xBB\xBF\r\n"), "empty");
    expect_refusal(file_of("%PDF-1.7"), "a PDF");
    expect_refusal(file_of("PK\3\4"), "office");
    expect_refusal(file_of("zhurnal backup 1"), "--backup");
    expect_refusal(file_of("Content-Transfer-Encoding: base64\n\n0J/RgNC+"), "base64");
    expect_refusal(file_of("Здравствуйте! 12"), "holds no report");
    expect_refusal(replaced(REPORT, "1523, пропусков", "1532, пропусков"), "not the sum");
    expect_refusal(replaced(REPORT, "6e54", "6e5"), "must have 64");
    expect_refusal(replaced(REPORT, "9a61", "9a6"), "must have 32");
    expect_refusal(replaced(JSON, "\"}\n", ""), "its JSON is truncated");
    expect_refusal(replaced(JSON, "\"records\"", "\"r\""), "\"records\"");
    expect_refusal(replaced(checkpoint, "=\n\n", "\n\n"), "a hash of 44 characters");
    expect_refusal(replaced(receipt, "index 2", "index 1"), "do not match the root");
}

/* An edit of one byte never turns a report into one of another size. */
static void any_bytes_are_safe(void **state)
{
    const char *const texts[] = {REPORT, JSON, receipt};
    struct random_stream random = {1};
    (void)state;
    for (unsigned round = 0; round < ROUNDS; round++) {
        struct file file = file_of(texts[round % 3]);
        struct evidence_list list = {0};
        struct error err = {0};
        const unsigned edits = round % 2 == 0 ? 1 : 1 + random_below(&random, 20);
        for (unsigned i = 0; i < edits; i++) {
            const char other = file.bytes[random_below(&random, (unsigned)file.size)];
            file.bytes[random_below(&random, (unsigned)file.size)] = other;
        }
        file.size = edits > 15 ? random_below(&random, (unsigned)file.size) : file.size;
        const int status = evidence_parse(&list, "kept", bytes_of(file.bytes, file.size), &err);
        assert_true(status == STATUS_OK ? list.count > 0 : err.text[0] != '\0');
        if (status == STATUS_OK && round % 3 == 0 && edits == 1) {
            assert_int_equal(list.pieces[0].report.records, RECORDS);
        }
        evidence_free(&list);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_kind_is_read_in_each_form),
        cmocka_unit_test(one_file_may_hold_several),
        cmocka_unit_test(three_typed_lines_are_enough),
        cmocka_unit_test(a_report_takes_only_its_own_checkpoints),
        cmocka_unit_test(a_wrong_file_gets_its_cause),
        cmocka_unit_test(any_bytes_are_safe),
    };
    return cmocka_run_group_tests(tests, make_proofs, NULL);
}
