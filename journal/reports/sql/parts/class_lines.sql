-- The table `line` of figures.sql where pupils are counted: for each class, each stage, and the school, whose stage is 99.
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
