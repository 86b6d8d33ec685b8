-- title: Движение учеников
-- parameters: from day, to day
-- roles: head, deputy, secretary
-- columns: day, pupil, movement, from_class, to_class, order
WITH movement (id, day, pupil, what, from_class, to_class, order_number) AS (
    SELECT id, day, pupil, 'зачислен', NULL, class_id, order_number FROM pupil_enrolled
    UNION ALL SELECT id, day, pupil, 'переведён', from_class, to_class, order_number FROM pupil_moved
    UNION ALL SELECT id, day, pupil, 'выбыл', class_id, NULL, order_number FROM pupil_left)
SELECT date_text(m.day) AS "День", name(m.pupil) AS "Ученик", m.what AS "Движение", f.name AS "Из класса",
       t.name AS "В класс", m.order_number AS "Приказ"
FROM movement m LEFT JOIN class f ON f.class_id = m.from_class LEFT JOIN class t ON t.class_id = m.to_class
WHERE m.day BETWEEN :from AND :to AND NOT EXISTS ( -- who left before that day was not moved
    SELECT 1 FROM pupil_left l LEFT JOIN corrected c USING (id)
    WHERE m.what = 'переведён' AND l.pupil = m.pupil AND l.day < m.day AND ifnull(c.place, l.id) > m.id)
ORDER BY m.day, 2 COLLATE ru, m.id;
