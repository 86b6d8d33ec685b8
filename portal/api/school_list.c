#include "portal/api/school_list.h"

#include "documents/printout/html.h"
#include "portal/api/answer.h"
#include "portal/http/files.h"

#include <jansson.h>

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { ID_SIZE = 24 };

static const char POLICY[] = "default-src 'none'; style-src 'self'; img-src 'self'; "
                             "base-uri 'none'; form-action 'self'; frame-ancestors 'none'";

static void answer_as_json(
    struct http_request *request, const struct portal *const *schools, size_t count)
{
    json_t *list = json_array();
    for (size_t i = 0; i < count; i++) {
        char id[ID_SIZE];
        (void)snprintf(id, sizeof id, "%" PRIu64, schools[i]->config.school);
        (void)json_array_append_new(list,
            json_pack("{s:s, s:s, s:s+}", "school", id, "name", schools[i]->name, "path",
                schools[i]->prefix, "/"));
    }
    answer_json(request, json_pack("{s:o}", "schools", list));
}

/* Compares numbers by value, so that «Школа № 2» comes before «Школа № 10». */
static int by_name(const void *a, const void *b)
{
    const struct portal *first = *(const struct portal *const *)a;
    const struct portal *second = *(const struct portal *const *)b;
    int order = strverscmp(first->name, second->name);
    return order != 0 ? order : strverscmp(first->prefix, second->prefix);
}

static void write_schools(FILE *out, const struct portal *const *schools, size_t count)
{
    const struct portal *sorted[CONFIG_SCHOOLS_MAX];
    memcpy(sorted, schools, count * sizeof(const struct portal *));
    qsort(sorted, count, sizeof(const struct portal *), by_name);
    (void)fputs("<ul>\n", out);
    for (size_t i = 0; i < count; i++) {
        (void)fprintf(out, "<li><a href=\"%s/\">", sorted[i]->prefix);
        html_escape(out, sorted[i]->name);
        if (sorted[i]->name[0] == '\0') {
            (void)fprintf(out, "Школа %" PRIu64, sorted[i]->config.school);
        }
        (void)fputs("</a></li>\n", out);
    }
    (void)fputs("</ul>\n", out);
}

/* ---- the frame of a page ---- */

struct page {
    FILE *out;
    char *text;
    size_t size;
};

/* False: out of memory. Call end_page() in any case. */
static bool begin_page(struct page *page, const char *heading)
{
    const char *version = files_embedded_version;
    *page = (struct page){0};
    page->out = open_memstream(&page->text, &page->size);
    if (page->out == NULL) {
        return false;
    }
    (void)fprintf(page->out,
        "<!doctype html>\n<html lang=\"ru\">\n<meta charset=\"utf-8\">\n"
        "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
        "<meta name=\"color-scheme\" content=\"light dark\">\n<title>Школьный журнал</title>\n"
        "<link rel=\"icon\" href=\"/@%s/icon.svg\">\n"
        "<link rel=\"stylesheet\" href=\"/@%s/styles/tokens.css\">\n"
        "<link rel=\"stylesheet\" href=\"/@%s/styles/base.css\">\n"
        "<body>\n<main><div class=\"signin schools\">\n<h1>",
        version, version, version);
    html_escape(page->out, heading[0] != '\0' ? heading : "Школьный журнал");
    (void)fputs("</h1>\n", page->out);
    return true;
}

static void end_page(struct page *page, struct http_request *request, enum grpc_code code)
{
    if (page->out != NULL) {
        (void)fputs(
            "<p><a href=\"/help/\">Помощь</a></p>\n</div></main>\n</body>\n</html>\n", page->out);
    }
    if (page->out != NULL && fclose(page->out) == 0) {
        const struct http_answer answer = {.status = answer_status(code),
            .body = bytes_of(page->text, page->size),
            .headers = {{"Content-Type", "text/html; charset=utf-8"},
                {"Content-Security-Policy", POLICY}, {"X-Content-Type-Options", "nosniff"},
                {"Referrer-Policy", "no-referrer"}, {"Cache-Control", "no-cache"}}};
        http_answer(request, &answer);
    } else {
        answer_sentence(request, &(struct nodes_answer){.code = GRPC_RESOURCE_EXHAUSTED});
    }
    free(page->text);
}

void school_list_answer_page(
    struct http_request *request, enum grpc_code code, const char *heading, const char *html)
{
    struct page page;
    if (begin_page(&page, heading)) {
        (void)fputs(html, page.out);
    }
    end_page(&page, request, code);
}

void school_list_answer(struct http_request *request, enum school_list_form form,
    const struct portal *const *schools, size_t count)
{
    struct page page;
    if (form == SCHOOL_LIST_JSON) {
        answer_as_json(request, schools, count);
        return;
    }
    if (begin_page(&page, "")) {
        (void)fprintf(page.out, "<p>%s%s</p>\n",
            form == SCHOOL_LIST_NOT_FOUND ? "По этому адресу школы нет. " : "",
            count > 0 ? "Выберите школу." : "Ни одна школа ещё не подключена.");
        if (count > 0) {
            write_schools(page.out, schools, count);
        }
    }
    end_page(&page, request, form == SCHOOL_LIST_PAGE ? GRPC_OK : GRPC_NOT_FOUND);
}
