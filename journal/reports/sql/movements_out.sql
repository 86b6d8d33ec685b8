-- title: Движение учеников: выбывшие
-- parameters: from day, to day
-- roles: head, deputy, secretary
-- columns: day, pupil, class, reason, destination, order
SELECT date_text(l.day) AS "Последний день", name(l.pupil) AS "Ученик", c.name AS "Класс",
       leaving_text(l.leaving_reason) AS "Причина",
       iif(l.destination_part > 0, text(l.id, l.destination_part), NULL) AS "Куда", l.order_number AS "Приказ"
FROM pupil_left l LEFT JOIN class c USING (class_id)
WHERE l.day BETWEEN :from AND :to
ORDER BY l.day, 2 COLLATE ru, l.id;
