-- title: Реестр исправлений
-- parameters: from day, to day
-- roles: head, deputy
-- columns: corrected_at, what, lesson_day, pupil, before, after, author, reason, remark, class, subject, after_signing
-- It lists each correction and void of what a lock protects, and each other change of a result that was signed.
-- It also lists a final mark that was brought where the teacher would set one.
-- And it lists each new name of a pupil who has a signed result, since that result then stands under another name.
-- The view result_event has the kinds whose row asks for that. So a new kind stands here by itself, without its values.
-- Only `zhurnalctl audit` gives :signed_after. It gets the changes of signed results after that index of the log.
WITH
reset AS MATERIALIZED (         -- each time that the clocks were set back, and the latest time that entries had before
    SELECT clock_reset AS entry, max(recorded_at_ms) AS until_ms, max(recorded) / 1000000 AS day
    FROM entry WHERE clock_reset IS NOT NULL AND +outcome = 'ACCEPTED' GROUP BY clock_reset),
-- The time of these may be false. So they are also listed under the day from which the clocks were set back.
set_back AS MATERIALIZED (
    SELECT e.entry, r.day FROM reset r CROSS JOIN entry e WHERE e.entry > r.entry AND e.recorded_at_ms < r.until_ms),
ids AS MATERIALIZED (           -- between these stand all events that were recorded on those days
    SELECT min(entry) << 10 AS low, ((max(entry) + 1) << 10) - 1 AS high FROM (
        SELECT entry FROM entry WHERE recorded BETWEEN :from * 1000000 AND :to * 1000000 + 999999
                                  AND +entry > ifnull(:signed_after, 0)
        UNION ALL SELECT entry FROM set_back WHERE day BETWEEN :from AND :to AND entry > ifnull(:signed_after, 0))),
signed AS MATERIALIZED (        -- id: the period's first signing, on any page. The closing of a year signs all its periods
    SELECT *, min(ifnull(first, closed), ifnull(closed, first)) AS id FROM (
        SELECT period, year, first_day, last_day, period_kind NOT IN ('EXAM', 'OVERALL') AS has_lessons,
               (SELECT min(id) FROM page_signed_off_all WHERE period = p.period) AS first,
               (SELECT id FROM year_closed WHERE year = p.year) AS closed
        FROM period_defined p)
    WHERE ifnull(first, closed) < (SELECT high FROM ids)),
signing AS NOT MATERIALIZED (   -- the same for each page
    SELECT g.page, g.subject, s.period, s.first_day, s.last_day, s.has_lessons,
           min(ifnull(s.closed, 1 << 62),
               ifnull((SELECT min(id) FROM page_signed_off_all WHERE page = g.page AND +period = s.period), 1 << 62)) AS id
    FROM page_opened g CROSS JOIN signed s ON s.year = g.year),
-- Each row is a version of a fact. The event `act` has taken it away, or is that version itself.
taken AS MATERIALIZED (SELECT gone AS act, * FROM result_event WHERE gone BETWEEN (SELECT low FROM ids) AND (SELECT high FROM ids)),
in_teachers_place AS MATERIALIZED ( -- final marks that were brought for a pupil who ends the period in this school
    SELECT b.id FROM marks_brought_all b CROSS JOIN period_defined p USING (period)
    WHERE b.id BETWEEN (SELECT low FROM ids) AND (SELECT high FROM ids) AND b.mark_kind IS NOT NULL AND EXISTS (
        SELECT 1 FROM member m WHERE m.pupil = b.pupil AND list_day(p.period) >= m.from_day AND list_day(p.period) < m.until)),
found AS MATERIALIZED (
    SELECT * FROM taken
    UNION SELECT id, * FROM result_event WHERE id IN (SELECT act FROM taken)
    UNION SELECT id, * FROM result_event WHERE id IN in_teachers_place
    UNION SELECT id, * FROM result_event e
    WHERE id BETWEEN (SELECT max(low, (SELECT min(id) FROM signed)) FROM ids) AND (SELECT high FROM ids)
      AND EXISTS (SELECT 1 FROM signed s WHERE s.id < e.id AND (
          coalesce(e.from_day, e.year, e.person) IS NOT NULL
          OR s.last_day >= iif(e.period IS NULL, e.day, (SELECT last_day FROM period_defined WHERE period = e.period))))),
on_its_page AS MATERIALIZED (   -- the id of a lesson or a work may be given anew after a void
    SELECT e.*, ifnull(e.page, (
        SELECT l.page FROM lesson_held_all l WHERE l.id < e.id AND l.lesson = ifnull(e.lesson, (
            SELECT w.lesson FROM work_set_all w WHERE w.work = e.work AND w.id < e.id ORDER BY w.id DESC))
        ORDER BY l.id DESC)) AS its_page
    FROM found e),
-- A signed period can be changed only if it begins by first_day and lasts until last_day.
version AS MATERIALIZED (
    SELECT e.act, e.id, e.kind, e.after_signing, e.russian, e.day, e.actor, e.replaces, e.correction_reason,
           e.correction_reason_part, e.its_page AS page, ifnull(e.pupil, e.person) AS pupil, e.period, e.from_day, e.to_day,
           ifnull(e.subject, g.subject) AS subject, ifnull(e.class_id, g.class_id) AS class_id,
           ifnull(e."group", g."group") AS "group", g.pupil AS page_pupil, iif(e.from_day IS NULL, e.year, NULL) AS year,
           iif(e.after_signing = 'REFUSED', ifnull(p.first_day, e.day), 99999999) AS first_day,
           coalesce(e.from_day, p.last_day, iif(ifnull(e.year, e.person) IS NULL, e.day, 0)) AS last_day
    FROM on_its_page e LEFT JOIN period_defined p ON p.period = e.period
    LEFT JOIN page_opened_all g ON g.id = (SELECT max(id) FROM page_opened_all WHERE page = e.its_page AND id <= e.id)),
-- Of a roll call, a row for each pupil of whom it says something else than before.
called AS MATERIALIZED (
    SELECT f.act, x.pupil, max(iif(x.id = f.act, NULL, x.code)) AS was, max(iif(x.id = f.act, x.code, NULL)) AS is_now
    FROM found f CROSS JOIN attendance_taken_exceptions x ON x.id = f.id
    GROUP BY f.act, x.pupil HAVING was IS NOT is_now),
late AS MATERIALIZED (          -- the acts that have changed a signed result
    SELECT DISTINCT v.act FROM version v LEFT JOIN called c ON c.act = v.act
    WHERE CASE
        WHEN NOT EXISTS (SELECT 1 FROM signed s WHERE s.id < v.act AND s.first_day <= v.first_day AND s.last_day >= v.last_day
                           AND s.year = ifnull(v.year, s.year)) THEN 0
        WHEN v.after_signing = 'REFUSED' AND EXISTS (
            SELECT 1 FROM signing s WHERE s.page = v.page AND s.id < v.act
              AND ifnull(s.period = v.period, s.has_lessons AND v.day BETWEEN s.first_day AND s.last_day)) THEN 1
        -- A late order may have taken the pupil off the page that was signed with his result.
        WHEN v.after_signing = 'REFUSED' AND v.period IS NOT NULL
            AND is_result_signed(v.act >> 10, v.pupil, v.subject, v.period) THEN 1
        -- A pupil's own page changes nothing. The plan that puts him on it does.
        WHEN v.kind = 'page_opened' AND v.pupil IS NOT NULL THEN 0
        -- The council decides after the signing, so only a change of its decision counts.
        WHEN v.kind = 'year_decided' AND v.id = v.act AND v.replaces IS NULL THEN 0
        WHEN v.after_signing = 'REGISTERED' OR v.after_signing = 'SHOWN' AND v.pupil IS NULL THEN 1
        WHEN ifnull(v.pupil, c.pupil) IS NOT NULL THEN EXISTS (
            SELECT 1 FROM signing s
            WHERE s.page IN (SELECT value FROM json_each(pages_around(v.act >> 10, ifnull(v.pupil, c.pupil))))
              AND CASE WHEN s.id < v.act AND s.first_day <= v.first_day AND s.last_day >= v.last_day
                        AND s.subject = ifnull(v.subject, s.subject) THEN changes_page(v.act >> 10, s.page, s.period) END) END),
naming (act, person) AS (       -- the events that may have changed a name, and their voids
    SELECT id, person FROM person_registered_all WHERE replaces IS NOT NULL
    UNION SELECT id, person FROM person_updated_all
    UNION SELECT gone, person FROM person_updated_all WHERE gone IS NOT NULL),
renamed_pupil AS MATERIALIZED (
    SELECT n.act, n.person, e.actor, e.recorded / 1000000 AS day FROM naming n CROSS JOIN entry e ON e.entry = n.act >> 10
    WHERE CASE WHEN n.act BETWEEN (SELECT low FROM ids) AND (SELECT high FROM ids) AND n.act > (SELECT min(id) FROM signed)
                AND unusual_act(n.act, n.person) = 'PUPIL_RENAMED' THEN EXISTS (
        SELECT 1 FROM signing s
        WHERE s.page IN (SELECT value FROM json_each(pages_around(e.entry, n.person))) AND s.id < n.act
          AND (EXISTS (SELECT 1 FROM on_page o WHERE o.page = s.page AND o.pupil = n.person
                         AND o.from_day <= s.last_day AND o.until > s.first_day)
               OR is_result_signed(e.entry, n.person, s.subject, s.period))) END),
said AS MATERIALIZED (
    SELECT v.*, CASE v.kind
        WHEN 'mark_set' THEN (SELECT mark_text(mark_kind, number) FROM mark_set_all WHERE id = v.id)
        WHEN 'final_mark_set' THEN (SELECT mark_text(mark_kind, number) FROM final_mark_set_all WHERE id = v.id)
        WHEN 'marks_brought' THEN (
            SELECT period_title(p.period_kind, p.number) || ':'
                   || ifnull((SELECT group_concat(' ' || mark_text(mark_kind, number), '') FROM marks_brought_marks WHERE id = v.id), '')
                   || ifnull(' (итоговая ' || mark_text(b.mark_kind, b.number) || ')', '')
            FROM marks_brought_all b JOIN period_defined p USING (period) WHERE b.id = v.id)
        WHEN 'lesson_held' THEN lesson_text(v.id)
        WHEN 'note_added' THEN lesson_text(v.id)
        WHEN 'homework_set' THEN (SELECT lesson_text(id) || ifnull(', к ' || date_text(due_day), '') FROM homework_set_all WHERE id = v.id)
        WHEN 'comment_added' THEN (SELECT text(id, text_part) FROM comment_added_all WHERE id = v.id)
        WHEN 'attendance_taken' THEN NULL
        WHEN 'work_set' THEN (SELECT 'вес ' || max(weight, 1) FROM work_set_all WHERE id = v.id)
        WHEN 'subject_defined' THEN (SELECT name FROM subject_defined_all WHERE id = v.id)
        WHEN 'year_decided' THEN (SELECT decision_text(decision) FROM year_decided_all WHERE id = v.id)
        WHEN 'pupil_moved' THEN (SELECT ifnull('из ' || (SELECT name FROM class WHERE class_id = m.from_class) || ' ', '')
                                        || 'в ' || c.name || ' с ' || date_text(v.day)
                                 FROM pupil_moved_all m JOIN class c ON c.class_id = m.to_class WHERE m.id = v.id)
        ELSE ifnull('с ' || date_text(v.from_day), 'от ' || date_text(v.day)) || ifnull(' по ' || date_text(v.to_day), '') END AS value
    FROM version v
    WHERE v.act IN late OR v.act IN in_teachers_place OR v.act IN (SELECT act FROM taken WHERE after_signing = 'REFUSED')
    -- A name has two versions too: before the entry, and after it.
    UNION ALL SELECT act, iif(is_new, act, 0), 'name', 'REGISTERED', 'Имя ученика', day, actor, NULL, NULL, NULL, NULL, person,
                     NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, name_at(person, (act >> 10) - 1 + is_new)
    FROM renamed_pupil, (SELECT 0 AS is_new UNION SELECT 1)),
change AS MATERIALIZED (        -- with what the act has said in its place, if anything
    SELECT *, max(id != act) OVER w AS has_old, max(id = act) OVER w AS has_new, max(iif(id = act, value, NULL)) OVER w AS new,
           max(iif(id = act, correction_reason, NULL)) OVER w AS why,
           max(iif(id = act, correction_reason_part, NULL)) OVER w AS why_part
    FROM said WINDOW w AS (PARTITION BY act, kind)),
moved AS MATERIALIZED (         -- a move has a row for each class that its old or new version names
    SELECT DISTINCT s.act, s.id, k.class_id, k.name
    FROM said s CROSS JOIN pupil_moved_all m ON m.id IN (s.id, s.act) CROSS JOIN class k ON k.class_id IN (m.from_class, m.to_class)),
code (code, text) AS (VALUES ('ABSENT', attendance_text('ABSENT')), ('LATE', attendance_text('LATE')), (NULL, 'был'))
SELECT date_text(e.recorded) AS "Исправлено",
       iif(s.kind = 'lesson_held', 'тема урока', char(unicode(s.russian) + 32) || substr(s.russian, 2)) AS "Что",
       iif(s.after_signing = 'REFUSED' AND s.kind != 'marks_brought', date_text(s.day), NULL) AS "Урок от", name(ifnull(c.pupil, s.pupil)) AS "Ученик",
       iif(s.has_old, iif(c.pupil > 0, (SELECT text FROM code WHERE code IS c.was), s.value), NULL) AS "Было",
       iif(s.has_new, iif(c.pupil > 0, (SELECT text FROM code WHERE code IS c.is_now), s.new), 'снято') AS "Стало",
       name(e.actor) AS "Кто",
       ifnull(nullif(text(s.act, ifnull(v.reason_part, s.why_part)), ''),
              correction_text(ifnull(v.reason, s.why))) AS "Причина",
       trim(iif(e.actor = s.actor, '', 'исправил не автор') || CASE
           WHEN e.clock_reset IS NOT NULL THEN ' неверное время сервера'
           WHEN e.entry IN (SELECT entry FROM set_back) THEN ' часы переводили назад: возможно, неверное время сервера'
           ELSE '' END)
           AS "Замечание",
       coalesce(o.name, (SELECT name FROM class WHERE class_id = s.class_id), (SELECT name FROM group_formed WHERE "group" = s."group"), (
           SELECT name FROM (SELECT k.name, m.from_day, m.from_day <= ifnull(nullif(s.last_day, 0), s.day) AS has_begun
                             FROM member m JOIN class k USING (class_id) WHERE m.pupil = ifnull(s.pupil, s.page_pupil))
           ORDER BY has_begun DESC, iif(has_begun, -from_day, from_day)),
           iif(coalesce(s.pupil, s.class_id, s."group", s.page) IS NULL, 'все классы', 'без класса')) AS "Класс",
       coalesce((SELECT name FROM subject_defined_all WHERE subject = s.subject ORDER BY id DESC),
                (SELECT group_concat(subject_name, ', ') FROM page WHERE "group" = s."group"), 'все предметы') AS "Предмет",
       iif(s.act IN late OR s.kind = 'name', 'да', '') AS "После подписи"
FROM change s CROSS JOIN entry e ON e.entry = s.act >> 10 LEFT JOIN entry_voided v ON v.id = s.act LEFT JOIN called c ON c.act = s.act
LEFT JOIN moved o ON o.act = s.act AND o.id = s.id
-- With a condition on e, SQLite would first read the entries of all years into a filter.
WHERE ((SELECT recorded FROM entry WHERE entry = s.act >> 10) / 1000000 BETWEEN :from AND :to
       OR s.act >> 10 IN (SELECT entry FROM set_back WHERE day BETWEEN :from AND :to))
  AND (s.id != s.act OR NOT s.has_old) AND (:signed_after IS NULL OR s.act IN late OR s.kind = 'name')
ORDER BY s.act, s.id, 4 COLLATE ru, o.name COLLATE ru;
