-- parameters: period period
-- columns: rests_on, assessed, excellent, good, with_threes, failing, not_assessed, successful, without_threes, estimated
-- columns: periods
WITH wanted AS (SELECT class_id FROM class),
with_before AS (SELECT false),
-- include: cells
-- include: standings
-- include: class_lines
total AS (SELECT * FROM line WHERE is_now AND stage = 99 AND counted > 0)
SELECT counted, counted, tops, fours, one_three + threes, failing, unassessed_pupils, successes, goods, estimated,
       period_text(p.period_kind, p.number) || iif(p.last_grade > 0, printf(', %d–%d кл.', max(1, p.first_grade), p.last_grade), '')
           || iif(counted IS NULL, ': отметок нет', '')
FROM period_defined p LEFT JOIN total WHERE p.period = :period;
