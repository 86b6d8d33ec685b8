-- The gaps and contradictions on the days of `span`.
last AS MATERIALIZED (          -- later lessons are still to come
    SELECT at / 1000000 AS day, at / 10000 % 100 * 60 + at / 100 % 100 AS minute FROM (SELECT max(recorded) AS at FROM entry)),
-- Days before the journal was kept here count against nobody.
first AS MATERIALIZED (SELECT max(day, (SELECT from_day FROM span)) AS day FROM kept_from),
-- Today a lesson is missing only after its end. One without a bell has ended once its shift has recorded a later one.
reached AS MATERIALIZED (
    SELECT shift_of(lesson_time(l.page, l.day, l.slot)) AS shift, max(l.slot) AS slot
    FROM last CROSS JOIN lesson_held l ON l.day = last.day GROUP BY 1),
wrong AS MATERIALIZED (
    SELECT l.day, l.slot, l.page, l.teacher, l.topic = '' AND l.topic_part = 0 AS no_topic,
           NOT EXISTS (SELECT 1 FROM attendance_taken a WHERE a.lesson = l.lesson) AS no_roll_call,
           NOT EXISTS (SELECT 1 FROM planned p WHERE p.day = l.day AND p.slot = l.slot AND p.page = l.page)
               AND l.page IN (SELECT page FROM timetable_set) AS not_planned
    FROM held l WHERE l.day BETWEEN (SELECT day FROM first) AND (SELECT to_day FROM span)
    AND (no_topic OR no_roll_call OR not_planned)),
to_absent AS ( -- from absences to their marks, because there are more marks
    SELECT m.* FROM absence a CROSS JOIN mark_set m ON m.lesson = a.lesson AND m.pupil = a.pupil
    WHERE a.code = 'ABSENT' AND a.day BETWEEN (SELECT day FROM first) AND (SELECT to_day FROM span)
    UNION ALL SELECT m.* FROM work_set w CROSS JOIN absence a USING (lesson)
    CROSS JOIN mark_set m ON m.work = w.work AND m.pupil = a.pupil
    WHERE w.work_kind <> 'HOMEWORK' -- a pupil who was absent does his homework too
    AND a.code = 'ABSENT' AND a.day BETWEEN (SELECT day FROM first) AND (SELECT to_day FROM span)),
work AS MATERIALIZED (
    SELECT w.lesson, last_checking_day(l.page, w.day, w.work_kind = 'COMPOSITION') AS last_day,
           checked_day(w.lesson, w.work) AS checked
    FROM work_set w JOIN lesson_held l USING (lesson)
    WHERE w.day BETWEEN (SELECT day FROM first) AND (SELECT to_day FROM span)
    AND w.work_kind NOT IN ('ANSWER', 'HOMEWORK')),
-- Where a class learns a subject in groups, a pupil who is in none of them has no lessons.
here AS MATERIALIZED (
    SELECT m.pupil, m.class_id, m.from_day FROM last JOIN member m ON last.day >= m.from_day AND last.day < m.until),
learns AS MATERIALIZED (
    SELECT r.pupil, o.subject, o.page, o."group" FROM last JOIN on_page r ON last.day >= r.from_day AND last.day < r.until
    JOIN page_opened o USING (page)),
in_groups AS (
    SELECT h.class_id, l.subject, min(l.page) AS page FROM here h JOIN learns l USING (pupil)
    JOIN group_formed g USING ("group")
    WHERE g.division = 0 AND l.page NOT IN (SELECT page FROM optional_page) GROUP BY h.class_id, l.subject),
-- The groups of a division may have different subjects. So there a pupil needs any one group, and not each subject.
divided AS MATERIALIZED (
    SELECT g.division, g.year, c.class_ids AS class_id, min(o.page) AS page, o.subject
    FROM group_formed g JOIN group_formed_class_ids c USING (id) JOIN page_opened o USING ("group")
    WHERE g.division <> 0 AND NOT g.is_optional GROUP BY g.division, c.class_ids),
placed AS MATERIALIZED (
    SELECT l.pupil, g.division, g.year FROM learns l JOIN group_formed g USING ("group")
    UNION SELECT j.pupil, g.division, g.year FROM last JOIN group_formed g ON g.is_without_lessons
    JOIN group_joined j ON j."group" = g."group" AND j.day <= last.day
    JOIN here h ON h.pupil = j.pupil AND h.class_id IN (SELECT class_ids FROM group_formed_class_ids c WHERE c.id = g.id)
    WHERE NOT EXISTS (
        SELECT 1 FROM group_left x WHERE x."group" = j."group" AND x.pupil = j.pupil AND x.day >= j.day AND x.day < last.day)),
expected AS (
    SELECT h.*, g.subject, g.page FROM here h JOIN in_groups g USING (class_id)
    UNION ALL SELECT h.*, d.subject, d.page FROM here h JOIN divided d USING (class_id)
    WHERE (h.pupil, d.division, d.year) NOT IN placed),
found (day, slot, page, teacher, what, pupil) AS (
    SELECT DISTINCT p.day, p.slot, p.page, iif(a.id, NULL, p.teacher), -- one substitute may come for both teachers
        iif(a.id, 'не было ни учителя, ни замены', 'урок не записан'), NULL
    FROM planned p LEFT JOIN staff_away a ON a.id = (
        SELECT max(id) FROM staff_away s WHERE s.person = p.teacher AND p.day BETWEEN s.from_day AND s.to_day)
    WHERE p.day BETWEEN (SELECT day FROM first) AND (SELECT to_day FROM span)
    AND p.day <= (SELECT day FROM last)
    AND NOT EXISTS (SELECT 1 FROM lesson_held l WHERE l.day = p.day AND l.slot = p.slot AND l.page = p.page)
    AND (p.day < (SELECT day FROM last) OR ifnull(
        to_minute(lesson_time(p.page, p.day, p.slot)) <= (SELECT minute FROM last),
        p.slot < (SELECT slot FROM reached WHERE shift = shift_of(lesson_time(p.page, p.day, p.slot)))))
    -- Of two teachers one who is away is not missed.
    AND (a.id IS NULL OR NOT EXISTS (
        SELECT 1 FROM planned q WHERE q.day = p.day AND q.slot = p.slot AND q.page = p.page AND q.teacher <> p.teacher
        AND (q.teacher < p.teacher OR NOT EXISTS (
            SELECT 1 FROM staff_away s WHERE s.person = q.teacher AND q.day BETWEEN s.from_day AND s.to_day))))
    UNION ALL SELECT h.from_day, NULL, h.page, NULL, 'ученик не в группе', h.pupil
    FROM expected h LEFT JOIN learns l ON l.pupil = h.pupil AND l.subject = h.subject
    WHERE l.pupil IS NULL AND NOT EXISTS (
        SELECT 1 FROM last JOIN exemption_set e ON last.day >= e.from_day AND (e.to_day = 0 OR last.day <= e.to_day)
        WHERE e.pupil = h.pupil AND e.subject = h.subject)
    UNION ALL SELECT day, slot, page, teacher, 'нет темы', NULL FROM wrong WHERE no_topic
    UNION ALL SELECT day, slot, page, teacher, 'посещаемость не отмечена', NULL FROM wrong WHERE no_roll_call
    UNION ALL SELECT day, slot, page, teacher, 'урока нет в расписании', NULL FROM wrong WHERE not_planned
    UNION ALL SELECT l.day, l.slot, l.page, l.teacher,
        iif(w.checked IS NULL, 'работа не проверена', 'работа проверена поздно'), NULL
    FROM work w JOIN held l USING (lesson) WHERE days_between(w.last_day, ifnull(w.checked, (SELECT day FROM last))) > 0
    UNION ALL SELECT l.day, l.slot, l.page, m.actor, 'отметка отсутствующему', m.pupil
    FROM to_absent m LEFT JOIN work_set w USING (work) JOIN lesson_held l ON l.lesson = ifnull(m.lesson, w.lesson)
    WHERE m.mark_kind <> 'DEBT'),
gap AS (
    SELECT * FROM found f
    WHERE f.pupil IS NOT NULL -- a page without pupils has no gaps
       OR EXISTS (SELECT 1 FROM on_page r WHERE r.page = f.page AND f.day >= r.from_day AND f.day < r.until))
