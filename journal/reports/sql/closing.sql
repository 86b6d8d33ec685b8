-- title: Что осталось закрыть в периоде
-- parameters: period period
-- roles: head, deputy
-- columns: class, subject, teacher, without_mark, state
-- totals: 4
-- Pages that are not signed off, or whose pupils lack a final mark. An unlock opens a page until it is signed off anew.
WITH
-- include: period_pages
,
-- include: unclosed
SELECT ifnull(g.owner, name(g.pupil)) AS "Класс", g.subject_name AS "Предмет",
       (SELECT name(t.teacher) FROM teaching t
        WHERE t.page = g.page AND p.last_day BETWEEN t.from_day AND t.to_day
          AND p.last_day >= (SELECT day FROM kept_from)) AS "Учитель",
       l.pupils AS "Без отметки", iif(s.page IS NULL, 'не подписана', '') AS "Страница"
FROM p CROSS JOIN period_page g LEFT JOIN lacking l ON l.page = g.page LEFT JOIN signed s ON s.page = g.page
WHERE l.pupils > 0 OR s.page IS NULL AND g.is_of_grades
ORDER BY 1 COLLATE ru, 2 COLLATE ru;
