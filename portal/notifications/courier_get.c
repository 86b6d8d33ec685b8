#include "portal/notifications/courier_get.h"

#include "portal/http/https_dates.h"

#include <assert.h>
#include <curl/curl.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>

enum { TIMEOUT_MS = 10000, POLL_MS = 100, BODY_MAX = 64 << 10 };

struct transfer {
    CURL *curl;
    struct curl_slist *headers, *connect_to;
    size_t received;
};

/* NOLINTNEXTLINE(readability-non-const-parameter): libcurl sets the type. */
static size_t on_body(char *data, size_t one, size_t count, void *arg)
{
    struct transfer *transfer = arg;
    (void)data;
    transfer->received += one * count;
    return transfer->received <= BODY_MAX ? one * count : 0;
}

/* Sets up libcurl for one GET request. False: out of memory. */
static bool begin(
    struct transfer *transfer, const char *url, const char *header, struct courier_get *get)
{
    char line[2 * COURIER_HEADER_SIZE];
    (void)snprintf(line, sizeof line, "%s: %s", header, get->sent);
    transfer->headers = curl_slist_append(NULL, line);
    /* With an empty host or port in this line, libcurl uses that of the URL. */
    (void)snprintf(line, sizeof line, "::%s%s", get->via, strchr(get->via, ':') != NULL ? "" : ":");
    transfer->connect_to = curl_slist_append(NULL, line);
    CURL *curl = transfer->curl = curl_easy_init();
    if (curl == NULL || transfer->headers == NULL || transfer->connect_to == NULL) {
        return false;
    }
    courier_find_authorities(curl);
    curl_easy_setopt(curl, CURLOPT_URL, url);
    curl_easy_setopt(curl, CURLOPT_CONNECT_TO, transfer->connect_to);
    curl_easy_setopt(curl, CURLOPT_HTTPHEADER, transfer->headers);
    curl_easy_setopt(curl, CURLOPT_PROXY, "");
    curl_easy_setopt(curl, CURLOPT_FRESH_CONNECT, 1L);
    curl_easy_setopt(curl, CURLOPT_CERTINFO, 1L);
    /* Do not resume TLS sessions, because a resumed session shows no certificate. */
    curl_easy_setopt(curl, CURLOPT_SSL_SESSIONID_CACHE, 0L);
    curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L);
    curl_easy_setopt(curl, CURLOPT_QUICK_EXIT, 1L); /* Do not wait for a DNS server that hangs. */
    curl_easy_setopt(curl, CURLOPT_TIMEOUT_MS, (long)TIMEOUT_MS);
    curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, on_body);
    curl_easy_setopt(curl, CURLOPT_WRITEDATA, transfer);
    return true;
}

/* Reads the certificate's dates from its PEM text, as each TLS library formats them differently. */
static void read_dates(CURL *curl, struct courier_get *get)
{
    static const char FIELD[] = "Cert:";
    struct curl_certinfo *chain = NULL;
    if (curl_easy_getinfo(curl, CURLINFO_CERTINFO, &chain) != CURLE_OK || chain->num_of_certs < 1) {
        return;
    }
    for (const struct curl_slist *line = chain->certinfo[0]; line != NULL; line = line->next) {
        if (strncmp(line->data, FIELD, strlen(FIELD)) == 0) {
            https_dates_read(line->data + strlen(FIELD), &get->begins_ms, &get->ends_ms);
        }
    }
}

static void finish(const CURLMsg *done, const char *header, struct courier_get *get)
{
    struct curl_header *found = NULL;
    char *ip = NULL;
    get->failure = done->data.result != CURLE_OK ? curl_easy_strerror(done->data.result) : NULL;
    (void)curl_easy_getinfo(done->easy_handle, CURLINFO_RESPONSE_CODE, &get->status);
    (void)curl_easy_getinfo(done->easy_handle, CURLINFO_PRIMARY_IP, &ip);
    (void)snprintf(get->ip, sizeof get->ip, "%s", ip != NULL ? ip : "");
    read_dates(done->easy_handle, get);
    if (curl_easy_header(done->easy_handle, header, 0, CURLH_HEADER, -1, &found) == CURLHE_OK) {
        (void)snprintf(get->received, sizeof get->received, "%s", found->value);
    }
}

void courier_get(const char *url, const char *header, struct courier_get *requests, unsigned count,
    const atomic_bool *stop)
{
    struct transfer transfers[COURIER_GETS_MAX] = {0};
    int running = 0, left;
    assert(count <= COURIER_GETS_MAX);
    CURLM *multi = curl_multi_init();
    for (unsigned i = 0; i < count; i++) {
        requests[i].failure = "out of memory";
        if (multi != NULL && begin(&transfers[i], url, header, &requests[i])) {
            (void)curl_multi_add_handle(multi, transfers[i].curl);
        }
    }
    if (multi == NULL) {
        return;
    }
    while (curl_multi_perform(multi, &running) == CURLM_OK && running > 0 && !atomic_load(stop)) {
        (void)curl_multi_poll(multi, NULL, 0, POLL_MS, NULL);
    }
    for (const CURLMsg *done; (done = curl_multi_info_read(multi, &left)) != NULL;) {
        for (unsigned i = 0; i < count; i++) {
            if (transfers[i].curl == done->easy_handle) {
                finish(done, header, &requests[i]);
            }
        }
    }
    for (unsigned i = 0; i < count; i++) {
        (void)curl_multi_remove_handle(multi, transfers[i].curl);
        curl_easy_cleanup(transfers[i].curl);
        curl_slist_free_all(transfers[i].headers);
        curl_slist_free_all(transfers[i].connect_to);
    }
    (void)curl_multi_cleanup(multi);
}
