/* Pairing: a typed code, the frames of the connection, and the message on which root acts. The
 * first byte says what the rest is. A fuzzer cannot sign, so two of the kinds change a valid
 * message. */
#include "cli/setup/pairing/assignment.h"
#include "cli/setup/pairing/holdings.h"
#include "cli/setup/pairing/pairing_wire.h"
#include "tests/fuzz/input.h"
#include "tests/lib/pairing_fixture.h"

enum kind { CODE, FRAMES, MESSAGE, CHANGED_BYTES, CHANGED_TEXTS, HOLDINGS, KIND_COUNT };

static struct pairing_fixture fixture;
static char *sub_names[] = {(char *)"a.j.example", (char *)"b.j.example"};

static void read_code(struct bytes text)
{
    struct pairing_code code;
    struct pairing_code again;
    char printed[PAIRING_CODE_TEXT_SIZE];
    if (pairing_code_parse(text, &code, NULL) == STATUS_OK) {
        (void)pairing_code_text(&code, printed);
        expect(pairing_code_parse(bytes_of(printed, strlen(printed)), &again, NULL) == STATUS_OK);
        expect(memcmp(&code, &again, sizeof code) == 0);
    }
}

/* It will stand in a configuration of the node, of the portal or of caddy. */
static void expect_harmless(const char *text)
{
    expect(text[0] != '\0' && strpbrk(text, " \t\r\n#;{}\"'\\/") == NULL);
}

static void read_message(struct bytes encoded)
{
    struct assignment assignment;
    if (assignment_read(&assignment, encoded, &fixture.offer,
            buffer_bytes(&fixture.node_key.public_key), NULL) == STATUS_OK) {
        const Zhurnal__Pairing__V1__Assignment *message = assignment.message;
        for (size_t i = 0; i < message->n_members; i++) {
            expect_harmless(message->members[i]);
        }
        if (message->node != NULL) {
            expect(assignment.node == PAIRING_FIXTURE_NODE);
            expect_harmless(message->node->address);
        }
        if (message->portal != NULL) {
            expect(message->portal->key.len == ASSIGNMENT_KEY_SIZE);
            expect_harmless(message->portal->name);
            for (size_t i = 0; i < message->portal->n_sub_names; i++) {
                expect_harmless(message->portal->sub_names[i]);
                expect(strcmp(message->portal->sub_names[i] + 2, message->portal->name) == 0);
            }
        }
    }
    assignment_deinit(&assignment);
}

/* A machine can seal whatever it likes. The same bytes serve as a typed fingerprint. */
static void read_holdings(struct bytes clear)
{
    static struct holdings_asking asking;
    const Zhurnal__Pairing__V1__Holdings *holdings;
    uint8_t fingerprint[FINGERPRINT_SIZE];
    struct arena arena;
    struct buffer sealed = {0};
    char *typed = strndup((const char *)clear.data, clear.size);
    expect(asking.message.holdings_request != NULL ||
        holdings_ask(&asking, fixture.authority, buffer_bytes(&fixture.node_key.public_key),
            NULL) == STATUS_OK);
    expect(sealed_box_seal(asking.box.public_key, clear, &sealed));
    arena_init(&arena, PAIRING_MESSAGE_MAX);
    if (holdings_open(&asking, buffer_bytes(&sealed), &arena, &holdings, NULL) == STATUS_OK &&
        holdings->portal != NULL) {
        expect_harmless(holdings->portal->name);
    }
    expect(!fingerprint_parse(typed, fingerprint) || strlen(typed) / 2 >= sizeof fingerprint);
    arena_reset(&arena);
    free(typed);
    buffer_deinit(&sealed);
}

static void read_frames(struct bytes received)
{
    struct pairing_wire wire = {.fd = -1};
    struct buffer message = {0};
    expect(buffer_append(&wire.received, received.data, received.size) == STATUS_OK);
    while (pairing_wire_take(&wire, &message, NULL) == STATUS_OK) {
        expect(message.size < received.size);
    }
    buffer_deinit(&message);
    pairing_wire_close(&wire);
}

/* Each three bytes of the input are a place and its new value. Fields may follow the message. */
static void change_bytes(struct input *input)
{
    struct buffer encoded = {0};
    pairing_fixture_pack(&fixture, &encoded);
    for (unsigned changes = input_byte(input) % 8; changes > 0; changes--) {
        size_t place = input_byte(input);
        place |= (size_t)input_byte(input) << 8;
        encoded.bytes[place % encoded.size] = input_byte(input);
    }
    expect(buffer_append(&encoded, input->at, (size_t)(input->end - input->at)) == STATUS_OK);
    read_message(buffer_bytes(&encoded));
    buffer_deinit(&encoded);
}

static void change_text(struct input *input)
{
    char **const places[] = {&fixture.members[0], &fixture.node.address, &fixture.portal.name,
        &sub_names[1], &fixture.portal.own_sub_name};
    char **place = places[input_byte(input) % (sizeof places / sizeof *places)];
    char *valid = *place;
    struct buffer encoded = {0};
    *place = strndup((const char *)input->at, (size_t)(input->end - input->at));
    pairing_fixture_pack(&fixture, &encoded);
    free(*place);
    *place = valid;
    read_message(buffer_bytes(&encoded));
    buffer_deinit(&encoded);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct input input = input_of(data, size);
    enum kind kind = (enum kind)(input_byte(&input) % KIND_COUNT);
    const struct bytes rest = bytes_of(input.at, (size_t)(input.end - input.at));
    if (fixture.authority == NULL) {
        pairing_fixture_init(&fixture);
        fixture.portal.name = (char *)"j.example";
        fixture.portal.sub_names = sub_names;
    }
    fixture.portal.n_sub_names = size % 2 == 0 ? 2 : 0;
    fixture.portal.own_sub_name = size % 2 == 0 ? sub_names[0] : (char *)"";
    if (kind == CODE) {
        read_code(rest);
    } else if (kind == FRAMES) {
        read_frames(rest);
    } else if (kind == MESSAGE) {
        read_message(rest);
    } else if (kind == HOLDINGS) {
        read_holdings(rest);
    } else if (kind == CHANGED_BYTES) {
        change_bytes(&input);
    } else {
        change_text(&input);
    }
    return 0;
}
