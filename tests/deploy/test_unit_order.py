"""What the units wait for, and what they must start without. district.py shows the same under real systemd."""
import pathlib
import re
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from paired import ROOT, Count  # noqa: E402


def values(unit, keys):
    return " ".join(re.findall(rf"(?m)^(?:{keys})=(.*)", (ROOT / f"deploy/{unit}.service").read_text())).split()


count = Count()
# systemd makes a unit depend on the disk of each directory that it manages.
count.expect("the node does not need the disk of its backups",
             not any("backup" in each for each in values("zhurnald", r"\w+Directory|Requi\w+|BindsTo|PartOf")))
count.expect("it starts after that disk", r"var-lib-zhurnal\x2dbackup.mount" in values("zhurnald", "After"))
count.expect("it may write there", "-/var/lib/zhurnal-backup" in values("zhurnald", "ReadWritePaths"))
for name in "zhurnald", "zhurnal-portal":
    count.expect(f"systemctl sees that {name} does not start", values(name, "Type") == ["notify"])
hardening = (ROOT / "deploy/zhurnal-witness.service").read_text().partition("UMask=")[2]
count.expect("the auditor's unit is hardened like the witness's",
             hardening and hardening in (ROOT / "deploy/zhurnal-verify.service").read_text())
count.expect("it can write only to its own directory, and to a private temporary one",
             values("zhurnal-verify", r"\w+Directory|ReadWritePaths|BindPaths|StandardOutput") == ["zhurnal-verify"]
             and values("zhurnal-verify", "PrivateTmp|LimitCORE") == ["0", "true"])
sys.exit(count.end())
