-- parameters: from day, to day
-- columns: rests_on, entries, on_time, next_day, extended, late, lessons_missing, journal_note
WITH line (teacher, entries, on_time, next_day, extended, not_possible_earlier, late, late_percent, lessons_missing,
           wrong_clock, former) AS (
-- include: ../timeliness
),
last_lesson AS (SELECT max(day) AS day FROM lesson_held WHERE day <= :to)
SELECT NULL, sum(entries), sum(on_time), sum(next_day), sum(extended + not_possible_earlier), sum(late), sum(lessons_missing),
       (SELECT CASE WHEN day IS NULL THEN 'Уроков ещё не записано'
                    WHEN day < :to THEN 'Последний урок: ' || date_text(day) END FROM last_lesson)
FROM line;
