#include "proto/credentials/card_entry.h"

#include "base/wall_clock.h"
#include "proto/credentials/credential_entry.h"

void card_entry_fill_event(
    Zhurnal__V1__Event *event, Zhurnal__V1__CardIssued *issued, uint64_t person)
{
    static const uint64_t id_max = (UINT64_C(1) << 53) - 1; /* The journal's largest id. */
    zhurnal__v1__card_issued__init(issued);
    issued->person = person;
    issued->nonce = random_id() % id_max + 1;
    event->day = credential_entry_day();
    event->kind_case = ZHURNAL__V1__EVENT__KIND_CARD_ISSUED;
    event->card_issued = issued;
}

void card_entry_make(struct card_entry *entry, const struct keys_owner *head)
{
    draft_builder_init(&entry->builder, head->school);
    draft_builder_set_actor(&entry->builder, head->person, ZHURNAL__V1__ROLE__ROLE_HEAD);
    uuid7(wall_clock_ms(), entry->builder.id);
    card_entry_fill_event(&entry->builder.event, &entry->issued, head->person);
    entry->card = (struct keys_card){.owner = *head, .nonce = entry->issued.nonce};
}

/* Prints `count` codes, from number before + 1 on. The sheet numbers them from 1. */
static void print_codes(const struct keys *keys, const struct keys_card *card, unsigned before,
    unsigned count, FILE *out)
{
    enum { COLUMNS = 5, GROUP = 4 };
    const unsigned rows = (count + COLUMNS - 1) / COLUMNS;
    for (unsigned row = 1; row <= rows; row++) {
        for (unsigned number = row; number <= count; number += rows) {
            char code[KEYS_CARD_CODE_SIZE];
            keys_card_code(keys, card, before + number, code);
            (void)fprintf(
                out, "%s%3u: %.4s %.4s", number > row ? "  " : "", number, code, code + GROUP);
        }
        (void)fputc('\n', out);
    }
}

void card_entry_print(const struct keys *keys, const struct keys_card *card, FILE *out)
{
    (void)fputs("Карточка директора. После пароля журнал назовёт номер кода.\n", out);
    print_codes(keys, card, 0, KEYS_CARD_CODES, out);
    (void)fputs("Запасные коды. Вводите, только если журнал просит запасной код.\n", out);
    print_codes(keys, card, KEYS_CARD_CODES, KEYS_CARD_RESERVE_CODES, out);
}
