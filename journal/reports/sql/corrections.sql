-- title: Реестр исправлений
-- parameters: from day, to day
-- roles: head, deputy
-- columns: corrected_at, what, lesson_day, pupil, before, after, author, reason, remark
WITH
ids AS MATERIALIZED (           -- between these stand all events that were recorded on those days
    SELECT min(entry) << 10 AS low, ((max(entry) + 1) << 10) - 1 AS high
    FROM entry WHERE recorded BETWEEN :from * 1000000 AND :to * 1000000 + 999999),
-- Of a roll call, a row for each pupil of whom it says something else than before.
called AS (
    SELECT o.id, e.pupil, max(iif(e.id = o.id, e.code, NULL)) AS was, max(iif(e.id = o.gone, e.code, NULL)) AS is_now
    FROM attendance_taken_all o JOIN attendance_taken_exceptions e ON e.id IN (o.id, o.gone)
    WHERE o.gone BETWEEN (SELECT low FROM ids) AND (SELECT high FROM ids)
    GROUP BY o.id, e.pupil HAVING was IS NOT is_now),
code (code, text) AS (VALUES ('ABSENT', attendance_text('ABSENT')), ('LATE', attendance_text('LATE')), (NULL, 'был')),
-- o is what was said first, and n what was said in its place, if anything.
changed (gone, what, pupil, actor, day, value, new, why, why_part) AS (
    SELECT o.gone, 'отметка', o.pupil, o.actor, o.day, mark_text(o.mark_kind, o.number),
           mark_text(n.mark_kind, n.number), n.correction_reason, n.correction_reason_part
    FROM mark_set_all o LEFT JOIN mark_set_all n ON n.id = o.gone
    WHERE o.gone BETWEEN (SELECT low FROM ids) AND (SELECT high FROM ids)
    UNION ALL SELECT o.gone, 'итоговая отметка', o.pupil, o.actor, o.day, mark_text(o.mark_kind, o.number),
           mark_text(n.mark_kind, n.number), n.correction_reason, n.correction_reason_part
    FROM final_mark_set_all o LEFT JOIN final_mark_set_all n ON n.id = o.gone
    WHERE o.gone BETWEEN (SELECT low FROM ids) AND (SELECT high FROM ids)
    UNION ALL SELECT o.gone, 'тема урока', NULL, o.actor, o.day, lesson_text(o.id), lesson_text(n.id),
           n.correction_reason, n.correction_reason_part
    FROM lesson_held_all o LEFT JOIN lesson_held_all n ON n.id = o.gone
    WHERE o.gone BETWEEN (SELECT low FROM ids) AND (SELECT high FROM ids)
    UNION ALL SELECT o.gone, 'домашнее задание', NULL, o.actor, o.day,
           lesson_text(o.id) || ifnull(', к ' || date_text(o.due_day), ''),
           lesson_text(n.id) || ifnull(', к ' || date_text(n.due_day), ''),
           n.correction_reason, n.correction_reason_part
    FROM homework_set_all o LEFT JOIN homework_set_all n ON n.id = o.gone
    WHERE o.gone BETWEEN (SELECT low FROM ids) AND (SELECT high FROM ids)
    UNION ALL SELECT o.gone, 'замечание', o.pupil, o.actor, o.day, text(o.id, o.text_part), text(n.id, n.text_part),
           n.correction_reason, n.correction_reason_part
    FROM comment_added_all o LEFT JOIN comment_added_all n ON n.id = o.gone
    WHERE o.gone BETWEEN (SELECT low FROM ids) AND (SELECT high FROM ids)
    UNION ALL SELECT o.gone, 'заметка к уроку', NULL, o.actor, o.day, lesson_text(o.id), lesson_text(n.id),
           n.correction_reason, n.correction_reason_part
    FROM note_added_all o LEFT JOIN note_added_all n ON n.id = o.gone
    WHERE o.gone BETWEEN (SELECT low FROM ids) AND (SELECT high FROM ids)
    UNION ALL SELECT o.gone, 'посещаемость', c.pupil, o.actor, o.day,
           (SELECT text FROM code WHERE code IS c.was AND c.pupil > 0),
           (SELECT text FROM code WHERE code IS c.is_now AND c.pupil > 0),
           n.correction_reason, n.correction_reason_part
    FROM attendance_taken_all o LEFT JOIN attendance_taken_all n ON n.id = o.gone LEFT JOIN called c ON c.id = o.id
    WHERE o.gone BETWEEN (SELECT low FROM ids) AND (SELECT high FROM ids))
SELECT date_text(e.recorded) AS "Исправлено", c.what AS "Что", date_text(c.day) AS "Урок от", name(c.pupil) AS "Ученик",
       c.value AS "Было", iif(v.id IS NULL, c.new, 'снято') AS "Стало", name(e.actor) AS "Кто",
       ifnull(nullif(text(c.gone, ifnull(v.reason_part, c.why_part)), ''),
              correction_text(ifnull(v.reason, c.why))) AS "Причина",
       trim(iif(e.actor = c.actor, '', 'исправил не автор') || iif(e.clock_reset IS NULL, '', ' неверное время сервера'))
           AS "Замечание"
FROM changed c JOIN entry e ON e.entry = c.gone >> 10 LEFT JOIN entry_voided v ON v.id = c.gone
-- With a condition on e, SQLite would first read the entries of all years into a filter.
WHERE (SELECT recorded FROM entry WHERE entry = c.gone >> 10) / 1000000 BETWEEN :from AND :to
ORDER BY c.gone, 4 COLLATE ru;
