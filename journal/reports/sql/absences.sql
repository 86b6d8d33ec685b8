-- title: Пропуски класса
-- parameters: class class, from day, to day
-- roles: head, deputy, class_teacher
-- columns: pupil, days_missed, lessons_missed, ill, excused, unexcused, no_reason, late, in_class_from, in_class_to
-- totals: 3, 4, 5, 6, 7, 8
-- An absence counts for the class of that day. A diary also has those in the class before.
-- Only lessons count, as in roll_calls.sql.
WITH m AS MATERIALIZED (
    SELECT *, iif(until % 100 > 1, until - 1, -- the first of a month is a date, whatever else until is
        CAST(strftime('%Y%m%d', printf('%d-%02d-01', until / 10000, until / 100 % 100), '-1 day') AS INTEGER)) AS last_day
    FROM member WHERE class_id = :class AND from_day <= :to AND until > :from),
a AS MATERIALIZED (
    SELECT * FROM excused_absence a WHERE day BETWEEN :from AND :to AND pupil IN (SELECT pupil FROM m)
    AND (SELECT l.page FROM lesson_held l WHERE l.lesson = a.lesson) NOT IN (SELECT page FROM optional_page WHERE NOT marked))
SELECT name(m.pupil) AS "Ученик", count(DISTINCT iif(a.code = 'ABSENT', a.day, NULL)) AS "Дней с пропусками",
       ifnull(sum(a.code = 'ABSENT'), 0) AS "Уроков пропущено",
       ifnull(sum(a.code = 'ABSENT' AND a.reason = 'ILLNESS'), 0) AS "По болезни",
       ifnull(sum(a.code = 'ABSENT' AND a.reason = 'VALID'), 0) AS "По уважительной причине",
       ifnull(sum(a.code = 'ABSENT' AND a.reason = 'NOT_VALID'), 0) AS "Без уважительной причины",
       ifnull(sum(a.code = 'ABSENT' AND a.reason IS NULL), 0) AS "Причина не указана",
       ifnull(sum(a.code = 'LATE'), 0) AS "Опозданий",
       date_text(iif(min(m.from_day) > :from, min(m.from_day), 0)) AS "В классе с",
       date_text(iif(max(m.last_day) < :to, max(m.last_day), 0)) AS "В классе по"
FROM m LEFT JOIN a ON a.pupil = m.pupil AND a.day >= m.from_day AND a.day < m.until
GROUP BY m.pupil
ORDER BY 1 COLLATE ru;
