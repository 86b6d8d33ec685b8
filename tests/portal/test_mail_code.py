#!/usr/bin/env python3
"""A parent gets a new code by e-mail. Asking changes nothing, tells nothing, and gives nothing to the staff."""
import pathlib
import re
import sys
import tempfile
import uuid

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import FIRST_DAY, HEAD, PUPIL, SECRETARY, TEACHER, Count, append, school_pb2  # noqa: E402
from cluster import await_leader, found, wait_for  # noqa: E402
from portals import DAY, GUARDIAN, HOUR, MINUTE, PASSWORD, Browser, District, link_parent  # noqa: E402
from post_office import MailServer  # noqa: E402

EMAIL = "NOTICE_CHANNEL_EMAIL"
FATHER = 33
CHEAT = 32  # A parent who records an address without its code.
count = Count()


def subscribe(browser, person, address, code, role="ROLE_GUARDIAN"):
    event = {"day": FIRST_DAY,
             "subscriptionSet": {"channel": EMAIL, "topics": ["NOTICE_TOPIC_MESSAGE"], "addressPart": 1,
                                                   "code": code}}
    assert browser.status("Append", draft={"entryId": str(uuid.uuid4()), "actor": {"role": role}, "events": [event]},
                          personal=[{"subject": str(person), "basis": "BASIS_CONSENT", "text": address}]) == 200


def confirm(browser, mail, person, address, role="ROLE_GUARDIAN"):
    assert browser.api("POST", "notices", {"channel": EMAIL, "address": address})[0] == 200
    subscribe(browser, person, address, re.search(r"\d{6}", mail.messages.pop().text)[0], role)


def ask(portal, login, address="192.0.2.1"):
    """It is repeated while the journal does not answer: a jump of the clock ends the calls under way."""
    def once():
        answer = browser.api("POST", "session/code", {"login": login}, {"X-Forwarded-For": address})
        return answer if answer[0] != 503 else None
    browser = Browser(portal, 77)
    answer = wait_for(once)
    return answer, sorted(name for name in browser.headers if name != "Date")


def pass_day(portal):
    """The jump may end the portal's connection, which /health does not show at once."""
    portal.move_clock(DAY)
    wait_for(lambda: Browser(portal, 77).sign_in("teacher")[0] == 200)


def new_code(portal, mail, login="Parent"):
    portal.move_clock(10 * MINUTE)
    portal.await_health()
    assert ask(portal, login)[0][0] == 200 and mail.wait_for(1)
    return re.search(r"\d{4}-\d{4}-\d{4}", mail.messages.pop().text)[0]


def asking(school, portal, mail):
    parent, before = portal.sign_in(77, "parent"), school.last_index()
    answers = [ask(portal, login) for login in ("nobody", "teacher", "pupil", "cheat", "head", "parent")]
    count.expect("every login gets the same answer", answers == [answers[0]] * 6 and answers[0][0] == (200, {}),
                 answers)
    again = [ask(portal, login) for login in ("nobody", "PARENT")]
    count.expect("and the same refusal when it asks again at once", [each[0][0] for each in again] == [429, 429] and
                 again[0][0][1]["ru"] == again[1][0][1]["ru"])
    mail.wait_for(1)
    # The others were asked first, so their e-mails would be here after one more round through the journal.
    portal.sign_in(77, "pupil")
    count.expect("only the parent with a confirmed address gets an e-mail",
                 [message.to for message in mail.messages] == ["parent@example.org"],
                 [each.to for each in mail.messages])
    text = mail.messages.pop().text
    count.expect("it names the school and its address", "Первая" in text and "https://journal.example/s/77/" in text,
                 text)
    count.expect("asking records nothing, and the password and the sessions hold",
                 school.last_index() == before and parent.status() == 200 and portal.sign_in(77, "parent"))
    return parent, re.search(r"\d{4}-\d{4}-\d{4}", text)[0]


def using(portal, parent, code):
    count.expect("the code opens no other account, and is no old password",
                 Browser(portal, 77).sign_in("cheat", code)[0] == 401 and
                 parent.api("POST", "session/password", {"old": code, "password": PASSWORD + "?"})[0] == 403)
    portal.restart()
    browser = Browser(portal, 77)
    status, session = browser.sign_in("parent", code.replace("-", " "))
    count.expect("it signs in, also after a restart, and opens only the password",
                 status == 200 and session["needsPassword"] and browser.status() == 403, session)
    count.expect("a new password is set",
                 browser.api("POST", "session/password", {"password": PASSWORD + "!"})[0] == 200)
    count.expect("then the code, the old password and the old sessions have ended",
                 [Browser(portal, 77).sign_in("parent", each)[0] for each in (code, PASSWORD, PASSWORD + "!")] ==
                 [401, 401, 200] and parent.status() == 401)


def limits(portal, mail):
    code = new_code(portal, mail)
    portal.move_clock(29 * MINUTE)
    portal.await_health()
    early = Browser(portal, 77).sign_in("parent", code)[0]
    portal.move_clock(HOUR)
    portal.await_health()
    count.expect("a code lasts for half an hour, and not for much longer",
                 (early, Browser(portal, 77).sign_in("parent", code)[0]) == (200, 401))
    statuses = []
    for _ in range(11):
        portal.move_clock(10 * MINUTE)
        portal.await_health()
        statuses.append(ask(portal, "somebody")[0][0])
    # The eleven may fall on two days.
    count.expect("a login has few requests a day", statuses[0] == 200 and 5 <= statuses.count(200) <= 10, statuses)
    flood = [ask(portal, f"login {number}", "192.0.2.2")[0][0] for number in range(40)]
    count.expect("so has an address, and others are not held up", flood[:20] == [200] * 20 and 429 in flood and
                 ask(portal, "one more", "192.0.2.3")[0][0] == 200, flood)


def found_session(portal, mail):
    pass_day(portal)
    phone = portal.sign_in(77, "parent", password=PASSWORD + "!", stay=True)
    there = {"channel": EMAIL, "address": "finder@example.org"}
    statuses = [phone.api("POST", "notices", {**there, **more})[0] for more in ({}, {"password": "a guess"})]
    count.expect("a session that stays confirms no address without the password",
                 statuses == [400, 403] and not mail.messages, statuses)
    mail.messages.clear()
    status = phone.api("POST", "notices", {**there, "password": PASSWORD + "!"})[0]
    count.expect("with the password it does", status == 200 and mail.messages[0].to == there["address"], status)
    subscribe(phone, GUARDIAN, there["address"], re.search(r"\d{6}", mail.messages.pop().text)[0])


def gets_mail(portal, mail, login="parent"):
    """The portal looks the login up after its answer. Two sign-ins take longer than that and the e-mail."""
    portal.move_clock(10 * MINUTE)
    portal.await_health()
    assert ask(portal, login, "192.0.2.4")[0][0] == 200
    portal.sign_in(77, "teacher")
    portal.sign_in(77, "teacher")
    messages = list(mail.messages)
    mail.messages.clear()
    return bool(messages)


def code_of_office(portal, mail):
    """A stranger has confirmed his address, and the office gives the account back to the parent."""
    strangers = new_code(portal, mail)
    printed = portal.sign_in(77, "secretary").api("POST", "codes", {"person": str(GUARDIAN), "login": "parent"})[1]
    count.expect("after a code of the office, the address gets no code, and its last one has ended",
                 not gets_mail(portal, mail) and Browser(portal, 77).sign_in("parent", strangers)[0] == 401)
    count.expect("the address in place of the login fares no better",
                 not gets_mail(portal, mail, "finder@example.org") and
                 Browser(portal, 77).sign_in("finder@example.org", strangers)[0] == 401)
    parent = Browser(portal, 77)
    parent.sign_in("parent", printed["code"])
    assert parent.api("POST", "session/password", {"password": PASSWORD})[0] == 200
    count.expect("nor does it when the parent has chosen a password", not gets_mail(portal, mail))
    listed = parent.api("GET", "notices")[1]["subscriptions"]
    count.expect("the parent sees the address, and that it gets no code",
                 [(each["address"], each.get("beforeCode")) for each in listed] == [("finder@example.org", True)],
                 listed)
    confirm(parent, mail, GUARDIAN, "parent@example.org")
    count.expect("an address that is confirmed afterwards gets one",
                 Browser(portal, 77).sign_in("parent", new_code(portal, mail))[0] == 200)


def forgotten_login(portal, mail):
    pass_day(portal)
    confirm(portal.give_password(77, FATHER, "father"), mail, FATHER, "Papa@почта.рф")
    # An address that is not confirmed takes nobody's away.
    subscribe(portal.sign_in(77, "cheat"), CHEAT, "papa@почта.рф", "000000")
    typed = " PAPA@Почта. РФ"
    others = [f"{name}@example.org" for name in ("nobody", "teacher", "pupil")]
    answers = [ask(portal, address, "192.0.2.5") for address in (*others, typed)]
    count.expect("every address gets the same answer", answers == [answers[0]] * 4 and answers[0][0] == (200, {}),
                 answers)
    mail.wait_for(1)
    names = (others[0], typed, "father", "papa@xn--80a1acny.xn--p1ai")
    again = [ask(portal, name, "192.0.2.5")[0][0] for name in names]
    portal.sign_in(77, "teacher")
    portal.sign_in(77, "teacher")
    count.expect("only the parent gets an e-mail, and his other names give no more and do not show that they are his",
                 ([each.to for each in mail.messages], again) == (["Papa@xn--80a1acny.xn--p1ai"], [429, 429, 200, 200]),
                 ([each.to for each in mail.messages], again))
    code = re.search(r"\d{4}-\d{4}-\d{4}", mail.messages.pop().text)[0]
    wrong = [Browser(portal, 77).sign_in(address, PASSWORD) for address in (typed, others[0])]
    count.expect("the address takes no password, and is refused like an unknown one",
                 wrong[0] == wrong[1] and wrong[0][0] == 401, wrong)
    guesses = [Browser(portal, 77).sign_in(f"{others[1][:cut]} {others[1][cut:]}", code)[0] for cut in range(1, 9)]
    count.expect("other spellings of an address give no more guesses", 429 in guesses, guesses)
    father = Browser(portal, 77)
    status, session = father.sign_in(typed, code)
    count.expect("the address and the code sign in, and open only the password",
                 status == 200 and session["person"] == str(FATHER) and father.status() == 403, session)
    portal.restart()
    status, session = father.api("POST", "session/password", {"password": PASSWORD + "!"})
    count.expect("with the new password the address becomes his login, also after a restart",
                 status == 200 and session["login"] == "PAPA@Почта.РФ" and father.status() == 200 and
                 [Browser(portal, 77).sign_in(login, secret)[0] for login, secret in
                  (("papa@почта.рф", PASSWORD + "!"), ("father", PASSWORD + "!"), (typed, code))] == [200, 401, 401],
                 session)
    count.expect("a login that looks like an address gets its code",
                 Browser(portal, 77).sign_in("papa@почта.рф", new_code(portal, mail, "papa@почта.рф"))[0] == 200)

    confirm(father, mail, FATHER, "PARENT@example.org")
    is_sent = gets_mail(portal, mail, "parent@example.org")
    # An e-mail that is late still comes before those that are asked for later.
    codes = [new_code(portal, mail, login) for login in ("parent", "papa@почта.рф")]
    statuses = [Browser(portal, 77).sign_in(login, code)[0]
                for own, code in zip(("parent", "papa@почта.рф"), codes) for login in ("parent@example.org", own)]
    count.expect("an address that two accounts share gets nothing and opens neither, but their logins do",
                 not is_sent and not mail.messages and statuses == [401, 200] * 2, (is_sent, statuses))


def promotion_to_staff(school, portal, mail):
    pass_day(portal)
    code = new_code(portal, mail)
    promotion = school.request(HEAD, school_pb2.ROLE_HEAD)
    school.grant(promotion, GUARDIAN, school_pb2.ROLE_SECRETARY)
    append(school.channel("frontend"), promotion)
    count.expect("a code ends when the parent joins the staff", Browser(portal, 77).sign_in("parent", code)[0] == 401)


def main():
    mail = MailServer()
    with tempfile.TemporaryDirectory() as directory:
        here = pathlib.Path(directory)
        nodes = found(here, ids=("a1",))
        with await_leader(nodes):
            district = District(here, nodes)
            school = district.found_school(77, "Первая")
            append(school.channel("frontend"), school.persons([CHEAT, FATHER]))
            for person in (TEACHER, CHEAT, FATHER):
                link_parent(school, person)
            settings = ("[portal]\naddress = https://journal.example\n[proxy]\naddress_header = X-Forwarded-For\n"
                        f"[notices]\nsmtp = smtp://127.0.0.1:{mail.port}\nsender = journal@school.example\n"
                        f"spool = {here}/spool\n")
            with district.own_portal("silent", 77) as silent:
                count.expect("a portal without a mail server does not offer it",
                             not Browser(silent, 77).api("GET", "school")[1]["codeByMail"] and
                             ask(silent, "parent")[0][0] == 409)
            with district.portal("all", [77], settings, has_clock=True) as portal:
                portal.await_health("/s/77")
                for person, login in ((GUARDIAN, "parent"), (TEACHER, "teacher")):
                    confirm(portal.give_password(77, person, login), mail, person, f"{login}@example.org")
                confirm(portal.give_password(77, PUPIL, "pupil"), mail, PUPIL, "pupil@example.org", "ROLE_PUPIL")
                subscribe(portal.give_password(77, CHEAT, "cheat"), CHEAT, "cheat@example.org", "000000")
                portal.give_password(77, HEAD, "head")
                portal.give_password(77, SECRETARY, "secretary")
                using(portal, *asking(school, portal, mail))
                limits(portal, mail)
                found_session(portal, mail)
                code_of_office(portal, mail)
                forgotten_login(portal, mail)
                promotion_to_staff(school, portal, mail)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
