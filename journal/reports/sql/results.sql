-- title: Успеваемость по классам
-- parameters: period period
-- roles: head, deputy
-- columns: class, pupils, excellent, good, with_threes, with_one_three, failing, not_assessed, without_marks, success
-- columns: success_before, success_change, quality, quality_before, quality_change, learning, learning_before
-- columns: learning_change, mean, mean_before, mean_change, estimated, empty_cells
-- Success and quality count pupils. A pupil without any mark is in neither. The other two figures pool all marks.
WITH wanted AS (SELECT class_id FROM class),
with_before AS (SELECT true),
-- include: cells
-- include: standings
-- include: class_lines
-- include: figures
SELECT n.name AS "Класс", n.pupils AS "Учеников", n.tops AS "На «5»", n.fours AS "На «4» и «5»",
       n.one_three + n.threes AS "С «3»", n.one_three AS "Из них с одной", n.failing AS "Не успевают",
       n.unassessed_pupils AS "С н/а", n.pupils - ifnull(n.counted, 0) AS "Без отметок",
       -- include: figure_columns
FROM figure n LEFT JOIN figure b ON NOT b.is_now AND b.stage = n.stage AND b.id = n.id
WHERE n.is_now
ORDER BY n.stage, n.grade, n.name COLLATE ru;
