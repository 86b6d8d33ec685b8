-- parameters: day day
-- columns: period
-- The periods whose results the department sees: for each class the one that has ended last, and then the year.
-- A period counts with all its classes or not at all, or two days' tables could differ by one small class.
-- So of two periods that share a class, the one with fewer classes is left out.
WITH
-- include: year_of_day
ended AS MATERIALIZED (
    SELECT p.period, p.first_grade, c.class_id, count(*) OVER (PARTITION BY p.period) AS classes,
           row_number() OVER (PARTITION BY c.class_id ORDER BY p.period_kind = 'YEAR' DESC, p.last_day DESC, p.period) AS place
    FROM this_year y JOIN period_defined p USING (year) JOIN class c ON c.year = y.year AND c.grade > 1
        AND c.grade >= p.first_grade AND (p.last_grade = 0 OR c.grade <= p.last_grade)
    WHERE p.last_day < :day AND p.period_kind NOT IN ('EXAM', 'OVERALL')),
newest AS MATERIALIZED (SELECT * FROM ended WHERE period IN (SELECT period FROM ended WHERE place = 1))
SELECT period FROM newest
WHERE period NOT IN (SELECT a.period FROM newest a JOIN newest b USING (class_id) WHERE (b.classes, b.period) > (a.classes, a.period))
GROUP BY period ORDER BY first_grade;
