"""Makes the district with its people, or copies the one that a folder has kept."""
import collections
import contextlib
import json
import math
import os
import pathlib

from clusters import WAIT_S, Failure, run, wait_for
from peak import people
from peak.client import Client
from peak.machines import Site, clock_at, found_site

FAMILIES = 10000  # That have an account.
FAMILIES_OF_SCHOOL = 600  # The other parents are left for first sign-ins.


@contextlib.contextmanager
def portal_client(site, count, watches=""):
    """Starts the portal, and waits until it serves so many schools."""
    site.portal.start(watches)
    with contextlib.closing(Client(site.portal.port)) as client:
        def serves_all():
            if site.portal.process.poll() is not None:
                raise Failure(site.portal.data.with_suffix(".output").read_text(encoding="utf-8"))
            return client.get("/health").status == 200 and len(client.get("/api/schools").json()["schools"]) == count
        wait_for("the portal serves all schools", serves_all, WAIT_S)
        yield client


def make_district(home, count, first_day):
    """people.json comes last: without it the folder is that of a run that was stopped."""
    site, heads = found_site(home, count, first_day)
    everybody, families = collections.defaultdict(list), min(math.ceil(FAMILIES / count), FAMILIES_OF_SCHOOL)
    with site:
        site.certify_portal(heads)
        with portal_client(site, count) as client:
            for school, head in heads.items():
                for kind, some in people.survey_school(site, client, school, head, families).items():
                    everybody[kind] += some
        site.await_all()
        site.fill_tables(everybody["heads"])  # So no copy has to fill them.
    (home / "people.json").write_text(json.dumps(everybody), encoding="utf-8")


@contextlib.contextmanager
def running_district(home, count, first_day, watches, name="peak"):
    """Gives the site, a client of its portal, and the people by their kind. A kept district has this name."""
    folder = os.environ.get("ZHURNAL_DISTRICTS")
    made = pathlib.Path(folder).resolve() / f"{name}-{count}-{first_day}" if folder else home
    if not (made / "people.json").exists():
        with clock_at(16):
            make_district(made, count, first_day)
    if made != home:
        run("cp", "-aT", made, home)
    with clock_at(17), Site(home) as site, portal_client(site, count, watches) as client:
        yield site, client, json.loads((home / "people.json").read_text(encoding="utf-8"))
