-- title: Итоги класса по ученикам и предметам
-- parameters: class class, period period
-- roles: head, deputy, class_teacher
-- columns: number, pupil, standing, subject, mark, estimated, teacher, mean, mark_before
-- A row for each pupil and subject. The number keeps pupils of the same name apart.
WITH wanted AS (                -- a pupil may have got his marks of the period before in another class
    SELECT class_id FROM member WHERE pupil IN (SELECT pupil FROM member WHERE class_id = :class)),
with_before AS (SELECT true),
-- include: cells
-- include: standings
named AS MATERIALIZED (SELECT pupil, standing, name(pupil) AS name FROM standing WHERE is_now AND class_id = :class)
SELECT dense_rank() OVER (ORDER BY p.name COLLATE ru, p.pupil) AS "№", p.name AS "Ученик", p.standing AS "Итог",
       -- include: cell_columns
       , mean(c.pupil, c.subject, c.period) / 100.0 AS "Средняя",
       iif(typeof(b.mark) = 'text', mark_text(b.mark, 0), b.mark) AS "Отметка: было"
FROM cell c JOIN named p USING (pupil) JOIN subject_defined d USING (subject)
LEFT JOIN cell b ON NOT b.is_now AND b.pupil = c.pupil AND b.subject = c.subject
WHERE c.is_now
ORDER BY 1, d.name COLLATE ru;
