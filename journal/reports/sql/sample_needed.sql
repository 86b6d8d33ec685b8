-- For table_rows.c: the events that corrections.sql may read. They are compared in every sample.
-- sample_fill.c puts the same events into the auditor's tables. A row that is forged into this set, or out of it,
-- is a difference too. is_act: the register also reads the event's row in `entry`.
-- As one statement this takes several times as long, because SQLite is slow to prepare that.
CREATE TEMP TABLE signed AS     -- between the events since and until, all days up to last_day count as signed
SELECT id AS since, lead(id, 1, 1 << 62) OVER w AS until, max(last_day) OVER w AS last_day FROM (
    -- include: signed_periods
) WINDOW w AS (ORDER BY id);

-- What was corrected or voided, the corrections, and what was recorded after the signing. A correction has the
-- kind of what it corrects.
INSERT INTO found
SELECT id, kind, gone, lesson, work, false FROM result_event WHERE gone > 0;
INSERT INTO found
SELECT e.id, e.kind, e.gone, e.lesson, e.work, true
FROM (SELECT kind, gone FROM found) f CROSS JOIN result_event e ON e.kind = f.kind AND e.id = f.gone;
INSERT INTO found
SELECT id, kind, gone, lesson, work, true FROM signed CROSS JOIN result_event ON id > since AND id <= until WHERE day <= last_day;

INSERT OR IGNORE INTO needed
SELECT gone FROM found WHERE gone > 0
UNION ALL SELECT id FROM found
-- The register finds the page of a mark through its lesson.
UNION ALL SELECT l.id FROM found e CROSS JOIN lesson_held_all l ON l.id < e.id AND l.lesson = ifnull(e.lesson, (
    SELECT w.lesson FROM work_set_all w WHERE w.work = e.work AND w.id < e.id ORDER BY w.id DESC));
