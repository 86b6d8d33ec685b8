-- Views that only an export has. No report reads them, but queries that were written for release 0.1.0 may.

CREATE VIEW on_page_anew AS SELECT * FROM on_page;

CREATE VIEW planned_anew AS SELECT * FROM planned;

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
whose (id, class_id) AS (       -- a day of some grades is one of their classes
    SELECT id, class_ids FROM calendar_day_set_class_ids
    UNION SELECT g.id, c.class_id FROM calendar_day_set_grades g JOIN calendar_day_set s USING (id)
    JOIN school_year_opened y ON s.day BETWEEN y.first_day AND y.last_day
    JOIN class_formed c ON c.year = y.year AND c.grade = g.grades),
said AS (                       -- as_weekday is 0 for a holiday
    SELECT s.day, ifnull(i.class_id, 0) AS class_id, s.as_weekday, ifnull(c.place, s.id) AS place
    FROM calendar_day_set s LEFT JOIN whose i USING (id) LEFT JOIN corrected c USING (id)
    WHERE i.class_id IS NOT NULL OR s.id NOT IN (SELECT id FROM calendar_day_set_grades)),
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
