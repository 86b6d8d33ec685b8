-- The first day on which the rows from :first on may change `planned`; NULL: on none. A row counts if it is new, or has
-- just gone. fill_facts.c knows the kinds that change every day of every year.
WITH
moved AS (                      -- the calendar of a group's page, or of a pupil's own, follows the pupils' classes
    SELECT pupil, day FROM pupil_enrolled_all WHERE id >= :first OR gone >= :first
    UNION ALL SELECT pupil, day FROM pupil_moved_all WHERE id >= :first OR gone >= :first
    UNION ALL SELECT pupil, day FROM pupil_left_all WHERE id >= :first OR gone >= :first),
opened AS NOT MATERIALIZED (
    SELECT o.page, o."group", o.pupil, o.day, ifnull(y.first_day, 0) AS first_day
    FROM page_opened_all o LEFT JOIN school_year_opened_all y USING (year)),
touched (page) AS MATERIALIZED (
    SELECT page FROM teaching_assigned_all WHERE id >= :first OR gone >= :first
    UNION SELECT page FROM teaching_ended_all WHERE id >= :first OR gone >= :first
    UNION SELECT page FROM timetable_set_all WHERE id >= :first OR gone >= :first
    UNION SELECT o.page FROM group_joined_all j CROSS JOIN opened o USING ("group") WHERE j.id >= :first OR j.gone >= :first
    UNION SELECT o.page FROM moved m CROSS JOIN group_joined_all j USING (pupil) CROSS JOIN opened o USING ("group")
          WHERE max(j.day, o.first_day) >= m.day
    UNION SELECT o.page FROM moved m CROSS JOIN opened o USING (pupil) WHERE max(o.day, o.first_day) >= m.day),
begun AS (                      -- calendar years that have their first entry: see skip_unused_years() of fill_facts.c
    SELECT year FROM (SELECT DISTINCT recorded / 10000000000 AS year FROM entry WHERE entry >= :first >> 10)
    WHERE NOT EXISTS (SELECT 1 FROM entry
        WHERE recorded BETWEEN year * 10000000000 AND (year + 1) * 10000000000 AND +entry < :first >> 10))
SELECT min(day) FROM (
    SELECT first_day AS day FROM opened WHERE page IN touched
    UNION ALL SELECT (year - 1) * 10000 + 101 FROM begun
    UNION ALL SELECT to_day FROM lesson_moved_all WHERE page IN touched -- a lesson may be moved out of its year
    UNION ALL SELECT min(day, to_day) FROM lesson_moved_all WHERE id >= :first OR gone >= :first
    UNION ALL SELECT day FROM lesson_cancelled_all WHERE id >= :first OR gone >= :first
    UNION ALL SELECT day FROM calendar_day_set_all WHERE id >= :first OR gone >= :first
    UNION ALL SELECT last_day FROM staff_dismissed_all WHERE id >= :first OR gone >= :first
    UNION ALL SELECT from_day FROM substitution_set_all WHERE id >= :first OR gone >= :first);
