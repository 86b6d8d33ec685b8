#include "portal/http/files.h"

#include "base/file.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

enum {
    PATH_SIZE = 512,
    FILE_MAX = 8 << 20,
    HTTP_OK = 200,
    HTTP_NOT_MODIFIED = 304,
    HTTP_NOT_FOUND = 404
};

/* Nothing from other hosts, no inline script or style, and no page of others around ours. */
static const char POLICY[] =
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' blob:; "
    "font-src 'self'; connect-src 'self'; manifest-src 'self'; worker-src 'self'; base-uri 'none'; "
    "form-action 'self'; frame-ancestors 'none'";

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

/* Without its version, if it has one. */
static const char *name_of(const char *path)
{
    const char *rest = strncmp(path, "/@", 2) == 0 ? strchr(path + 2, '/') : NULL;
    return rest != NULL ? rest : path;
}

/* A file is kept if this very version was asked for. Others are kept too, and asked for again by
 * their tag. */
static const char *caching_of(const struct http_request *request, unsigned status)
{
    size_t size = strlen(files_embedded_version);
    size_t before = (size_t)(name_of(request->path) - request->path);
    bool is_version =
        before == size + 2 && memcmp(request->path + 2, files_embedded_version, size) == 0;
    return is_version && status != HTTP_NOT_FOUND ? "max-age=31536000, immutable" : "no-cache";
}

static void answer(struct http_request *request, const char *path, const struct http_answer *file)
{
    struct http_answer answer = *file;
    const struct http_field headers[HTTP_HEADERS_MAX] = {{"Content-Type", type_of(path)},
        {"Content-Security-Policy", POLICY}, {"X-Content-Type-Options", "nosniff"},
        {"Referrer-Policy", "no-referrer"}, {"Cross-Origin-Opener-Policy", "same-origin"},
        {"Cache-Control", caching_of(request, file->status)}, file->headers[0], file->headers[1]};
    memcpy(answer.headers, headers, sizeof headers);
    http_answer(request, &answer);
}

static void answer_missing(struct http_request *request)
{
    static const char text[] = "Такой страницы нет.\n";
    const struct http_answer file = {
        .status = HTTP_NOT_FOUND, .body = bytes_of(text, sizeof text - 1), .is_static = true};
    answer(request, ".txt", &file);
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

static void answer_embedded(struct http_request *request, const struct files_embedded *file)
{
    const char *known = http_header(request, "If-None-Match");
    const char *takes = http_header(request, "Accept-Encoding");
    struct http_answer out = {.status = HTTP_OK, .is_static = true};
    out.headers[0] = (struct http_field){"ETag", file->etag};
    if (known != NULL && strcmp(known, file->etag) == 0) {
        out.status = HTTP_NOT_MODIFIED;
    } else if (takes != NULL && strstr(takes, "gzip") != NULL &&
        file->gzip_start != file->gzip_end) {
        out.body = bytes_of(file->gzip_start, (size_t)(file->gzip_end - file->gzip_start));
        out.headers[1] = (struct http_field){"Content-Encoding", "gzip"};
    } else {
        out.body = bytes_of(file->start, (size_t)(file->end - file->start));
    }
    answer(request, file->path, &out);
}

/* ---- from a directory ---- */

static bool read_file(const char *directory, const char *path, struct buffer *body)
{
    char name[PATH_SIZE];
    struct stat file;
    int size = snprintf(name, sizeof name, "%s%s", directory, path);
    return size < PATH_SIZE && strstr(path, "/.") == NULL && stat(name, &file) == 0 &&
        S_ISREG(file.st_mode) && file_read(name, FILE_MAX, body, NULL) == STATUS_OK;
}

/* Returns false, and does not answer, if the file cannot be read. */
static bool answer_read(struct http_request *request, const char *directory, const char *path)
{
    struct buffer body = {0};
    const bool is_read = read_file(directory, path, &body);
    if (is_read) {
        answer(
            request, path, &(struct http_answer){.status = HTTP_OK, .body = buffer_bytes(&body)});
    }
    buffer_deinit(&body);
    return is_read;
}

void files_take(struct http_request *request, const char *directory)
{
    char path[PATH_SIZE];
    const char *name = name_of(request->path);
    size_t size = strlen(name);
    const char *rest = size > 0 && name[size - 1] == '/' ? "index.html" : "";
    if (snprintf(path, sizeof path, "%s%s", name, rest) >= PATH_SIZE) {
        answer_missing(request);
        return;
    }
    if (directory[0] != '\0' && answer_read(request, directory, path)) {
        return;
    }
    const struct files_embedded *file = find_embedded(path);
    if (file != NULL) {
        answer_embedded(request, file);
    } else {
        answer_missing(request);
    }
}

bool files_take_first_page(struct http_request *request, const char *directory, const char *html)
{
    static const char PATH[] = "/index.html", BODY[] = "<body>";
    const struct files_embedded *file = find_embedded(PATH);
    assert(file != NULL);

    struct buffer read = {0}, out = {0};
    const struct bytes page = directory[0] != '\0' && read_file(directory, PATH, &read)
        ? buffer_bytes(&read)
        : bytes_of(file->start, (size_t)(file->end - file->start));
    const uint8_t *tag = memmem(page.data, page.size, BODY, strlen(BODY));
    const size_t head = tag != NULL ? (size_t)(tag - page.data) + strlen(BODY) : page.size;
    const bool is_made = buffer_append(&out, page.data, head) == STATUS_OK &&
        buffer_append(&out, html, strlen(html)) == STATUS_OK &&
        buffer_append(&out, page.data + head, page.size - head) == STATUS_OK;
    if (is_made) {
        answer(request, PATH, &(struct http_answer){.status = HTTP_OK, .body = buffer_bytes(&out)});
    }
    buffer_deinit(&read);
    buffer_deinit(&out);
    return is_made;
}
