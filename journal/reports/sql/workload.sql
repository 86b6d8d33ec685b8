-- title: Часы учителей для оплаты
-- parameters: from day, to day
-- roles: head, deputy
-- columns: teacher, own_hours, substitute_hours, joint_lessons
-- columns: extracurricular_hours, club_hours, after_school_hours, after_school_minutes
-- totals: 2, 3, 4, 5, 6, 7, 8
-- The hours of the three kinds are a part of the own hours and of those as a substitute.
WITH
-- include: taught
,
after_school AS (               -- a minute with two groups counts once
    SELECT teacher, to_minute(time) - max(from_minute(time), ifnull(max(to_minute(time)) OVER (
        PARTITION BY teacher, day ORDER BY time ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING), 0)) AS minutes
    FROM lesson_by WHERE page IN (SELECT page FROM other_kind WHERE subject_kind = 'AFTER_SCHOOL')),
minutes AS MATERIALIZED (SELECT teacher, sum(minutes) AS minutes FROM after_school WHERE minutes > 0 GROUP BY teacher)
SELECT name(teacher) AS "Учитель", sum(is_hour AND NOT is_other) AS "Своих часов", sum(is_hour AND is_other) AS "Часов замены",
       sum(NOT is_hour) AS "Уроков вместе с другим",
       sum(is_hour AND subject_kind IS 'EXTRACURRICULAR') AS "Из них внеурочных часов",
       sum(is_hour AND subject_kind IS 'CLUB') AS "Из них часов кружков",
       sum(is_hour AND subject_kind IS 'AFTER_SCHOOL') AS "Из них часов ГПД",
       ifnull((SELECT minutes FROM minutes m WHERE m.teacher = t.teacher), 0) AS "Минут ГПД"
FROM taught t
GROUP BY teacher
ORDER BY 1 COLLATE ru, teacher;
