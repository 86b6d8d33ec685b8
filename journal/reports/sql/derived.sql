-- Brings the tables up to date that are computed from others. :first is the first row id that they do not know yet.
-- touched_event has at least the rows of `event` from there on: see fill.c.

INSERT INTO event_count
SELECT day, actor, timeliness, due % 1000000 = 0, count(*), min(id), max(id)
FROM touched_event WHERE id >= :first AND timeliness NOT IN ('NA', 'IMPORTED')
GROUP BY 1, 2, 3, 4;

INSERT INTO corrected
WITH RECURSIVE link AS MATERIALIZED (SELECT id, replaces FROM touched_event WHERE id >= :first AND replaces > 0),
version (id, place) AS (
    SELECT l.id, ifnull(c.place, l.replaces) FROM link l LEFT JOIN corrected c ON c.id = l.replaces
    WHERE l.replaces NOT IN (SELECT id FROM link)
    UNION ALL SELECT l.id, v.place FROM version v JOIN link l ON l.replaces = v.id)
SELECT id, place FROM version;
