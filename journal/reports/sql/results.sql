-- title: Успеваемость по классам
-- parameters: period period
-- roles: head, deputy
-- columns: class, pupils, excellent, good, with_threes, with_one_three, failing, not_assessed, without_marks, success
-- columns: success_before, success_change, quality, quality_before, quality_change, learning, learning_before
-- columns: learning_change, mean, mean_before, mean_change, estimated, empty_cells
-- Success and quality count pupils. A pupil without any mark is in neither. The other two figures pool all marks.
WITH wanted AS (SELECT class_id FROM class),
-- include: cells
-- include: standings
named AS MATERIALIZED (         -- a class counts in its own row, in that of its stage, and in that of the school
    SELECT class_id, name, grade, CASE WHEN grade < 5 THEN 1 WHEN grade < 10 THEN 2 ELSE 3 END AS stage
    FROM class WHERE class_id IN (SELECT class_id FROM listed WHERE is_now)),
stage AS MATERIALIZED (
    SELECT stage, iif(min(grade) = max(grade), min(grade) || '-е', min(grade) || '–' || max(grade)) AS name
    FROM named GROUP BY stage HAVING count(*) > 1 AND count(*) < (SELECT count(*) FROM named)),
place (class_id, stage, grade, id, name) AS (
    SELECT class_id, stage, grade, class_id, name FROM named
    UNION ALL SELECT c.class_id, s.stage, 99, 0, s.name FROM named c JOIN stage s USING (stage)
    UNION ALL SELECT class_id, 99, 99, 0, 'Всего' FROM named),
of_class AS (
    SELECT is_now, class_id, count(standing) AS counted,
           sum(standing IS 'на «5»') AS tops, sum(standing IS 'на «4» и «5»') AS fours,
           sum(standing IS 'одна тройка') AS one_three, sum(standing IS 'с тройками') AS threes,
           sum(standing IS 'не успевает') AS failing, sum(standing IS 'есть н/а') AS unassessed_pupils,
           -- include: sums
    FROM standing GROUP BY is_now, class_id),
line AS (
    SELECT is_now, p.stage, p.grade, p.id, p.name, sum(pupils) AS pupils, sum(counted) AS counted, sum(tops) AS tops,
           sum(fours) AS fours, sum(one_three) AS one_three, sum(threes) AS threes, sum(failing) AS failing,
           sum(unassessed_pupils) AS unassessed_pupils, sum(counted - failing - unassessed_pupils) AS successes,
           sum(tops + fours) AS goods,
           -- include: sums
    FROM (SELECT is_now, class_id, count(*) AS pupils FROM listed GROUP BY is_now, class_id)
    LEFT JOIN of_class USING (is_now, class_id) JOIN place p USING (class_id)
    GROUP BY is_now, p.stage, p.id),
-- include: figures
SELECT n.name AS "Класс", n.pupils AS "Учеников", n.tops AS "На «5»", n.fours AS "На «4» и «5»",
       n.one_three + n.threes AS "С «3»", n.one_three AS "Из них с одной", n.failing AS "Не успевают",
       n.unassessed_pupils AS "С н/а", n.pupils - ifnull(n.counted, 0) AS "Без отметок",
       -- include: figure_columns
FROM figure n LEFT JOIN figure b ON NOT b.is_now AND b.stage = n.stage AND b.id = n.id
WHERE n.is_now
ORDER BY n.stage, n.grade, n.name COLLATE ru;
