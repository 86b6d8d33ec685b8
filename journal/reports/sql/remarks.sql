-- title: Замечания проверок, которые не сняты
-- parameters: day day
-- roles: head, deputy
-- columns: inspection_day, class, subject, remark, inspector, due_day, answer, days, state
SELECT date_text(i.day) AS "Проверка от", ifnull(p.owner, name(p.pupil)) AS "Класс", p.subject_name AS "Предмет",
       text(r.id, r.text_part) AS "Замечание", name(i.actor) AS "Кто проверил", date_text(r.due_day) AS "Срок",
       (SELECT date_text(max(a.recorded)) FROM remark_answered a
        WHERE a.remark = r.remark AND a.recorded / 1000000 <= :day) AS "Ответ",
       days_between(i.day, :day) AS "Дней", iif(r.due_day > 0 AND r.due_day < :day, 'просрочено', '') AS "Состояние"
FROM inspection_recorded i JOIN inspection_recorded_remarks r USING (id) JOIN page p USING (page)
WHERE i.recorded / 1000000 <= :day
  AND NOT EXISTS (SELECT 1 FROM remark_closed c WHERE c.remark = r.remark AND c.recorded / 1000000 <= :day)
ORDER BY i.day, i.id, r.n;
