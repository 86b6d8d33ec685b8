/* zhurnalctl school: adds a school to the journal and to the portals, or gives it a new head. It
 * also reads the command line of school list, change, close and reopen. */
#include "cli/setup/school/school.h"

#include "base/text_match.h"
#include "base/zone_text.h"
#include "cli/common/json_out.h"
#include "cli/common/moment.h"
#include "cli/common/options.h"
#include "cli/common/text.h"
#include "cli/school/import/import.h"
#include "cli/setup/school/time_zone.h"
#include "proto/codec/guard.h"
#include "rpc/certs/key_pair.h"

#include <jansson.h>

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

enum { ANSWERS_MAX = 64, LOGINS_MAX = 100 };

static const char USUAL_LOGIN[] = "director";

static struct adding {
    const char *name, *zone, *head, *login, *portal_key, *day, *from, *why;
    char numbered_login[SCHOOL_TEXT_SIZE];
    bool new_code, new_card;
    struct import_request import; /* .path NULL: there is no file. */
    const char *answers[ANSWERS_MAX];
    struct school_facts facts;
    uint64_t head_id; /* The value of --head, if that is a number. */
    int (*when_registered)(const struct district_directory *district, uint64_t school);

    struct district_directory district;
    struct headed_school school;
    bool is_registered; /* The school existed before this command. */
    bool is_founding;   /* The entries that register the school may still have to be recorded. */
    bool names_head;    /* The head's name may still have to be recorded. */
    const char *code;   /* The head's one-time code for signing in. NULL: none is known. */
} adding = {.login = USUAL_LOGIN};

/* ---- the command line ---- */

/* Copies up to `words` words, with one space between them. Returns the rest of the text, or NULL if
 * the words do not fit. */
static const char *take_words(const char *text, size_t words, char out[SCHOOL_TEXT_SIZE])
{
    static const char SPACES[] = " \t\r\n";
    size_t used = 0;
    out[0] = '\0';
    for (; text != NULL && words > 0 && text[strspn(text, SPACES)] != '\0'; words--) {
        text += strspn(text, SPACES);
        size_t size = strcspn(text, SPACES);
        if (used + size + 1 >= SCHOOL_TEXT_SIZE || !guard_is_text(bytes_of(text, size))) {
            return NULL;
        }
        used += (size_t)snprintf(
            out + used, SCHOOL_TEXT_SIZE - used, "%s%.*s", used > 0 ? " " : "", (int)size, text);
        text += size;
    }
    return text;
}

static bool read_head(void)
{
    char(*names)[SCHOOL_TEXT_SIZE] = adding.facts.head;
    const char *text = adding.head;
    if (text[0] != '\0' && text[strspn(text, "0123456789")] == '\0') {
        return options_number("head", text, 1, 0, &adding.head_id);
    }
    text = take_words(take_words(take_words(text, 1, names[0]), 1, names[1]), SIZE_MAX, names[2]);
    if (text == NULL || names[1][0] == '\0') {
        say("--head is the surname, the given name and the patronymic in quotes, such as "
            "\"Исаева Малика Юсуповна\"");
        return false;
    }
    return true;
}

static bool read_name_and_zone(void)
{
    if (adding.name != NULL &&
        (take_words(adding.name, SIZE_MAX, adding.facts.name) == NULL ||
            adding.facts.name[0] == '\0')) {
        say("--name is the name of the school in UTF-8, of at most %d bytes", SCHOOL_TEXT_SIZE - 2);
        return false;
    }
    if (adding.zone != NULL && !time_zone_parse(adding.zone, &adding.facts.utc_offset_minutes)) {
        say("--zone is a time zone such as +03:00, MSK+2 or Europe/Moscow, not '%s'", adding.zone);
        return false;
    }
    return true;
}

/* Questions an offset that is not a multiple of 15 minutes, because no real time zone has one. */
static bool question_zone(int32_t minutes)
{
    enum { QUARTER = 15 };
    char zone[ZONE_TEXT_SIZE];
    if (minutes % QUARTER != 0) {
        say("no place has the zone %s: check its minutes, and give the right one to school change",
            zone_text(minutes, zone));
    }
    return minutes % QUARTER != 0;
}

static bool read_facts(void)
{
    char login[SCHOOL_TEXT_SIZE];
    if (!read_name_and_zone()) {
        return false;
    }
    if (take_words(adding.login, SIZE_MAX, login) == NULL || login[0] == '\0' ||
        strlen(adding.login) > KEYS_SECRET_MAX) {
        say("--login is what the head types to sign in, such as director");
        return false;
    }
    adding.facts.has_zone = adding.zone != NULL;
    if (adding.name == NULL && adding.zone != NULL) {
        say("--zone describes a new school, together with --name and --head. To correct a zone: "
            "zhurnalctl school change");
        return false;
    }
    return adding.head == NULL || read_head();
}

/* ---- which school ---- */

bool school_has_name(const Zhurnal__V1__ListedSchool *listed, const char *name)
{
    char clean[SCHOOL_TEXT_SIZE];
    return take_words(name, SIZE_MAX, clean) != NULL && strcmp(listed->name, clean) == 0;
}

static int check_described(void)
{
    const bool has_file = adding.import.path != NULL, has_name = adding.facts.name[0] != '\0';
    const bool has_facts = adding.name != NULL && adding.zone != NULL && adding.head != NULL;
    if (adding.is_registered || has_facts || (has_file && adding.name == NULL && has_name)) {
        return EXIT_OK;
    }
    say("%sa new school needs --name, --zone and --head: see 'zhurnalctl school --help'",
        has_file && !has_name ? "the file does not name its school, so " : "");
    return EXIT_WRONG_USE;
}

/* Asks the cluster for today's head. If there are several, the wanted one is taken. */
static int learn_head(uint64_t wanted)
{
    struct rpc_answer answer;
    int code = school_list_heads(&adding.district, adding.school.id, &answer);
    if (code == EXIT_OK) {
        const Zhurnal__V1__Person *head = school_head_among(&answer, wanted);
        adding.school.head = head != NULL ? head->person : 0;
        rpc_answer_deinit(&answer);
    }
    return code;
}

static int settle_head(void)
{
    struct district_directory *district = &adding.district;
    struct headed_school *school = &adding.school;
    struct new_head named = {.id = adding.head_id, .is_new = adding.facts.head[0][0] != '\0'};
    int code = EXIT_OK;
    if (named.is_new) {
        code = adding.is_registered
            ? school_find_head(district, school->id, &adding.facts, &named)
            : school_head_id(district, school->id, &adding.facts, &named.id);
    }
    code = code == EXIT_OK && adding.is_registered ? learn_head(named.id) : code;
    const bool is_begun = inventory_school(&district->inventory, school->id) != NULL &&
        (school->head == 0 || !district_has_school(district, school->id));
    adding.is_founding = !adding.is_registered || is_begun;
    adding.names_head = named.is_new;
    if (adding.is_founding && school->head == 0 && (adding.name != NULL || adding.head_id != 0)) {
        school->head = named.id;
    }
    if (code != EXIT_OK || named.id == 0 || named.id == school->head) {
        return code;
    }
    say(adding.is_registered
            ? "school %" PRIu64 " is in the journal already, and this is not its head. Give "
              "another school its own number by --school. For the same school, leave --head out, "
              "or "
              "replace its head by zhurnalctl school head"
            : "the file of school %" PRIu64
              " decides who is its head. Leave --head out, or give --name and --zone too",
        school->id);
    return EXIT_REFUSED;
}

/* ---- a school that has a portal of its own ---- */

static int take_older_key(void)
{
    const struct district_directory *district = &adding.district;
    const uint64_t id = adding.school.id;
    char name[DISTRICT_FILE_NAME_SIZE];
    char path[CLI_PATH_SIZE];
    uint8_t given[KEYS_KEY_SIZE];
    uint8_t known[KEYS_KEY_SIZE];
    struct error err;
    if (keys_read(adding.portal_key, given, &err) != STATUS_OK) {
        return say_error(&err);
    }
    if (!district_has_school(district, id)) {
        (void)unlink(district_path(district, district_older_key(id, name), path));
        return keys_write(path, given, &err) == STATUS_OK ? EXIT_OK : say_error(&err);
    }
    int code = district_vault_key(district, id, known);
    if (code == EXIT_OK && memcmp(given, known, sizeof known) != 0) {
        say("school %" PRIu64 " was added with another key than %s, or this copy of the directory "
            "is older than its file %s",
            id, adding.portal_key, district_older_key(id, name));
        return EXIT_REFUSED;
    }
    return code;
}

static int settle_key(void)
{
    struct district_directory *district = &adding.district;
    const struct headed_school *school = &adding.school;
    if (adding.portal_key != NULL) {
        return take_older_key();
    }
    if (adding.is_registered && district_has_school(district, school->id)) {
        return old_copy_check_school(district, school->id);
    }
    /* Not in our inventory: the school was registered elsewhere, so it may have passwords. */
    if (adding.is_registered && !adding.new_code &&
        inventory_school(&district->inventory, school->id) == NULL) {
        say("school %" PRIu64
            " is in the journal already. If it has a portal, give that portal's key by "
            "--portal-key FILE, so that all passwords stay valid. Otherwise give --new-code",
            school->id);
        return EXIT_REFUSED;
    }
    return EXIT_OK;
}

/* ---- the journal ---- */

static int import_as(const char *caller, bool found)
{
    struct context context = adding.district.cluster.context;
    struct import_request request = adding.import;
    uint64_t head = 0;
    context.as = caller;
    request.school = adding.school.id;
    request.found = found;
    request.quiet = found || context.json;
    request.head_out = &head;
    int code = import_run(&context, &request);
    adding.school.head = adding.school.head != 0 ? adding.school.head : head;
    return code;
}

static int record_school(void)
{
    struct district_directory *district = &adding.district;
    const struct headed_school *school = &adding.school;
    char caller[DISTRICT_FILE_NAME_SIZE];
    /* List the school in the inventory first, so a repeated command knows who registered it. */
    int code = adding.is_registered || school_note(district, school->id) != NULL
        ? district_save(district)
        : EXIT_REFUSED;
    if (code == EXIT_OK && adding.is_founding && adding.name != NULL && school->head != 0) {
        code = school_register(district, school, &adding.facts);
    } else if (code == EXIT_OK && adding.is_founding && adding.import.path != NULL) {
        code = import_as("founder", true);
    }
    code = code == EXIT_OK ? school_make_caller(district, school->id) : code;
    code = code == EXIT_OK ? district_save(district) : code;
    if (code == EXIT_OK && adding.names_head) {
        code = school_name_head(district, school, &adding.facts);
    }
    return code == EXIT_OK && adding.import.path != NULL
        ? import_as(school_caller(school->id, caller), false)
        : code;
}

/* ---- the portals ---- */

static bool is_portal(const struct signed_settings *settings, const struct signed_setting *item)
{
    const struct identity *identity = &item->certificate.identity;
    return item->kind == SIGNED_CERTIFICATE && identity->kind == IDENTITY_FRONTEND &&
        text_begins_with(identity->name, "portal-") && !signed_settings_revoked(settings, identity);
}

static bool serves(
    const struct signed_settings *settings, const struct certificate *portal, uint64_t school)
{
    for (size_t i = 0; i < signed_settings_count(settings); i++) {
        const struct certificate *other = &signed_settings_at(settings, i)->certificate;
        if (identity_serves(&other->identity, school) &&
            memcmp(other->key_sha256, portal->key_sha256, SHA256_SIZE) == 0) {
            return true;
        }
    }
    return false;
}

/* Returns the certificate of a portal for all schools that does not serve `school` yet, or NULL. */
static const struct signed_setting *next_portal_without(uint64_t school)
{
    const struct signed_settings *settings = adding.district.settings.settings;
    for (size_t i = 0; i < signed_settings_count(settings); i++) {
        const struct signed_setting *item = signed_settings_at(settings, i);
        if (is_portal(settings, item) && item->certificate.identity.school_count == 0 &&
            !district_portal_is_stranger(&adding.district, item->certificate.identity.name) &&
            !serves(settings, &item->certificate, school)) {
            return item;
        }
    }
    return NULL;
}

static int certify_portals(void)
{
    const uint64_t school = adding.school.id;
    char name[DISTRICT_FILE_NAME_SIZE];
    const struct signed_setting *portal;
    int code = EXIT_OK;
    while (code == EXIT_OK && (portal = next_portal_without(school)) != NULL) {
        struct buffer key = {0};
        struct error err;
        if (district_has(&adding.district, district_older_key(school, name))) {
            say("the portals that are paired lack this school's key, so they do not serve it. Run "
                "zhurnalctl join on each, and then zhurnalctl portal add");
            break;
        }
        code = key_pair_public_of(signed_setting_der(portal), &key, &err) == STATUS_OK
            ? district_certify_portal(
                  &adding.district, portal->certificate.identity.name, buffer_bytes(&key), school)
            : say_error(&err);
        buffer_deinit(&key);
    }
    return code == EXIT_OK ? district_share(&adding.district) : code;
}

/* ---- the head ---- */

/* A former head keeps his login, because he may still teach or be a parent. The new head then gets
 * the usual login with a number. */
static int settle_login(uint64_t head)
{
    const bool is_given = adding.login != USUAL_LOGIN;
    for (unsigned next = 2; next < LOGINS_MAX; next++) {
        uint64_t holder = 0;
        int code = school_login_holder(&adding.district, adding.school.id, adding.login, &holder);
        if (code != EXIT_OK || holder == 0 || holder == head) {
            return code;
        }
        if (is_given) {
            break;
        }
        (void)snprintf(
            adding.numbered_login, sizeof adding.numbered_login, "%s%u", USUAL_LOGIN, next);
        adding.login = adding.numbered_login;
    }
    say("another person of the school has this login. Give a free one by --login");
    return EXIT_REFUSED;
}

/* Refuses a --login that is not the head's: a login can be recorded only with a new code. */
static int check_login(void)
{
    uint64_t holder = adding.school.head;
    int code = adding.login != USUAL_LOGIN
        ? school_login_holder(&adding.district, adding.school.id, adding.login, &holder)
        : EXIT_OK;
    if (code == EXIT_OK && holder != adding.school.head) {
        say("the head has another login. Leave --login out, or add --new-code, which also "
            "invalidates the password");
        return EXIT_REFUSED;
    }
    return code;
}

static int give_code(bool is_new)
{
    const struct headed_school *school = &adding.school;
    if (school->head == 0 && (is_new || adding.new_card)) {
        say("school %" PRIu64 " has no head. Name one: zhurnalctl school head --school %" PRIu64
            " --head NAME",
            school->id, school->id);
        return EXIT_WRONG_USE;
    }
    int code = is_new ? EXIT_OK : check_login();
    code = code == EXIT_OK ? settle_login(school->head) : code;
    if (code != EXIT_OK) {
        return code;
    }
    return is_new ? school_set_code(&adding.district, school, adding.login, &adding.code)
                  : school_check_code(&adding.district, school, adding.login, &adding.code);
}

static void print_school(const char *card)
{
    const struct headed_school *school = &adding.school;
    const bool has_code = adding.code != NULL;
    const int32_t minutes = adding.facts.utc_offset_minutes;
    char address[SCHOOL_ADDRESS_SIZE] = "", zone[ZONE_TEXT_SIZE];
    const char *portal = school_address(&adding.district, school->id, address);
    if (adding.district.context.json) {
        json_t *all = json_pack("{soss*ss*ss*ss*so*}", "school",
            json_sprintf("%" PRIu64, school->id), "address", portal, "login",
            has_code ? adding.login : NULL, "code", adding.code, "card", card, "utcOffsetMinutes",
            adding.facts.has_zone ? json_integer(minutes) : NULL);
        (void)json_out_print(all);
        return;
    }
    /* The zone does not go to standard output, because scripts take its last word for the code. */
    if (adding.facts.has_zone) {
        say("the school's time zone is %s", zone_text(minutes, zone));
    }
    printf("School %" PRIu64 ": %s%s", school->id, address, portal != NULL ? "  " : "");
    if (has_code) {
        printf("login ");
        text_write(adding.login, strlen(adding.login), stdout);
        printf(", code %s\n", adding.code);
    } else {
        printf("the head signs in as before. For a new code, give --new-code\n");
    }
    if (portal == NULL) {
        printf("To give it a portal: zhurnalctl portal add HOST=CODE --name NAME\n");
    }
    if (card != NULL) {
        (void)fputs(card, stdout);
    }
}

/* Prints the one-time code even if making the card fails: the old password is already invalid. */
static int report(void)
{
    char *card = NULL;
    int code =
        adding.new_card ? school_give_card(&adding.district, &adding.school, &card) : EXIT_OK;
    print_school(code == EXIT_OK ? card : NULL);
    free(card);
    return code;
}

/* ---- the command ---- */

static int add(uint64_t id)
{
    enum key_fit key = KEY_FIT_UNUSED;
    int code = district_complete(&adding.district);
    code = code == EXIT_OK ? district_connect(&adding.district) : code;
    code = code == EXIT_OK
        ? school_choose(&adding.district, &adding.facts, &id, &adding.is_registered)
        : code;
    adding.school.id = id;
    code = code == EXIT_OK ? check_described() : code;
    code = code == EXIT_OK ? settle_key() : code;
    code = code == EXIT_OK ? settle_head() : code;
    code = code == EXIT_OK ? record_school() : code;
    if (code == EXIT_OK && adding.when_registered != NULL) {
        code = adding.when_registered(&adding.district, id);
    }
    code = code == EXIT_OK ? certify_portals() : code;
    code = code == EXIT_OK ? school_check_key(&adding.district, id, &key) : code;
    code = code == EXIT_OK ? school_get_zone(&adding.district, id, &adding.facts.utc_offset_minutes)
                           : code;
    adding.facts.has_zone = true;
    (void)question_zone(adding.facts.utc_offset_minutes); /* Old releases allowed any offset. */
    /* Give a new code only with --new-code or if the key is unused: a code cancels a password. */
    code = code == EXIT_OK ? give_code(adding.new_code || key == KEY_FIT_UNUSED) : code;
    return code == EXIT_OK ? report() : code;
}

int school_add(const struct context *context, const struct school_wish *wish)
{
    adding.name = wish->name;
    adding.zone = wish->zone;
    adding.head = wish->head;
    adding.login = wish->login != NULL ? wish->login : USUAL_LOGIN;
    adding.new_code = wish->new_code;
    adding.new_card = wish->new_card;
    adding.when_registered = wish->when_registered;
    if (!read_facts()) {
        return EXIT_WRONG_USE;
    }
    int code = district_enter(&adding.district, context, false);
    code = code == EXIT_OK ? add(wish->school) : code;
    district_leave(&adding.district);
    return code;
}

static int hand_over(struct new_head *head)
{
    struct district_directory *district = &adding.district;
    struct headed_school *school = &adding.school;
    int code = school_find_head(district, school->id, &adding.facts, head);
    /* If the login is taken, the command must fail before it ends any role. */
    code = code == EXIT_OK && adding.login != USUAL_LOGIN ? settle_login(head->id) : code;
    code = code == EXIT_OK ? school_replace_head(district, school->id, head) : code;
    school->head = head->id;
    code =
        code == EXIT_OK && head->is_new ? school_name_head(district, school, &adding.facts) : code;
    if (code != EXIT_OK || !head->was_head || adding.new_code || head->has_password) {
        return code == EXIT_OK ? give_code(!head->was_head || adding.new_code) : code;
    }
    /* The head has no password yet. Show the last code if it is known here, else a new one. */
    code = settle_login(head->id);
    code = code == EXIT_OK ? school_check_code(district, school, adding.login, &adding.code) : code;
    return code == EXIT_OK && adding.code == NULL ? give_code(true) : code;
}

static int find_added(uint64_t id)
{
    struct district_directory *district = &adding.district;
    int code = district_complete(district);
    code = code == EXIT_OK ? district_connect(district) : code;
    code =
        code == EXIT_OK ? school_choose(district, &adding.facts, &id, &adding.is_registered) : code;
    if (code == EXIT_OK && (!adding.is_registered || !district_has_school(district, id))) {
        say("school %" PRIu64
            " was not added. Check the number, or run zhurnalctl school add --school %" PRIu64
            " first",
            id, id);
        return EXIT_REFUSED;
    }
    adding.school.id = id;
    return code == EXIT_OK ? old_copy_check_school(district, id) : code;
}

static int change_head(uint64_t id)
{
    struct new_head head = {.id = adding.head_id};
    int code = find_added(id);
    if (code == EXIT_OK && adding.head != NULL) {
        code = hand_over(&head);
    } else if (code == EXIT_OK) {
        code = learn_head(0);
        code = code == EXIT_OK ? give_code(adding.new_code) : code;
    }
    if (code == EXIT_OK && head.has_replaced && !adding.district.context.json) {
        printf("The head is %s. The former head's role has ended.\n"
               "If the former head also stops teaching, press «Уволить» in the portal.\n",
            head.is_new ? "a new person in the journal" : "a person whom the journal knew already");
    }
    if (code == EXIT_OK && head.later_roles > 0 && !adding.district.context.json) {
        printf("Cancelled future appointments of heads or acting heads: %u.\n", head.later_roles);
    }
    return code == EXIT_OK ? report() : code;
}

static int run_head(const struct context *context, int argc)
{
    const bool has_task = adding.head != NULL || adding.new_code || adding.new_card;
    if (argc > 1 || adding.import.school == 0 || !has_task || adding.name != NULL ||
        adding.portal_key != NULL || adding.import.answer_count > 0) {
        say("use it like this: school head --school ID --head NAME, or school head --school ID "
            "--new-code");
        return EXIT_WRONG_USE;
    }
    if (!read_facts()) {
        return EXIT_WRONG_USE;
    }
    int code = district_enter(&adding.district, context, false);
    code = code == EXIT_OK ? change_head(adding.import.school) : code;
    district_leave(&adding.district);
    return code;
}

static bool read_closing(struct school_closing *wish, char reason[SCHOOL_TEXT_SIZE])
{
    if (adding.day != NULL && !moment_parse_day(adding.day, &wish->day)) {
        say("--day is the last day of lessons, such as 2027-06-30, not '%s'", adding.day);
        return false;
    }
    if (take_words(adding.why, SIZE_MAX, reason) == NULL || reason[0] == '\0') {
        say("--why is the reason in UTF-8, of at most %d bytes", SCHOOL_TEXT_SIZE - 2);
        return false;
    }
    wish->reason = reason;
    return true;
}

static bool has_options_of_add(void)
{
    return adding.head != NULL || adding.login != USUAL_LOGIN || adding.new_code ||
        adding.new_card || adding.portal_key != NULL || adding.import.answer_count > 0;
}

/* The caller must call district_leave() in every case. */
static int reach_cluster(const struct context *context)
{
    int code = district_enter(&adding.district, context, false);
    code = code == EXIT_OK ? district_complete(&adding.district) : code;
    return code == EXIT_OK ? district_connect(&adding.district) : code;
}

static int run_change(const struct context *context, int argc)
{
    struct school_changing wish = {.school = adding.import.school, .has_zone = adding.zone != NULL};
    if (argc > 1 || wish.school == 0 || (adding.name == NULL && adding.zone == NULL) ||
        has_options_of_add() || adding.day != NULL || adding.why != NULL) {
        say("use it like this: school change --school ID [--name NAME] [--zone ZONE] [--from DAY], "
            "with --name, --zone or both");
        return EXIT_WRONG_USE;
    }
    if (adding.from != NULL && !moment_parse_day(adding.from, &wish.from_day)) {
        say("--from is the first day of the change, such as 2027-09-01, not '%s'", adding.from);
        return EXIT_WRONG_USE;
    }
    if (!read_name_and_zone() || question_zone(adding.facts.utc_offset_minutes)) {
        return EXIT_WRONG_USE;
    }
    wish.name = adding.name != NULL ? adding.facts.name : NULL;
    wish.utc_offset_minutes = adding.facts.utc_offset_minutes;
    int code = reach_cluster(context);
    code = code == EXIT_OK ? school_change(&adding.district, &wish) : code;
    district_leave(&adding.district);
    return code;
}

static bool has_authority_key(const struct context *context)
{
    char path[CLI_PATH_SIZE];
    (void)snprintf(path, sizeof path, "%s/ca.key", context->tls != NULL ? context->tls : "");
    return context->tls != NULL && access(path, F_OK) == 0;
}

static int run_for_listed(const struct context *context, int argc, const char *verb)
{
    const bool lists = strcmp(verb, "list") == 0, closes = strcmp(verb, "close") == 0;
    struct school_closing wish = {.school = adding.import.school};
    char reason[SCHOOL_TEXT_SIZE];
    if (argc > 1 || adding.name != NULL || adding.zone != NULL || has_options_of_add() ||
        lists != (wish.school == 0) || closes != (adding.why != NULL) ||
        (!closes && adding.day != NULL)) {
        say("use it like this: school %s%s%s", verb, lists ? "" : " --school ID",
            closes ? " [--day DAY] --why TEXT" : "");
        return EXIT_WRONG_USE;
    }
    if (closes && !read_closing(&wish, reason)) {
        return EXIT_WRONG_USE;
    }
    if (lists && context->endpoint_count > 0 && !has_authority_key(context)) {
        return school_list_names(context);
    }
    struct district_directory *district = &adding.district;
    int code = reach_cluster(context);
    if (code == EXIT_OK) {
        code = lists ? school_list(district) : school_close(district, &wish);
    }
    district_leave(district);
    return code;
}

static int run(const struct context *context, int argc, char **argv)
{
    struct import_school filed = {0};
    const char *verb = argc > 0 ? argv[0] : "";
    if (strcmp(verb, "change") == 0) {
        return run_change(context, argc);
    }
    if (adding.from != NULL) {
        say("--from belongs to school change");
        return EXIT_WRONG_USE;
    }
    if (strcmp(verb, "list") == 0 || strcmp(verb, "close") == 0 || strcmp(verb, "reopen") == 0) {
        return run_for_listed(context, argc, verb);
    }
    if (strcmp(verb, "add") != 0 && strcmp(verb, "head") != 0) {
        say("use it like this: school add, list, head, change, close or reopen. See "
            "zhurnalctl help school");
        return EXIT_WRONG_USE;
    }
    if (adding.day != NULL || adding.why != NULL) {
        say("--day and --why belong to school close");
        return EXIT_WRONG_USE;
    }
    if (strcmp(verb, "head") == 0) {
        return run_head(context, argc);
    }
    if (argc == 1 && adding.name == NULL && adding.import.school == 0) {
        say("use it like this: school add FILE, or school add --name NAME --zone ZONE --head NAME");
        return EXIT_WRONG_USE;
    }
    if (!read_facts()) {
        return EXIT_WRONG_USE;
    }
    adding.import.path = argc > 1 ? argv[1] : NULL;
    adding.import.answers = adding.answers;
    int code = argc > 1 ? import_peek(&adding.import, &filed) : EXIT_OK;
    if (code != EXIT_OK) {
        return code;
    }
    if (adding.name == NULL) {
        (void)snprintf(adding.facts.name, sizeof adding.facts.name, "%s", filed.name);
        adding.facts.has_zone = filed.has_zone;
        adding.facts.utc_offset_minutes = filed.utc_offset_minutes;
    }
    code = district_enter(&adding.district, context, false);
    code =
        code == EXIT_OK ? add(adding.import.school != 0 ? adding.import.school : filed.id) : code;
    district_leave(&adding.district);
    return code;
}

static bool take_answer(void *arg, const char *text)
{
    (void)arg;
    if (adding.import.answer_count == ANSWERS_MAX) {
        say("you can give at most %d answers", ANSWERS_MAX);
        return false;
    }
    adding.answers[adding.import.answer_count++] = text;
    return true;
}

static const struct option_row options[] = {
    {"name", .text = &adding.name},
    {"zone", .text = &adding.zone},
    {"time-zone", .text = &adding.zone},
    {"head", .text = &adding.head},
    {"school", .number = &adding.import.school, .low = 1, .high = IDENTITY_SCHOOL_MAX},
    {"login", .text = &adding.login},
    {"new-code", .flag = &adding.new_code},
    {"card", .flag = &adding.new_card},
    {"portal-key", .text = &adding.portal_key},
    {"answer", .take = take_answer},
    {"day", .text = &adding.day},
    {"from", .text = &adding.from},
    {"why", .text = &adding.why},
    {0},
};

const struct command school_command = {
    .name = "school",
    .summary = "adds, lists, renames or closes schools, or replaces their heads",
    .help = "zhurnalctl school add FILE --tls DIR\n"
            "zhurnalctl school add [FILE] --tls DIR --name NAME --zone ZONE --head NAME\n"
            "    Registers a school and its head (the principal), imports FILE as \"import\"\n"
            "    does, and allows the portals to serve the school. Prints the school's web\n"
            "    address, and the head's login and one-time code. Use the second form if you\n"
            "    have no file, or only a class list.\n"
            "\n"
            "    It is safe to repeat the command: it records only what is missing, resets no\n"
            "    password, and prints the same sign-in code until the head has used it. It\n"
            "    refuses a different name, zone or head, and a different login unless you\n"
            "    give --new-code.\n"
            "  --name NAME    The name of the school.\n"
            "  --zone ZONE, --time-zone ZONE\n"
            "                 The time zone, such as +03:00, MSK+2 or Europe/Moscow.\n"
            "  --head NAME    The head's full name, such as \"Исаева Малика Юсуповна\", or the\n"
            "                 id of a person.\n"
            "  --school ID    The school's number. The default is the number in FILE, that of\n"
            "                 a school with the same name, the number in the name, or a free\n"
            "                 number. A new school requires this option if another school\n"
            "                 once had its name, or has both the same head and the same\n"
            "                 number in its name.\n"
            "  --login LOGIN  The head's login (default: director, followed by a number if\n"
            "                 that login is taken).\n"
            "  --new-code     Gives the head a new one-time sign-in code. The old password\n"
            "                 stops working.\n"
            "  --card         Prints a new card of sign-in codes for the head, and\n"
            "                 invalidates the old card. The head needs a card if the school's\n"
            "                 staff sign in with such cards.\n"
            "  --portal-key FILE\n"
            "                 The portal.key of a school that has its own portal. Portals\n"
            "                 that you add later then serve the school, and its passwords\n"
            "                 stay valid there.\n"
            "  --answer KEY=VALUE\n"
            "                 Answers a question that the import asks.\n"
            "\n"
            "zhurnalctl school head --tls DIR --school ID --head NAME\n"
            "    Makes this person the head from today, and ends the roles of all other heads\n"
            "    and acting heads, including future ones. If a staff member has this full\n"
            "    name, that person's record is used. --login, --new-code, --card and the\n"
            "    output are as for \"school add\". It is safe to repeat the command.\n"
            "\n"
            "zhurnalctl school head --tls DIR --school ID --new-code | --card\n"
            "    Keeps the present head, and prints a new one-time code (for a forgotten\n"
            "    password) or a new card of sign-in codes.\n"
            "\n"
            "zhurnalctl school list --tls DIR\n"
            "    Lists the schools with their addresses, heads, closing dates, time zones and\n"
            "    planned changes. It reads the heads' names as an auditor, and the schools\n"
            "    can see that access. With only an auditor's certificate, it lists only\n"
            "    numbers and names.\n"
            "\n"
            "zhurnalctl school change --tls DIR --school ID [--name NAME] [--zone ZONE]\n"
            "                  [--from DAY]\n"
            "    Renames the school, or corrects its time zone. Printouts of earlier days,\n"
            "    the acceptance of entries, and missed deadlines do not change. The command\n"
            "    overrides changes recorded for that day or later, so repeat it with the\n"
            "    right value to correct a mistake. It requires feature level 12.\n"
            "  --from DAY     The first day of the change, such as 2027-09-01 or 01.09.2027\n"
            "                 (default: today), at most five years from today. Only a change\n"
            "                 of name may begin in the past.\n"
            "\n"
            "zhurnalctl school close --tls DIR --school ID [--day DAY] --why TEXT\n"
            "    Closes the school. From that day the portal's public list omits it, and\n"
            "    lessons of later days are refused. Its web address still works, and nothing\n"
            "    is deleted.\n"
            "  --day DAY      The last day of lessons, such as 2027-06-30. The default is\n"
            "                 today in the school's time zone; a school that is already\n"
            "                 closed keeps its last day.\n"
            "  --why TEXT     The reason. It is never erased, so mention no person.\n"
            "\n"
            "zhurnalctl school reopen --tls DIR --school ID\n"
            "    Undoes \"school close\". It is safe to repeat both commands.\n",
    .options = options,
    .operands_max = 2,
    .run = run,
};
