/* Puts the school's name into the app's manifest, so a family can tell two schools' apps apart. */
#include "portal/api/school_list.h"
#include "portal/http/files.h"

#include <jansson.h>

#include <stdlib.h>
#include <string.h>

/* Returns the name below the icon. A phone shows a dozen letters, and many begin «МБОУ СОШ». */
static json_t *short_name(const char *name)
{
    const char *sign = strstr(name, "№");
    const char *number = sign != NULL ? sign + strcspn(sign, "0123456789") : "";
    const size_t digits = strspn(number, "0123456789");
    return digits > 0 ? json_sprintf("Журнал № %.*s", (int)digits, number) : json_string(name);
}

bool manifest_take(const struct portal *portal, struct http_request *request)
{
    if (portal->name[0] == '\0' || strcmp(request->path, "/manifest.webmanifest") != 0) {
        return false;
    }
    const struct bytes plain = files_embedded_content(request->path);
    json_t *manifest = json_loadb((const char *)plain.data, plain.size, 0, NULL);
    char *text = manifest != NULL &&
            json_object_set_new(manifest, "name", json_sprintf("Журнал: %s", portal->name)) == 0 &&
            json_object_set_new(manifest, "short_name", short_name(portal->name)) == 0
        ? json_dumps(manifest, JSON_COMPACT)
        : NULL;
    const bool is_made = text != NULL;
    if (is_made) {
        files_answer_made(request, bytes_of_text(text));
    }
    free(text);
    json_decref(manifest);
    return is_made;
}
