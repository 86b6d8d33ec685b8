-- title: Реестр доступа
-- parameters: from day, to day
-- roles: head
-- columns: recorded_at, unusual, what, person, details, author, index
-- The unusual rows come first. In a report of several days, many usual rows of one kind, day and author are one row.
WITH
merged_link (place, id, recorded, actor, gone, what, pupil, guardian, restricted) AS (
    SELECT 'guardian_linked_all', id, recorded, actor, gone, iif(replaces IS NULL, 'родитель записан', 'запись о родителе исправлена'),
           pupil, guardian, restricted FROM guardian_linked_all
    UNION ALL SELECT 'guardian_unlinked_all', id, recorded, actor, gone, 'родитель снят', pupil, guardian, NULL
    FROM guardian_unlinked_all),
link AS ( -- with the ids that the event named: a later merge must not hide who was linked
    SELECT id, recorded, actor, gone, what, restricted,
           ifnull((SELECT was FROM renamed r WHERE r.place = m.place || '.pupil' AND r.event = m.id), pupil) AS pupil,
           ifnull((SELECT was FROM renamed r WHERE r.place = m.place || '.guardian' AND r.event = m.id), guardian) AS guardian
    FROM merged_link m),
named (id, recorded, actor, gone, person, says_name) AS (
    SELECT id, recorded, actor, gone, person, 1 FROM person_registered_all
    WHERE replaces IS NOT NULL
    UNION ALL SELECT u.id, u.recorded, u.actor, u.gone, u.person,
           u.surname_part + u.given_name_part + u.patronymic_part +
           ifnull(o.surname_part + o.given_name_part + o.patronymic_part, 0) > 0
    FROM person_updated_all u LEFT JOIN person_updated_all o ON o.id = u.replaces),
-- other: a second person. note: a text for the details; an empty one stands for both names.
act (id, recorded, actor, what, person, other, note) AS (
    SELECT id, recorded, actor, 'код входа', person, NULL,
           iif(actor = person, 'от имени владельца: так выдаёт код администратор журнала', NULL)
    FROM credential_set_all WHERE one_time
    UNION ALL SELECT id, recorded, actor, what, pupil, guardian, iif(restricted, ', без доступа к дневнику', NULL) FROM link
    UNION ALL SELECT v.id, v.recorded, v.actor, iif(l.restricted IS NULL, 'снятие родителя отменено', 'запись о родителе отменена'),
           l.pupil, l.guardian, NULL
    FROM link l CROSS JOIN entry_voided_all v ON v.id = l.gone
    UNION ALL SELECT id, recorded, actor, 'карточки объединены', person, dropped, NULL FROM persons_merged_all
    UNION ALL SELECT v.id, v.recorded, v.actor, 'объединение отменено', m.person, m.dropped, NULL
    FROM persons_merged_all m CROSS JOIN entry_voided_all v ON v.id = m.gone
    UNION ALL SELECT id, recorded, actor, 'имя изменено', person, NULL, '' FROM named WHERE says_name
    UNION ALL SELECT v.id, v.recorded, v.actor, 'изменение имени отменено', n.person, NULL, ''
    FROM named n CROSS JOIN entry_voided_all v ON v.id = n.gone WHERE n.says_name
    UNION ALL SELECT id, recorded, actor, 'карточка с кодами', person, NULL, NULL FROM card_issued_all
    UNION ALL SELECT id, recorded, actor, iif("on", 'защита входа включена', 'защита входа выключена'), 0, NULL,
           'с ' || date_text(iif(from_day = 0, recorded / 1000000, from_day)) FROM protection_set_all
    UNION ALL SELECT id, recorded, actor, 'дневник открыт для печати', pupil, NULL, iif(weekly, 'каждую неделю', 'один раз')
    FROM printout_requested_all WHERE acted_as = 'SECRETARY' -- she reads the diary by her own request
    UNION ALL SELECT id, recorded, actor, '«Это не я»', actor, NULL, NULL FROM entries_disowned_all),
judged AS MATERIALIZED (
    SELECT *, id >> 10 AS entry, unusual_act(id, person) AS unusual FROM act
    WHERE recorded BETWEEN :from * 1000000 AND :to * 1000000 + 999999),
counted AS (
    SELECT *, count(*) OVER same AS alike, min(id) OVER same AS first_id FROM judged
    WINDOW same AS (PARTITION BY unusual, recorded / 1000000, what, actor)),
shown AS MATERIALIZED (
    SELECT *, unusual IS NULL AND :from != :to AND alike > 10 AS is_many FROM counted WHERE NOT is_many OR id = first_id),
reason (unusual, text) AS (VALUES
    ('PASSWORD_REPLACED', 'заменён действовавший пароль'), ('PARENT_ADDED', 'родитель добавлен позже'),
    ('LINK_VOIDED', 'отменена запись о родителе'), ('PUPIL_RENAMED', 'новое имя у ученика с отметками'),
    ('OWN_LINK', 'родителем записан сам автор'), ('OWN_MERGE', 'объединение с самим автором'),
    ('RECORDS_MERGED', 'объединены карточки с паролем или отметками'), ('CARD_REPLACED', 'заменена действовавшая карточка'),
    ('ENTRIES_DISOWNED', 'чужой вход'), ('PROTECTION_ENDED', 'защита снята'))
SELECT date_text(s.recorded) AS "Когда", r.text AS "Необычное", s.what AS "Что",
       iif(s.is_many, 'записей: ' || s.alike, name_at(s.person, s.entry)) AS "Кого касается",
       CASE WHEN s.is_many THEN 'чтобы увидеть каждую, выберите только этот день'
            WHEN s.note = '' THEN name_at(s.person, s.entry - 1) || ' → ' || name_at(s.person, s.entry)
            WHEN s.other IS NULL THEN s.note
            ELSE name_at(s.other, s.entry) || ifnull(s.note, '') END AS "Подробности",
       name_at(s.actor, s.entry) AS "Кто", s.entry AS "Запись"
FROM shown s LEFT JOIN reason r USING (unusual)
ORDER BY s.unusual IS NULL, s.id DESC;
