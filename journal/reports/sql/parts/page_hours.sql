-- The hours of each page in the period, and from the beginning of its year. It needs period_pages.sql.
-- Nobody is behind with today's lessons, or with those of a former journal: they are planned once they are recorded.
today AS MATERIALIZED (SELECT max(recorded) / 1000000 AS day FROM entry),
so_far AS MATERIALIZED (
    SELECT y.first_day, min(p.last_day, t.day) AS last_day,
           max(p.first_day, min(p.last_day, t.day)) AS teacher_day  -- a period that has not begun has its first teachers
    FROM p JOIN school_year_opened y USING (year) JOIN today t),
hour (page, day, planned, held) AS (
    SELECT g.page, d.value, 1, 0
    FROM so_far s CROSS JOIN period_page g CROSS JOIN json_each(timetable_days(g.page, s.first_day, s.last_day)) d
    WHERE EXISTS (SELECT 1 FROM on_page r WHERE r.page = g.page AND d.value >= r.from_day AND d.value < r.until)
    UNION ALL SELECT l.page, l.day, l.day < (SELECT day FROM kept_from), 1
    FROM so_far s CROSS JOIN lesson_held l ON l.day BETWEEN s.first_day AND s.last_day),
day_hours AS (
    SELECT page, day >= (SELECT first_day FROM p) AS is_in_period, sum(held) AS held,
           iif(day IN today, min(sum(planned), sum(held)), sum(planned)) AS planned
    FROM hour GROUP BY page, is_in_period, day IN today),
page_hours AS MATERIALIZED (
    SELECT g.*, ifnull(h.planned, 0) AS planned, ifnull(h.held, 0) AS held, ifnull(max(h.planned - h.held, 0), 0) AS behind,
           ifnull(h.year_planned, 0) AS year_planned, ifnull(h.year_held, 0) AS year_held,
           (SELECT t.teacher FROM teaching t WHERE t.page = g.page AND t.from_day <= (SELECT teacher_day FROM so_far)
            ORDER BY min(t.to_day, (SELECT teacher_day FROM so_far)) DESC, t.from_day DESC, t.teacher) AS teacher
    FROM period_page g LEFT JOIN (
        SELECT page, sum(planned * is_in_period) AS planned, sum(held * is_in_period) AS held,
               sum(planned) AS year_planned, sum(held) AS year_held
        FROM day_hours GROUP BY page) h USING (page))
