-- title: Кого из учеников нет
-- parameters: day day
-- roles: head, deputy
-- columns: class, pupil, reason, days_in_a_row, from_slot
-- Days in a row are days with a roll call, of the last two weeks. «С урока» is filled if the pupil was there before.
WITH span (from_day, to_day) AS (
    SELECT CAST(strftime('%Y%m%d', printf('%d-%02d-%02d', :day / 10000, :day / 100 % 100, :day % 100), '-13 days') AS INTEGER), :day),
-- include: roll_calls
gone AS MATERIALIZED (SELECT * FROM seen WHERE day = :day AND is_absent),
past AS MATERIALIZED (SELECT s.day, s.pupil, s.is_absent FROM seen s WHERE s.pupil IN (SELECT pupil FROM gone)),
lessons AS MATERIALIZED (
    SELECT g.pupil, c.time, EXISTS (SELECT 1 FROM missed x WHERE x.lesson = c.lesson AND x.pupil = g.pupil) AS is_missed
    FROM gone g CROSS JOIN on_page r ON r.pupil = g.pupil AND :day >= r.from_day AND :day < r.until
    CROSS JOIN called c ON c.page = r.page AND c.day = :day)
SELECT c.name AS "Класс", name(g.pupil) AS "Ученик",
       CASE g.reason WHEN 'ILLNESS' THEN 'болеет' WHEN 'VALID' THEN 'уважительная' WHEN 'NOT_VALID' THEN 'неуважительная'
            ELSE 'неизвестна' END AS "Причина",
       (SELECT count(*) FROM past p WHERE p.pupil = g.pupil AND p.day > ifnull((
            SELECT max(day) FROM past q WHERE q.pupil = g.pupil AND NOT q.is_absent), 0)) AS "Дней подряд",
       (SELECT slot_of(min(time)) FROM lessons l WHERE l.pupil = g.pupil AND l.time > (
            SELECT max(time) FROM lessons k WHERE k.pupil = g.pupil AND NOT k.is_missed)) AS "С урока"
FROM gone g JOIN class c USING (class_id)
ORDER BY c.grade, 1 COLLATE ru, 2 COLLATE ru;
