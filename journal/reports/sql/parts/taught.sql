-- The lessons from :from to :to. is_other: a substitute held it. on_leave: whose page she had taken over for some time.
-- is_hour: it is the first of the teacher's lessons at that bell, so two groups or grades together are one hour.
-- include: held_instead
lesson_by AS MATERIALIZED (
    SELECT l.id, l.teacher, l.day, l.slot, l.page, t.page IS NULL OR l.id IN held_instead AS is_guest,
           iif(t.to_day < 99991231, (
               SELECT u.teacher FROM teaching u JOIN staff_away a ON a.person = u.teacher
               WHERE u.page = l.page AND u.teacher <> l.teacher AND u.from_day <= t.from_day AND u.to_day > t.to_day
                 AND l.day BETWEEN a.from_day AND a.to_day), NULL) AS on_leave
    FROM held l LEFT JOIN teaching t ON t.page = l.page AND t.teacher = l.teacher AND l.day BETWEEN t.from_day AND t.to_day
    WHERE l.day BETWEEN :from AND :to AND NOT l.is_imported GROUP BY l.id),
page_shift AS MATERIALIZED (    -- a second shift may count its bells from 1 again
    SELECT p.page, (SELECT max(c.shift, 1) FROM class_formed c WHERE c.class_id = ifnull(p.class_id, (
        SELECT m.class_id FROM on_page o JOIN member m USING (pupil) JOIN class_formed k ON k.class_id = m.class_id
        WHERE o.page = p.page AND k.year = p.year ORDER BY o.pupil, m.from_day DESC))) AS shift
    FROM page_opened p WHERE p.page IN (SELECT page FROM lesson_by)),
taught AS (
    SELECT l.*, is_guest OR on_leave IS NOT NULL AS is_other,
           l.slot = 0 OR 1 = row_number() OVER (PARTITION BY l.teacher, l.day, l.slot, s.shift
                                                ORDER BY is_guest OR on_leave IS NOT NULL, l.id) AS is_hour
    FROM lesson_by l LEFT JOIN page_shift s USING (page))
