-- title: Замещённые уроки по дням
-- parameters: from day, to day
-- roles: head, deputy
-- columns: teacher, day, slot, class, subject, absent, separate_hours, joint_lessons
-- totals: 7, 8
WITH
-- include: taught
SELECT name(t.teacher) AS "Кто замещал", date_text(t.day) AS "День", t.slot AS "Урок",
       ifnull(p.owner, name(p.pupil)) AS "Класс", p.subject_name AS "Предмет",
       name(coalesce(t.on_leave,
           (SELECT q.absent FROM planned q WHERE q.day = t.day AND q.slot = t.slot AND q.page = t.page AND q.teacher = t.teacher),
           (SELECT u.teacher FROM teaching u WHERE u.page = t.page AND t.day BETWEEN u.from_day AND u.to_day))) AS "Вместо кого",
       t.is_hour AS "Отдельных часов", NOT t.is_hour AS "Вместе с другим уроком"
FROM taught t JOIN page p USING (page)
WHERE t.is_other
ORDER BY 1 COLLATE ru, t.teacher, t.day, t.time, t.id;
