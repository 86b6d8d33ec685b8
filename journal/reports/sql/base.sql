-- What more than two reports need. Everything else is a table of a kind: mark_set, lesson_held …
--   <kind>   the rows in force        <kind>_all   every row; gone: the event that corrected or voided it
--   event    the common columns of all kinds
-- Days are written 20261123, and moments 20261123140511 in the school's own time. until is the first day after.

-- ---- classes, pages, people ----

CREATE VIEW class AS
SELECT class_id, year, grade, letter, grade || letter AS name FROM class_formed;

CREATE VIEW page AS             -- owner is NULL for the page of a single pupil
SELECT p.page, p.year, p.class_id, p."group", p.pupil, p.subject, s.name AS subject_name,
       ifnull(c.name, g.name) AS owner
FROM page_opened p JOIN subject_defined s USING (subject)
LEFT JOIN class c ON c.class_id = p.class_id LEFT JOIN group_formed g ON g."group" = p."group";

CREATE VIEW optional_page AS    -- nobody has to be on it. A group without a division says so by a subject without marks
SELECT p.page, s.marked, nullif(s.subject_kind, 'UNSPECIFIED') AS subject_kind -- NULL: lessons
FROM page_opened p JOIN subject_defined s USING (subject) LEFT JOIN group_formed g USING ("group")
WHERE g.is_optional OR g.division = 0 AND NOT s.marked OR s.subject_kind <> 'UNSPECIFIED';

-- ---- merged persons: fill_merges.c puts the kept id into every column of a person ----

CREATE VIEW merged_at AS        -- between the events since and until, dropped was merged into person, also through others
WITH RECURSIVE merge AS (SELECT dropped, person, id AS since, ifnull(gone, 1 << 62) AS until FROM persons_merged_all),
chain AS (
    SELECT * FROM merge
    UNION ALL SELECT c.dropped, m.person, max(c.since, m.since), min(c.until, m.until)
    FROM chain c JOIN merge m ON m.dropped = c.person WHERE max(c.since, m.since) < min(c.until, m.until))
SELECT * FROM chain;

CREATE VIEW merged AS           -- each dropped id, and the id that has its records now
SELECT dropped, person FROM merged_at WHERE until = 1 << 62 AND person NOT IN (SELECT dropped FROM persons_merged);

CREATE TABLE renamed (          -- the id that the event named. place is table.column; item is n in a list, or 0
    place TEXT, event INTEGER, item INTEGER, was INTEGER, PRIMARY KEY (place, event, item)) WITHOUT ROWID;

-- ---- lessons and marks ----

CREATE VIEW kept_from AS        -- the first day on which the journal is kept here; 0: the school has not said it
SELECT ifnull((SELECT day FROM journal_started ORDER BY id DESC LIMIT 1), 0) AS day;

CREATE VIEW held AS             -- teacher: who held the lesson, whoever has corrected its topic since
SELECT l.*, iif(l.replaces IS NULL, l.actor,
    (SELECT o.actor FROM corrected c JOIN lesson_held_all o ON o.id = c.place WHERE c.id = l.id)) AS teacher,
    'IMPORTED' IS iif(l.replaces IS NULL, l.timeliness, -- the office has copied it from the former journal
    (SELECT o.timeliness FROM corrected c JOIN lesson_held_all o ON o.id = c.place WHERE c.id = l.id)) AS is_imported
FROM lesson_held l;

CREATE VIEW lesson AS
SELECT l.lesson, l.day, l.slot, l.topic, l.teacher, l.id, p.*
FROM held l JOIN page p USING (page);

CREATE VIEW mark AS             -- with the lesson it counts for, whether or not for a work
SELECT m.id, m.day, m.pupil, ifnull(m.lesson, w.lesson) AS lesson, m.mark_kind, m.number,
       max(1, ifnull(w.weight, m.weight)) AS weight, m.actor, m.recorded
FROM mark_set m LEFT JOIN work_set w USING (work);

CREATE VIEW joined_course AS    -- in this period and grade another course carries the subject's overall mark
SELECT p.period, s.grade, c.subject
FROM period_defined p JOIN school_year_opened y USING (year) JOIN courses_set s ON s.id = (
    SELECT n.id FROM courses_set n JOIN school_year_opened x USING (year)
    WHERE n.grade = s.grade AND x.last_day <= y.last_day ORDER BY x.last_day DESC, n.id DESC LIMIT 1)
JOIN courses_set_courses c ON c.id = s.id AND c.carrier != c.subject
WHERE p.period_kind = 'OVERALL';

-- Of a pupil from a lesson. An order may say afterwards that he was on another page by then: he was not absent.
-- A roll call that names both ids of a merged pupil counts once, and a pupil who came late was not absent.
CREATE VIEW absence AS
SELECT x.pupil, t.lesson, t.day, x.code, x.late_minutes
FROM attendance_taken t JOIN attendance_taken_exceptions x USING (id) JOIN lesson_held l USING (lesson)
JOIN on_page o ON o.page = l.page AND o.pupil = x.pupil AND t.day >= o.from_day AND t.day < o.until
WHERE NOT EXISTS (SELECT 1 FROM persons_merged) OR NOT EXISTS (
    SELECT 1 FROM attendance_taken_exceptions y WHERE y.id = x.id AND +y.pupil = x.pupil AND (y.code, y.n) > (x.code, x.n));

CREATE VIEW excused_absence AS  -- reason: of the newest AbsenceExcused for that day; NULL: there is none
SELECT a.*, (SELECT e.absence_reason FROM absence_excused e
             WHERE e.pupil = a.pupil AND a.day >= e.from_day AND (e.to_day = 0 OR a.day <= e.to_day)
             ORDER BY e.id DESC LIMIT 1) AS reason
FROM absence a;

-- ---- filled by fill_facts.c, from the code that answers the calls ----

CREATE TABLE member (           -- who was in which class. Whoever leaves is still there on that day
    pupil INTEGER, class_id INTEGER, from_day INTEGER, until INTEGER);
CREATE INDEX member_by_pupil ON member (pupil);

CREATE TABLE on_page (          -- who was on which page
    page INTEGER, pupil INTEGER, from_day INTEGER, until INTEGER);
CREATE INDEX on_page_by_page ON on_page (page, pupil, from_day, until);
CREATE INDEX on_page_by_pupil ON on_page (pupil, from_day, until, page);

CREATE TABLE teaching (         -- who held which page; both days are inclusive
    page INTEGER, teacher INTEGER, from_day INTEGER, to_day INTEGER, recorded INTEGER);
CREATE INDEX teaching_by_page ON teaching (page);

CREATE TABLE planned (          -- lessons by the timetable of that day; absent is who is substituted
    day INTEGER, slot INTEGER, page INTEGER, teacher INTEGER, absent INTEGER);
CREATE INDEX planned_by_hour ON planned (day, slot, page);

-- ---- filled by derived.sql, because each report would take long to compute it ----

CREATE TABLE corrected (        -- place: the id of the first version. A correction counts from there
    id INTEGER PRIMARY KEY, place INTEGER);

CREATE TABLE event_count (      -- of each actor and day. at_midnight: they were due at the end of a day
    day INTEGER, actor INTEGER, timeliness TEXT, at_midnight INTEGER, events INTEGER,
    first_id INTEGER, last_id INTEGER);

-- ---- what is often joined by more than one column ----

CREATE INDEX lesson_held_by_hour ON lesson_held_all (day, slot, page) WHERE gone IS NULL;
DROP INDEX final_mark_set_by_pupil;
CREATE INDEX final_mark_set_by_pupil ON final_mark_set_all (pupil, period);
DROP INDEX mark_set_by_lesson;
CREATE INDEX mark_set_by_lesson ON mark_set_all (lesson, pupil);

-- ---- so that a report of some days does not read all years ----

CREATE INDEX entry_by_moment ON entry (recorded);
CREATE INDEX entry_by_stamp ON entry (recorded_at_ms);
CREATE INDEX entry_ahead ON entry (clock_reset) WHERE clock_reset IS NOT NULL;
CREATE INDEX event_count_by_day ON event_count (day);
CREATE INDEX attendance_taken_by_day ON attendance_taken_all (day) WHERE gone IS NULL;
CREATE INDEX mark_set_by_day ON mark_set_all (day) WHERE gone IS NULL;
CREATE INDEX work_set_by_day ON work_set_all (day) WHERE gone IS NULL;
