-- title: Накопляемость отметок и долги
-- parameters: from day, to day
-- roles: head, deputy
-- columns: class, subject, teacher, pupils, marks, marks_per_pupil, without_marks, below_minimum, debts
-- former
-- totals: 5, 7, 8, 9
-- Grade 1 has no marks, and is left out. A pupil brings his marks along from his former class or group and from another
-- school: they count on his page in the subject, and of two such pages on one.
WITH y AS (SELECT year FROM school_year_opened WHERE first_day <= :to ORDER BY first_day DESC LIMIT 1),
grade_1 AS MATERIALIZED (
    SELECT m.pupil FROM y JOIN class c USING (year) JOIN member m USING (class_id)
    WHERE c.grade = 1 AND :to >= m.from_day AND :to < m.until),
here AS MATERIALIZED (
    SELECT o.page, r.pupil, o.subject
    FROM y JOIN page_opened o USING (year) JOIN subject_defined s ON s.subject = o.subject AND s.marked
    JOIN on_page r ON r.page = o.page AND :to >= r.from_day AND :to < r.until
    WHERE r.pupil NOT IN (SELECT pupil FROM grade_1)),
given (page, pupil, marks, debts) AS MATERIALIZED (
    SELECT l.page, m.pupil, sum(m.mark_kind <> 'DEBT'), sum(m.mark_kind = 'DEBT')
    FROM mark m JOIN lesson_held l USING (lesson) WHERE m.day BETWEEN :from AND :to GROUP BY l.page, m.pupil),
counted AS MATERIALIZED (
    SELECT g.pupil, o.subject, h.page, g.marks, g.debts
    FROM y JOIN page_opened o USING (year) JOIN given g USING (page)
    LEFT JOIN here h ON h.page = g.page AND h.pupil = g.pupil
    UNION ALL SELECT b.pupil, b.subject, NULL, m.mark_kind <> 'DEBT', m.mark_kind = 'DEBT'
    FROM y JOIN period_defined q USING (year) JOIN marks_brought b USING (period)
    JOIN marks_brought_marks m ON m.id = b.id
    WHERE q.first_day BETWEEN :from AND :to),
own AS MATERIALIZED (
    SELECT h.page, h.pupil, ifnull(sum(c.marks), 0) AS marks, ifnull(sum(c.debts), 0) AS debts
    FROM here h LEFT JOIN counted c ON c.pupil = h.pupil AND c.subject = h.subject AND h.page = ifnull(c.page, (
        SELECT min(page) FROM here a WHERE a.pupil = h.pupil AND a.subject = h.subject))
    GROUP BY h.page, h.pupil)
SELECT ifnull(p.owner, name(p.pupil)) AS "Класс", p.subject_name AS "Предмет",
       (SELECT name(t.teacher) FROM teaching t
        WHERE t.page = p.page AND :to BETWEEN t.from_day AND t.to_day AND :to >= (SELECT day FROM kept_from)) AS "Учитель",
       count(*) AS "Учеников", sum(o.marks) AS "Отметок", 1.0 * sum(o.marks) / count(*) AS "На ученика",
       sum(o.marks = 0) AS "Без отметок",
       sum(o.marks < marks_minimum(:to)) AS "='Меньше ' || iif(marks_minimum(:to) = 3, 'трёх', marks_minimum(:to))",
       sum(o.debts) AS "Долгов", sum(o.marks < 3) AS "Меньше трёх"
FROM own o JOIN page p USING (page)
GROUP BY p.page
ORDER BY 1 COLLATE ru, 2 COLLATE ru;
