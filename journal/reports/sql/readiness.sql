-- title: Готовность журнала к учебному году (на 5 сентября)
-- parameters: day day
-- roles: head, deputy
-- columns: section, total, missing, filled_at, state
-- As of the end of that day. What was corrected later counts from when it was first recorded.
WITH y AS (SELECT * FROM school_year_opened WHERE first_day / 10000 = (:day - 600) / 10000 ORDER BY id DESC LIMIT 1),
section (n, name) AS (VALUES (1, 'Учебный год'), (2, 'Учебные периоды'), (3, 'Классы'), (4, 'Списки классов'),
    (5, 'Классные руководители'), (6, 'Страницы предметов'), (7, 'Учителя страниц'), (8, 'Расписание')),
-- Sections 2 to 6 are filled for each class, and 7 and 8 for each page.
item (n, of) AS (
    SELECT 1, year FROM y UNION ALL SELECT s.n, c.class_id FROM y JOIN class c USING (year) JOIN section s ON s.n BETWEEN 2 AND 6
    UNION ALL SELECT s.n, p.page FROM y JOIN page p USING (year) JOIN section s ON s.n >= 7),
made (n, of, id) AS (
    SELECT 1, year, id FROM school_year_opened
    UNION ALL SELECT 2, c.class_id, p.id FROM period_defined p JOIN class c
        ON c.year = p.year AND c.grade BETWEEN p.first_grade AND iif(p.last_grade = 0, 99, p.last_grade)
    UNION ALL SELECT 3, class_id, id FROM class_formed
    UNION ALL SELECT 4, class_id, id FROM pupil_enrolled UNION ALL SELECT 4, to_class, id FROM pupil_moved
    UNION ALL SELECT 5, class_id, id FROM class_teacher_assigned
    UNION ALL SELECT 6, class_id, id FROM page_opened
    UNION ALL SELECT 7, page, id FROM teaching_assigned
    UNION ALL SELECT 8, page, id FROM timetable_set),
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
