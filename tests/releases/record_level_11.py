"""The entries and reads of record.py that school_day does not make: the events of level 11, and the rarer ones of the
levels before. They are also sent to a new cluster, where indexes are lower. So record_week.py has the
events that must name an exact index."""
import base64
import itertools

from release import APPEND, entry_id

SYSTEM = {"role": "ROLE_SYSTEM"}
SOME_HASH = base64.b64encode(bytes(range(32))).decode()
# Ids that these entries bring in. Those of school_day are random, and far above them.
(DEPARTMENT, DOUBLE, SECOND_PARENT, MISTAKE, LEAVER, DISMISSED, CLUB, CLUB_GROUP, CLUB_PAGE, OWN_PAGE, OWN_LESSON,
 OWN_WORK, COPIED_LESSON, DOUBLE_LESSON, CLUB_LESSON, OVERALL, REMARK, SESSION, LONG_YEAR) = range(1001, 1020)


def mark(number):
    return {"markKind": "MARK_KIND_NUMBER", "number": number}


def about(person, text, basis="BASIS_LAW"):
    return {"subject": person, "basis": basis, "text": text}


class Level11:
    def __init__(self, recorder, school, today):
        self.recorder, self.school, self.today, self.numbers = recorder, school, today, itertools.count(1000)
        events = recorder.events
        self.head, self.secretary = recorder.holder("ROLE_HEAD"), recorder.holder("ROLE_SECRETARY")
        self.year = events["schoolYearOpened"][0]["year"]
        self.first_quarter, self.quarter = (each["period"] for each in events["periodDefined"][:2])
        self.whole_year = next(each["period"] for each in events["periodDefined"]
                               if each["periodKind"] == "PERIOD_KIND_YEAR")
        self.class_id, self.grade = (events["classFormed"][-1][key] for key in ("classId", "grade"))
        pages = {each["page"]: each for each in events["pageOpened"] if each.get("classId") == self.class_id}
        marked = {each.get("lesson") for each in events["markSet"]}
        self.lesson = next(each for each in reversed(events["lessonHeld"]) if each["page"] in pages and
                           each["lesson"] in marked and each["actor"]["role"] == "ROLE_SUBJECT_TEACHER")
        self.page, self.subject = self.lesson["page"], pages[self.lesson["page"]]["subject"]
        self.other_subject = next(each["subject"] for each in pages.values() if each["subject"] != self.subject)
        self.teacher = {"person": self.lesson["actor"]["person"], "role": "ROLE_SUBJECT_TEACHER"}
        self.class_teacher = {"role": "ROLE_CLASS_TEACHER", "person": next(
            each["teacher"] for each in events["classTeacherAssigned"] if each["classId"] == self.class_id)}
        self.pupil, self.other_pupil = [each["pupil"] for each in events["pupilEnrolled"]
                                        if each["classId"] == self.class_id][-2:]
        self.guardian = {"role": "ROLE_GUARDIAN", "person": next(
            each["guardian"] for each in events["guardianLinked"] if each["pupil"] == self.pupil)}

    def send(self, actor, events, personal=(), draft=(), **more):
        """actor: None is the founder. Returns whether the entry is accepted, and the reference to its first event."""
        ref = {"entryId": entry_id(next(self.numbers)), "event": 1}
        draft = {"entryId": ref["entryId"], "school": self.school, "actor": actor,
                 "events": [{"day": self.today, **event} for event in events], **dict(draft)}
        request = self.recorder.contract.encode(APPEND, {"draft": draft, "personal": list(personal), **more})
        return self.recorder.write("frontend" if actor else "founder", request), ref

    def add(self, actor, *events, **more):
        is_accepted, ref = self.send(actor, events, **more)
        assert is_accepted, (events, self.recorder.node.sentence)
        return ref

    def refuse(self, actor, *events, **more):
        """The log keeps the rule that has refused the entry."""
        assert not self.send(actor, events, **more)[0], events

    def register(self, person, surname, *events, **more):
        registered = {"personRegistered": {"person": person, "surnamePart": 1, "givenNamePart": 2}}
        return self.add(self.secretary, registered, *events, personal=[about(person, surname), about(person, "Саша")],
                        **more)

    def enrolled(self, pupil):
        return {"day": self.today - 10, "pupilEnrolled": {"pupil": pupil, "classId": self.class_id, "orderNumber": "7"}}

    def write_loads(self):
        """Two loads of lists, of which one is outdated, and a lesson that the office copies from the former journal."""
        first = {"lastLoad": base64.b64encode(bytes(16)).decode()}
        load = self.register(DOUBLE, "Двойных", self.enrolled(DOUBLE), draft=first)
        self.refuse(self.secretary, {"personRegistered": {"person": LEAVER}}, draft=first)
        self.register(LEAVER, "Ушедших", self.enrolled(LEAVER), draft={"lastLoad": load["entryId"]})
        self.register(MISTAKE, "Лишних", self.enrolled(MISTAKE))
        self.add(self.secretary, {"personRemoved": {"person": MISTAKE}})
        self.add(self.head, {"day": 20230918, "journalStarted": {}})
        held = {"lesson": COPIED_LESSON, "page": self.page, "slot": 1, "topic": "Повторение"}
        given = {"pupil": self.pupil, "lesson": COPIED_LESSON, "slot": 1, "mark": mark(4)}
        self.add(self.head, {"day": 20230912, "lessonHeld": held}, {"day": 20230912, "markSet": given})

    def write_messages(self):
        def letter(actor, text, **to):
            return self.add(actor, {"messageSent": {"textPart": 1, **to}}, personal=[about(actor["person"], text)])
        linked = {"guardian": SECOND_PARENT, "pupil": DOUBLE, "guardianKind": "GUARDIAN_KIND_PARENT"}
        self.register(SECOND_PARENT, "Двойных", {"guardianLinked": linked})
        asked = letter(self.guardian, "Можно ли переписать контрольную работу?", staff=[self.teacher["person"]])
        self.add(self.teacher, {"messageRead": {"ref": asked}})
        letter(self.teacher, "Да, во вторник после шестого урока", replyTo=asked)
        letter(self.class_teacher, "Принесите, пожалуйста, справку от врача", pupils=[DOUBLE])
        letter(self.class_teacher, "Собрание будет в четверг, в шесть часов", classId=self.class_id)
        self.add(self.guardian, {"diaryAcknowledged": {"pupil": self.pupil}})

    def write_merge(self):
        """The dropped pupil has a mark, a parent and a letter."""
        held = {"lesson": DOUBLE_LESSON, "page": self.page, "slot": 8, "topic": "Консультация"}
        self.add(self.teacher, {"lessonHeld": held},
                 {"markSet": {"pupil": DOUBLE, "lesson": DOUBLE_LESSON, "slot": 1, "mark": mark(5)}}, session=SESSION)
        merged = {"personsMerged": {"person": self.other_pupil, "dropped": DOUBLE}}
        self.add(self.head, {"entryVoided": {"ref": self.add(self.secretary, merged),
                                             "reason": "CORRECTION_REASON_SLIP"}})
        self.add(self.head, merged)

    def write_absences(self):
        days = {"pupil": self.pupil, "fromDay": self.today, "toDay": self.today + 3,
                "absenceReason": "ABSENCE_REASON_ILLNESS"}
        self.add(self.guardian, {"absenceReported": {**days, "textPart": 1}},
                 personal=[about(self.pupil, "Температура, вызвали врача")])
        self.add(self.class_teacher, {"absenceExcused": days})
        self.add(self.guardian, {"absenceReported": {**days, "fromDay": self.today + 5, "toDay": self.today + 6}})

    def write_pages(self):
        """A club, and a pupil's own page, whose texts are personal."""
        def opened(page, **owner):
            return [{"pageOpened": {"page": page, "subject": CLUB, "year": self.year, "twoWeekHours": 3, **owner}},
                    {"teachingAssigned": {"teacher": self.teacher["person"], "page": page, "fromDay": self.today}}]

        def texts(*each):
            return [about(self.pupil, text) for text in each]
        club = {"group": CLUB_GROUP, "year": self.year, "name": "Шахматы", "division": CLUB, "divisionName": "Кружки",
                "classIds": [self.class_id], "isOptional": True}
        self.add(self.head, {"subjectDefined": {"subject": CLUB, "name": "Шахматы", "scale": "SCALE_FIVE",
                                                "marked": True}},
                 {"groupFormed": club}, {"groupJoined": {"group": CLUB_GROUP, "pupil": self.other_pupil}},
                 *opened(CLUB_PAGE, group=CLUB_GROUP), *opened(OWN_PAGE, pupil=self.pupil))
        topic = {"number": 1, "topicPart": 1, "homeworkPart": 2, "hours": 2}
        self.add(self.teacher, {"planSet": {"page": OWN_PAGE, "topics": [topic]}}, personal=texts("Дебют", "Этюд 1"))
        work = {"work": OWN_WORK, "lesson": OWN_LESSON, "workKind": "WORK_KIND_TEST", "marks": 1, "titlePart": 2}
        self.add(self.teacher, {"lessonHeld": {"lesson": OWN_LESSON, "page": OWN_PAGE, "slot": 9, "topicPart": 1}},
                 {"workSet": work}, {"noteAdded": {"lesson": OWN_LESSON, "textPart": 3}},
                 {"homeworkSet": {"lesson": OWN_LESSON, "textPart": 4}},
                 personal=texts("Эндшпиль", "Мат в два хода", "Урок на дому", "Этюд 2"), session=SESSION)

    def write_results(self):
        def final(period, number, pupil=self.pupil):
            return {"finalMarkSet": {"pupil": pupil, "page": self.page, "period": period, "mark": mark(number)}}
        overall = {"period": OVERALL, "year": self.year, "periodKind": "PERIOD_KIND_OVERALL", "number": 1,
                   "firstDay": 20230901, "lastDay": 20240524, "firstGrade": self.grade, "lastGrade": self.grade}
        courses = [{"subject": self.subject, "carrier": self.subject, "name": "Общий курс"},
                   {"subject": self.other_subject, "carrier": self.subject}]
        self.add(self.head, {"periodDefined": overall},
                 {"coursesSet": {"year": self.year, "grade": self.grade, "courses": courses}})
        copied = {"pupil": self.pupil, "subject": self.other_subject, "grade": self.grade - 1, "yearMark": mark(4),
                  "periodMarks": [mark(4), mark(5)], "documentPart": 1}
        self.add(self.secretary, {"earlierMarksCopied": copied}, personal=[about(self.pupil, "Личное дело № 12")])
        self.add(self.teacher, final(self.first_quarter, 4), final(self.whole_year, 4),
                 final(self.whole_year, 2, self.other_pupil))
        self.refuse(self.head, {"schoolYearOpened": {"year": LONG_YEAR, "firstDay": 20240901, "lastDay": 20260524,
                                                     "weekDays": 5}})
        decided = {"year": self.year, "protocolNumber": "3 от 22.12.2023", "nextClass": "9А"}
        self.add(self.head, {"yearDecided": {**decided, "pupil": self.pupil, "decision": "YEAR_DECISION_PROMOTED"}},
                 {"yearDecided": {**decided, "pupil": self.other_pupil, "decision": "YEAR_DECISION_CONDITIONAL",
                                  "retakeDay": 20240620}})
        left = {"pupil": LEAVER, "classId": self.class_id, "orderNumber": "9", "destinationPart": 1,
                "leavingReason": "LEAVING_REASON_OTHER_SCHOOL"}
        self.add(self.secretary, {"day": self.today - 1, "pupilLeft": left}, personal=[about(LEAVER, "Лицей № 2")])

    def write_control(self, seen_index):
        remark = {"remark": REMARK, "page": self.page, "dueDay": self.today + 5, "textPart": 1}
        teacher, signed = self.teacher["person"], {"page": self.page, "period": self.first_quarter}
        self.add(self.head, {"inspectionRecorded": {"pages": [self.page], "remarks": [remark]}},
                 personal=[about(teacher, "Нет отметок за первую четверть")])
        self.add(self.teacher, {"remarkAnswered": {"remark": REMARK, "textPart": 1}},
                 personal=[about(teacher, "Отметки выставлены")])
        self.add(self.head, {"remarkClosed": {"remark": REMARK}},
                 {"pageSignedOff": {**signed, "seenIndex": seen_index}})
        late = {"finalMarkSet": {**signed, "pupil": self.other_pupil, "mark": mark(3)}}
        self.refuse(self.teacher, late)
        self.add(self.head, {"unlockGranted": {**signed, "toDay": self.today + 1, "reasonPart": 1}},
                 personal=[about(self.head["person"], "Пропущена одна отметка")])
        self.add(self.teacher, late)
        paper = {"fromDay": 20230901, "toDay": self.today, "sha256": SOME_HASH}
        for kind, of in (("CARD", {"pupil": self.pupil}), ("LEAVER", {"pupil": LEAVER}),
                         ("COUNCIL", {"year": self.year})):
            self.add(self.head, {"printoutIssued": {"printoutKind": f"PRINTOUT_KIND_{kind}", **paper, **of}})
        self.add(self.head, {"auditRecorded": {"title": "Министерство", "agreed": True}})

    def write_dismissal(self):
        self.register(DISMISSED, "Уволенных")
        assigned = {"teachingAssigned": {"teacher": DISMISSED, "page": CLUB_PAGE, "fromDay": self.today - 7}}
        self.add(self.head, assigned)
        self.add(self.head, {"staffDismissed": {"person": DISMISSED, "lastDay": self.today - 1, "orderNumber": "8-к"}})
        self.refuse({**self.teacher, "person": DISMISSED},
                    {"lessonHeld": {"lesson": CLUB_LESSON, "page": CLUB_PAGE, "slot": 9, "topic": "Дебют"}})

    def write_protection(self):
        """It ends switched off, because the test signs in with a password alone."""
        session = {"person": self.teacher["person"], "session": SESSION}
        begun = {"sessionBegun": {**session, "device": "Android, Chrome", "browser": 5, "drawsCode": True}}
        self.refuse(self.head, {"protectionSet": {"on": True}})
        self.refuse(SYSTEM, begun)
        self.add(self.head, *({"cardIssued": {"person": each["person"], "nonce": 7}}
                              for each in (self.head, self.teacher)))
        self.add(self.head, {"protectionSet": {"on": True}})
        self.add(SYSTEM, begun)
        self.add(SYSTEM, {"sessionConfirmed": session})
        self.refuse(self.secretary, {"personsMerged": {"person": self.pupil, "dropped": LEAVER}})
        self.add(self.head, {"protectionSet": {}})

    def write_subscriptions(self):
        """Their codes are not a portal's, so no portal sends anything to these addresses."""
        person = self.guardian["person"]

        def subscribe(channel, address, **wishes):
            wish = {"channel": f"NOTICE_CHANNEL_{channel}", "addressPart": 1, "code": "482193", **wishes}
            self.add(self.guardian, {"subscriptionSet": wish}, personal=[about(person, address, "BASIS_CONSENT")])
        subscribe("EMAIL", "parent@example.org", topics=["NOTICE_TOPIC_TIMETABLE"], digestTopics=["NOTICE_TOPIC_MARK"],
                  digestHour=19)
        for device in (1, 2):
            subscribe("PUSH", f"https://push.example/{device} key secret", topics=["NOTICE_TOPIC_MESSAGE"],
                      device=device, session=SESSION + device)
        self.add(SYSTEM, {"pushEnded": {"person": person, "device": 1}})

    def write_district(self):
        closed = {"schoolClosed": {"reason": "Приказ № 41"}}
        self.refuse(None, {"day": self.today - 10, **closed})
        self.add(None, {"day": self.today + 1, **closed})
        self.add(None, {"schoolReopened": {}})
        self.refuse(None, {"departmentNamed": {}})
        registered = {"school": DEPARTMENT, "name": "Управление образования", "utcOffsetMinutes": 180, "country": "RU"}
        self.add(None, {"schoolRegistered": registered}, draft={"school": 0})
        for kind in ("departmentNamed", "departmentWithdrawn", "departmentNamed"):
            self.add(None, {kind: {}}, draft={"school": DEPARTMENT})

    def write(self):
        self.write_protection()
        self.write_loads()
        self.write_messages()
        self.write_merge()
        self.write_absences()
        self.write_pages()
        self.add(self.teacher, {"entriesDisowned": {"session": SESSION}})
        self.write_results()
        seen_index = self.recorder.node.group()["appliedIndex"]
        self.write_dismissal()
        self.write_subscriptions()
        self.write_district()
        self.write_control(seen_index)  # So late that a new cluster has passed that index too.

    def read(self):
        def ask(method, actor=self.head, service="JournalService", **request):
            answer = self.recorder.ask("frontend", f"{service}/{method}", school=self.school, **request,
                                       **({"actor": actor} if actor else {}))
            assert answer, (method, self.recorder.node.sentence)
        second_parent = {**self.guardian, "person": SECOND_PARENT}
        ask("GetOverallMarks", classId=self.class_id)
        ask("GetOverallMarks", self.teacher, page=self.page)
        ask("GetReportCard", pupil=self.pupil, forNextSchool=True)
        ask("GetReportCard", second_parent, pupil=self.other_pupil)
        ask("GetYearResults", year=self.year, classId=self.class_id)
        ask("ListAbsences", self.class_teacher, classId=self.class_id)
        ask("ListAbsences", self.guardian, pupil=self.pupil)
        ask("ListSessions", onlyDisownings=True)
        ask("ListSessions", self.teacher, session=SESSION)
        ask("ListWitnesses", None)
        ask("GetRoster", onlyYear=self.year)
        ask("PreviewMerge", person=self.pupil, dropped=LEAVER)
        for person in (self.other_pupil, DOUBLE, LEAVER, DISMISSED):
            ask("GetPerson", person=person)
        ask("GetPerson", self.teacher, person=self.teacher["person"])
        for actor in (self.guardian, second_parent, self.teacher, self.class_teacher):
            ask("ListMessages", actor)
        for actor, pupil in ((self.guardian, self.pupil), (second_parent, self.other_pupil)):
            ask("GetDiary", actor, pupil=pupil, fromDay=self.today - 4, toDay=self.today)
        ask("ListSubscriptions", None, "NoticeService", person=self.guardian["person"], withPush=True)
        self.recorder.ask("frontend", "ClusterService/ListSchools")
        self.recorder.command("--as", "auditor", "department", "table", "--day", "2023-12-22", "-o", "json")
