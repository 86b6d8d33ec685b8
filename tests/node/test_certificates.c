/* What a node says of its own certificate and key, at its start and once a day. */
#include "node/daemon/daemon_private.h"
#include "tests/lib/certificates.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"

#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

enum { NODE = 0xa1, CLUSTER = 5, DAY_MS = 86400000, NOW_MS = 1000, TEXT_SIZE = 4096 };

struct fixture {
    struct tmpdir dir;
    struct authority *authority;
    struct node_config config;
    struct daemon *daemon;
    char text[TEXT_SIZE];
};

static int set_up(void **state)
{
    struct fixture *f = calloc(1, sizeof *f);
    assert_non_null(f);
    tmpdir_make(&f->dir);
    f->authority = certificates_authority(CLUSTER);
    assert_int_equal(authority_save(f->authority, f->dir.path, NULL), STATUS_OK);
    (void)snprintf(f->config.data, sizeof f->config.data, "%s", f->dir.path);
    (void)snprintf(f->config.authority, DIRECTORY_PATH_SIZE, "%s/ca.pem", f->dir.path);
    (void)snprintf(f->config.certificate, DIRECTORY_PATH_SIZE, "%s/node.pem", f->dir.path);
    (void)snprintf(f->config.key, DIRECTORY_PATH_SIZE, "%s/node.key", f->dir.path);
    f->daemon = calloc(1, sizeof *f->daemon);
    assert_non_null(f->daemon);
    f->daemon->config = &f->config;
    assert_int_equal(
        settings_store_open(&f->daemon->settings_store, f->dir.path, f->config.authority, NULL),
        STATUS_OK);
    f->daemon->store.state.identity.node = NODE;
    memset(f->daemon->store.state.identity.cluster, CLUSTER, UUID_SIZE);
    *state = f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    daemon_free_certificates(&f->daemon->certificates);
    settings_store_close(&f->daemon->settings_store);
    authority_destroy(f->authority);
    tmpdir_remove(&f->dir);
    free(f->daemon);
    free(f);
    return 0;
}

/* A certificate for so many days, issued so many days ago. */
static void issue(struct fixture *f, int days, int age_days)
{
    struct certificate_request request = certificates_node(NODE);
    request.days = days;
    struct issued issued = certificates_issue(f->authority, &request, age_days);
    assert_int_equal(issued_save(&issued, f->config.certificate, f->config.key, NULL), STATUS_OK);
    issued_deinit(&issued);
}

/* What is logged at this time. */
static const char *logged_at(struct fixture *f, uint64_t now_ms)
{
    int fd = open(tmpdir_path(&f->dir, "stderr"), O_RDWR | O_CREAT | O_TRUNC, 0600);
    int standard_error = dup(STDERR_FILENO);
    assert_true(fd >= 0 && dup2(fd, STDERR_FILENO) >= 0);
    daemon_warn_of_expiry(f->daemon, now_ms);
    assert_true(dup2(standard_error, STDERR_FILENO) >= 0);
    ssize_t size = pread(fd, f->text, sizeof f->text - 1, 0);
    assert_true(size >= 0);
    f->text[size] = 0;
    (void)close(fd);
    (void)close(standard_error);
    return f->text;
}

static void a_certificate_that_ends_within_30_days_is_named_daily(void **state)
{
    struct fixture *f = *state;
    issue(f, 100, 75);
    assert_int_equal(daemon_load_certificates(f->daemon, NULL), STATUS_OK);
    assert_non_null(strstr(logged_at(f, NOW_MS), "expires soon"));
    assert_string_equal(logged_at(f, NOW_MS + DAY_MS - 1), "");
    assert_non_null(strstr(logged_at(f, NOW_MS + DAY_MS), "expires soon"));
}

static void one_that_has_expired_is_named_and_the_node_starts(void **state)
{
    struct fixture *f = *state;
    issue(f, 100, 101);
    assert_int_equal(daemon_load_certificates(f->daemon, NULL), STATUS_OK);
    assert_non_null(strstr(logged_at(f, NOW_MS), "has expired"));
}

static void one_that_lasts_is_not(void **state)
{
    struct fixture *f = *state;
    issue(f, 100, 69);
    assert_int_equal(daemon_load_certificates(f->daemon, NULL), STATUS_OK);
    assert_string_equal(logged_at(f, NOW_MS), "");
}

static void a_renewed_certificate_is_looked_at_at_once(void **state)
{
    struct fixture *f = *state;
    issue(f, 100, 0);
    assert_int_equal(daemon_load_certificates(f->daemon, NULL), STATUS_OK);
    assert_string_equal(logged_at(f, NOW_MS), "");
    assert_int_equal(unlink(f->config.certificate) | unlink(f->config.key), 0);
    issue(f, 10, 0);
    assert_int_equal(daemon_load_certificates(f->daemon, NULL), STATUS_OK);
    assert_non_null(strstr(logged_at(f, NOW_MS + 1), "expires soon"));
}

static void a_valid_one_is_not_given_up_for_an_expired_one(void **state)
{
    struct fixture *f = *state;
    struct error err;
    issue(f, 100, 0);
    assert_int_equal(daemon_load_certificates(f->daemon, NULL), STATUS_OK);
    const struct tls_context *used = f->daemon->certificates.server;
    assert_int_equal(unlink(f->config.certificate) | unlink(f->config.key), 0);
    issue(f, 100, 101);
    assert_int_equal(daemon_load_certificates(f->daemon, &err), STATUS_INVALID);
    assert_non_null(strstr(err.text, "has expired already"));
    assert_ptr_equal(f->daemon->certificates.server, used);
}

static void a_key_that_others_can_read_is_refused(void **state)
{
    static const mode_t open_modes[] = {0604, 0644, 0602};
    struct fixture *f = *state;
    struct error err;
    issue(f, 100, 0);
    for (size_t i = 0; i < sizeof open_modes / sizeof *open_modes; i++) {
        assert_int_equal(chmod(f->config.key, open_modes[i]), 0);
        assert_int_equal(daemon_load_certificates(f->daemon, &err), STATUS_INVALID);
        assert_non_null(strstr(err.text, "chmod 600"));
        assert_non_null(strstr(err.text, f->config.key));
    }
    assert_int_equal(chmod(f->config.key, 0600), 0);
    assert_int_equal(daemon_load_certificates(f->daemon, NULL), STATUS_OK);
}

/* Root may give a key to the daemon's group; any other owner is the daemon itself. */
static void a_key_for_a_group_belongs_to_root(void **state)
{
    struct fixture *f = *state;
    issue(f, 100, 0);
    assert_int_equal(chmod(f->config.key, 0640), 0);
    bool is_root = geteuid() == 0;
    assert_int_equal(
        daemon_load_certificates(f->daemon, NULL), is_root ? STATUS_OK : STATUS_INVALID);
    if (is_root) {
        assert_int_equal(chown(f->config.key, 1, (gid_t)-1), 0);
        assert_int_equal(daemon_load_certificates(f->daemon, NULL), STATUS_INVALID);
    } else {
        print_message("skipped: a key of root, because only root can make one\n");
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(a_certificate_that_ends_within_30_days_is_named_daily),
        TEST_WITH_FIXTURE(one_that_has_expired_is_named_and_the_node_starts),
        TEST_WITH_FIXTURE(one_that_lasts_is_not),
        TEST_WITH_FIXTURE(a_renewed_certificate_is_looked_at_at_once),
        TEST_WITH_FIXTURE(a_valid_one_is_not_given_up_for_an_expired_one),
        TEST_WITH_FIXTURE(a_key_that_others_can_read_is_refused),
        TEST_WITH_FIXTURE(a_key_for_a_group_belongs_to_root),
    };
    tls_library_init();
    return cmocka_run_group_tests(tests, NULL, NULL);
}
