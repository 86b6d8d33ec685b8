"""The people of the district: who they are, their accounts, and their browsers.

A real hash for each of them would take longer than all runs. So their accounts are recorded directly, with the cheapest
hash that Argon2 has, and the keys of proto/credentials/keys.c."""
import base64
import ctypes
import ctypes.util
import hashlib
import hmac
import json
import os
import random
import re
import struct

from clusters import Failure
from peak.machines import TODAY, YEAR_BEGINS

PAGES_KNOWN = 3  # So many pages of each teacher get lessons.
ROLES = {"families": "ROLE_GUARDIAN", "teachers": "ROLE_SUBJECT_TEACHER", "deputies": "ROLE_DEPUTY",
         "heads": "ROLE_HEAD"}
HALF_YEARS_FROM = 10  # From this grade on, pupils have no quarters.
HALF_YEAR = {"period_begins": YEAR_BEGINS}
PASSWORD = "the last evening of a quarter"
LEAST_PASSES, LEAST_MEMORY = 1, 8192
HASH_SIZE, NONCE_SIZE, TAG_SIZE = 128, 24, 16
COOKIE, EPOCH = re.compile(rb"\r\nSet-Cookie: ([^=]+)=([^;]*)"), re.compile(rb"\r\nEpoch: (\d+)")


# ---- accounts ----

def derive_key(key, number, context):
    return hashlib.blake2b(digest_size=32, key=key, salt=struct.pack("<Q", int(number)), person=context).digest()


def record_accounts(site, school, roles, front_end="bench/frontend"):
    """Each person of {person: role} sets PASSWORD. The login is the id."""
    sodium = ctypes.CDLL(ctypes.util.find_library("sodium"))
    hashed, size = ctypes.create_string_buffer(HASH_SIZE), ctypes.c_uint64
    if sodium.sodium_init() < 0 or sodium.crypto_pwhash_str(hashed, PASSWORD.encode(), size(len(PASSWORD)),
                                                            size(LEAST_PASSES), size(LEAST_MEMORY)) != 0:
        raise Failure("libsodium has made no hash")
    key = derive_key(bytes.fromhex(site.key.read_text(encoding="ascii")), school, b"zhschool")
    login_key, seal_key = (derive_key(key, number, b"zhportal") for number in (1, 2))

    def part(person):
        box, nonce = ctypes.create_string_buffer(HASH_SIZE + TAG_SIZE), os.urandom(NONCE_SIZE)
        owner = struct.pack(">QQ", int(school), int(person))
        sodium.crypto_aead_xchacha20poly1305_ietf_encrypt(box, None, hashed, size(HASH_SIZE), owner,
                                                          size(len(owner)), None, nonce, seal_key)
        return {"subject": person, "basis": "BASIS_SERVICE", "text": base64.b64encode(nonce + box.raw).decode()}

    def entry(person, role):
        login = hmac.digest(login_key, struct.pack(">Q", int(school)) + person.encode(), "sha256")
        event = {"day": TODAY,
                 "credentialSet": {"person": person, "loginHmac": base64.b64encode(login).decode(), "secretPart": 1}}
        return json.dumps({"personal": [part(person)],
                           "draft": {"school": school, "actor": {"person": person, "role": role}, "events": [event]}})
    site.control(front_end, "append", "--in-flight", 64,
                 input="\n".join(entry(*each) for each in roles.items()).encode())


# ---- browsers ----

class Browser:
    """`values` fill the requests of screens.py."""

    def __init__(self, values, address):
        self.values, self.cookies = values, {}
        self.fixed = (f" HTTP/1.1\r\nHost: portal\r\nAccept-Encoding: gzip\r\nContent-Type: application/json\r\n"
                      f"X-Forwarded-For: {address}\r\nPerson: {values['person']}\r\n")
        self.head = self.fixed

    def take_cookies(self, exchange):
        self.cookies |= COOKIE.findall(exchange.head)
        self.head = f"{self.fixed}Cookie: {b'; '.join(map(b'='.join, self.cookies.items())).decode()}\r\n"

    def text(self, method, path, body="", more=""):
        """The body is ASCII."""
        return (f"{method} /s/{self.values['school']}/{path}{self.head}{more}"
                f"Content-Length: {len(body)}\r\n\r\n{body}").encode()

    def call(self, method, **request):
        return self.text("POST", f"api/JournalService/{method}", json.dumps(request))


def address_of(number):
    return f"10.{number >> 16 & 255}.{number >> 8 & 255}.{number & 255}"


def sign_in(client, people):
    """Returns a browser for each."""
    browsers = [Browser(values, address_of(number)) for number, values in enumerate(people)]
    texts = (each.text("POST", "api/session", json.dumps({"login": each.values["person"], "password": PASSWORD,
                                                          "own": True})) for each in browsers)
    for browser, exchange in zip(browsers, client.ask_all(texts)):
        browser.take_cookies(exchange)
        epoch = EPOCH.search(exchange.head)  # A portal that has just started may not know it.
        browser.values["epoch"] = int(epoch[1]) if epoch else 0
    return browsers


# ---- who is there ----

def list_role(client, head, role):
    """Returns {person: the grants of this role that hold today}."""
    found, token = {}, ""
    while token is not None:
        answer = client.ask_all([head.call("ListPersons", role=role, limit=1000, token=token)])[0].json()
        token = answer.get("nextToken") or None
        for person in answer["persons"]:
            found[person["person"]] = [grant for grant in person["grants"] if grant["role"] == role
                                       and grant.get("fromDay", 0) <= TODAY <= (grant.get("toDay") or TODAY)]
    return {person: grants for person, grants in found.items() if grants}


def list_pages(client, head, teachers, subjects):
    """Returns pages of these subjects that take marks, with their pupils."""
    def ask(texts):
        return [exchange.json() for exchange in client.ask_all(texts, 4)]
    pages = []
    for teacher, answer in zip(teachers, ask(head.call("ListPages", teacher=each) for each in teachers)):
        marked = [page for page in answer.get("pages", []) if page["grade"] > 1 and page["subject"] in subjects
                  and page.get("classId", "0") != "0"]
        pages += ({"teacher": teacher, "page": page["page"], "class": page["classId"],
                   **(HALF_YEAR if page["grade"] >= HALF_YEARS_FROM else {})} for page in marked[:PAGES_KNOWN])
    for page, answer in zip(pages, ask(head.call("GetPage", page=each["page"], fromDay=TODAY, toDay=TODAY)
                                       for each in pages)):
        page["pupils"] = [pupil["person"] for pupil in answer.get("pupils", []) if not pupil.get("toDay")]
    return [page for page in pages if len(page["pupils"]) >= 4]


def survey_school(site, client, school, head_id, families_max):
    """Gives accounts to the staff and to so many parents. Returns the values of their browsers."""
    record_accounts(site, school, {head_id: ROLES["heads"]})
    site.await_all()
    head, = sign_in(client, [{"school": school, "person": head_id}])
    events = [fact["event"] for fact in client.ask_all([head.call("GetSchool")])[0].json()["facts"]]
    periods = [event["periodDefined"] for event in events if "periodDefined" in event]
    *_, half_year, quarter = sorted((each for each in periods if each["firstDay"] <= TODAY <= each["lastDay"]),
                                    key=lambda each: (each["firstDay"], -each["lastDay"]))
    teachers = list_role(client, head, ROLES["teachers"])
    subjects = [event["subjectDefined"] for event in events if "subjectDefined" in event]
    pages = list_pages(client, head, list(teachers),
                       {each["subject"] for each in subjects if each.get("marked") and each["scale"] == "SCALE_FIVE"})
    pupils = {pupil: HALF_YEAR if "period_begins" in page else {} for page in pages for pupil in page["pupils"]}
    classes = {person: grants[0]["classId"] for person, grants in list_role(client, head, "ROLE_CLASS_TEACHER").items()}
    parents = [{"person": person, "pupil": grants[0]["pupil"], **pupils[grants[0]["pupil"]]}
               for person, grants in list_role(client, head, ROLES["families"]).items()
               if grants[0]["pupil"] in pupils]
    random.Random(school).shuffle(parents)
    people = {"heads": [{"person": head_id}], "families": parents[:families_max],
              "deputies": [{"person": next(iter(list_role(client, head, ROLES["deputies"])))}],
              "teachers": [{"person": person, "pages": own, "own_class": classes.get(person)} for person in teachers
                           if (own := [page for page in pages if page["teacher"] == person])]}
    record_accounts(site, school, {each["person"]: ROLES[kind] for kind, some in people.items() for each in some})
    people["newcomers"] = parents[families_max:]
    shared = {"school": school, "year": quarter["year"], "period": quarter["period"], "half_year": half_year["period"]}
    return {kind: [each | shared for each in some] for kind, some in people.items()}
