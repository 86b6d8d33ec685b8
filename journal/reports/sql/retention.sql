-- title: Что пора удалить по срокам хранения
-- parameters: day day
-- roles: head
-- columns: name, who, what, texts, due_since, reason, person, category, up_to_index, entry
-- The last four columns are the fields of a TextsBlocked that covers the row's texts.
WITH candidate (entry) AS ( -- only these entries can have a text that is due
    SELECT entry FROM entry WHERE outcome <> 'ACCEPTED' OR retention_due('NOTE', recorded / 1000000) <= :day
    UNION SELECT id >> 10 FROM person_registered_all UNION SELECT id >> 10 FROM person_updated_all
    UNION SELECT id >> 10 FROM credential_set_all UNION SELECT id >> 10 FROM subscription_set_all),
open_text AS MATERIALIZED (
    SELECT e.entry, e.entry_id, e.recorded / 1000000 AS day, t.value ->> 0 AS person, t.value ->> 1 AS category
    FROM candidate CROSS JOIN entry e USING (entry) CROSS JOIN json_each(open_texts(e.entry)) t),
owner AS MATERIALIZED (
    SELECT person, last_day_in_school(person, :day) AS last_day,
           CASE WHEN person IN (SELECT pupil FROM pupil_enrolled) THEN 'ученик'
                WHEN person IN (SELECT person FROM role_granted UNION SELECT person FROM acting_head_appointed
                                UNION SELECT teacher FROM teaching_assigned UNION SELECT teacher FROM class_teacher_assigned
                                UNION SELECT substitute FROM substitution_set) THEN 'сотрудник'
                WHEN person IN (SELECT guardian FROM guardian_linked) THEN 'родитель' END AS who
    FROM (SELECT DISTINCT person FROM open_text)),
of_leaver AS ( -- a contact that was recorded after the person had left gets its term too
    SELECT t.person, t.category, count(*) AS texts, max(t.entry) + 1 AS before_index, o.last_day,
           CASE WHEN t.category = 'CONTACT' THEN 'CONTACT' WHEN o.who IS NULL THEN 'UNUSED_NAME'
                WHEN o.who = 'родитель' THEN 'GUARDIAN_NAME' ELSE 'NAME' END AS term,
           iif(t.category = 'NAME' AND o.last_day > 0, o.last_day, max(o.last_day, max(t.day))) AS from_day
    FROM open_text t JOIN owner o USING (person) WHERE t.category <> 'NOTE' AND o.last_day < :day GROUP BY 1, 2),
by_leaving AS MATERIALIZED (
    SELECT person, category, texts, retention_due(term, from_day) AS due,
           iif(last_day > 0, 'В школе по ' || date_text(last_day) || '. ', '') || 'Срок хранения – ' || retention_text(term) AS why,
           before_index, NULL AS entry_id
    FROM of_leaver WHERE retention_due(term, from_day) <= :day),
notes AS MATERIALIZED (
    SELECT person, category, count(*) AS texts, min(retention_due('NOTE', day)) AS due,
           'Срок хранения – ' || retention_text('NOTE') AS why, max(entry) + 1 AS before_index, NULL AS entry_id
    FROM open_text WHERE category = 'NOTE' AND retention_due('NOTE', day) <= :day GROUP BY person),
subscription AS MATERIALIZED ( -- ended: the first day on which it was ended, or had another address. NULL: it holds
    SELECT s.id >> 10 AS entry, (SELECT min(recorded) / 1000000 FROM (
        SELECT recorded FROM subscription_ended e WHERE e.id > s.id AND e.actor = s.actor AND e.channel = s.channel
            AND e.device IS s.device
        UNION ALL SELECT recorded FROM subscription_set n WHERE n.id > s.id AND n.actor = s.actor AND n.channel = s.channel
            AND n.device IS s.device AND text(n.id, n.address_part) IS NOT text(s.id, s.address_part)
        UNION ALL SELECT recorded FROM push_ended p WHERE p.id > s.id AND p.person = s.actor AND p.device = s.device
        UNION ALL SELECT recorded FROM session_ended x WHERE s.device > 0 AND x.person = s.actor AND x.session = s.session
        UNION ALL SELECT recorded FROM credential_set c WHERE s.device > 0 AND c.id > s.id AND c.person = s.actor)) AS ended
    FROM subscription_set s),
withdrawn AS ( -- a block takes all contacts of its entry, so none of them may be in use
    SELECT t.person, t.category, count(*) AS texts, s.ended AS due, 'Подписка отменена, или её адрес заменён' AS why,
           NULL AS before_index, lower(hex(t.entry_id)) AS entry_id
    FROM (SELECT entry, max(ended) AS ended FROM subscription GROUP BY entry HAVING count(ended) = count(*)) s
    JOIN open_text t USING (entry)
    WHERE t.category = 'CONTACT' AND s.ended <= :day AND entry NOT IN (SELECT id >> 10 FROM credential_set)
      AND t.person NOT IN (SELECT person FROM by_leaving WHERE category = 'CONTACT')
    GROUP BY t.entry, t.person),
with_phone AS (
    SELECT person FROM person_registered_all WHERE phone_part <> 0 UNION SELECT person FROM person_updated_all WHERE phone_part <> 0),
due AS (
    SELECT * FROM by_leaving UNION ALL SELECT * FROM withdrawn UNION ALL SELECT * FROM notes WHERE person <> 0
    UNION ALL SELECT NULL, category, sum(texts), min(due), why, max(before_index), NULL FROM notes
    GROUP BY category HAVING count(*) > 1 OR min(person) = 0)
SELECT ifnull(nullif(name(d.person), ''), iif(d.person IS NULL, 'Все люди сразу', 'Человек без имени')) AS "Чьи тексты",
       o.who AS "Кто это",
       CASE d.category WHEN 'NAME' THEN 'имя и дата рождения'
            WHEN 'CONTACT' THEN iif(d.entry_id IS NULL AND d.person IN with_phone, 'телефон, ', '') || 'адреса и пароли'
            ELSE 'замечания, сообщения и пояснения' END AS "Что",
       d.texts AS "Текстов", date_text(d.due) AS "Пора с", d.why AS "Почему",
       d.person AS "Человек №", d.category AS "Категория", d.before_index AS "До записи №", d.entry_id AS "Запись"
FROM due d LEFT JOIN owner o USING (person)
ORDER BY d.person IS NOT NULL, d.due, 1 COLLATE ru, d.person, d.category, d.entry_id;
