"""Empty Debian machines with real systemd, each in namespaces of its own, on a network that has no way out.

All of this needs root. The machines share one image, which mmdebstrap makes from the Debian mirror of this machine.
Their apt finds in its cache all that the package and caddy need, but nothing of it is installed."""
import fcntl
import hashlib
import os
import pathlib
import shutil
import subprocess
import sys
import sysconfig
import time

ROOT = pathlib.Path(__file__).resolve().parents[2]
INSIDE = "ZHURNAL_MACHINES"
NETWORK = "192.0.2"  # RFC 5737 keeps it for examples.
PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
PATIENCE_S = 240


def run(*command, **options):
    return subprocess.run([str(word) for word in command], check=True, stdout=subprocess.PIPE, text=True,
                          **options).stdout.strip()


def wait_for(what, condition, seconds=PATIENCE_S):
    end = time.monotonic() + seconds
    while not (result := condition()):
        if time.monotonic() > end:
            raise TimeoutError(f"waited in vain for {what}")
        time.sleep(0.2)
    return result


def make_image(deb):
    """Without backports: the package must not need them. The image is kept until the package needs something else."""
    codename = run("sh", "-c", ". /etc/os-release && echo $VERSION_CODENAME")
    sources = run(pathlib.Path(__file__).with_name("debian-sources"), codename).splitlines()
    needs = run("dpkg-deb", "--field", deb, "Depends", "Recommends")
    images = pathlib.Path(os.environ["ZHURNAL_BUILD"]).parent / "machines"
    image = images / hashlib.sha256(f"{sources}{needs}".encode()).hexdigest()[:16]
    fetch = f'APT_CONFIG=$MMDEBSTRAP_APT_CONFIG apt-get -qq -y --download-only --install-recommends install "{deb}"'
    with images.with_suffix(".lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)  # The trials start together, and the first one makes it.
        if not image.exists():
            shutil.rmtree(images, ignore_errors=True)
            images.mkdir()
            run("mmdebstrap", "--quiet", "--mode=root", "--variant=minbase", "--skip=cleanup/apt",
                "--include=systemd,systemd-sysv,ca-certificates", f"--customize-hook={fetch} caddy",
                codename, images / "new", *sources)
            (images / "new").rename(image)
    return image


def own_control_groups():
    """The folders of this process in the hierarchies that systemd uses."""
    for line in pathlib.Path("/proc/self/cgroup").read_text().splitlines():
        _, controllers, path = line.split(":", 2)
        for tree in {"": ("unified", "."), "name=systemd": ("systemd",)}.get(controllers, ()):
            folder = pathlib.Path("/sys/fs/cgroup", tree, path.lstrip("/"))
            if (folder / "cgroup.procs").exists():
                yield folder


def enter(deb):
    """Starts this program again in new namespaces, and returns only there. All its processes end with it."""
    if INSIDE in os.environ:
        return
    if os.geteuid() != 0:
        print("machines with systemd need root")
        sys.exit(77)
    unpacked = subprocess.run([ROOT / "tests/unpack", "systemd-container", "pebble"], stdout=subprocess.PIPE, text=True)
    if unpacked.returncode != 0:
        sys.exit(unpacked.returncode)
    groups = [folder / f"zhurnal-test-{os.getpid()}" for folder in own_control_groups()]
    told = os.pathsep.join(map(str, (make_image(deb), unpacked.stdout.strip(), *groups)))
    try:
        code = subprocess.run(["unshare", "--net", "--mount", "--pid", "--kill-child", "--mount-proc", sys.executable,
                               *sys.argv], env={**os.environ, INSIDE: told}).returncode
    finally:
        for group in groups:
            for folder, _, _ in os.walk(group, topdown=False):
                os.rmdir(folder)
    sys.exit(code)


class Network:
    """names: for each machine its host name and further names. The test itself is internet.example."""

    def __init__(self, home, names):
        self.home = pathlib.Path(home)
        self.image, self.packages, *self.groups = map(pathlib.Path, os.environ[INSIDE].split(os.pathsep))
        rows = [(f"{NETWORK}.{number}", each) for number, each in enumerate([("internet.example",), *names], 1)]
        self.addresses = {each[0]: address for address, each in rows}
        self.hosts = "127.0.0.1 localhost\n" + "".join(f"{address} {' '.join(each)}\n" for address, each in rows)
        for name, text in ("hosts", self.hosts), ("host.conf", "multi on\n"):
            (self.home / name).write_text(text)
            run("mount", "--bind", self.home / name, f"/etc/{name}")
        run("mount", "-t", "tmpfs", "none", "/run")
        run("ip", "-batch", "-", input="link add switch type bridge\n" +
            self.commands_for("internet.example", "switch"))
        assert "default" not in run("ip", "route")

    def commands_for(self, host, device):
        """Everybody knows the others' hardware addresses. Otherwise ARP would tell that a machine is gone, which it
        cannot across the internet."""
        hardware = {address: f"02:00:00:00:00:{int(address.split('.')[3]):02x}" for address in self.addresses.values()}
        own = self.addresses[host]
        return (f"link set lo up\nlink set {device} address {hardware.pop(own)} up\n"
                f"address add {own}/24 dev {device}\n" +
                "".join(f"neighbour add {address} lladdr {each} dev {device}\n" for address, each in hardware.items()))

    def put_first(self, machine):
        """Where a name has several addresses, programs of the test try this machine's first."""
        lines = sorted(self.hosts.splitlines(keepends=True), key=lambda line: machine.host not in line.split())
        (self.home / "hosts").write_text("".join(lines))


class Machine:
    def __init__(self, network, host):
        self.network, self.host, self.name = network, host, host.split(".")[0]
        home = network.home / self.name
        self.root, self.log = home / "root", home / "console"
        for folder in ("root", "changes", "work"):
            (home / folder).mkdir(parents=True)
        run("mount", "-t", "overlay", "overlay", "-o",
            f"lowerdir={network.image},upperdir={home}/changes,workdir={home}/work", self.root)
        self.write("/etc/hosts", network.hosts)
        self.write("/etc/hostname", self.name)
        self.write("/etc/resolv.conf", "")
        self.write("/etc/machine-id", os.urandom(16).hex() + "\n")
        name = self.name
        run("ip", "-batch", "-", input=f"netns add {name}\nlink add to-{name} type veth peer name eth0 netns {name}\n"
            f"link set to-{name} master switch up\n")
        run("ip", "-n", name, "-batch", "-", input=network.commands_for(host, "eth0"))
        self.boots = 0

    def path(self, inside):
        return self.root / inside.lstrip("/")

    def write(self, inside, text):
        self.path(inside).parent.mkdir(parents=True, exist_ok=True)
        self.path(inside).write_text(text)

    def boot(self):
        self.boots += 1
        groups = [group / f"{self.name}-{self.boots}" for group in self.network.groups]
        for group in groups:
            group.mkdir(parents=True)
        packages = self.network.packages
        libraries = f"usr/lib/{sysconfig.get_config_var('MULTIARCH')}"
        with self.log.open("a") as log:
            self.process = subprocess.Popen(
                [packages / "usr/bin/systemd-nspawn", "--quiet", "--boot", "--directory", self.root, "--machine",
                 self.name, f"--network-namespace-path=/run/netns/{self.name}", "--register=no", "--keep-unit",
                 "--link-journal=no", "--resolv-conf=off", "--timezone=off", "--console=passive",
                 "systemd.mask=apt-daily.timer", "systemd.mask=apt-daily-upgrade.timer"],
                env={"PATH": PATH, "LD_LIBRARY_PATH": f"{packages / libraries}:{packages / libraries}/systemd"},
                stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                preexec_fn=lambda: [(group / "cgroup.procs").write_text("0") for group in groups])
        self.init = wait_for(f"systemd on {self.name}", self.find_init)
        wait_for(f"the boot of {self.name}",
                 lambda: self.run("systemctl is-system-running").stdout.strip() in ("running", "degraded"))
        return self

    def find_init(self):
        if self.process.poll() is not None:
            raise RuntimeError(f"{self.name} does not boot: {self.log.read_text()}")
        found = subprocess.run(["pgrep", "-P", str(self.process.pid), "-x", "systemd"], stdout=subprocess.PIPE)
        return int(found.stdout or 0)

    def plug(self, is_in):
        run("ip", "link", "set", f"to-{self.name}", *(("master", "switch") if is_in else ("nomaster",)))

    def cut_power(self):
        """The kernel ends all processes of a namespace with its first one. While the machine is plugged in, its
        address then refuses."""
        os.kill(self.init, 9)
        self.process.wait(PATIENCE_S)

    def start(self, command):
        """Runs a line as root in /root. Its two outputs come as one."""
        return subprocess.Popen(
            ["nsenter", "--target", str(self.init), "--all", "env", "-i", f"PATH={PATH}", "HOME=/root", "LANG=C.UTF-8",
             "DEBIAN_FRONTEND=noninteractive", "bash", "-c", f"cd && {command}"],
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)

    def run(self, command):
        process = self.start(command)
        said = process.communicate(timeout=PATIENCE_S)[0]
        return subprocess.CompletedProcess(command, process.returncode, said)
