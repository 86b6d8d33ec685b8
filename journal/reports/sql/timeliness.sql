-- title: Своевременность записей по учителям
-- parameters: from day, to day
-- roles: head, deputy
-- columns: teacher, entries, on_time, next_day, extended, not_possible_earlier, late, late_percent, lessons_missing
-- columns: wrong_clock
-- former
-- totals: 2, 3, 4, 5, 6, 7, 9, 10
-- An extension that was recorded afterwards changed no verdict: what it covers is counted as extended here.
WITH
first AS MATERIALIZED (SELECT max(day, :from) AS day FROM kept_from), -- earlier days count against nobody
ids AS MATERIALIZED (           -- between these stand all events of those days that have a time limit
    SELECT min(first_id) AS low, max(last_id) AS high FROM event_count WHERE day BETWEEN (SELECT day FROM first) AND :to),
place AS NOT MATERIALIZED (     -- the page of an event
    SELECT id, page FROM lesson_held_all UNION ALL SELECT id, page FROM final_mark_set_all
    UNION ALL SELECT e.id, l.page FROM attendance_taken_all e JOIN lesson_held_all l USING (lesson)
    UNION ALL SELECT e.id, l.page FROM homework_set_all e JOIN lesson_held_all l USING (lesson)
    UNION ALL SELECT e.id, l.page FROM note_added_all e JOIN lesson_held_all l USING (lesson)
    UNION ALL SELECT e.id, l.page FROM comment_added_all e JOIN lesson_held_all l USING (lesson)
    UNION ALL SELECT e.id, l.page FROM work_set_all e JOIN lesson_held_all l USING (lesson)
    UNION ALL SELECT e.id, l.page FROM mark_set_all e JOIN lesson_held_all l USING (lesson)
    UNION ALL SELECT e.id, l.page FROM mark_set_all e JOIN work_set_all w USING (work)
              JOIN lesson_held_all l ON l.lesson = w.lesson),
late AS MATERIALIZED (          -- first, or the subqueries below would run for the events of other days too
    SELECT id, kind, actor, timeliness, day, recorded, due FROM event
    WHERE EXISTS (SELECT 1 FROM deadline_extended) AND timeliness IN ('GRACE', 'LATE')
      AND day BETWEEN (SELECT day FROM first) AND :to AND id BETWEEN (SELECT low FROM ids) AND (SELECT high FROM ids)),
extended AS MATERIALIZED (
    SELECT actor, sum(timeliness = 'GRACE') AS grace, sum(timeliness = 'LATE') AS late FROM late e
    WHERE is_extended(kind, kind = 'mark_set' AND ifnull((SELECT w.work_kind FROM mark_set_all m
                          JOIN work_set_all w USING (work) WHERE m.id = e.id AND w.id < m.id
                          ORDER BY w.id DESC LIMIT 1), 'ANSWER') != 'ANSWER',
                      timeliness = 'LATE',
                      iif((SELECT max(page) FROM deadline_extended) > 0, (SELECT page FROM place WHERE id = e.id), 0),
                      actor, day, recorded, due)
    GROUP BY actor),
-- Without an extension nobody is late before 12:00 of the day after he could write at all.
counted AS MATERIALIZED (
    SELECT actor, sum(events) AS entries, sum(iif(timeliness = 'ON_TIME', events, 0)) AS on_time,
           sum(iif(timeliness = 'GRACE', events, 0)) AS grace,
           sum(iif(timeliness = 'EXTENDED' AND at_midnight, events, 0)) AS extended,
           sum(iif(timeliness = 'EXTENDED' AND NOT at_midnight, events, 0)) AS opened,
           sum(iif(timeliness IN ('LATE', 'AFTER_SIGNOFF'), events, 0)) AS late
    FROM event_count WHERE day BETWEEN (SELECT day FROM first) AND :to GROUP BY actor),
reset AS MATERIALIZED (SELECT entry FROM entry WHERE clock_reset IS NOT NULL),
ahead AS MATERIALIZED (
    SELECT actor FROM event WHERE EXISTS (SELECT 1 FROM reset) AND id >> 10 IN (SELECT entry FROM reset)
                              AND id BETWEEN (SELECT low FROM ids) AND (SELECT high FROM ids)
                              AND timeliness NOT IN ('NA', 'IMPORTED') AND day BETWEEN (SELECT day FROM first) AND :to),
last AS MATERIALIZED (
    SELECT (SELECT max(recorded) FROM entry) / 1000000 AS day, (SELECT max(recorded_at_ms) FROM entry) AS at_ms),
unrecorded AS MATERIALIZED (
    SELECT p.* FROM last CROSS JOIN planned p
    WHERE p.day BETWEEN :from AND min(:to, last.day) AND p.teacher IS NOT NULL
      AND NOT EXISTS (SELECT 1 FROM lesson_held l WHERE l.day = p.day AND l.slot = p.slot AND l.page = p.page)
      AND EXISTS (SELECT 1 FROM on_page r WHERE r.page = p.page AND p.day >= r.from_day AND p.day < r.until)
      AND NOT EXISTS (SELECT 1 FROM staff_away a WHERE a.person = p.teacher AND p.day BETWEEN a.from_day AND a.to_day)),
missing AS MATERIALIZED (
    SELECT p.teacher AS actor, count(*) AS lessons FROM last CROSS JOIN unrecorded p
    WHERE lesson_is_overdue(p.page, p.day, p.teacher, last.at_ms) GROUP BY p.teacher)
SELECT name(t.actor) AS "Учитель", ifnull(c.entries, 0) AS "Записей", ifnull(c.on_time, 0) AS "В срок",
       ifnull(c.grace, 0) - ifnull(x.grace, 0)
           AS "=printf('До %d:%02d следующего дня', next_day_minutes(:to) / 60, next_day_minutes(:to) % 60)",
       ifnull(c.extended, 0) + ifnull(x.grace + x.late, 0) AS "Срок продлён",
       ifnull(c.opened, 0) AS "Раньше было нельзя",
       ifnull(c.late, 0) - ifnull(x.late, 0) AS "Поздно",
       100.0 * (c.late - ifnull(x.late, 0)) / c.entries AS "Поздно, %",
       ifnull(m.lessons, 0) AS "Уроков не записано",
       (SELECT count(*) FROM ahead a WHERE a.actor = t.actor) AS "Неверное время сервера",
       ifnull(c.grace, 0) - ifnull(x.grace, 0) AS "До 12:00 следующего дня"
FROM (SELECT actor FROM counted UNION SELECT actor FROM missing) t
LEFT JOIN counted c USING (actor) LEFT JOIN extended x USING (actor) LEFT JOIN missing m USING (actor)
ORDER BY "Поздно" + "Уроков не записано" DESC, 1 COLLATE ru;
