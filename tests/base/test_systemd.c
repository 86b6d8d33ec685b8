/* What systemd is told. */
#include "base/systemd.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

/* Returns a socket at this address. An abstract one begins with @, as in NOTIFY_SOCKET. */
static int listen_at(const char *path)
{
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    int fd = socket(AF_UNIX, SOCK_DGRAM, 0);
    size_t size = strlen(path);
    assert_true(fd >= 0 && size < sizeof address.sun_path);
    memcpy(address.sun_path, path, size);
    if (path[0] == '@') {
        address.sun_path[0] = '\0';
    }
    socklen_t length = (socklen_t)(offsetof(struct sockaddr_un, sun_path) + size);
    assert_int_equal(bind(fd, (const struct sockaddr *)&address, length), 0);
    // NOLINTNEXTLINE(concurrency-mt-unsafe): one thread
    assert_int_equal(setenv("NOTIFY_SOCKET", path, 1), 0);
    return fd;
}

static void assert_told(const char *path)
{
    char text[64] = "";
    int fd = listen_at(path);
    systemd_notify("READY=1");
    assert_int_equal(recv(fd, text, sizeof text, MSG_DONTWAIT), strlen("READY=1"));
    assert_string_equal(text, "READY=1");
    (void)close(fd);
}

static void systemd_is_told_by_one_datagram(void **state)
{
    struct tmpdir dir;
    char abstract[64];
    (void)state;
    tmpdir_make(&dir);
    assert_told(tmpdir_path(&dir, "notify"));
    snprintf(abstract, sizeof abstract, "@zhurnal-test-%d", (int)getpid());
    assert_told(abstract);
    tmpdir_remove(&dir);
}

static void without_systemd_nothing_happens(void **state)
{
    (void)state;
    // NOLINTNEXTLINE(concurrency-mt-unsafe): one thread
    assert_int_equal(unsetenv("NOTIFY_SOCKET"), 0);
    systemd_notify("READY=1");
    // NOLINTNEXTLINE(concurrency-mt-unsafe): one thread
    assert_int_equal(setenv("NOTIFY_SOCKET", "/nowhere/at/all", 1), 0);
    systemd_notify("READY=1");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(systemd_is_told_by_one_datagram),
        cmocka_unit_test(without_systemd_nothing_happens),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
