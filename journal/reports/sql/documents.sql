-- title: Реестр документов
-- parameters: from day, to day
-- roles: head, deputy
-- columns: document, number, date, about, period, author, sha256, index
-- Numbers count through a calendar year, for each kind of document.
WITH document (id, day, recorded, actor, kind, page, of, period, sha256) AS (
    SELECT id, day, recorded, actor, 'Подпись страницы', page, NULL, period, NULL FROM page_signed_off_all
    UNION ALL SELECT id, day, recorded, actor, 'Разрешение на исправление', page, NULL, period, NULL
    FROM unlock_granted_all
    UNION ALL SELECT i.id, i.day, i.recorded, i.actor, 'Проверка журнала', NULL,
        (SELECT count(*) || ' стр.' FROM inspection_recorded_pages x WHERE x.id = i.id), NULL, NULL
    FROM inspection_recorded_all i
    UNION ALL SELECT s.id, s.day, s.recorded, s.actor, 'Сводная ведомость', NULL, c.name, s.period, s.sha256
    FROM summary_sheet_issued_all s JOIN class c USING (class_id)
    UNION ALL SELECT i.id, i.day, i.recorded, i.actor, CASE i.printout_kind WHEN 'CARD' THEN 'Табель'
        WHEN 'LEAVER' THEN 'Справка об отметках' WHEN 'COUNCIL' THEN 'Списки к протоколу педсовета' WHEN 'ARCHIVE' THEN 'Архив года'
        WHEN 'FOUNDER' THEN 'Лист для учредителя'
        ELSE 'Распечатка: ' || CASE i.printout_kind WHEN 'PAGE' THEN 'страница'
        WHEN 'DIARY' THEN 'дневник' WHEN 'LIST' THEN 'список класса' ELSE 'журнал класса' END END,
        i.page, coalesce(c.name, y.label, name(i.pupil)), NULL, i.sha256
    FROM printout_issued_all i LEFT JOIN class c USING (class_id) LEFT JOIN school_year_opened y ON y.year = i.year
    UNION ALL SELECT id, day, recorded, actor, 'Положение о журнале', NULL, order_number, NULL, NULL
    FROM policy_adopted_all
    UNION ALL SELECT id, day, recorded, actor, 'Продление срока', page, NULL, NULL, NULL FROM deadline_extended_all
    UNION ALL SELECT c.id, c.day, c.recorded, c.actor, 'Закрытие года', NULL, y.label, NULL, NULL
    FROM year_closed_all c JOIN school_year_opened y USING (year)),
numbered AS (
    SELECT *, row_number() OVER (PARTITION BY kind, recorded / 10000000000 ORDER BY id) AS number FROM document)
SELECT d.kind AS "Документ", d.number AS "№", date_text(d.recorded) AS "Дата",
       ifnull(d.of, ifnull(p.owner, name(p.pupil)) || ', ' || p.subject_name) AS "О чём",
       ifnull((SELECT period_text(period_kind, number) FROM period_defined q WHERE q.period = d.period),
              (SELECT 'с ' || date_text(from_day) || ' по ' || date_text(to_day) FROM printout_issued_all
               WHERE id = d.id AND printout_kind = 'FOUNDER')) AS "Период",
       name(d.actor) AS "Кто", lower(hex(d.sha256)) AS "SHA-256", d.id >> 10 AS "Запись"
FROM numbered d LEFT JOIN page p USING (page)
WHERE d.recorded / 1000000 BETWEEN :from AND :to
ORDER BY d.id;
