#include "base/memory_text.h"

#include <stdlib.h>

bool memory_text_open(struct memory_text *memory)
{
    *memory = (struct memory_text){0};
    memory->out = open_memstream(&memory->text, &memory->size);
    return memory->out != NULL;
}

bool memory_text_flush(struct memory_text *memory)
{
    return fflush(memory->out) == 0 && !ferror(memory->out);
}

char *memory_text_close(struct memory_text *memory)
{
    if (memory->out == NULL) {
        return NULL;
    }
    const bool is_whole = !ferror(memory->out);
    if (fclose(memory->out) != 0 || !is_whole) {
        free(memory->text);
        memory->text = NULL;
    }
    memory->out = NULL;
    return memory->text;
}
