-- title: Часы учителей для оплаты
-- parameters: from day, to day
-- roles: head, deputy
-- columns: teacher, own_hours, substitute_hours, joint_lessons
-- totals: 2, 3, 4
WITH
-- include: taught
SELECT name(teacher) AS "Учитель", sum(is_hour AND NOT is_other) AS "Своих часов", sum(is_hour AND is_other) AS "Часов замены",
       sum(NOT is_hour) AS "Уроков вместе с другим"
FROM taught
GROUP BY teacher
ORDER BY 1 COLLATE ru, teacher;
