/* Starts and stops the node and the portal: by systemd, or else as processes in the background. */
#include "cli/setup/pairing/join_machine.h"

#include <uv.h>

#include <errno.h>
#include <fcntl.h>
#include <grp.h>
#include <signal.h>
#include <stdio.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

enum { NOT_RUN = 127, PAUSE_MS = 20, STOP_MS = 30 * 1000, WATCH_MS = 300, PIECE = 4096 };

/* ---- programs of the system ---- */

static void read_all(int fd, struct buffer *output)
{
    char piece[PIECE];
    ssize_t size;
    do {
        size = read(fd, piece, sizeof piece);
    } while (size > 0 && buffer_append(output, piece, (size_t)size) == STATUS_OK);
}

int join_run(const char *const *argv, struct buffer *output)
{
    int ends[2];
    int result = 0;
    if (pipe2(ends, O_CLOEXEC) != 0) {
        return -1;
    }
    pid_t child = fork();
    if (child == 0) {
        (void)signal(SIGPIPE, SIG_DFL);
        if (output == NULL ||
            (dup2(ends[1], STDOUT_FILENO) >= 0 &&
                dup2(open("/dev/null", O_WRONLY | O_CLOEXEC), STDERR_FILENO) >= 0)) {
            (void)execvp(argv[0], (char *const *)argv);
        }
        _exit(NOT_RUN);
    }
    (void)close(ends[1]);
    if (output != NULL) {
        read_all(ends[0], output);
    }
    (void)close(ends[0]);
    bool has_run = child > 0 && waitpid(child, &result, 0) == child && WIFEXITED(result);
    return has_run && WEXITSTATUS(result) != NOT_RUN ? WEXITSTATUS(result) : -1;
}

static bool systemctl(const char *verb, const char *unit)
{
    return join_run((const char *[]){"systemctl", verb, "--quiet", unit, NULL}, NULL) == 0;
}

/* ---- without systemd ---- */

/* A process that join has started holds a lock on its file NAME.pid. So a process id from before a
 * reboot is never mistaken for that process. */
static void locate(char path[CLI_PATH_SIZE], const struct join_machine *machine,
    const struct join_program *program, const char *ending)
{
    (void)snprintf(path, CLI_PATH_SIZE, "%s/%s.%s", machine->logs, program->name, ending);
}

static pid_t holder_of(const char *path)
{
    struct flock lock = {.l_type = F_WRLCK};
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0) {
        return 0;
    }
    bool is_held = fcntl(fd, F_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
    (void)close(fd);
    return is_held ? lock.l_pid : 0;
}

static bool redirect(const char *log)
{
    int in = open("/dev/null", O_RDONLY | O_CLOEXEC);
    int out = open(log, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, S_IRUSR | S_IWUSR);
    return in >= 0 && out >= 0 && dup2(in, STDIN_FILENO) >= 0 && dup2(out, STDOUT_FILENO) >= 0 &&
        dup2(out, STDERR_FILENO) >= 0;
}

static bool note_pid(const char *path)
{
    struct flock lock = {.l_type = F_WRLCK};
    int fd = open(path, O_WRONLY | O_CREAT, S_IRUSR | S_IWUSR); // NOLINT(android-cloexec-open)
    return fd >= 0 && fcntl(fd, F_SETLK, &lock) == 0 && ftruncate(fd, 0) == 0 &&
        dprintf(fd, "%d\n", (int)getpid()) > 0;
}

/* Execs the program in the child. The copy beside zhurnalctl has its version, so it comes first. */
static void become(const struct join_machine *machine, const struct join_program *program)
{
    char log[CLI_PATH_SIZE];
    char pid[CLI_PATH_SIZE];
    char own[CLI_PATH_SIZE] = "";
    char beside[CLI_PATH_SIZE];
    const char *argv[] = {program->name, "--config", program->config, NULL};
    locate(log, machine, program, "log");
    locate(pid, machine, program, "pid");
    char *slash = readlink("/proc/self/exe", own, sizeof own - 1) > 0 ? strrchr(own, '/') : NULL;
    (void)snprintf(beside, sizeof beside, "%.*s/%s", slash != NULL ? (int)(slash - own) : 0, own,
        program->name);
    (void)umask(S_IRWXG | S_IRWXO);
    if (setsid() >= 0 && redirect(log) && note_pid(pid) &&
        (!machine->is_system ||
            (setgroups(0, NULL) == 0 && setgid(program->gid) == 0 && setuid(program->uid) == 0))) {
        (void)execv(beside, (char *const *)argv);
        (void)execvp(program->name, (char *const *)argv);
    }
    say("%s cannot be started: %s", program->name, strerrordesc_np(errno));
}

static int start_in_background(
    struct join_machine *machine, const struct join_program *program, struct error *err)
{
    char log[CLI_PATH_SIZE];
    locate(log, machine, program, "log");
    pid_t child = fork();
    if (child == 0) {
        become(machine, program);
        _exit(NOT_RUN);
    }
    /* Wait briefly: if the port is taken or the program is missing, the child ends at once. */
    uv_sleep(WATCH_MS);
    if (child < 0 || waitpid(child, NULL, WNOHANG) != 0) {
        return error_set(
            err, STATUS_INTERNAL, "%s does not start: %s says why", program->name, log);
    }
    join_remark(machine,
        "%s runs without systemd, as process %d, and writes to %s.\n"
        "After a reboot, start it%s%s by: %s --config %s",
        program->name, (int)child, log, machine->is_system ? " as the user " : "",
        machine->is_system ? program->user : "", program->name, program->config);
    return STATUS_OK;
}

/* ---- either way ---- */

bool join_is_running(const struct join_machine *machine, const struct join_program *program)
{
    char path[CLI_PATH_SIZE];
    locate(path, machine, program, "pid");
    return machine->has_systemd ? systemctl("is-active", program->name) : holder_of(path) > 0;
}

void join_stop(const struct join_machine *machine, const struct join_program *program)
{
    char path[CLI_PATH_SIZE];
    if (machine->has_systemd) {
        (void)systemctl("stop", program->name);
        return;
    }
    locate(path, machine, program, "pid");
    pid_t running = holder_of(path);
    if (running > 0 && kill(running, SIGTERM) == 0) {
        for (unsigned ms = 0; ms < STOP_MS && holder_of(path) == running; ms += PAUSE_MS) {
            uv_sleep(PAUSE_MS);
        }
    }
}

int join_start(struct join_machine *machine, const struct join_program *program, struct error *err)
{
    if (!machine->starts) {
        join_remark(machine, "Start it: %s --config %s", program->name, program->config);
        return STATUS_OK;
    }
    if (!machine->has_systemd) {
        return start_in_background(machine, program, err);
    }
    return systemctl("enable", program->name) && systemctl("restart", program->name)
        ? STATUS_OK
        : error_set(err, STATUS_INTERNAL, "%s does not start: journalctl -u %s says why",
              program->name, program->name);
}
