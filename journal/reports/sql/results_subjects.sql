-- title: Успеваемость по предметам
-- parameters: period period
-- roles: head, deputy
-- columns: subject, class, fives, fours, threes, twos, not_assessed, exempt, passed, failed, success, success_before
-- columns: success_change, quality, quality_before, quality_change, learning, learning_before, learning_change, mean
-- columns: mean_before, mean_change, estimated, empty_cells
-- The row of a subject has no class. The rows of its classes follow. Subjects of the same name count as one.
WITH wanted AS (SELECT class_id FROM class),
with_before AS (SELECT true),
-- include: cells
of_class AS MATERIALIZED (
    SELECT is_now, class_id, subject,
           -- include: counts
    FROM cell GROUP BY period, class_id, subject),
part AS (
    SELECT is_now, 0 AS teacher, d.name AS subject, iif(is_total, 0, class_id) AS class_id,
           n5, n4, n3, n2, unassessed, exempt, passed, failed, estimated, empty
    FROM of_class JOIN subject_defined d USING (subject) JOIN (SELECT 0 AS is_total UNION SELECT 1)),
-- include: mark_lines
-- include: figures
SELECT n.subject AS "Предмет", c.name AS "Класс",
       -- include: mark_columns
       -- include: figure_columns
FROM figure n LEFT JOIN class c USING (class_id)
LEFT JOIN figure b ON NOT b.is_now AND b.subject = n.subject AND b.class_id = n.class_id
WHERE n.is_now
ORDER BY 1 COLLATE ru, n.subject, c.grade, c.name COLLATE ru;
