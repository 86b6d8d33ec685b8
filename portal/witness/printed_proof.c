#include "portal/witness/printed_proof.h"

#include "proto/proof/comparison.h"

#include <stdio.h>
#include <string.h>

/* The words of a note, without its dash. */
enum { ORIGIN, SIZE, ROOT, KEY_NAME, SIGNATURE, WORDS };

/* Quotation marks and the > of a quoted e-mail are no part of a word. Neither is anything beyond
 * ASCII: the dash in any encoding, or a no-break space. */
static bool is_of_word(uint8_t c)
{
    return c > ' ' && c < '~' && strchr(">\"'-,.;:()?", c) == NULL;
}

static struct bytes next_word(struct bytes *text)
{
    size_t begin = 0;
    while (begin < text->size && !is_of_word(text->data[begin])) {
        begin++;
    }
    size_t end = begin;
    while (end < text->size && is_of_word(text->data[end])) {
        end++;
    }
    const struct bytes word = bytes_of(text->data + begin, end - begin);
    *text = bytes_of(text->data + end, text->size - end);
    return word;
}

static bool join_words(const struct bytes words[WORDS], struct printed_proof *proof)
{
    static const char *const after[WORDS] = {"\n", "\n", "\n\n— ", " ", "\n"};
    struct error err;
    size_t size = 0;
    for (size_t i = 0; i < WORDS; i++) {
        size_t room = PRINTOUT_NOTE_SIZE - size;
        if (words[i].size == 0 || words[i].size + strlen(after[i]) >= room) {
            return false;
        }
        size += (size_t)snprintf(proof->note + size, room, "%.*s%s", (int)words[i].size,
            (const char *)words[i].data, after[i]);
    }
    return checkpoint_parse(bytes_of(proof->note, size), &proof->checkpoint, &err) == STATUS_OK;
}

bool printed_proof_read(struct bytes text, struct printed_proof *proof)
{
    struct bytes words[WORDS] = {0};
    while (text.size > 0) {
        memmove(words, words + 1, (WORDS - 1) * sizeof *words);
        words[WORDS - 1] = next_word(&text);
        if (join_words(words, proof)) {
            return true;
        }
    }
    return false;
}

/* How many entries of a printout must still match: the least `kept` of later epochs' recoveries. */
static uint64_t limit_of(uint64_t epoch, const Zhurnal__V1__GetProofResponse *reply)
{
    uint64_t limit = COMPARISON_NO_LIMIT;
    for (size_t i = reply->n_recoveries; i > 0 && reply->recoveries[i - 1]->epoch != epoch; i--) {
        limit = reply->recoveries[i - 1]->kept < limit ? reply->recoveries[i - 1]->kept : limit;
    }
    return limit;
}

const char *printed_proof_compare(const struct printed_proof *proof, const struct note_keys *keys,
    const Zhurnal__V1__GetProofResponse *reply)
{
    struct checkpoint printed = proof->checkpoint, served;
    struct error err;
    if (!proof_reply_checkpoint(reply, &served) || printed.school != served.school ||
        memcmp(printed.cluster, served.cluster, UUID_SIZE) != 0) {
        return "foreign";
    }
    if (checkpoint_open(bytes_of_text(proof->note), keys, &printed, &err) != STATUS_OK) {
        return "unsigned";
    }
    return witness_word_text(proof_reply_continues(reply, &printed) ? WITNESS_SAME
            : printed.size > limit_of(printed.epoch, reply)         ? WITNESS_LOST
            : printed.size > served.size                            ? WITNESS_BEHIND
                                                                    : WITNESS_CHANGED);
}
