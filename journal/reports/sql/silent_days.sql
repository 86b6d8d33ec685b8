-- title: Учебные дни без записей
-- parameters: from day, to day
-- roles: head, deputy
-- columns: day, lessons, recorded_later, next_school_day, extended_until
-- totals: 2, 3
-- No lesson of such a day was recorded on the day itself, as after an outage. Days before the school's first lesson do not count.
WITH
first AS MATERIALIZED (SELECT max(day, :from) AS day FROM kept_from),
days AS MATERIALIZED (
    SELECT day, count(*) AS lessons FROM planned WHERE day BETWEEN (SELECT day FROM first) AND :to GROUP BY day)
SELECT date_text(d.day) AS "День", d.lessons AS "Уроков по расписанию",
       (SELECT count(*) FROM lesson_held l WHERE l.day = d.day) AS "Записано позже",
       (SELECT date_text(min(p.day)) FROM planned p WHERE p.day > d.day) AS "Следующий учебный день",
       (SELECT date_text(max(x.due_day)) FROM deadline_extended x
        WHERE x.page = 0 AND x.teacher = 0 AND d.day BETWEEN x.from_day AND x.to_day) AS "Срок продлён до"
FROM days d
WHERE d.day > (SELECT min(day) FROM lesson_held)
  AND NOT EXISTS (SELECT 1 FROM lesson_held l WHERE l.day = d.day AND d.day = (
      SELECT o.recorded / 1000000 FROM lesson_held_all o
      WHERE o.id = ifnull((SELECT c.place FROM corrected c WHERE c.id = l.id), l.id)))
ORDER BY d.day;
