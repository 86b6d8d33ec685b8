-- Brings the tables up to date that are computed from others. :first is the first row id that they do not know yet.

INSERT INTO event_count
SELECT day, actor, timeliness, due % 1000000 = 0, count(*) FROM event WHERE id >= :first AND timeliness <> 'NA'
GROUP BY 1, 2, 3, 4;

INSERT INTO corrected
WITH RECURSIVE link AS MATERIALIZED (SELECT id, replaces FROM event WHERE id >= :first AND replaces > 0),
version (id, place) AS (
    SELECT l.id, ifnull(c.place, l.replaces) FROM link l LEFT JOIN corrected c ON c.id = l.replaces
    WHERE l.replaces NOT IN (SELECT id FROM link)
    UNION ALL SELECT l.id, v.place FROM version v JOIN link l ON l.replaces = v.id)
SELECT id, place FROM version;

-- Whatever on_page_anew reads, and planned_anew. A correction is an event of the same kind.
DELETE FROM on_page WHERE EXISTS (
    SELECT 1 FROM event
    WHERE id >= :first AND kind IN ('school_year_opened', 'page_opened', 'pupil_enrolled', 'pupil_moved', 'pupil_left',
        'group_joined', 'group_left', 'individual_plan_set', 'entry_voided'));
INSERT INTO on_page SELECT * FROM on_page_anew WHERE NOT EXISTS (SELECT 1 FROM on_page);

DELETE FROM planned WHERE EXISTS (
    SELECT 1 FROM event
    WHERE id >= :first AND kind IN ('school_year_opened', 'calendar_day_set', 'page_opened', 'timetable_set',
        'teaching_assigned', 'teaching_ended', 'substitution_set', 'lesson_cancelled', 'lesson_moved', 'entry_voided'));
INSERT INTO planned SELECT * FROM planned_anew WHERE NOT EXISTS (SELECT 1 FROM planned) ORDER BY day;

ANALYZE on_page;
ANALYZE planned;
