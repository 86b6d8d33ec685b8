-- title: Что осталось закрыть в периоде
-- parameters: period period
-- roles: head, deputy
-- columns: class, subject, teacher, without_mark, state
-- totals: 4
-- Pages that are not signed off, or whose pupils lack a final mark. An unlock opens a page until it is signed off anew.
-- Grade 1 has no marks: the journal refuses them, as it does where the period is not for the pupil's grade.
WITH p AS MATERIALIZED (
    SELECT *, list_day(period) AS list_day, iif(last_grade = 0, 99, last_grade) AS top_grade FROM period_defined WHERE period = :period),
pupils AS MATERIALIZED (        -- with the grade of the class
    SELECT m.pupil, c.grade
    FROM p JOIN member m ON p.list_day >= m.from_day AND p.list_day < m.until JOIN class c USING (class_id)),
graded AS MATERIALIZED (        -- who is on which page
    SELECT r.page, r.pupil, u.grade
    FROM p JOIN on_page r ON p.list_day >= r.from_day AND p.list_day < r.until JOIN pupils u USING (pupil)),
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
    GROUP BY r.page),
signed AS MATERIALIZED (        -- an unlock of any period opens the page's year, too
    SELECT s.page FROM p JOIN page_signed_off_all s USING (period) GROUP BY s.page
    HAVING max(s.id) > ifnull((SELECT max(u.id) FROM unlock_granted u
                               WHERE u.page = s.page AND (u.period = p.period OR p.period_kind = 'YEAR')), 0))
SELECT ifnull(g.owner, name(g.pupil)) AS "Класс", g.subject_name AS "Предмет",
       (SELECT name(t.teacher) FROM teaching t
        WHERE t.page = g.page AND p.last_day BETWEEN t.from_day AND t.to_day
          AND p.last_day >= (SELECT day FROM kept_from)) AS "Учитель",
       l.pupils AS "Без отметки", iif(s.page IS NULL, 'не подписана', '') AS "Страница"
FROM p JOIN page g ON g.year = p.year AND is_in_period(g.page, p.period) LEFT JOIN class c ON c.class_id = g.class_id
LEFT JOIN lacking l ON l.page = g.page LEFT JOIN signed s ON s.page = g.page
WHERE l.pupils > 0 OR s.page IS NULL AND ifnull( -- a group has the grade of its pupils
    ifnull(c.grade, (SELECT max(r.grade) FROM graded r WHERE r.page = g.page)) BETWEEN p.first_grade AND p.top_grade, 1)
ORDER BY 1 COLLATE ru, 2 COLLATE ru;
