-- Who is absent on each day of the table `span`. A pupil is absent if the last roll call that he had on the day says so.
-- Only lessons count: a club, внеурочная деятельность and ГПД do not.
called AS MATERIALIZED (
    SELECT l.day, lesson_time(l.page, l.day, l.slot) AS time, l.page, l.lesson
    FROM span s CROSS JOIN lesson_held l ON l.day BETWEEN s.from_day AND s.to_day
    WHERE EXISTS (SELECT 1 FROM attendance_taken a WHERE a.lesson = l.lesson)
    AND l.page NOT IN (SELECT page FROM optional_page WHERE NOT marked)
    GROUP BY +l.page, l.id),    -- lesson_time() is fast page by page
missed AS MATERIALIZED (        -- with a join, SQLite would first read the roll calls of all years into a filter
    SELECT * FROM excused_absence WHERE lesson IN (SELECT lesson FROM called) AND code = 'ABSENT'),
latest AS MATERIALIZED (        -- with max(), SQLite takes the lesson from the row that has the maximum
    SELECT c.day, r.pupil, max(c.time) AS time, c.lesson
    FROM called c CROSS JOIN on_page r ON r.page = c.page AND c.day >= r.from_day AND c.day < r.until
    GROUP BY c.day, r.pupil),
seen AS MATERIALIZED (
    SELECT l.day, l.pupil, m.class_id, x.pupil IS NOT NULL AS is_absent, x.reason
    FROM latest l CROSS JOIN member m ON m.pupil = l.pupil AND l.day >= m.from_day AND l.day < m.until
    LEFT JOIN missed x ON x.lesson = l.lesson AND x.pupil = l.pupil),
