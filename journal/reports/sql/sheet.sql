-- title: Сводная ведомость класса за период
-- parameters: class class, period period
-- roles: head, deputy, class_teacher
-- columns: number, pupil
-- across
-- A pupil's mark in a subject counts whatever the page, so a pupil with an individual plan is complete. The number
-- keeps pupils of the same name apart. Subjects of the same name have one column, with the marks of both.
WITH pupils AS MATERIALIZED (
    SELECT m.pupil, name(m.pupil) AS name, p.last_day FROM (SELECT list_day(:period) AS last_day) p
    JOIN member m ON m.from_day <= p.last_day AND m.until > p.last_day
    WHERE m.class_id = :class),
final (pupil, subject, mark_kind, number) AS MATERIALIZED (
    SELECT f.pupil, o.subject, f.mark_kind, f.number FROM final_mark_set f JOIN page_opened o USING (page)
    WHERE f.period = :period
    UNION ALL SELECT pupil, subject, mark_kind, number FROM marks_brought
    WHERE period = :period AND mark_kind IS NOT NULL),
subjects AS MATERIALIZED (
    SELECT o.subject
    FROM pupils p JOIN on_page r ON r.pupil = p.pupil AND p.last_day >= r.from_day AND p.last_day < r.until
    JOIN page_opened o USING (page) JOIN subject_defined s ON s.subject = o.subject AND s.marked
    UNION SELECT subject FROM final JOIN pupils USING (pupil))
SELECT dense_rank() OVER (ORDER BY p.name COLLATE ru, p.pupil) AS "№", p.name AS "Ученик", d.name,
       iif(count(f.mark_kind) > 1, group_concat(mark_text(f.mark_kind, f.number), ', '),
           max(mark_text(f.mark_kind, f.number)))
FROM pupils p LEFT JOIN subjects s LEFT JOIN subject_defined d ON d.subject = s.subject
LEFT JOIN final f ON f.pupil = p.pupil AND f.subject = s.subject
GROUP BY p.pupil, d.name
ORDER BY 1;
