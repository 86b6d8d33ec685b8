-- title: Посещаемость по дням и классам
-- parameters: from day, to day
-- roles: head, deputy
-- columns: day, class, pupils, with_roll_call, absent, absent_percent, ill, excused, unexcused, no_reason
-- A day has rows if it has lessons. The last row of a day is that of the school. Where no roll call is recorded, the
-- numbers are empty, and the pupils are outside the share.
WITH span (from_day, to_day) AS (SELECT :from, :to),
-- include: roll_calls
taught AS MATERIALIZED (        -- the classes that have lessons
    SELECT DISTINCT p.day, ifnull(o.class_id, 0) AS class_id, iif(o.class_id > 0, 0, p.page) AS page
    FROM (SELECT day, page FROM planned WHERE day BETWEEN :from AND :to
          UNION SELECT day, page FROM lesson_held WHERE day BETWEEN :from AND :to) p JOIN page_opened o USING (page)
    WHERE p.page NOT IN (SELECT page FROM optional_page WHERE NOT marked)),
busy AS MATERIALIZED (
    SELECT day, class_id FROM taught WHERE class_id > 0
    UNION SELECT t.day, m.class_id
    FROM taught t CROSS JOIN on_page r ON r.page = t.page AND t.day >= r.from_day AND t.day < r.until
    CROSS JOIN member m ON m.pupil = r.pupil AND t.day >= m.from_day AND t.day < m.until),
size AS (
    SELECT b.day, b.class_id, count(*) AS pupils
    FROM member m JOIN busy b ON b.class_id = m.class_id AND b.day >= m.from_day AND b.day < m.until
    GROUP BY b.day, b.class_id),
counted AS (
    SELECT day, class_id, count(*) AS called, sum(is_absent) AS absent, sum(reason IS 'ILLNESS') AS ill,
           sum(reason IS 'VALID') AS valid, sum(reason IS 'NOT_VALID') AS not_valid, sum(is_absent AND reason IS NULL) AS unknown
    FROM seen GROUP BY day, class_id)
SELECT date_text(s.day) AS "День", iif(is_total, 'Всего', c.name) AS "Класс", sum(pupils) AS "Учеников",
       sum(called) AS "С перекличкой", sum(absent) AS "Нет",
       (2000 * sum(absent) + sum(called)) / (2 * sum(called)) / 10.0 AS "Нет, %", sum(ill) AS "Болеют",
       sum(valid) AS "По уважительной причине", sum(not_valid) AS "Без уважительной причины",
       sum(unknown) AS "Причина неизвестна"
FROM size s JOIN class c USING (class_id) LEFT JOIN counted USING (day, class_id) JOIN (SELECT 0 AS is_total UNION SELECT 1)
GROUP BY s.day, iif(is_total, 0, s.class_id)
ORDER BY s.day, is_total, c.grade, c.name COLLATE ru;
