-- The final marks of :period, for the classes in the table `wanted`. If the table `with_before` says so, also those of the
-- period before it.
-- A pupil counts in the class in which he is on the period's list_day(). Grade 1 has no marks.
scope AS MATERIALIZED (         -- the period before is of the same kind and year, and may differ by grade
    SELECT c.class_id, c.grade, p.period, p.first_day, p.last_day, list_day(p.period) AS list_day, p.period = :period AS is_now
    FROM period_defined n JOIN class c ON c.year = n.year AND c.grade > 1
        AND c.grade >= n.first_grade AND (n.last_grade = 0 OR c.grade <= n.last_grade)
    JOIN period_defined p ON p.period IN (n.period, (
        SELECT b.period FROM period_defined b
        WHERE b.year = n.year AND b.period_kind = n.period_kind AND b.last_day < n.first_day
          AND c.grade >= b.first_grade AND (b.last_grade = 0 OR c.grade <= b.last_grade)
        ORDER BY b.last_day DESC LIMIT 1))
    WHERE n.period = :period AND c.class_id IN wanted AND (p.period = :period OR true IN with_before)),
listed AS MATERIALIZED (
    SELECT s.*, m.pupil
    FROM member m JOIN scope s ON s.class_id = m.class_id AND s.list_day >= m.from_day AND s.list_day < m.until),
claim AS (                      -- a final mark comes before a page without one, and the first page before a later one
    SELECT l.*, o.subject, -o.id AS rank, o.page, NULL AS mark_kind, NULL AS number
    FROM listed l CROSS JOIN on_page r ON r.pupil = l.pupil AND l.list_day >= r.from_day AND l.list_day < r.until
    CROSS JOIN page_opened o USING (page) WHERE o.subject IN (SELECT subject FROM subject_defined WHERE marked)
        AND (l.grade, o.subject) NOT IN (SELECT grade, subject FROM joined_course WHERE period = :period)
        AND is_mark_due(l.period, l.grade, o.subject)
    UNION ALL SELECT l.*, o.subject, f.id, f.page, f.mark_kind, f.number
    FROM listed l CROSS JOIN final_mark_set f ON f.pupil = l.pupil AND f.period = l.period CROSS JOIN page_opened o USING (page)
    UNION ALL SELECT l.*, b.subject, b.id, NULL, b.mark_kind, b.number
    FROM listed l CROSS JOIN marks_brought b ON b.pupil = l.pupil AND +b.period = l.period AND b.mark_kind IS NOT NULL),
-- mark is a number or a kind, such as 'EXEMPT'; NULL: the cell is empty. A missing final mark is estimated from the mean.
-- The order of GROUP BY makes mean() fast.
cell AS MATERIALIZED (
    SELECT is_now, period, first_day, last_day, class_id, pupil, subject, max(rank), page, mark_kind IS NULL AS is_open,
           CASE WHEN mark_kind = 'NUMBER' THEN number WHEN mark_kind IS NOT NULL THEN mark_kind
                WHEN EXISTS (SELECT 1 FROM exemption_set e WHERE e.pupil = c.pupil AND +e.subject = c.subject
                             AND c.list_day >= e.from_day AND (e.to_day = 0 OR c.list_day <= e.to_day)) THEN 'EXEMPT'
                ELSE mark_of_mean(mean(pupil, subject, period)) END AS mark
    FROM claim c GROUP BY period, class_id, pupil, subject),
holder AS MATERIALIZED (        -- who held a page last in a period; two teachers who share it both do
    SELECT DISTINCT p.period, t.page, t.teacher
    FROM (SELECT DISTINCT period, first_day, last_day FROM scope) p
    JOIN teaching t ON t.from_day <= p.last_day AND t.to_day >= max(p.first_day, t.from_day)
    WHERE NOT EXISTS (SELECT 1 FROM teaching u WHERE u.page = t.page AND u.from_day <= min(p.last_day, u.to_day)
                      AND min(u.to_day, p.last_day) > t.to_day)),
