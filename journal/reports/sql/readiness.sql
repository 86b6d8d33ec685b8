-- title: Готовность журнала к учебному году (на 5 сентября)
-- parameters: day day
-- roles: head, deputy
-- columns: section, total, missing, filled_at, state
-- As of the end of that day. What was corrected later counts from when it was first recorded.
WITH y AS (SELECT * FROM school_year_opened WHERE first_day / 10000 = (:day - 600) / 10000 ORDER BY id DESC LIMIT 1),
former AS MATERIALIZED (        -- who was in a class of an earlier year on last year's last day, or after it
    SELECT m.pupil, max(m.until) AS until
    FROM y JOIN school_year_opened o ON o.first_day < y.first_day JOIN class c ON c.year = o.year JOIN member m USING (class_id)
    WHERE m.until > (SELECT max(b.last_day) FROM school_year_opened b WHERE b.first_day < y.first_day) GROUP BY m.pupil),
section (n, name) AS (VALUES (1, 'Учебный год'), (2, 'Учебные периоды'), (3, 'Классы'), (4, 'Списки классов'),
    (5, 'Классные руководители'), (6, 'Страницы предметов'), (7, 'Учителя страниц'), (8, 'Расписание')
    UNION ALL SELECT DISTINCT 9, 'Ученики прошлого года' FROM former),
-- Sections 2 to 6 are filled for each class, and 7 and 8 for each page.
-- Section 9 is filled for each pupil who is out of the old class, or stays there for the exams in September.
item (n, of) AS (
    SELECT 1, year FROM y UNION ALL SELECT s.n, c.class_id FROM y JOIN class c USING (year) JOIN section s ON s.n BETWEEN 2 AND 6
    UNION ALL SELECT s.n, p.page FROM y JOIN page p USING (year) JOIN section s ON s.n IN (7, 8)
    UNION ALL SELECT 9, pupil FROM former),
dismissed AS (
    SELECT d.person, d.last_day, ifnull(c.place, d.id) AS place FROM staff_dismissed d LEFT JOIN corrected c USING (id)
    WHERE d.last_day < max(:day, (SELECT first_day FROM y))),
made (n, of, id) AS (
    SELECT 1, year, id FROM school_year_opened
    UNION ALL SELECT 2, c.class_id, p.id FROM period_defined p JOIN class c
        ON c.year = p.year AND c.grade BETWEEN p.first_grade AND iif(p.last_grade = 0, 99, p.last_grade)
    UNION ALL SELECT 3, class_id, id FROM class_formed
    UNION ALL SELECT 4, class_id, id FROM pupil_enrolled UNION ALL SELECT 4, to_class, id FROM pupil_moved
    UNION ALL SELECT 5, class_id, id FROM class_teacher_assigned t
        WHERE NOT EXISTS (SELECT 1 FROM dismissed d WHERE d.person = t.teacher AND (t.id < d.place OR t.from_day <= d.last_day))
    UNION ALL SELECT 6, class_id, id FROM page_opened
    UNION ALL SELECT 7, page, id FROM teaching_assigned t
        WHERE NOT EXISTS (SELECT 1 FROM dismissed d WHERE d.person = t.teacher AND (t.id < d.place OR t.from_day <= d.last_day))
    UNION ALL SELECT 8, page, id FROM timetable_set
    UNION ALL SELECT 9, pupil, id FROM former JOIN pupil_moved USING (pupil) WHERE day = until
    UNION ALL SELECT 9, pupil, id FROM former JOIN pupil_left USING (pupil) WHERE days_between(day, until) = 1
    UNION ALL SELECT 9, pupil, id FROM (
        SELECT pupil, max(d.id) AS id, d.decision FROM y JOIN year_decided d JOIN school_year_opened o ON o.year = d.year
        WHERE o.first_day / 10000 = y.first_day / 10000 - 1 AND d.decision NOT IN ('ADMITTED', 'NOT_ADMITTED') AND d.day <= :day
        GROUP BY pupil) WHERE decision = 'EXAMS_IN_SEPTEMBER'),
filled AS MATERIALIZED (
    SELECT v.n, v.of, min(e.recorded) AS done
    FROM made v LEFT JOIN corrected c USING (id) JOIN entry e ON e.entry = ifnull(c.place, v.id) >> 10 GROUP BY v.n, v.of),
known AS (                      -- done is NULL: not yet
    SELECT i.n, iif(f.done / 1000000 <= :day, f.done, NULL) AS done FROM item i LEFT JOIN filled f USING (n, of))
SELECT s.name AS "Раздел", count(k.n) AS "Всего", count(k.n) - count(k.done) AS "Не заполнено",
       iif(count(k.n) = count(k.done), date_text(max(k.done)), NULL) AS "Когда заполнено",
       CASE WHEN count(k.n) = 0 OR count(k.n) > count(k.done) THEN 'не готово'
            WHEN max(k.done) / 1000000 <= (SELECT first_day / 10000 * 10000 + 905 FROM y) THEN 'в срок'
            ELSE 'с опозданием' END AS "Состояние"
FROM section s LEFT JOIN known k USING (n)
GROUP BY s.n
ORDER BY s.n;
