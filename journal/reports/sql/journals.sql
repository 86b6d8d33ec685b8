-- title: Состояние страниц журнала
-- parameters: period period
-- roles: head, deputy
-- columns: class, subject, teacher, planned, held, behind, year_planned, year_held
-- columns: lessons_ahead, gaps, without_mark, remarks, signed, changed, open_to_day
-- columns: page_id, subject_id, teacher_id, pupil_id, class_ids
-- One row for each page, with all that a table of the school's pages shows.
WITH
-- include: period_pages
,
-- include: page_hours
,
-- include: unclosed
,
span (from_day, to_day) AS (    -- the lessons of a year were controlled quarter by quarter
    SELECT first_day, last_day FROM p WHERE period_kind NOT IN ('YEAR', 'EXAM', 'OVERALL')),
-- include: found_gaps
,
gap_count AS MATERIALIZED (SELECT page, count(*) AS gaps FROM gap WHERE EXISTS (SELECT 1 FROM span) GROUP BY page),
ahead AS MATERIALIZED (
    SELECT page, count(DISTINCT day * 1000 + slot) AS lessons FROM planned WHERE day > (SELECT day FROM today) GROUP BY page),
remarked AS MATERIALIZED (
    SELECT r.page, count(*) AS remarks FROM inspection_recorded i JOIN inspection_recorded_remarks r USING (id)
    WHERE r.remark NOT IN (SELECT remark FROM remark_closed) GROUP BY r.page),
signing AS MATERIALIZED (SELECT page, max(id) AS id FROM page_signed_off_all WHERE period = :period GROUP BY page),
unlocked AS MATERIALIZED (
    SELECT u.page, max(u.to_day) AS to_day FROM unlock_granted u LEFT JOIN signing s USING (page)
    WHERE u.period = :period AND u.id > ifnull(s.id, 0) GROUP BY u.page),
classes AS MATERIALIZED (       -- of the pupils of a group, or of the pupil whose own page it is
    SELECT page, group_concat(class_id) AS ids FROM (
        SELECT DISTINCT g.page, m.class_id
        FROM p CROSS JOIN period_page g CROSS JOIN on_page r USING (page) CROSS JOIN member m ON m.pupil = r.pupil
        CROSS JOIN class c ON c.class_id = m.class_id AND c.year = p.year
        WHERE g.class_id IS NULL AND max(r.from_day, m.from_day) <= p.list_day
          AND max(r.from_day, m.from_day, min(p.first_day, p.list_day)) < min(r.until, m.until)
        ORDER BY 1, 2)
    GROUP BY page)
SELECT ifnull(g.owner, name(g.pupil)) AS "Класс", g.subject_name AS "Предмет", name(g.teacher) AS "Учитель",
       g.planned AS "По плану", g.held AS "Проведено", g.behind AS "Отставание",
       g.year_planned AS "По плану с начала года", g.year_held AS "Проведено с начала года",
       ifnull(a.lessons, 0) AS "Уроков до конца года", ifnull(n.gaps, 0) AS "Пробелов", ifnull(l.pupils, 0) AS "Без отметки",
       ifnull(r.remarks, 0) AS "Замечаний", g.page IN signed AS "Подписана",
       differs_from_signed(g.page, :period) AS "Изменена после подписи", date_text(u.to_day) AS "Открыта по",
       g.page AS "Код страницы", g.subject AS "Код предмета",
       g.teacher AS "Код учителя", g.pupil AS "Код ученика",
       ifnull(CAST(g.class_id AS TEXT), c.ids) AS "Коды классов"
FROM page_hours g LEFT JOIN ahead a USING (page) LEFT JOIN gap_count n USING (page) LEFT JOIN lacking l USING (page)
LEFT JOIN remarked r USING (page) LEFT JOIN unlocked u USING (page) LEFT JOIN classes c USING (page)
WHERE g.is_of_grades OR l.pupils > 0
ORDER BY g.owner IS NULL, CAST(g.owner AS INTEGER), 1 COLLATE ru, 2 COLLATE ru, g.page;
