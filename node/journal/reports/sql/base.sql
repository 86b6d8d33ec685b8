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

-- ---- lessons and marks ----

CREATE VIEW held AS             -- teacher: who held the lesson, whoever has corrected its topic since
SELECT l.*, iif(l.replaces IS NULL, l.actor,
    (SELECT o.actor FROM corrected c JOIN lesson_held_all o ON o.id = c.place WHERE c.id = l.id)) AS teacher
FROM lesson_held l;

CREATE VIEW lesson AS
SELECT l.lesson, l.day, l.slot, l.topic, l.teacher, l.id, p.*
FROM held l JOIN page p USING (page);

CREATE VIEW mark AS             -- with the lesson it counts for, whether or not for a work
SELECT m.id, m.day, m.pupil, ifnull(m.lesson, w.lesson) AS lesson, m.mark_kind, m.number,
       max(1, ifnull(w.weight, m.weight)) AS weight, m.actor, m.recorded
FROM mark_set m LEFT JOIN work_set w USING (work);

-- Of a pupil from a lesson. An order may say afterwards that he was on another page by then: he was not absent.
CREATE VIEW absence AS
SELECT x.pupil, t.lesson, t.day, x.code, x.late_minutes
FROM attendance_taken t JOIN attendance_taken_exceptions x USING (id) JOIN lesson_held l USING (lesson)
JOIN on_page o ON o.page = l.page AND o.pupil = x.pupil AND t.day >= o.from_day AND t.day < o.until;

-- ---- filled by fill_facts.c, from the code that answers the calls ----

CREATE TABLE member (           -- who was in which class. Whoever leaves is still there on that day
    pupil INTEGER, class_id INTEGER, from_day INTEGER, until INTEGER);
CREATE INDEX member_by_pupil ON member (pupil);

CREATE TABLE on_page (          -- who was on which page
    page INTEGER, pupil INTEGER, from_day INTEGER, until INTEGER);
CREATE INDEX on_page_by_page ON on_page (page, pupil);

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
    day INTEGER, actor INTEGER, timeliness TEXT, at_midnight INTEGER, events INTEGER);

-- ---- what is often joined by more than one column ----

CREATE INDEX lesson_held_by_hour ON lesson_held_all (day, slot, page) WHERE gone IS NULL;
DROP INDEX mark_set_by_lesson;
CREATE INDEX mark_set_by_lesson ON mark_set_all (lesson, pupil);
