-- parameters: from day, to day
-- columns: rests_on, classes, classes_silent, called, absent, ill, absence_note
WITH line (day, class, pupils, called, absent, absent_percent, ill, excused, unexcused, no_reason) AS (
-- include: ../attendance
)
SELECT sum(called), count(*), count(*) - count(called), sum(called), sum(absent), sum(ill),
       CASE WHEN count(*) = 0 THEN 'Уроков в этот день нет' WHEN count(called) = 0 THEN 'Перекличек не было' END
FROM line WHERE class <> 'Всего';
