#include "cli/common/say.h"

#include "cli/common/command.h"
#include "cli/common/text.h"

#include <poll.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { SENTENCE_SIZE = 2048, WORD_MAX = 32 };

static _Thread_local char last[SENTENCE_SIZE];
static _Thread_local FILE *also;

void say_also_to(FILE *copy)
{
    also = copy;
}

const char *say_last(void)
{
    return last;
}

void say(const char *format, ...)
{
    char *text = NULL;
    va_list arguments;
    va_start(arguments, format);
    int size = vasprintf(&text, format, arguments);
    va_end(arguments);
    (void)fputs("zhurnalctl: ", stderr);
    if (size >= 0) {
        text_write(text, (size_t)size, stderr);
        (void)snprintf(last, sizeof last, "%s", text);
        if (also != NULL) {
            text_write(text, (size_t)size, also);
            (void)fputc('\n', also);
        }
        free(text);
    }
    (void)fputc('\n', stderr);
}

/* If text begins with a term of the API, returns it with its command-line term. Otherwise NULL. */
static const char *const *word_at(const char *text)
{
    static const char *const words[][2] = {{"in actor.person", "by --person and --role"},
        {"ListReports has", "zhurnalctl report shows"}, {"min_index", "--min-index"},
        {"from_day", "--from-day"}, {"to_day", "--to-day"}, {"zhurnal-max-age-ms", "--max-age"}};
    for (size_t i = 0; i < sizeof words / sizeof *words; i++) {
        if (strncmp(text, words[i][0], strlen(words[i][0])) == 0) {
            return words[i];
        }
    }
    return NULL;
}

static const char *in_our_words(const char *sentence, char out[SENTENCE_SIZE])
{
    size_t used = 0;
    while (*sentence != '\0' && used + WORD_MAX < SENTENCE_SIZE) {
        const char *const *word = word_at(sentence);
        const char *ours = word != NULL ? word[1] : sentence;
        size_t size = word != NULL ? strlen(word[1]) : 1;
        memcpy(out + used, ours, size);
        used += size;
        sentence += word != NULL ? strlen(word[0]) : 1;
    }
    out[used] = '\0';
    return out;
}

int say_failure(enum grpc_code code, const char *sentence)
{
    char ours[SENTENCE_SIZE];
    say("%s (%s)", sentence[0] != '\0' ? in_our_words(sentence, ours) : "the call failed",
        grpc_code_name((int)code));
    return code == GRPC_UNAVAILABLE || code == GRPC_DEADLINE_EXCEEDED ? EXIT_UNREACHABLE
                                                                      : EXIT_REFUSED;
}

void say_if_key_is_open(const char *path)
{
    struct stat st;
    if (stat(path, &st) == 0 && (st.st_mode & (S_IRWXG | S_IRWXO)) != 0) {
        say("warning: other users may read the key %s. Run chmod 600 on it, or if it is on FAT or "
            "NTFS, mount that with umask=077",
            path);
    }
}

int say_error(const struct error *err)
{
    say("%s", err->text);
    return EXIT_REFUSED;
}

bool reader_has_left(void)
{
    struct pollfd out = {.fd = STDOUT_FILENO};
    return poll(&out, 1, 0) == 1 && (out.revents & (POLLERR | POLLHUP)) != 0;
}
