-- title: Уведомления, которые не дошли
-- parameters: from day, to day
-- roles: head, deputy, secretary
-- columns: recipient, pupil, channel, undelivered, last_at, server_answer
-- totals: 4
-- With max(), SQLite takes f.code from the row that has the maximum.
SELECT name(f.person) AS "Кому", ifnull(name(f.pupil), '') AS "О ком",
       CASE f.channel WHEN 'EMAIL' THEN 'почта' WHEN 'SMS' THEN 'SMS' WHEN 'PUSH' THEN 'устройство' ELSE 'приложение' END AS "Куда",
       count(*) AS "Не дошло", date_text(max(f.recorded)) AS "Последнее", f.code AS "Ответ сервера"
FROM notice_failed f
WHERE f.recorded / 1000000 BETWEEN :from AND :to
GROUP BY f.person, f.pupil, f.channel
ORDER BY "Кому", "О ком", "Куда";
