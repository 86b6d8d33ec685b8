#include "cli/setup/district/inventory.h"

#include "base/config/ini.h"
#include "base/config/option_rows.h"
#include "base/file.h"
#include "cli/common/text_buffer.h"
#include "cli/setup/pairing/sub_name.h"

#include <inttypes.h>
#include <stdio.h>

static const char *const MACHINE_STATES[] = {"sent", "paired", "member", NULL};

struct paired_machine *inventory_machine(
    struct inventory *inventory, const uint8_t pin[PAIRING_PIN_SIZE])
{
    for (size_t i = 0; i < inventory->machine_count; i++) {
        if (memcmp(inventory->machines[i].pin, pin, PAIRING_PIN_SIZE) == 0) {
            return &inventory->machines[i];
        }
    }
    return NULL;
}

struct added_school *inventory_school(struct inventory *inventory, uint64_t id)
{
    for (size_t i = 0; i < inventory->school_count; i++) {
        if (inventory->schools[i].id == id) {
            return &inventory->schools[i];
        }
    }
    return NULL;
}

struct paired_machine *inventory_add_machine(
    struct inventory *inventory, const uint8_t pin[PAIRING_PIN_SIZE])
{
    if (inventory->machine_count == INVENTORY_MACHINES_MAX) {
        return NULL;
    }
    struct paired_machine *machine = &inventory->machines[inventory->machine_count++];
    *machine = (struct paired_machine){0};
    memcpy(machine->pin, pin, PAIRING_PIN_SIZE);
    return machine;
}

struct added_school *inventory_add_school(struct inventory *inventory, uint64_t id)
{
    if (inventory->school_count == INVENTORY_SCHOOLS_MAX) {
        return NULL;
    }
    inventory->schools[inventory->school_count] = (struct added_school){.id = id};
    keys_make_code(inventory->schools[inventory->school_count].code);
    return &inventory->schools[inventory->school_count++];
}

/* ---- reading ---- */

/* Each of these stores the value and returns true if the line has this name and a valid value. */

static bool take_text(const struct ini_line *line, const char *name, char *out, size_t size)
{
    return strcmp(line->name, name) == 0 && snprintf(out, size, "%s", line->value) < (int)size;
}

static bool take_node(const struct ini_line *line, const char *name, uint64_t *out)
{
    return strcmp(line->name, name) == 0 && hex_parse_id(line->value, out);
}

static bool take_number(const struct ini_line *line, const char *name, uint64_t *out)
{
    return strcmp(line->name, name) == 0 &&
        option_rows_number(name, line->value, 1, 0, out, NULL) == STATUS_OK;
}

static bool take_flag(const struct ini_line *line, const char *name, bool *out)
{
    bool fits = strcmp(line->name, name) == 0 && strcmp(line->value, "yes") == 0;
    *out = *out || fits;
    return fits;
}

/* Parses `sub_names`: the letters x of the hosts x.NAME. The machine's own letter comes first. */
static bool take_letters(const struct ini_line *line, struct paired_machine *machine)
{
    bool fits = strcmp(line->name, "sub_names") == 0 && line->value[0] != '\0';
    for (const char *at = line->value; fits && *at != '\0'; at++) {
        machine->letter = line->value[0];
        machine->letters |= sub_name_bit(*at);
        fits = sub_name_bit(*at) != 0;
    }
    return fits;
}

static int state_in(const struct ini_line *line)
{
    /* Earlier releases wrote the state "gone" for a revoked member. */
    const char *word = strcmp(line->value, "gone") == 0 ? "member" : line->value;
    for (int i = 0; strcmp(line->name, "state") == 0 && MACHINE_STATES[i] != NULL; i++) {
        if (strcmp(word, MACHINE_STATES[i]) == 0) {
            return i;
        }
    }
    return -1;
}

static bool take_of_machine(
    struct inventory *inventory, const char *of, const struct ini_line *line)
{
    uint8_t pin[PAIRING_PIN_SIZE];
    if (!hex_decode(of, pin, sizeof pin)) {
        return false;
    }
    struct paired_machine *m = inventory_machine(inventory, pin);
    m = m != NULL ? m : inventory_add_machine(inventory, pin);
    int state = state_in(line);
    if (m == NULL) {
        return false;
    }
    m->state = state >= 0 ? (enum machine_state)state : m->state;
    return state >= 0 || take_text(line, "address", m->address, sizeof m->address) ||
        take_node(line, "node", &m->node) || take_node(line, "beside", &m->beside) ||
        take_node(line, "replaces", &m->replaces) || take_flag(line, "founds", &m->founds) ||
        take_text(line, "portal", m->portal, sizeof m->portal) ||
        take_text(line, "old_portal", m->old_portal, sizeof m->old_portal) ||
        take_text(line, "site", m->site, sizeof m->site) ||
        take_number(line, "school", &m->school) || take_letters(line, m);
}

static bool take_of_school(struct inventory *inventory, const char *of, const struct ini_line *line)
{
    uint64_t id;
    if (option_rows_number("school", of, 1, 0, &id, NULL) != STATUS_OK) {
        return false;
    }
    struct added_school *school = inventory_school(inventory, id);
    school = school != NULL ? school : inventory_add_school(inventory, id);
    /* Ignore these two keys of earlier releases: the cluster has their current values. */
    const bool is_dropped = strcmp(line->name, "state") == 0 || strcmp(line->name, "head") == 0;
    return school != NULL &&
        (is_dropped || take_text(line, "code", school->code, sizeof school->code));
}

static bool take_line(struct inventory *inventory, const struct ini_line *line)
{
    const char *space = strchr(line->section, ' ');
    if (line->kind != INI_SETTING) {
        return line->kind == INI_SECTION;
    }
    if (space == NULL) {
        return take_flag(line, "may_found", &inventory->may_found);
    }
    return line->section[0] == 'm' ? take_of_machine(inventory, space + 1, line)
                                   : take_of_school(inventory, space + 1, line);
}

int inventory_read(struct inventory *inventory, const char *path, struct error *err)
{
    struct ini ini;
    inventory->may_found = false;
    inventory->machine_count = inventory->school_count = 0;
    int status = ini_load(&ini, path, err);
    for (size_t i = 0; status == STATUS_OK && i < ini.count; i++) {
        if (!take_line(inventory, &ini.lines[i])) {
            status = error_set(err, STATUS_INVALID,
                "line %d is damaged. Take the file from a copy of the directory, or delete the "
                "line",
                ini.lines[i].number);
        }
    }
    ini_close(&ini);
    return status == STATUS_OK ? STATUS_OK : error_wrap(err, status, "%s", path);
}

/* ---- writing ---- */

static void add_text(struct buffer *text, const char *name, const char *value)
{
    if (value[0] != '\0') {
        text_buffer_add(text, "%s = %s\n", name, value);
    }
}

static void add_node(struct buffer *text, const char *name, uint64_t node)
{
    if (node != 0) {
        text_buffer_add(text, "%s = %" PRIx64 "\n", name, node);
    }
}

static void add_number(struct buffer *text, const char *name, uint64_t number)
{
    if (number != 0) {
        text_buffer_add(text, "%s = %" PRIu64 "\n", name, number);
    }
}

static void add_letters(struct buffer *text, const struct paired_machine *machine)
{
    char letters[SUB_NAMES_MAX + 1] = {machine->letter};
    size_t count = 1;
    for (char letter = 'a'; sub_name_bit(letter) != 0; letter++) {
        if (letter != machine->letter && (machine->letters & sub_name_bit(letter)) != 0) {
            letters[count++] = letter;
        }
    }
    add_text(text, "sub_names", letters);
}

static void add_machine(struct buffer *text, const struct paired_machine *machine)
{
    char pin[2 * PAIRING_PIN_SIZE + 1];
    text_buffer_add(text, "\n[machine %s]\n", hex_encode(machine->pin, sizeof machine->pin, pin));
    add_text(text, "address", machine->address);
    add_text(text, "state", MACHINE_STATES[machine->state]);
    add_node(text, "node", machine->node);
    add_node(text, "beside", machine->beside);
    add_node(text, "replaces", machine->replaces);
    add_text(text, "founds", machine->founds ? "yes" : "");
    add_text(text, "portal", machine->portal);
    add_text(text, "old_portal", machine->old_portal);
    add_text(text, "site", machine->site);
    add_number(text, "school", machine->school);
    add_letters(text, machine);
}

int inventory_write(const struct inventory *inventory, const char *path, struct error *err)
{
    struct buffer text = {0};
    text_buffer_add(&text, "# zhurnalctl keeps this file. Do not change it.\n\n[cluster]\n");
    add_text(&text, "may_found", inventory->may_found ? "yes" : "");
    for (size_t i = 0; i < inventory->machine_count; i++) {
        if (inventory->machines[i].address[0] != '\0') {
            add_machine(&text, &inventory->machines[i]);
        }
    }
    for (size_t i = 0; i < inventory->school_count; i++) {
        const struct added_school *school = &inventory->schools[i];
        text_buffer_add(&text, "\n[school %" PRIu64 "]\n", school->id);
        add_text(&text, "code", school->code);
    }
    int status = file_replace_if_changed(path, buffer_bytes(&text), FILE_PRIVATE, err);
    buffer_wipe(&text);
    return status;
}
