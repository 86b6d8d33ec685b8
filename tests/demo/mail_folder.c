/* The mail server of `make run`. It listens on loopback, delivers nothing, and saves each e-mail of
 * the portal as a text file that can be read without a mail program.
 *
 *     mail_folder PORT DIRECTORY
 *
 * Exit: 1 failed, 2 wrong use. */
#include <sodium.h>

#include <arpa/inet.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

enum { LINE_SIZE = 1024, NAME_SIZE = 64, BACKLOG = 16 };

static bool begins(const char *line, const char *word)
{
    return strncasecmp(line, word, strlen(word)) == 0;
}

static bool read_line(FILE *in, char line[LINE_SIZE])
{
    if (fgets(line, LINE_SIZE, in) == NULL) {
        return false;
    }
    line[strcspn(line, "\r\n")] = '\0';
    return true;
}

/* Decodes up to the first character that is not base64. */
static void put_decoded(const char *text, FILE *out)
{
    uint8_t plain[LINE_SIZE];
    const char *end;
    size_t size = 0;
    if (sodium_base642bin(plain, sizeof plain, text, strlen(text), NULL, &size, &end,
            sodium_base64_VARIANT_ORIGINAL) == 0) {
        (void)fwrite(plain, 1, size, out);
    }
}

/* The portal puts at most one encoded word on a line, at its end. */
static void put_header(const char *line, FILE *out)
{
    static const char opening[] = "=?UTF-8?B?";
    const char *word = strstr(line, opening);
    if (word == NULL) {
        (void)fputs(line, out);
        return;
    }
    (void)fwrite(line, 1, line[0] == ' ' ? 0 : (size_t)(word - line), out);
    put_decoded(word + strlen(opening), out);
}

/* False: the e-mail has no end. */
static bool copy_email(FILE *in, FILE *out)
{
    char line[LINE_SIZE];
    bool is_shown = false;
    while (read_line(in, line) && line[0] != '\0') {
        if (line[0] != ' ') {
            (void)fputs(is_shown ? "\n" : "", out);
            is_shown = begins(line, "From:") || begins(line, "To:") || begins(line, "Subject:");
        }
        if (is_shown) {
            put_header(line, out);
        }
    }
    (void)fputs("\n", out);
    while (read_line(in, line)) {
        if (strcmp(line, ".") == 0) {
            return fputs("\n", out) != EOF;
        }
        put_decoded(line, out);
    }
    return false;
}

/* The file gets its name when it is complete. */
static bool save_email(FILE *in, unsigned number)
{
    char when[NAME_SIZE], name[2 * NAME_SIZE], hidden[NAME_SIZE];
    const time_t now = time(NULL);
    struct tm local;
    (void)strftime(when, sizeof when, "%Y-%m-%d_%H.%M.%S", localtime_r(&now, &local));
    (void)snprintf(name, sizeof name, "%s_%d-%u.txt", when, (int)getpid(), number);
    (void)snprintf(hidden, sizeof hidden, ".%d", (int)getpid());
    FILE *out = fopen(hidden, "we");
    if (out == NULL) {
        return false;
    }
    bool is_whole = copy_email(in, out);
    return fclose(out) == 0 && is_whole && rename(hidden, name) == 0;
}

static void serve(int connection)
{
    char line[LINE_SIZE];
    unsigned emails = 0;
    FILE *in = fdopen(connection, "r");
    if (in == NULL) {
        return;
    }
    (void)dprintf(connection, "220 mail_folder\r\n");
    while (read_line(in, line) && !begins(line, "QUIT")) {
        if (begins(line, "DATA")) {
            (void)dprintf(connection, "354 go on\r\n");
            if (!save_email(in, ++emails)) {
                break;
            }
        }
        (void)dprintf(connection, "250 ok\r\n");
    }
    (void)dprintf(connection, begins(line, "QUIT") ? "221 bye\r\n" : "421 not saved\r\n");
    (void)fclose(in);
}

int main(int argc, char **argv)
{
    const long port = argc == 3 ? strtol(argv[1], NULL, 10) : 0;
    if (port < 1 || port > UINT16_MAX) {
        (void)fputs("usage: mail_folder PORT DIRECTORY\n", stderr);
        return 2;
    }
    const struct sockaddr_in address = {.sin_family = AF_INET,
        .sin_port = htons((uint16_t)port),
        .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    const int on = 1;
    const int listener = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (listener < 0 || chdir(argv[2]) != 0 ||
        setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) != 0 ||
        bind(listener, (const struct sockaddr *)&address, sizeof address) != 0 ||
        listen(listener, BACKLOG) != 0) {
        perror("mail_folder");
        return 1;
    }
    /* The portal keeps a connection open, and may need another. So each has a process. */
    (void)signal(SIGCHLD, SIG_IGN);
    for (int connection; (connection = accept(listener, NULL, NULL)) >= 0;) {
        if (fork() == 0) {
            (void)close(listener);
            serve(connection);
            return 0;
        }
        (void)close(connection);
    }
    perror("mail_folder");
    return 1;
}
