-- title: Успеваемость по учителям
-- parameters: period period
-- roles: head, deputy
-- columns: teacher, class, subject, fives, fours, threes, twos, not_assessed, exempt, passed, failed, success
-- columns: success_before, success_change, quality, quality_before, quality_change, learning, learning_before
-- columns: learning_change, mean, mean_before, mean_change, estimated, empty_cells
-- The row of a teacher has no class. The rows of his classes follow. Marks from another school, and those of a page that
-- nobody held, stand under no name.
WITH wanted AS (SELECT class_id FROM class),
with_before AS (SELECT true),
-- include: cells
of_page AS MATERIALIZED (
    SELECT is_now, period, class_id, subject, page,
           -- include: counts
    FROM cell GROUP BY period, class_id, subject, page),
part AS (
    SELECT is_now, ifnull(h.teacher, 0) AS teacher, iif(is_total, 0, subject) AS subject,
           iif(is_total, 0, class_id) AS class_id, n5, n4, n3, n2, unassessed, exempt, passed, failed, estimated, empty
    FROM of_page LEFT JOIN holder h USING (period, page) JOIN (SELECT 0 AS is_total UNION SELECT 1)),
-- include: mark_lines
-- include: figures
SELECT name(n.teacher) AS "Учитель", c.name AS "Класс", d.name AS "Предмет",
       -- include: mark_columns
       -- include: figure_columns
FROM figure n LEFT JOIN class c USING (class_id) LEFT JOIN subject_defined d USING (subject)
LEFT JOIN figure b ON NOT b.is_now AND b.teacher = n.teacher AND b.subject = n.subject AND b.class_id = n.class_id
WHERE n.is_now
ORDER BY n.teacher = 0, 1 COLLATE ru, n.teacher, c.grade, c.name COLLATE ru, 3 COLLATE ru;
