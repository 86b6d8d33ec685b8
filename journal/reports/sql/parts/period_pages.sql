-- The pages of :period, and their pupils at its end. is_of_grades: the period is for the grade of the page.
p AS MATERIALIZED (
    SELECT *, list_day(period) AS list_day, iif(last_grade = 0, 99, last_grade) AS top_grade FROM period_defined WHERE period = :period),
pupils AS MATERIALIZED (        -- with the grade of the class
    SELECT m.pupil, c.grade
    FROM p JOIN member m ON p.list_day >= m.from_day AND p.list_day < m.until JOIN class c USING (class_id)),
graded AS MATERIALIZED (        -- who is on which page
    SELECT r.page, r.pupil, u.grade
    FROM p JOIN on_page r ON p.list_day >= r.from_day AND p.list_day < r.until JOIN pupils u USING (pupil)),
period_page AS MATERIALIZED (   -- a group has the grade of its pupils
    SELECT g.*, ifnull(ifnull(c.grade, r.grade) BETWEEN p.first_grade AND p.top_grade, 1) AS is_of_grades
    FROM p JOIN page g ON g.year = p.year AND is_in_period(g.page, p.period) LEFT JOIN class c ON c.class_id = g.class_id
    LEFT JOIN (SELECT page, max(grade) AS grade FROM graded GROUP BY page) r ON r.page = g.page)
