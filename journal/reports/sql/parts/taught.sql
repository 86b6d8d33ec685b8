-- The lessons from :from to :to. is_other: a substitute held it. on_leave: whose page she had taken over for some time.
-- is_hour: it is the first of the teacher's lessons of one kind at that time, so two groups or grades together are one hour.
-- include: held_instead
lesson_by AS MATERIALIZED (     -- it is grouped by pages first, so that lesson_time() is fast
    SELECT l.id, l.teacher, l.day, l.slot, l.page, t.page IS NULL OR l.id IN held_instead AS is_guest,
           iif(t.to_day < 99991231, (
               SELECT u.teacher FROM teaching u JOIN staff_away a ON a.person = u.teacher
               WHERE u.page = l.page AND u.teacher <> l.teacher AND u.from_day <= t.from_day AND u.to_day > t.to_day
                 AND l.day BETWEEN a.from_day AND a.to_day), NULL) AS on_leave,
           lesson_time(l.page, l.day, l.slot) AS time,
           iif(l.replaces IS NULL, l.id, (SELECT c.place FROM corrected c WHERE c.id = l.id)) AS place
    FROM held l LEFT JOIN teaching t ON t.page = l.page AND t.teacher = l.teacher AND l.day BETWEEN t.from_day AND t.to_day
    WHERE l.day BETWEEN :from AND :to AND NOT l.is_imported GROUP BY +l.page, l.id),
other_kind AS MATERIALIZED (SELECT page, subject_kind FROM optional_page WHERE subject_kind IS NOT NULL),
-- Release 0.4.0 took a page's shift from the last class of its first pupil. So that a lesson of that time loses no hour, it is
-- together with nothing, unless all classes that its pupils had then were formed in its shift. Without such a lesson, no
-- shift is looked for.
old_lesson AS MATERIALIZED (
    SELECT 1 FROM lesson_by l WHERE (SELECT level FROM entry WHERE entry = l.place >> 10) < level_of_families() LIMIT 1),
old_shift AS MATERIALIZED (
    SELECT DISTINCT m.pupil, c.year, max(c.shift, 1) AS shift
    FROM (SELECT id, pupil, class_id FROM pupil_enrolled UNION ALL SELECT id, pupil, to_class FROM pupil_moved) m
    JOIN class_formed c USING (class_id)
    WHERE EXISTS (SELECT 1 FROM old_lesson) AND (SELECT level FROM entry WHERE entry = m.id >> 10) < level_of_families()),
only_shift AS MATERIALIZED (
    SELECT page, min(shift) AS shift FROM (
        SELECT p.page, max(c.shift, 1) AS shift FROM page_opened p JOIN class_formed c USING (class_id)
        UNION ALL SELECT p.page, s.shift FROM page_opened p JOIN old_shift s USING (pupil, year)
        UNION ALL SELECT p.page, s.shift FROM page_opened p JOIN group_joined j USING ("group")
        JOIN old_shift s ON s.pupil = j.pupil AND s.year = p.year
        WHERE (SELECT level FROM entry WHERE entry = j.id >> 10) < level_of_families())
    WHERE EXISTS (SELECT 1 FROM old_lesson) GROUP BY page HAVING min(shift) = max(shift)),
taught AS (
    SELECT l.*, k.subject_kind, is_guest OR on_leave IS NOT NULL AS is_other,
           is_hour(iif(e.level >= level_of_families() OR s.shift = shift_of(l.time), l.time, NULL),
                   e.level >= level_of_families()) OVER (
               PARTITION BY l.teacher, l.day, k.subject_kind ORDER BY is_guest OR on_leave IS NOT NULL, l.time, l.place
               ROWS UNBOUNDED PRECEDING) AS is_hour
    FROM lesson_by l LEFT JOIN other_kind k USING (page) LEFT JOIN only_shift s USING (page)
    LEFT JOIN entry e ON e.entry = l.place >> 10)
