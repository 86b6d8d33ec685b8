/* A configuration file for a test, and the messages of its reader. */
#ifndef TESTS_LIB_CONFIG_FIXTURE_H
#define TESTS_LIB_CONFIG_FIXTURE_H

#include "base/config/config_file.h"
#include "tests/lib/tmpdir.h"

struct config_fixture {
    struct tmpdir dir;
    char path[4096]; /* Of the file that is written. */
    struct config_file file;
    char *said;
    size_t said_size;
};

void config_fixture_open(struct config_fixture *f);
void config_fixture_close(struct config_fixture *f);

/* These three forget all earlier messages, and return f->file, ready to be read. */
struct config_file *config_fixture_name(struct config_fixture *f, const char *path);
struct config_file *config_fixture_write(struct config_fixture *f, const char *text);
struct config_file *config_fixture_write_bytes(struct config_fixture *f, struct bytes content);

const char *config_fixture_said(struct config_fixture *f);

/* Fails unless a message has `place`, such as ":3:", after the file's name, and has the words. */
void config_fixture_expect(struct config_fixture *f, const char *place, const char *words);

/* Deletes the # before each setting of the example, one at a time and then all at once. Fails
 * unless that switches the setting on, or if the example lacks a key. A single setting may have
 * those faults that contain one of the companions, which end with NULL. A value in capitals is a
 * placeholder, and must be refused. */
void config_fixture_try_example(struct config_fixture *f, const char *path,
    void (*read)(struct config_file *file), const char *const *companions);

/* Fails unless the man page has exactly these keys, each with its default and its limits. */
void config_fixture_check_man_page(const struct config_key *keys, const char *path);

#endif
