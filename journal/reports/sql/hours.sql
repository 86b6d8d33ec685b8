-- title: Проведённые уроки и замены
-- parameters: from day, to day
-- roles: head, deputy
-- columns: teacher, subject, own_lessons, as_substitute, substituted
-- totals: 3, 4, 5
WITH
-- include: held_instead
by_page AS (
    SELECT l.teacher, l.page, t.page IS NULL OR l.id IN held_instead AS is_other
    FROM held l LEFT JOIN teaching t ON t.page = l.page AND t.teacher = l.teacher AND l.day BETWEEN t.from_day AND t.to_day
    WHERE l.day BETWEEN :from AND :to AND NOT l.is_imported),
other_subject AS MATERIALIZED (
    SELECT s.* FROM substitution_set s JOIN entry e ON e.entry = s.id >> 10
    WHERE s.held_page <> 0 AND s.page <> 0 AND e.level >= 12 AND s.from_day <= :to AND (s.to_day = 0 OR s.to_day >= :from)),
row (teacher, page, own, other, missed) AS (
    SELECT teacher, page, NOT is_other, is_other, 0 FROM by_page
    UNION ALL SELECT absent, ifnull(( -- He has missed his own subject, whichever was held.
        SELECT s.page FROM other_subject s
        WHERE s.held_page = p.page AND s.substitute = p.teacher AND s.absent = p.absent AND s.slot IN (0, p.slot)
          AND p.day >= s.from_day AND (s.to_day = 0 OR p.day <= s.to_day) ORDER BY s.id DESC), page), 0, 0, 1
    FROM planned p WHERE absent IS NOT NULL AND day BETWEEN :from AND :to
    AND NOT EXISTS (SELECT 1 FROM held l -- He may have come after all.
                    WHERE l.day = p.day AND l.slot = p.slot AND l.page = p.page AND l.teacher = p.absent))
SELECT name(r.teacher) AS "Учитель", p.subject_name AS "Предмет", sum(own) AS "Своих уроков",
       sum(other) AS "Замещал других", sum(missed) AS "Замещали его"
FROM row r JOIN page p USING (page)
GROUP BY r.teacher, p.subject
ORDER BY 1 COLLATE ru, 2 COLLATE ru;
