"""What the package and the bundle hold, without installing them: make test-packages [ARCH=arm64].

Programs for another processor are run by qemu-user, if this machine has it."""
import os
import pathlib
import re
import shutil
import subprocess
import sys
import sysconfig
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import ROOT, WAIT_S, Count  # noqa: E402

DEB, BUNDLE = os.environ["ZHURNAL_DEB"], os.environ["ZHURNAL_BUNDLE"]
PROGRAMS = ("zhurnalctl", "zhurnald", "zhurnal-portal")
UNITS = ("zhurnald.service", "zhurnal-portal.service", "zhurnal-witness.service", "zhurnal-witness.timer",
         "zhurnal-scrub.service", "zhurnal-scrub.timer", "zhurnal-copy.service", "zhurnal-copy.timer",
         "zhurnal-verify.service", "zhurnal-verify.timer")


def run(*command, **options):
    return subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, **options)


def package(count, home):
    said = run("lintian", "--allow-root", "--fail-on", "error,warning", DEB)
    count.expect("lintian is clean", said.returncode == 0, said.stdout)
    run("dpkg-deb", "--extract", DEB, home, check=True)
    wanted = [f"usr/{folder}/{name}" for name in PROGRAMS for folder in ("bin", "share/bash-completion/completions")]
    wanted += [f"usr/share/man/man?/{name}.?.gz" for name in PROGRAMS] + [f"**/systemd/system/{unit}" for unit in UNITS]
    wanted += ["usr/lib/sysusers.d/zhurnal.conf", "usr/share/doc/zhurnal/docs/operating/install.md"]
    wanted += ["usr/share/zhurnal/caddy-with-portal.conf", "usr/share/doc/zhurnal/proto/zhurnal/v1/journal.proto"]
    wanted += [f"usr/share/doc/zhurnal/{path.relative_to(ROOT)}" for path in ROOT.glob("docs/api/examples/*")]
    lacking = [pattern for pattern in wanted if not list(home.glob(pattern))]
    count.expect("it has programs, completion, man pages, units, users and the manual", not lacking, lacking)
    count.expect("it has nothing that a purge would take from /etc or /var",
                 {path.name for path in home.iterdir()} <= {"usr", "lib"})
    text = (home / "usr/share/doc/zhurnal/copyright").read_text()
    listed = re.search(r"^PACKAGES *:=((.*\\\n)*.*)", (ROOT / "Makefile").read_text(), re.MULTILINE)[1]
    libraries = [*listed.replace("\\", " ").split(), "libraft", "mbedtls"]
    lacking = [name for name in libraries if not re.search(rf"^  {name} +\S", text, re.MULTILINE)]
    count.expect("the copyright file names the licence of each library", len(libraries) > 10 and not lacking, lacking)
    count.expect("and leaves ours to the owner", "the owner's to choose" in text)
    count.expect("it names the source of libraft", "raft (= " in run("dpkg-deb", "--field", DEB, "Built-Using").stdout)


def units(count, home):
    """They get the paths at which the programs are unpacked here."""
    packages = pathlib.Path(subprocess.run([ROOT / "tests/unpack", "systemd"], stdout=subprocess.PIPE, text=True,
                                           check=True).stdout.strip())
    for unit in UNITS:
        text = next(home.glob(f"**/systemd/system/{unit}")).read_text()
        (home / unit).write_text(text.replace("=/usr/bin/", f"={home}/usr/bin/"))
    libraries = packages / "usr/lib" / sysconfig.get_config_var("MULTIARCH")
    said = run(packages / "usr/bin/systemd-analyze", "verify", *(home / unit for unit in UNITS), env={
        "LD_LIBRARY_PATH": f"{libraries}:{libraries}/systemd", "PATH": os.environ["PATH"],
        "MANPATH": f"{home}/usr/share/man:{packages}/usr/share/man",
        "SYSTEMD_UNIT_PATH": f"{home}:{packages}/usr/lib/systemd/system:{packages}/lib/systemd/system"})
    count.expect("systemd-analyze verify is clean", said.returncode == 0 and not said.stdout, said.stdout)


def bundle(count, root):
    """In a root that has no library at all, so the system's glibc cannot matter."""
    for folder in ("opt", "etc", "dev", "proc", "tmp"):
        (root / folder).mkdir(parents=True)
    run("tar", "-C", root / "opt", "-xf", BUNDLE, check=True)
    home = root / "opt/zhurnal"
    sources = (home / "licences/SOURCES").read_text().splitlines()
    count.expect("the bundle has the licence of each library", len(sources) > 20 and
                 all((home / "licences" / line.split()[0]).is_file() for line in sources))
    (root / "etc/hosts").write_text("127.0.0.1 localhost\n")
    shutil.copy(ROOT / "deploy/school.json", root / "tmp")
    arch = run("dpkg-deb", "--field", DEB, "Architecture").stdout.strip()
    is_native = arch == run("dpkg", "--print-architecture").stdout.strip()
    qemu = shutil.which("qemu-" + {"arm64": "aarch64", "amd64": "x86_64"}[arch])
    if not is_native and not qemu:
        print(f"skipped: the programs for {arch}, because qemu-user is missing")
        return
    enter = 'mount --rbind /dev "$0/dev" && mount --rbind /proc "$0/proc" && exec unshare -R "$0" -w /tmp "$@"'

    def command(program, *words):
        if is_native:
            return ["unshare", "--map-root-user", "--mount", "sh", "-c", enter, root, program, *words]
        return [qemu, "-L", root, f"{root}{program}", *words]

    def inside(name, *words):
        return run(*command(f"/opt/zhurnal/bin/{name}", *words), cwd=root / "tmp", timeout=WAIT_S,
                   env={**os.environ, "TMPDIR": "."})

    for name in PROGRAMS:
        said = inside(name, "--version")
        count.expect(f"{name} runs", said.returncode == 0 and said.stdout.startswith(name), said.stdout)
    said = inside("zhurnalctl", "cert", "init", "--tls", "district")
    count.expect("zhurnalctl makes an authority", said.returncode == 0, said.stdout)
    if not is_native:
        return  # qemu-user cannot map as much of a file as a new node reserves.
    with subprocess.Popen(command("/opt/zhurnal/bin/zhurnald", "--data", "data", "--listen", "127.0.0.1:0"),
                          cwd=root / "tmp", stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True) as node:
        try:
            greeting = "".join(node.stdout.readline() for _ in range(3))
            port, school = (re.search(pattern, greeting)[1] for pattern in (r"127\.0\.0\.1:(\d+)", r"of school (\d+)"))
            ctl = ("zhurnalctl", "--tls", "data/tls", "--endpoint", f"localhost:{port}")
            for who, *words in (("founder", "import", "school.json", "--school", school, "--found"),
                                ("frontend", "import", "school.json", "--school", school), ("auditor", "verify")):
                said = inside(*ctl, "--as", who, *words)
                count.expect(f"its node serves the {who}, who calls it by name", said.returncode == 0,
                             said.stdout if said.returncode else "")
        finally:
            node.kill()
    shutil.copy(shutil.which("iconv"), root / "tmp")
    loader = next((home / "lib").glob("ld-*")).name
    said = subprocess.run(command(f"/opt/zhurnal/lib/{loader}", "--library-path", "/opt/zhurnal/lib", "/tmp/iconv",
                                  "-f", "CP1251", "-t", "UTF-8"),
                          input="Школа".encode("cp1251"), capture_output=True)
    count.expect("its C library reads Windows-1251", said.stdout.decode() == "Школа", said.stderr)


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as here:
        package(count, pathlib.Path(here, "package"))
        units(count, pathlib.Path(here, "package"))
        bundle(count, pathlib.Path(here, "root"))
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
