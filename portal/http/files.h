/* The files of portal/web/: from the program itself, or with the setting `web` from a directory, so
 * that a change is seen at once. A file that the directory lacks comes from the program, because
 * the build generates some. Threads: the loop's. */
#ifndef PORTAL_HTTP_FILES_H
#define PORTAL_HTTP_FILES_H

#include "portal/http/http.h"

/* What the app's page gets. Each stands in it as it is, and may be "". */
struct files_additions {
    const char *origins; /* Those that the app may call beside its own, with spaces between them. */
    const char *notification; /* HTML for the start of its body. */
};

/* directory "": from the program. A path that ends with / is answered by its index.html. That names
 * the others as "/@VERSION/app.js": a browser keeps them, and asks again only after an upgrade. */
void files_take(
    struct http_request *request, const char *directory, const struct files_additions *additions);
/* The program's own file of this path, which must exist; and an answer with other content in its
 * place. */
struct bytes files_embedded_content(const char *path);
void files_answer_made(struct http_request *request, struct bytes content);

/* ---- what the program holds; embed makes it ---- */

struct files_embedded {
    const char *path; /* "/index.html" */
    const uint8_t *start, *end;
    const uint8_t *gzip_start, *gzip_end; /* Equal if the file is not worth packing. */
    const char *hash;
};
extern const struct files_embedded files_embedded[];
extern const size_t files_embedded_count;
extern const char files_embedded_version[]; /* Of all files together. */

#endif
