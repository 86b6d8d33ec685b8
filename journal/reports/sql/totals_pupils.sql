-- parameters: day day
-- columns: rests_on, pupils, at_start, came, left, movement_note
-- Whoever leaves is still there on that day, and whoever comes on the first day is there at the start.
WITH
-- include: year_of_day
counted AS (
    SELECT (SELECT count(*) FROM member WHERE :day >= from_day AND :day < until) AS pupils,
           (SELECT count(*) FROM member WHERE first_day >= from_day AND first_day < until) AS at_start,
           (SELECT count(*) FROM pupil_enrolled WHERE day > first_day AND day <= :day) AS came,
           (SELECT count(*) FROM pupil_left WHERE day >= first_day AND day < :day) AS gone,
           EXISTS (SELECT 1 FROM member JOIN class c USING (class_id) JOIN school_year_opened o ON o.year = c.year
                   WHERE :day >= from_day AND :day < until AND o.first_day < this_year.first_day) AS has_former
    FROM this_year)
SELECT iif(pupils > 0, pupils, at_start + came), pupils, at_start, came, gone,
       CASE WHEN pupils IS NULL THEN 'Учебный год не открыт' WHEN has_former THEN 'Учтены и оставшиеся в прошлогодних классах' END
FROM (SELECT 1) LEFT JOIN counted;
