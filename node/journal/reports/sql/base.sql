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

-- These two say the same as state/people.c, but nobody is on a page of a group or of his own in another school year.
-- Whoever leaves is still there on that day.
CREATE VIEW member AS           -- who was in which class
WITH said (id, pupil, class_id, day, from_day) AS (
    SELECT id, pupil, class_id, day, day FROM pupil_enrolled
    UNION ALL SELECT id, pupil, to_class, day, day FROM pupil_moved
    UNION ALL SELECT id, pupil, NULL, day, day + 1 FROM pupil_left),
move AS MATERIALIZED (SELECT s.*, ifnull(c.place, s.id) AS place FROM said s LEFT JOIN corrected c USING (id))
SELECT pupil, class_id, from_day, until FROM (
    SELECT *, ifnull(min(from_day) OVER later, 99991231) AS until FROM move m
    WHERE NOT EXISTS (          -- unless he had left before that day came
        SELECT 1 FROM move l WHERE l.pupil = m.pupil AND l.class_id IS NULL AND l.day < m.day AND l.place > m.place)
    WINDOW later AS (PARTITION BY pupil ORDER BY day, place ROWS BETWEEN 1 FOLLOWING AND UNBOUNDED FOLLOWING))
WHERE class_id > 0 AND from_day < until;

-- From feature level 9 on, a move ends the groups that pupils of the former class alone had joined by then.
CREATE VIEW group_ended AS
WITH moved AS MATERIALIZED (
    SELECT m.* FROM pupil_moved m JOIN entry e ON e.entry = m.id >> 10 WHERE e.level >= 9),
was AS MATERIALIZED (
    SELECT id, gone, pupil, class_id, day, day AS from_day FROM pupil_enrolled_all
    UNION ALL SELECT id, gone, pupil, to_class, day, day FROM pupil_moved_all
    UNION ALL SELECT id, gone, pupil, NULL, day, day + 1 FROM pupil_left_all),
joined AS MATERIALIZED (
    SELECT j.id, j.gone, j.pupil, j."group", j.day, max(j.day, y.first_day) AS since, y.last_day
    FROM group_joined_all j JOIN group_formed g USING ("group") JOIN school_year_opened y USING (year))
SELECT DISTINCT m.id, m.pupil, j."group", m.day
FROM moved m JOIN joined j ON j.pupil = m.pupil AND j.id < m.id AND ifnull(j.gone, m.id) >= m.id
                          AND m.day > j.day AND m.day <= j.last_day
WHERE NOT EXISTS (
    SELECT 1 FROM joined o WHERE o."group" = j."group" AND o.id < m.id AND ifnull(o.gone, m.id) >= m.id
      AND m.from_class IS NOT (
        SELECT w.class_id FROM was w LEFT JOIN corrected c USING (id)
        WHERE w.pupil = o.pupil AND w.from_day <= o.since AND w.id <= m.id AND ifnull(w.gone, m.id + 1) > m.id
        ORDER BY w.day DESC, ifnull(c.place, w.id) DESC LIMIT 1));

CREATE VIEW on_page_anew AS     -- computes the table on_page
WITH m AS MATERIALIZED (SELECT * FROM member),
move (id, pupil, "group", is_in, day, from_day) AS (
    SELECT id, pupil, "group", 1, day, day FROM group_joined
    UNION ALL SELECT id, pupil, "group", 0, day, day + 1 FROM group_left
    UNION ALL SELECT id, pupil, "group", 0, day - 1, day FROM group_ended),
in_group AS (                   -- whoever leaves the school does not return to his groups by himself
    SELECT pupil, "group", from_day, min(until, ifnull((SELECT min(l.day) + 1 FROM pupil_left l
        WHERE l.pupil = g.pupil AND l.day >= g.day), 99991231)) AS until
    FROM (SELECT *, ifnull(place, id) AS at, ifnull(min(from_day) OVER later, 99991231) AS until
          FROM move LEFT JOIN corrected USING (id)
          WINDOW later AS (PARTITION BY "group", pupil ORDER BY day, ifnull(place, id)
                           ROWS BETWEEN 1 FOLLOWING AND UNBOUNDED FOLLOWING)) g
    WHERE is_in AND NOT EXISTS (
        SELECT 1 FROM pupil_left l LEFT JOIN corrected c USING (id)
        WHERE l.pupil = g.pupil AND l.day < g.day AND ifnull(c.place, l.id) > g.at)),
opened AS (                     -- from the end of the year before to the beginning of the next one
    SELECT p.*,
           ifnull((SELECT max(o.last_day) + 1 FROM school_year_opened o WHERE o.last_day < y.first_day), 0) AS since,
           ifnull((SELECT min(o.first_day) FROM school_year_opened o WHERE o.first_day > y.last_day), 99991231) AS ends
    FROM page_opened p JOIN school_year_opened y USING (year)),
stay AS (
    SELECT p.page, p.subject, m.pupil, m.from_day, m.until FROM page_opened p JOIN m USING (class_id)
    UNION ALL SELECT p.page, p.subject, m.pupil, max(g.from_day, m.from_day, p.since), min(g.until, m.until, p.ends)
    FROM opened p JOIN in_group g USING ("group") JOIN m ON m.pupil = g.pupil
    WHERE max(g.from_day, m.from_day, p.since) < min(g.until, m.until, p.ends)),
-- A plan of his own in the subject takes a pupil off these pages. He is back on the day after it. One without an end
-- is for its school year.
plan AS MATERIALIZED (
    SELECT pupil, subject, from_day, iif(to_day > 0, to_day, ifnull((
        SELECT min(n.first_day) - 1 FROM school_year_opened n WHERE n.first_day > (SELECT min(y.last_day)
            FROM school_year_opened y WHERE y.last_day >= iif(i.from_day > 0, i.from_day, i.day))), 0)) AS to_day
    FROM individual_plan_set i),
begun AS (
    SELECT * FROM stay UNION ALL SELECT DISTINCT s.page, s.subject, s.pupil, i.to_day + 1, s.until
    FROM stay s CROSS JOIN plan i ON i.pupil = s.pupil AND i.subject = s.subject
    WHERE i.to_day >= s.from_day AND i.to_day + 1 < s.until)
SELECT page, pupil, from_day, min(until, ifnull((SELECT min(i.from_day) FROM plan i
    WHERE i.pupil = b.pupil AND i.subject = b.subject AND i.from_day > b.from_day), 99991231)) AS until
FROM begun b WHERE NOT EXISTS (SELECT 1 FROM plan i
    WHERE i.pupil = b.pupil AND i.subject = b.subject AND i.from_day <= b.from_day
      AND (i.to_day = 0 OR b.from_day <= i.to_day))
UNION ALL
SELECT p.page, m.pupil, max(m.from_day, p.since), min(m.until, p.ends) FROM opened p JOIN m USING (pupil)
WHERE max(m.from_day, p.since) < min(m.until, p.ends);

CREATE VIEW teaching AS         -- who held which page; both days are inclusive
SELECT a.page, a.teacher, a.from_day,
       min(iif(a.to_day = 0, 99991231, a.to_day), ifnull((SELECT min(e.last_day) FROM teaching_ended e
           WHERE e.page = a.page AND e.teacher = a.teacher AND e.last_day >= a.from_day), 99991231)) AS to_day,
       a.recorded
FROM teaching_assigned a;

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

-- ---- the timetable ----

-- Of all years; weekday is 0 where there are no lessons, week 1 is odd. class_id is 0, or a class that has a day of its
-- own: then the newest of what was said for the class and for the whole school holds.
CREATE VIEW school_day AS
WITH RECURSIVE d (year, jdn, last_day, week_days, first_week) AS (
    SELECT year, jdn, last_day, week_days, jdn / 7 FROM (
        SELECT *, CAST(julianday(printf('%d-%02d-%02d', first_day / 10000, first_day / 100 % 100, first_day % 100))
                       + 0.5 AS INTEGER) AS jdn FROM school_year_opened)
    UNION ALL
    SELECT year, jdn + 1, last_day, week_days, first_week FROM d
    WHERE CAST(strftime('%Y%m%d', jdn) AS INTEGER) < last_day),
said AS (                       -- as_weekday is 0 for a holiday
    SELECT s.day, ifnull(i.class_ids, 0) AS class_id, s.as_weekday, ifnull(c.place, s.id) AS place
    FROM calendar_day_set s LEFT JOIN calendar_day_set_class_ids i USING (id) LEFT JOIN corrected c USING (id)),
own AS (
    SELECT o.day, o.class_id, s.as_weekday, max(s.place) FROM (SELECT DISTINCT day, class_id FROM said) o
    JOIN said s ON s.day = o.day AND s.class_id IN (0, o.class_id) GROUP BY 1, 2),
by_week AS (
    SELECT year, CAST(strftime('%Y%m%d', jdn) AS INTEGER) AS day, (jdn / 7 - first_week) % 2 + 1 AS week,
           iif(jdn % 7 + 1 <= week_days, jdn % 7 + 1, 0) AS weekday FROM d)
SELECT d.year, d.day, 0 AS class_id, d.week, CAST(ifnull(o.as_weekday, d.weekday) AS INTEGER) AS weekday
FROM by_week d LEFT JOIN own o ON o.day = d.day AND o.class_id = 0
UNION ALL SELECT d.year, d.day, o.class_id, d.week, o.as_weekday
FROM own o JOIN by_week d USING (day) WHERE o.class_id > 0;

CREATE VIEW planned_anew AS     -- computes the table planned
WITH t AS (SELECT id, page, day AS from_day,
                  lead(day, 1, 99991231) OVER (PARTITION BY page ORDER BY day, ifnull(place, id)) AS until
           FROM timetable_set LEFT JOIN corrected USING (id)),
school_days AS MATERIALIZED (SELECT * FROM school_day),
holder AS MATERIALIZED (SELECT * FROM teaching),
moved AS MATERIALIZED (
    SELECT m.page, m.day, m.slot, m.to_day, m.to_slot, ifnull(c.place, m.id) AS place
    FROM lesson_moved m LEFT JOIN corrected c USING (id)),
hour AS (
    SELECT d.day, h.slot, p.page
    FROM t JOIN timetable_set_hours h USING (id) JOIN page_opened p USING (page)
    JOIN school_days d ON d.year = p.year AND d.weekday = h.weekday AND h.week IN (0, d.week)
                     AND d.day >= t.from_day AND d.day < t.until
    WHERE NOT EXISTS (SELECT 1 FROM lesson_cancelled c WHERE c.page = p.page AND c.day = d.day AND c.slot = h.slot)
      AND NOT EXISTS (SELECT 1 FROM lesson_moved m WHERE m.page = p.page AND m.day = d.day AND m.slot = h.slot)
      AND d.class_id = iif((d.day, p.class_id) IN (SELECT day, class_id FROM school_days), p.class_id, 0)
    UNION ALL SELECT m.to_day, m.to_slot, m.page FROM moved m -- unless it was cancelled there, or moved on
    WHERE NOT EXISTS (SELECT 1 FROM lesson_cancelled c
                      WHERE c.page = m.page AND c.day = m.to_day AND c.slot = m.to_slot AND c.id > m.place)
      AND NOT EXISTS (SELECT 1 FROM moved n
                      WHERE n.page = m.page AND n.day = m.to_day AND n.slot = m.to_slot AND n.place > m.place)),
substitution AS NOT MATERIALIZED (
    SELECT s.*, ifnull(c.place, s.id) AS place FROM substitution_set s LEFT JOIN corrected c USING (id)),
-- A lesson has its newest substitute alone, and that one the newest of those who came later for him on this page.
held_by (day, slot, page, holder, teacher, held_page, place) AS (
    SELECT h.day, h.slot, h.page, a.teacher, a.teacher, h.page, 0
    FROM hour h LEFT JOIN holder a ON a.page = h.page AND h.day BETWEEN a.from_day AND a.to_day
    UNION ALL SELECT h.day, h.slot, h.page, h.holder, s.substitute, iif(s.held_page > 0, s.held_page, h.page), s.place
    FROM held_by h JOIN substitution s ON s.id = (
        SELECT n.id FROM substitution n
        WHERE n.absent = h.teacher AND n.place > h.place AND (n.page = h.page OR n.page = 0 AND h.place = 0)
          AND n.slot IN (0, h.slot) AND h.day >= n.from_day AND (n.to_day = 0 OR h.day <= n.to_day)
        ORDER BY n.place DESC LIMIT 1))
SELECT day, slot, held_page AS page, teacher, nullif(holder, teacher) AS absent FROM (
    SELECT *, max(place) FROM held_by GROUP BY day, slot, page, holder);

-- ---- filled by derived.sql, because each report would take long to compute it ----

CREATE TABLE corrected (        -- place: the id of the first version. A correction counts from there
    id INTEGER PRIMARY KEY, place INTEGER);

CREATE TABLE on_page (          -- who was on which page
    page INTEGER, pupil INTEGER, from_day INTEGER, until INTEGER);
CREATE INDEX on_page_by_page ON on_page (page, pupil);

CREATE TABLE planned (          -- lessons by the timetable of that day; absent is who is substituted
    day INTEGER, slot INTEGER, page INTEGER, teacher INTEGER, absent INTEGER);
CREATE INDEX planned_by_hour ON planned (day, slot, page);

CREATE TABLE event_count (      -- of each actor and day. at_midnight: they were due at the end of a day
    day INTEGER, actor INTEGER, timeliness TEXT, at_midnight INTEGER, events INTEGER);

-- ---- what is often joined by more than one column ----

CREATE INDEX lesson_held_by_hour ON lesson_held_all (day, slot, page) WHERE gone IS NULL;
DROP INDEX mark_set_by_lesson;
CREATE INDEX mark_set_by_lesson ON mark_set_all (lesson, pupil);
