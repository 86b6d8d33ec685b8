#include "portal/http/files.h"

#include "base/file.h"
#include "portal/http/gzip.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

enum {
    PATH_SIZE = 512,
    TAG_SIZE = 32,
    FILE_MAX = 8 << 20,
    HTTP_OK = 200,
    HTTP_NOT_MODIFIED = 304,
    HTTP_NOT_FOUND = 404,
    HTTP_UNAVAILABLE = 503
};

/* The policy forbids other hosts, inline scripts and styles, and framing by other pages. */
#define POLICY(MORE)                                                                        \
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' blob:; "       \
    "font-src 'self'; connect-src 'self'" MORE "; manifest-src 'self'; worker-src 'self'; " \
    "base-uri 'none'; form-action 'self'" MORE "; frame-ancestors 'none'"

static const char *type_of(const char *path)
{
    static const struct {
        const char *ending, *type;
    } types[] = {
        {".html", "text/html; charset=utf-8"},
        {".css", "text/css; charset=utf-8"},
        {".js", "text/javascript; charset=utf-8"},
        {".json", "application/json"},
        {".webmanifest", "application/manifest+json"},
        {".svg", "image/svg+xml"},
        {".png", "image/png"},
        {".ico", "image/vnd.microsoft.icon"},
        {".woff2", "font/woff2"},
        {".txt", "text/plain; charset=utf-8"},
    };
    const char *dot = strrchr(path, '.');
    for (size_t i = 0; dot != NULL && i < sizeof types / sizeof *types; i++) {
        if (strcmp(dot, types[i].ending) == 0) {
            return types[i].type;
        }
    }
    return "application/octet-stream";
}

static const char *name_of(const char *path)
{
    const char *rest = strncmp(path, "/@", 2) == 0 ? strchr(path + 2, '/') : NULL;
    return rest != NULL ? rest : path;
}

/* A file is cached for good if the request names the current version. Otherwise the browser caches
 * it too, but revalidates it by its ETag. */
static const char *caching_of(const struct http_request *request, unsigned status)
{
    size_t size = strlen(files_embedded_version);
    size_t before = (size_t)(name_of(request->path) - request->path);
    bool is_version =
        before == size + 2 && memcmp(request->path + 2, files_embedded_version, size) == 0;
    return is_version && status != HTTP_NOT_FOUND ? "max-age=31536000, immutable" : "no-cache";
}

static void answer_with(struct http_request *request, const char *path,
    const struct http_answer *file, const char *policy, const char *referrer)
{
    struct http_answer answer = *file;
    const struct http_field headers[HTTP_HEADERS_MAX] = {{"Content-Type", type_of(path)},
        {"Content-Security-Policy", policy}, {"X-Content-Type-Options", "nosniff"},
        {"Referrer-Policy", referrer}, {"Cross-Origin-Opener-Policy", "same-origin"},
        {"Cache-Control", caching_of(request, file->status)}, file->headers[0], file->headers[1],
        file->headers[2]};
    memcpy(answer.headers, headers, sizeof headers);
    http_answer(request, &answer);
}

static void answer(struct http_request *request, const char *path, const struct http_answer *file)
{
    answer_with(request, path, file, POLICY(""), "no-referrer");
}

static void answer_missing(struct http_request *request)
{
    static const char text[] = "Такой страницы нет.\n";
    const struct http_answer file = {
        .status = HTTP_NOT_FOUND, .body = bytes_of(text, sizeof text - 1), .is_static = true};
    answer(request, ".txt", &file);
}

static int place_after(struct bytes page, const char *tag)
{
    const uint8_t *at = page.size > 0 ? memmem(page.data, page.size, tag, strlen(tag)) : NULL;
    return (int)(at != NULL ? (size_t)(at - page.data) + strlen(tag) : page.size);
}

/* Sends the app's page. It has no ETag, because `additions` may change within a release. If it may
 * call other origins, it avoids "no-referrer", with which its forms would hide their origin. */
static void answer_app(
    struct http_request *request, struct bytes page, const struct files_additions *additions)
{
    const char *text = page.size > 0 ? (const char *)page.data : "";
    const char *origins = additions->origins;
    const bool has_origins = origins[0] != '\0';
    const int body = place_after(page, "<body>");
    const int head = place_after(bytes_of(page.data, (size_t)body), "</title>");
    char *policy, *whole;
    if (asprintf(&policy, POLICY(" %s"), origins, origins) < 0) {
        policy = NULL;
    }
    if (asprintf(&whole, "%.*s%s%s%s%.*s%s%.*s", head, text,
            has_origins ? "\n<meta name=\"sub-names\" content=\"" : "", origins,
            has_origins ? "\">" : "", body - head, text + head, additions->banner,
            (int)page.size - body, text + body) < 0) {
        whole = NULL;
    }
    if (policy == NULL || whole == NULL) {
        http_answer(request, &(struct http_answer){.status = HTTP_UNAVAILABLE});
    } else {
        const struct http_answer file = {.status = HTTP_OK, .body = bytes_of_text(whole)};
        answer_with(request, ".html", &file, has_origins ? policy : POLICY(""),
            has_origins ? "strict-origin" : "no-referrer");
    }
    free(policy);
    free(whole);
}

/* ---- from the program ---- */

static const struct files_embedded *find_embedded(const char *path)
{
    for (size_t i = 0; i < files_embedded_count; i++) {
        if (strcmp(files_embedded[i].path, path) == 0) {
            return &files_embedded[i];
        }
    }
    return NULL;
}

/* Each encoding has its own ETag. A proxy may have made the tag weak, or may send several. The
 * quotes around the tag make a search for it exact. */
static void answer_embedded(struct http_request *request, const struct files_embedded *file)
{
    const char *known = http_header(request, "If-None-Match");
    const bool is_packed = file->gzip_start != file->gzip_end &&
        gzip_is_accepted(http_header(request, "Accept-Encoding"));
    char tag[TAG_SIZE];
    (void)snprintf(tag, sizeof tag, "\"%s%s\"", file->hash, is_packed ? "-gzip" : "");
    struct http_answer out = {.status = HTTP_OK,
        .is_static = true,
        .headers = {{"ETag", tag}, {"Vary", "Accept-Encoding"}}};
    if (known != NULL && (strstr(known, tag) != NULL || strcmp(known, "*") == 0)) {
        out.status = HTTP_NOT_MODIFIED;
    } else if (is_packed) {
        out.body = bytes_of(file->gzip_start, (size_t)(file->gzip_end - file->gzip_start));
        out.headers[2] = (struct http_field){"Content-Encoding", "gzip"};
    } else {
        out.body = bytes_of(file->start, (size_t)(file->end - file->start));
    }
    answer(request, file->path, &out);
}

/* ---- from a directory ---- */

static bool read_from(const char *directory, const char *path, struct buffer *body)
{
    char name[PATH_SIZE];
    struct stat file;
    int size = snprintf(name, sizeof name, "%s%s", directory, path);
    return size < PATH_SIZE && strstr(path, "/.") == NULL && stat(name, &file) == 0 &&
        S_ISREG(file.st_mode) && file_read(name, FILE_MAX, body, NULL) == STATUS_OK;
}

void files_take(
    struct http_request *request, const char *directory, const struct files_additions *additions)
{
    struct buffer body = {0};
    char path[PATH_SIZE];
    const char *name = name_of(request->path);
    size_t size = strlen(name);
    const char *rest = size > 0 && name[size - 1] == '/' ? "index.html" : "";
    if (snprintf(path, sizeof path, "%s%s", name, rest) >= PATH_SIZE) {
        answer_missing(request);
        return;
    }
    const bool is_read = directory[0] != '\0' && read_from(directory, path, &body);
    const struct files_embedded *file = find_embedded(path);
    if (!is_read && file == NULL) {
        answer_missing(request);
    } else if ((additions->origins[0] != '\0' || additions->banner[0] != '\0') &&
        strcmp(path, "/index.html") == 0) {
        answer_app(request,
            is_read ? buffer_bytes(&body)
                    : bytes_of(file->start, (size_t)(file->end - file->start)),
            additions);
    } else if (is_read) {
        answer(
            request, path, &(struct http_answer){.status = HTTP_OK, .body = buffer_bytes(&body)});
    } else {
        answer_embedded(request, file);
    }
    buffer_deinit(&body);
}

struct bytes files_embedded_content(const char *path)
{
    const struct files_embedded *file = find_embedded(path);
    assert(file != NULL);
    return bytes_of(file->start, (size_t)(file->end - file->start));
}

void files_answer_made(struct http_request *request, struct bytes content)
{
    answer(request, request->path, &(struct http_answer){.status = HTTP_OK, .body = content});
}
