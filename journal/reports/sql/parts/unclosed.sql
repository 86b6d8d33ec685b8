-- How many pupils of each page lack a final mark, and which pages are signed. It needs period_pages.sql.
-- Grade 1 has no marks: the journal refuses them, as it does where the period is not for the pupil's grade.
given (pupil, subject) AS MATERIALIZED (
    SELECT f.pupil, o.subject FROM final_mark_set f JOIN page_opened o USING (page) WHERE f.period = :period
    UNION SELECT pupil, subject FROM marks_brought WHERE period = :period AND mark_kind IS NOT NULL
    UNION SELECT e.pupil, e.subject FROM p JOIN exemption_set e
        ON p.list_day >= e.from_day AND (e.to_day = 0 OR p.list_day <= e.to_day)),
lacking AS MATERIALIZED (
    SELECT r.page, count(*) AS pupils
    FROM p JOIN graded r ON r.grade > 1 AND r.grade BETWEEN p.first_grade AND p.top_grade
    JOIN page_opened o USING (page) JOIN subject_defined s ON s.subject = o.subject AND s.marked
    LEFT JOIN given g ON g.pupil = r.pupil AND g.subject = o.subject
    WHERE g.pupil IS NULL AND (r.grade, o.subject) NOT IN (SELECT grade, subject FROM joined_course WHERE period = :period)
      AND is_mark_due(:period, r.grade, o.subject)
    GROUP BY r.page),
signed AS MATERIALIZED (        -- an unlock of any period opens the page's year, too
    SELECT s.page FROM p JOIN page_signed_off_all s USING (period) GROUP BY s.page
    HAVING max(s.id) > ifnull((SELECT max(u.id) FROM unlock_granted u
                               WHERE u.page = s.page AND (u.period = p.period OR p.period_kind = 'YEAR')), 0))
