-- title: Проведённые уроки и замены
-- parameters: from day, to day
-- roles: head, deputy
-- columns: teacher, subject, own_lessons, as_substitute, substituted, hours
-- totals: 3, 4, 5, 6
WITH
-- include: taught
, row (teacher, page, own, other, missed, hour) AS (
    SELECT teacher, page, NOT is_other, is_other, 0, is_hour FROM taught
    UNION ALL SELECT on_leave, page, 0, 0, 1, 0 FROM taught WHERE on_leave IS NOT NULL
    UNION ALL SELECT absent, page, 0, 0, 1, 0 FROM planned p WHERE absent IS NOT NULL AND day BETWEEN :from AND :to
    AND NOT EXISTS (SELECT 1 FROM held l -- He may have come after all.
                    WHERE l.day = p.day AND l.slot = p.slot AND l.page = p.page AND l.teacher = p.absent))
SELECT name(r.teacher) AS "Учитель", p.subject_name AS "Предмет", sum(own) AS "Своих уроков",
       sum(other) AS "Замещал других", sum(missed) AS "Замещали его", sum(hour) AS "Всего часов"
FROM row r JOIN page p USING (page)
GROUP BY r.teacher, p.subject
ORDER BY 1 COLLATE ru, 2 COLLATE ru;
