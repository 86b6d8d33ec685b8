-- title: Выполнение программы
-- parameters: period period
-- roles: head, deputy
-- columns: class, subject, teacher, planned, held, behind, year_planned, year_held
-- totals: 4, 5, 6, 7, 8
WITH
-- include: period_pages
,
-- include: page_hours
SELECT ifnull(g.owner, name(g.pupil)) AS "Класс", g.subject_name AS "Предмет", name(g.teacher) AS "Учитель",
       g.planned AS "По плану", g.held AS "Проведено", g.behind AS "Отставание",
       g.year_planned AS "По плану с начала года", g.year_held AS "Проведено с начала года"
FROM page_hours g
WHERE g.is_of_grades
ORDER BY g.owner IS NULL, CAST(g.owner AS INTEGER), 1 COLLATE ru, 2 COLLATE ru, g.page;
