-- The lessons from :from to :to that a teacher held only as a substitute, even if the page is his own: he brought his subject.
-- Lessons that were recorded below feature level 12 were paid as his own hours, and stay so.
held_instead AS MATERIALIZED (
    SELECT l.id FROM planned q CROSS JOIN held l USING (day, slot, page, teacher)
    LEFT JOIN corrected c ON c.id = l.id JOIN entry e ON e.entry = ifnull(c.place, l.id) >> 10
    WHERE q.day BETWEEN :from AND :to AND q.absent IS NOT NULL AND e.level >= 12 AND NOT EXISTS (
        SELECT 1 FROM planned o
        WHERE o.day = q.day AND o.slot = q.slot AND o.page = q.page AND o.teacher = q.teacher AND o.absent IS NULL)),
