"""The entries and reads of record.py that level 12 and release 0.4.0 have added."""
from record_level_11 import LEAVER, OVERALL, OWN_PAGE, Level11, about, mark

GRANDMOTHER, NEW_LESSON = range(2001, 2003)


class Level12(Level11):
    def plan(self, days, kind, page=None, **more):
        return {"workPlanned": {"page": page or self.page, "dueDay": self.today + days, "workKind": f"WORK_KIND_{kind}",
                                **more}}

    def write_planned_works(self):
        """One work stays, one is moved, one is cancelled, and one is on a pupil's own page."""
        self.add(self.teacher, self.plan(3, "TEST", title="Дроби", weight=3))
        self.refuse(self.teacher, self.plan(3, "TEST"))
        moved, cancelled = (self.add(self.teacher, self.plan(4, kind)) for kind in ("DICTATION", "ESSAY"))
        self.add(self.teacher, {"replaces": moved, **self.plan(6, "DICTATION")}, {"entryVoided": {"ref": cancelled}})
        self.add(self.teacher, self.plan(5, "TEST", OWN_PAGE, titlePart=1), personal=[about(self.pupil, "Этюды")])
        held = {"lesson": NEW_LESSON, "page": self.page, "slot": 7, "topic": "Подготовка к работе"}
        task = {"lesson": NEW_LESSON, "dueDay": self.today + 3}
        self.add(self.teacher, {"lessonHeld": held}, {"homeworkSet": {**task, "text": "Сочинение"}},
                 {"homeworkSet": {**task, "pupils": [self.pupil], "textPart": 1}},
                 personal=[about(self.pupil, "Карточка 3")])

    def write_conversations(self):
        def letter(actor, text, **to):
            return self.add(actor, {"messageSent": {"textPart": 1, **to}}, personal=[about(actor["person"], text)])
        news = letter(self.teacher, "Принесите циркуль", classId=self.class_id, forPupils=True, forClassTeacher=True)
        self.add(self.teacher, {"reminderSent": {"ref": news}})
        self.refuse(self.teacher, {"reminderSent": {"ref": news}})
        asked = letter({"person": self.pupil, "role": "ROLE_PUPIL"}, "Какой нужен циркуль?",
                       staff=[self.teacher["person"]])
        letter(self.teacher, "Любой", replyTo=asked)
        wrong = letter(self.class_teacher, "Экскурсия отменяется", classId=self.class_id)
        self.refuse(self.head, {"messageWithdrawn": {"ref": wrong}})
        self.add(self.class_teacher, {"messageWithdrawn": {"ref": wrong}})
        wish = {"channel": "NOTICE_CHANNEL_EMAIL", "addressPart": 1, "code": "482193",
                "topics": ["NOTICE_TOPIC_MESSAGE", "NOTICE_TOPIC_SUBSTITUTION"]}
        self.add(self.teacher, {"subscriptionSet": wish},
                 personal=[about(self.teacher["person"], "teacher@example.org", "BASIS_CONSENT")])

    def write_office(self):
        self.add(self.head, {"schoolRenamed": {"name": "Гимназия № 7"}})
        self.add(self.head, {"day": self.today + 4,
                             "calendarDaySet": {"asWeekday": 2, "remote": True, "reason": "морозы"}})
        registered = {"person": GRANDMOTHER, "surnamePart": 1, "givenNamePart": 2, "phonePart": 3}
        linked = {"guardian": GRANDMOTHER, "pupil": self.pupil, "guardianKind": "GUARDIAN_KIND_PARENT"}
        self.add(self.secretary, {"personRegistered": registered}, {"guardianLinked": linked},
                 personal=[about(GRANDMOTHER, text) for text in ("Седых", "Нина", "+7 900 000-00-01")])
        self.add(self.secretary, {"personUpdated": {"person": self.guardian["person"], "phonePart": 1}},
                 personal=[about(self.guardian["person"], "+7 900 000-00-02")])
        self.add(self.head, {"absenceExcused": {"pupil": self.other_pupil, "fromDay": self.today - 1,
                                                "toDay": self.today, "absenceReason": "ABSENCE_REASON_ILLNESS"}})
        brought = {"pupil": self.pupil, "subject": self.subject, "period": OVERALL, "finalMark": mark(5)}
        self.refuse(self.secretary, {"marksBrought": brought})

    def write(self):
        super().write()
        self.write_planned_works()
        self.write_conversations()
        self.write_office()

    def read(self):
        super().read()

        def ask(method, actor=self.head, **request):
            answer = self.recorder.ask("frontend", f"JournalService/{method}", school=self.school, actor=actor,
                                       **request)
            assert answer, (method, self.recorder.node.sentence)
        days = {"fromDay": self.today - 4, "toDay": self.today + 7}
        other_page = next(each["page"] for each in self.recorder.events["pageOpened"]
                          if each.get("classId") == self.class_id and each["page"] != self.page)
        for page in (self.page, OWN_PAGE):
            ask("GetPage", self.teacher, page=page, withVoidedMarks=True, **days)
        ask("ListOtherWorks", page=other_page, **days)
        ask("GetDiary", self.guardian, pupil=self.pupil, withHours=True, withPlannedWorks=True, withVoidedMarks=True,
            **days)
        ask("GetTimetable", self.teacher, withGaps=True, **days)
        ask("GetTimetable", wholeSchool=True, fromDay=self.today + 3, toDay=self.today + 4)
        for actor in (self.guardian, self.teacher, self.class_teacher, {"person": self.pupil, "role": "ROLE_PUPIL"}):
            ask("ListMessages", actor, withPersons=True)
        ask("ListPersons", classId=self.class_id, withFamily=True)
        ask("ListPersons", notEnrolled=True)
        for person in (self.pupil, LEAVER):
            ask("GetPerson", person=person, withFamily=True)
        ask("GetControl", page=self.page, withChanges=True)
