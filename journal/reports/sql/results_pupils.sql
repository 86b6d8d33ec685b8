-- title: Неуспевающие и ученики с одной тройкой
-- parameters: period period
-- roles: head, deputy
-- columns: number, class, pupil, standing, standing_before, subject, mark, estimated, teacher
-- A row for each mark that is the cause. The number keeps pupils of the same name apart.
WITH wanted AS (SELECT class_id FROM class),
with_before AS (SELECT true),
-- include: cells
-- include: standings
named AS MATERIALIZED (
    SELECT s.pupil, s.standing, name(s.pupil) AS name, k.name AS class_name, k.grade, b.standing AS before
    FROM standing s JOIN class k USING (class_id) LEFT JOIN standing b ON b.pupil = s.pupil AND NOT b.is_now
    WHERE s.is_now AND s.standing IN ('не успевает', 'есть н/а', 'одна тройка'))
SELECT dense_rank() OVER (
           ORDER BY p.standing = 'одна тройка', p.grade, p.class_name COLLATE ru, p.name COLLATE ru, p.pupil) AS "№",
       p.class_name AS "Класс", p.name AS "Ученик", p.standing AS "Итог", p.before AS "Итог: было",
       -- include: cell_columns
FROM cell c CROSS JOIN named p USING (pupil) JOIN subject_defined d USING (subject)
WHERE c.is_now AND iif(p.standing = 'одна тройка', c.mark = 3, c.mark IN (2, 'FAILED', 'NOT_ASSESSED'))
ORDER BY 1, d.name COLLATE ru;
