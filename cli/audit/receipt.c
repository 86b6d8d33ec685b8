/* zhurnalctl receipt: gets the proof that an entry is in the journal, and verifies one. */
#include "cli/audit/evidence.h"
#include "cli/audit/log_keys.h"
#include "cli/common/json_out.h"
#include "proto/codec/field_bytes.h"

#include <jansson.h>

#include <inttypes.h>
#include <stdlib.h>

static struct {
    struct cli_session session;
    uint64_t school;
    bool is_cosigned;
    const char *keys_file;
    struct note_keys keys;
} job;

/* Fetches a proof and verifies its checkpoint. Call rpc_answer_deinit() in every case. */
static int get_proof(const Zhurnal__V1__GetProofRequest *request, struct rpc_answer *answer,
    struct checkpoint *checkpoint)
{
    return session_call(&job.session, &request->base, answer) == GRPC_OK
        ? log_keys_open(&job.keys, (const void *)answer->message, request->school, checkpoint)
        : say_failure(answer->code, answer->sentence);
}

/* ---- getting one ---- */

static int print_receipt(const struct context *context, const char *text, uint64_t index)
{
    struct receipt receipt;
    struct checkpoint checkpoint;
    struct error err;
    if (receipt_parse(bytes_of_text(text), &receipt, &err) != STATUS_OK ||
        checkpoint_open(receipt.note, &job.keys, &checkpoint, &err) != STATUS_OK) {
        return say_error(&err);
    }
    if (receipt_index(receipt.leaf_data) != index || checkpoint.school != job.school) {
        say("the node has sent the receipt of another entry");
        return EXIT_REFUSED;
    }
    if (context->json) {
        return json_out_print(json_pack("{sI sI sI ss}", "school", (json_int_t)job.school, "index",
            (json_int_t)index, "school_index", (json_int_t)receipt.school_index, "receipt", text));
    }
    return fputs(text, stdout) != EOF && fflush(stdout) == 0 ? EXIT_OK : EXIT_REFUSED;
}

static int get(const struct context *context, const char *index)
{
    Zhurnal__V1__GetProofRequest request = ZHURNAL__V1__GET_PROOF_REQUEST__INIT;
    struct rpc_answer answer;
    struct checkpoint checkpoint;
    request.school = job.school;
    request.with_cosignatures = job.is_cosigned;
    if (option_rows_number("index", index, 1, 0, &request.receipt_of, NULL) != STATUS_OK) {
        say("the index of an entry is a number from 1 on, not '%s'", index);
        return EXIT_WRONG_USE;
    }
    int code = session_open(&job.session, context);
    if (code != EXIT_OK) {
        return code;
    }
    session_find(&job.session);
    code = get_proof(&request, &answer, &checkpoint);
    if (code == EXIT_OK) {
        const Zhurnal__V1__GetProofResponse *proof = (const void *)answer.message;
        code = print_receipt(context, proof->receipt, request.receipt_of);
    }
    rpc_answer_deinit(&answer);
    session_close(&job.session);
    return code;
}

/* ---- verifying one ---- */

struct finding {
    enum witness_word word;
    bool is_later; /* The receipt's entry is there, but a later entry of its checkpoint is not. */
};

static struct merkle_proof proof_of(const ProtobufCBinaryData *hashes, size_t count)
{
    struct merkle_proof proof = {0};
    for (size_t i = 0; i < count; i++) {
        (void)merkle_proof_add(&proof, field_bytes(hashes[i]));
    }
    return proof;
}

static struct finding finding_of(const struct evidence *piece,
    const Zhurnal__V1__GetProofResponse *answer, const struct checkpoint *present)
{
    uint8_t leaf[SHA256_SIZE];
    const struct checkpoint *old = &piece->checkpoint;
    const struct merkle_proof inclusion = proof_of(answer->inclusion, answer->n_inclusion);
    const struct merkle_proof consistency = proof_of(answer->consistency, answer->n_consistency);
    struct proof_recovery *recoveries = calloc(answer->n_recoveries + 1, sizeof *recoveries);
    for (size_t i = 0; recoveries != NULL && i < answer->n_recoveries; i++) {
        recoveries[i] =
            (struct proof_recovery){answer->recoveries[i]->epoch, answer->recoveries[i]->kept};
    }
    const struct proof_history shown = {
        .recoveries = recoveries, .recovery_count = recoveries != NULL ? answer->n_recoveries : 0};
    const uint64_t limit = evidence_limit(piece, &shown, evidence_first_epoch(&shown, present));
    free(recoveries);
    merkle_leaf(bytes_of(piece->leaf_data, TREE_LEAF_DATA_SIZE), leaf);
    if (!merkle_is_included(
            leaf, piece->school_index - 1, present->size, present->root, &inclusion)) {
        return (struct finding){.word = piece->school_index > limit ? WITNESS_LOST
                : piece->school_index > present->size               ? WITNESS_BEHIND
                                                                    : WITNESS_CHANGED};
    }
    /* The entry is there. Later entries matter only if no recovery or lag explains the change. */
    const bool is_later = old->size <= limit && old->size <= present->size &&
        !merkle_is_consistent(old->size, old->root, present->size, present->root, &consistency);
    return (struct finding){is_later ? WITNESS_CHANGED : WITNESS_SAME, is_later};
}

static int ask_cluster(const struct evidence *piece, struct finding *found)
{
    Zhurnal__V1__GetProofRequest request = ZHURNAL__V1__GET_PROOF_REQUEST__INIT;
    struct rpc_answer answer;
    struct checkpoint present = {0};
    request.school = piece->checkpoint.school;
    request.school_index = piece->school_index;
    request.old_size = piece->checkpoint.size;
    int code = get_proof(&request, &answer, &present);
    if (code == EXIT_OK && memcmp(present.cluster, piece->checkpoint.cluster, UUID_SIZE) != 0) {
        say("%s is a receipt of another cluster", piece->file);
        code = EXIT_WRONG_USE;
    } else if (code == EXIT_OK) {
        *found = finding_of(piece, (const void *)answer.message, &present);
    }
    rpc_answer_deinit(&answer);
    return code;
}

static int verify_piece(const struct context *context, const struct evidence *piece, bool calls)
{
    static const char *const sentences[] = {
        [WITNESS_SAME] = "The journal has this entry today, unchanged.",
        [WITNESS_BEHIND] = "The node's journal ends before this entry, and no recovery explains "
                           "that. Try another node.",
        [WITNESS_LOST] =
            "The journal does not have this entry: a recovery discarded that part of it.",
        [WITNESS_CHANGED] = "This entry or one before it was changed. No recovery explains that."};
    struct checkpoint checkpoint;
    struct error err;
    struct finding found = {.word = WITNESS_SAME};
    int code = calls ? ask_cluster(piece, &found) : EXIT_OK;
    if (code != EXIT_OK) {
        return code;
    }
    if (checkpoint_open(buffer_bytes(&piece->note), &job.keys, &checkpoint, &err) != STATUS_OK) {
        say("%s is not signed with any of these keys: %s", piece->file, err.text);
        return EXIT_REFUSED;
    }
    if (context->json) {
        code = json_out_print(json_pack("{sI sI sI ss*}", "school", (json_int_t)checkpoint.school,
            "index", (json_int_t)receipt_index(piece->leaf_data), "school_index",
            (json_int_t)piece->school_index, "result",
            calls ? witness_word_text(found.word) : NULL));
    } else {
        printf("The cluster has signed that school %" PRIu64 " has the entry at index %" PRIu64
               ".\nThe line \"index\" in the file is only a part of the proof.\n%s\n",
            checkpoint.school, receipt_index(piece->leaf_data),
            !calls               ? "To ask whether the journal still has it, add --endpoint."
                : found.is_later ? "The journal has this entry, but a later one was changed since "
                                   "the receipt was made.\nNo recovery explains that."
                                 : sentences[found.word]);
    }
    return found.word == WITNESS_SAME ? code : EXIT_REFUSED;
}

static int verify_all(const struct context *context, const struct evidence_list *list, bool calls)
{
    int code = EXIT_OK;
    size_t count = 0;
    for (size_t i = 0; i < list->count; i++) {
        if (list->pieces[i].kind == EVIDENCE_RECEIPT) {
            const int ended = verify_piece(context, &list->pieces[i], calls);
            code = code == EXIT_OK ? ended : code;
            count++;
        }
    }
    if (count == 0) {
        say("this is not a receipt. To compare it with the journal, use zhurnalctl verify "
            "--against");
    }
    return count > 0 ? code : EXIT_WRONG_USE;
}

static int verify(const struct context *context, const char *file)
{
    struct evidence_list list = {0};
    struct error err;
    const bool calls = context->own_endpoints;
    int code = EXIT_OK;
    if (!calls && job.keys.count == 0) {
        say("whose signature must it have? name the cluster's log.pub by --keys FILE");
        code = EXIT_WRONG_USE;
    } else if (evidence_read(&list, file, &err) != STATUS_OK) {
        code = say_error(&err);
    } else if (!calls) {
        code = verify_all(context, &list, false);
    } else if ((code = session_open(&job.session, context)) == EXIT_OK) {
        session_find(&job.session);
        code = verify_all(context, &list, true);
        session_close(&job.session);
    }
    evidence_free(&list);
    return code;
}

static int run(const struct context *context, int argc, char **argv)
{
    const bool verifies =
        argc == 2 && strcmp(argv[0], "verify") == 0 && job.school == 0 && !job.is_cosigned;
    if (!verifies && (argc != 1 || job.school == 0)) {
        say("receipt --school ID INDEX, or receipt verify FILE? see 'zhurnalctl receipt --help'");
        return EXIT_WRONG_USE;
    }
    int code = log_keys_load(context, job.keys_file, &job.keys);
    return code != EXIT_OK ? code : verifies ? verify(context, argv[1]) : get(context, argv[0]);
}

static const struct option_row options[] = {
    {"school", .number = &job.school, .low = 1},
    {"cosigned", .flag = &job.is_cosigned},
    {"keys", .text = &job.keys_file},
    {0},
};

const struct command receipt_command = {
    .name = "receipt",
    .summary = "proves that an entry is in the journal",
    .help = "zhurnalctl receipt --school ID [--cosigned] INDEX\n"
            "    Prints a receipt: a proof that the entry at this log index is in the\n"
            "    school's journal. \"append\" and \"replay\" print the indexes of entries. The\n"
            "    receipt has the format C2SP tlog-proof, and contains only hashes. The proof\n"
            "    is based on the newest checkpoint (a signed hash of the school's entries).\n"
            "  --cosigned   Uses the checkpoint that the most witnesses (independent machines\n"
            "               that check the journal) have signed, with their signatures, if\n"
            "               any witness has seen the entry.\n"
            "\n"
            "zhurnalctl receipt verify FILE [--endpoint HOST:PORT]\n"
            "    Checks the proof and the signature of a receipt offline. With --endpoint on\n"
            "    the command line, it also checks that the journal still has the receipt's\n"
            "    entry, and the later entries that the receipt covers.\n"
            "  --keys FILE  The cluster's public keys (default: log.pub in the directory of\n"
            "               --tls).\n",
    .options = options,
    .operands_max = 2,
    .usual_caller = "auditor",
    .run = run,
};
