"""Debian's Exim on loopback, from tests/unpack. It keeps what it accepts in its queue, and has no way to deliver."""
import email
import email.policy
import fcntl
import os
import pathlib
import socket
import subprocess
import sys
import sysconfig
import threading

ROOT = pathlib.Path(__file__).resolve().parents[2]
NOBODY = 65534
CONFIGURATION = """\
primary_hostname = mail.school.example
spool_directory = {home}/spool
log_file_path = {home}/spool/%s.log
keep_environment =
queue_only = true
tls_advertise_hosts =
host_lookup =
acl_smtp_rcpt = recipient
begin acl
recipient:
  deny message = Helo command rejected: need a full name
       !condition = ${{if match{{$sender_helo_name}}{{[.]}}}}
  {rule}
  accept
begin routers
begin transports
"""


class Exim:
    """Each connection gets a process of its own, as under inetd, and that reads the configuration anew."""

    def __init__(self, home):
        unpacked = subprocess.run([ROOT / "tests/unpack", "exim4-daemon-light", "libnss-wrapper"],
                                  stdout=subprocess.PIPE, text=True, check=False)
        if unpacked.returncode != 0:
            sys.exit(unpacked.returncode)
        packages = pathlib.Path(unpacked.stdout.strip())
        libraries = packages / "usr/lib" / sysconfig.get_config_var("MULTIARCH")
        self.home, self.sessions = pathlib.Path(home), []
        (self.home / "spool").mkdir(parents=True)
        # Exim wants a user of its own, who is not root. nss_wrapper gives that name to the user of the test.
        user, group = (os.getuid(), os.getgid()) if os.getuid() != 0 else (NOBODY, NOBODY)
        (self.home / "passwd").write_text(f"Debian-exim:x:{user}:{group}::/:/bin/false\n")
        (self.home / "group").write_text(f"Debian-exim:x:{group}:\n")
        as_user = ["unshare", f"--map-user={user}", f"--map-group={group}"] if os.getuid() == 0 else []
        self.command = [*as_user, packages / "usr/sbin/exim4", "-C", self.home / "exim.conf"]
        self.environment = {"LD_LIBRARY_PATH": str(libraries), "LD_PRELOAD": str(libraries / "libnss_wrapper.so"),
                            "NSS_WRAPPER_PASSWD": str(self.home / "passwd"),
                            "NSS_WRAPPER_GROUP": str(self.home / "group")}
        self.configure("")
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.port = self.listener.getsockname()[1]
        threading.Thread(target=self.serve, daemon=True).start()

    def serve(self):
        while True:
            connection, _ = self.listener.accept()
            with connection:
                self.sessions.append(subprocess.Popen([*self.command, "-bs"], stdin=connection, stdout=connection,
                                                      env=self.environment))

    def configure(self, rule):
        """Adds one rule to the ACL for RCPT, and ends the connections that have the old one."""
        (self.home / "exim.new").write_text(CONFIGURATION.format(home=self.home, rule=rule))
        (self.home / "exim.new").rename(self.home / "exim.conf")
        self.close()

    def close(self):
        for session in list(self.sessions):
            session.kill()
            session.wait()

    def message(self, name):
        # Exim holds this lock for a moment after the message is in the queue, and shows no locked message.
        with open(self.home / f"spool/input/{name}-D", "rb") as body:
            fcntl.lockf(body, fcntl.LOCK_SH)
        text = subprocess.run([*self.command, "-Mvc", name], env=self.environment, check=True,
                              stdout=subprocess.PIPE).stdout
        return email.message_from_bytes(text, policy=email.policy.default)

    def messages(self):
        """All of the queue, the oldest first."""
        heads = sorted((self.home / "spool/input").glob("*-H"), key=lambda path: path.stat().st_mtime_ns)
        return [self.message(head.name[:-2]) for head in heads]

    def count(self):
        return len(list((self.home / "spool/input").glob("*-H")))
