#include "portal/portal.h"

#include "base/directory.h"
#include "portal/api/archiving.h"
#include "portal/api/genuine.h"
#include "portal/api/listeners.h"
#include "portal/auth/sign_out.h"
#include "portal/notifications/notifications.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

int portal_read_keys(
    const struct portal_config *config, uint64_t school, struct keys *keys, struct error *err)
{
    uint8_t of_district[KEYS_KEY_SIZE], of_school[KEYS_KEY_SIZE];
    const char *own = portal_config_key_of(config, school);
    if (own != NULL) {
        return keys_open(keys, own, err);
    }
    int status = keys_read(config->key, of_district, err);
    if (status == STATUS_OK) {
        keys_of_school(of_district, school, of_school);
        keys_derive(keys, of_school);
    }
    explicit_bzero(of_district, sizeof of_district);
    explicit_bzero(of_school, sizeof of_school);
    return status;
}

/* ---- the school's copy of the configuration ---- */

/* Copies the settings that the thread of notifications reads. If the portal serves all schools, the
 * school's number is appended to the spool directory and to the public address. */
static void copy_for_notifications(
    struct portal_config *to, const struct portal_config *from, uint64_t school)
{
    memcpy(to->smtp, from->smtp, sizeof to->smtp);
    memcpy(to->sms, from->sms, sizeof to->sms);
    memcpy(to->app, from->app, sizeof to->app);
    memcpy(to->sender, from->sender, sizeof to->sender);
    memcpy(to->push, from->push, sizeof to->push);
    memcpy(to->push_hosts, from->push_hosts, sizeof to->push_hosts);
    memcpy(to->netrc, from->netrc, sizeof to->netrc);
    memcpy(to->spool, from->spool, sizeof to->spool);
    memcpy(to->address, from->address, sizeof to->address);
    memcpy(to->login, from->login, sizeof to->login);
    memcpy(to->password, from->password, sizeof to->password);
    to->retry_s = from->retry_s;
    to->of_sms = from->of_sms;
    to->of_app = from->of_app;
    to->needs_confirmation = from->needs_confirmation;
    to->confirmed_epoch = from->confirmed_epoch;
    if (from->school == 0 && from->spool[0] != '\0') {
        (void)snprintf(to->spool, sizeof to->spool, "%s/%" PRIu64, from->spool, school);
    }
    if (from->school == 0 && from->address[0] != '\0') {
        (void)snprintf(to->address, sizeof to->address, "%ss/%" PRIu64 "/", from->address, school);
    }
}

static int start_notifications(struct portal *portal, struct error *err)
{
    char parent[CONFIG_TEXT_SIZE];
    char *slash = strrchr(memcpy(parent, portal->config.spool, sizeof parent), '/');
    if (portal->prefix[0] != '\0' && slash != NULL) {
        *slash = '\0';
        (void)directory_make_one(parent, NULL); /* A failure shows when the spool is opened. */
    }
    return notifications_start(&portal->notifications, &portal->config, &portal->keys, err);
}

int portal_reload(struct portal *portal, const struct portal_config *config, struct error *err)
{
    struct keys keys;
    struct portal_config *own = &portal->config;
    struct portal_config *wanted = malloc(sizeof *wanted);
    if (wanted == NULL) {
        return error_no_memory(err);
    }
    int status = portal_read_keys(config, own->school, &keys, err);
    if (status == STATUS_OK) {
        memcpy(own->address_header, config->address_header, sizeof own->address_header);
        memcpy(own->login_header, config->login_header, sizeof own->login_header);
        own->bound_logins = config->bound_logins;
        memcpy(own->sign_out, config->sign_out, sizeof own->sign_out);
        memcpy(own->web, config->web, sizeof own->web);
        memcpy(own->sub_names, config->sub_names, sizeof own->sub_names);
        own->sub_name_count = config->sub_name_count;
        own->watches_max = config->watches_max;
        own->old_data_ms = config->old_data_ms;
        nodes_take_old_data(portal->cluster, own);
        memcpy(wanted, own, sizeof *wanted);
        copy_for_notifications(wanted, config, own->school);
    }
    /* Stopping the notifications may take seconds, so it is done only after a change. The two
     * configurations were copied from each other, so their padding is equal too. */
    if (status == STATUS_OK &&
        (portal->notifications == NULL || memcmp(&keys, &portal->keys, sizeof keys) != 0 ||
            !bytes_equal(bytes_of(wanted, sizeof *wanted), bytes_of(own, sizeof *own)))) {
        notifications_stop(portal->notifications);
        portal->keys = keys;
        copy_for_notifications(own, config, own->school);
        status = start_notifications(portal, err);
    }
    explicit_bzero(&keys, sizeof keys);
    free(wanted);
    return status;
}

/* ---- start and end ---- */

int portal_renew(struct portal *portal, const struct node_addresses *addresses, struct error *err)
{
    return trust_set_contacts(portal->shared->trust, portal->config.school, addresses,
        portal->config.contacts, &portal->certificate, err);
}

int portal_open(struct portal *portal, const struct portal_config *config, uint64_t school,
    const struct node_addresses *addresses, struct error *err)
{
    portal->config = *config;
    portal->config.school = school;
    copy_for_notifications(&portal->config, config, school);
    if (config->school == 0) {
        (void)snprintf(portal->prefix, sizeof portal->prefix, "/s/%" PRIu64, school);
    }
    sessions_init(&portal->sessions);
    login_limits_init(&portal->login_limits);
    portal->config.contacts = contacts_create();
    if (portal->config.contacts == NULL) {
        return error_no_memory(err);
    }
    int status = portal_read_keys(config, school, &portal->keys, err);
    if (status == STATUS_OK) {
        status = portal_renew(portal, addresses, err);
    }
    if (status == STATUS_OK) {
        status = nodes_open(&portal->cluster, portal->loop, portal->config.contacts, err);
    }
    if (status == STATUS_OK) {
        nodes_take_old_data(portal->cluster, &portal->config);
    }
    return status;
}

int portal_start(struct portal *portal, struct error *err)
{
    portal->genuine = genuine_open(portal);
    portal->sign_outs = portal->genuine != NULL ? sign_out_open(portal) : NULL;
    portal->listeners = portal->sign_outs != NULL
        ? listeners_open(portal->loop, portal->cluster, portal->config.school)
        : NULL;
    return portal->listeners != NULL ? start_notifications(portal, err) : error_no_memory(err);
}

void portal_close(struct portal *portal)
{
    notifications_stop(portal->notifications);
    portal->notifications = NULL;
    sign_out_close(portal->sign_outs);
    genuine_close(portal->genuine);
    archiving_cancel(portal);
    listeners_close(portal->listeners);
    if (portal->cluster != NULL) {
        nodes_close(portal->cluster);
    }
}

void portal_free(struct portal *portal)
{
    if (portal->cluster != NULL) {
        nodes_free(portal->cluster);
    }
    sign_out_free(portal->sign_outs);
    genuine_free(portal->genuine);
    listeners_free(portal->listeners);
    contacts_destroy(portal->config.contacts);
    sessions_deinit(&portal->sessions);
    person_limits_deinit(&portal->person_limits);
    person_limits_deinit(&portal->upload_limits);
    person_limits_deinit(&portal->fetch_limits);
    person_limits_deinit(&portal->report_limits);
    explicit_bzero(&portal->keys, sizeof portal->keys);
}
