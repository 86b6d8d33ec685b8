-- title: График контрольных работ
-- parameters: period period
-- roles: head, deputy
-- columns: class, day, slot, subject, work, title, teacher, remark
-- The work of a group stands under each class that has a pupil in it on that day.
WITH p AS MATERIALIZED (SELECT * FROM period_defined WHERE period = :period),
announced AS MATERIALIZED (
    SELECT g.*, w.value ->> 0 AS day, w.value ->> 1 AS slot, w.value ->> 2 AS work, w.value ->> 3 AS title
    FROM p CROSS JOIN page g ON g.year = p.year CROSS JOIN json_each(planned_works(g.page, p.first_day, p.last_day)) w),
of_class AS MATERIALIZED (
    SELECT a.*, c.grade, c.letter, c.name AS class_name
    FROM p CROSS JOIN announced a CROSS JOIN class c ON c.class_id IN (
        SELECT a.class_id UNION SELECT m.class_id FROM on_page r CROSS JOIN member m USING (pupil)
        WHERE a.class_id IS NULL AND r.page = a.page AND a.day >= max(r.from_day, m.from_day) AND a.day < min(r.until, m.until))
    WHERE c.grade >= p.first_grade AND (p.last_grade = 0 OR c.grade <= p.last_grade)),
crowded AS MATERIALIZED (       -- the works with which some pupil has another one on the same day
    SELECT a.page, a.day FROM announced a JOIN announced b ON b.day = a.day AND (b.page, b.work) != (a.page, a.work)
    WHERE ifnull(a.class_id = b.class_id, 1) AND EXISTS (
        SELECT 1 FROM on_page x CROSS JOIN on_page y ON y.page = b.page AND y.pupil = x.pupil
        WHERE x.page = a.page AND a.day >= max(x.from_day, y.from_day) AND a.day < min(x.until, y.until)))
SELECT class_name AS "Класс", date_text(day) AS "День", nullif(slot, 0) AS "Урок",
       subject_name || iif(class_id IS NULL, ' (' || ifnull(owner, name(pupil)) || ')', '') AS "Предмет",
       work AS "Работа", title AS "Тема",
       (SELECT name(t.teacher) FROM teaching t WHERE t.page = w.page AND w.day BETWEEN t.from_day AND t.to_day) AS "Учитель",
       CASE WHEN (page, day) IN crowded THEN 'не одна в этот день' WHEN slot = 0 THEN 'урока нет в расписании' ELSE '' END
           AS "Примечание"
FROM of_class w
ORDER BY grade, letter COLLATE ru, day, iif(slot, lesson_time(page, day, slot), 0), 4 COLLATE ru, work;
