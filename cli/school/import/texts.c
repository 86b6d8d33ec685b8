#include "cli/school/import/texts.h"

#include "cli/common/table.h"

#include <stdbool.h>
#include <stdio.h>

static void add_texts(struct cli_table *table, const json_t *texts, bool is_plain)
{
    for (size_t i = 0; i < json_array_size(texts); i++) {
        const json_t *text = json_array_get(texts, i);
        if (json_is_true(json_object_get(text, "plain")) == is_plain) {
            table_add(table, "%lld\t%s\t%s\t%s",
                (long long)json_integer_value(json_object_get(text, "count")),
                json_string_value(json_object_get(text, "text")),
                json_string_value(json_object_get(text, "parts")),
                json_string_value(json_object_get(text, "key")));
        }
    }
}

void import_show_texts(const json_t *preview)
{
    const json_t *texts = json_object_get(preview, "texts");
    struct cli_table table;
    if (json_array_size(texts) == 0) {
        return;
    }
    printf("Texts of lessons: %zu. --answer 'KEY=SUBJECT|TEACHER|ROOM|GROUP' corrects one.\n",
        json_array_size(texts));
    table_init(&table, ">COUNT\tTEXT\tSUBJECT|TEACHER|ROOM|GROUP\tKEY");
    add_texts(&table, texts, false);
    add_texts(&table, texts, true);
    (void)table_write(&table, stdout);
    table_deinit(&table);
    (void)putchar('\n');
    (void)fflush(stdout);
}
