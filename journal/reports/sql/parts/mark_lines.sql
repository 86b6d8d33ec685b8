-- The table `line` of figures.sql where marks are counted, not pupils. It adds up the table `part` by teacher, subject
-- and class. In a row of totals, subject or class is 0.
line AS (
    SELECT *, n5 + n4 + n3 + n2 + unassessed AS counted, n5 + n4 + n3 AS successes, n5 + n4 AS goods
    FROM (SELECT is_now, teacher, subject, class_id,
                 -- include: sums
          FROM part GROUP BY is_now, teacher, subject, class_id)),
