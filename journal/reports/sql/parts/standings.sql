-- How each pupil of cells.sql stands. A pupil with both a 2 and н/а counts once, as failing.
standing AS MATERIALIZED (
    SELECT *, CASE WHEN n2 + failed > 0 THEN 'не успевает' WHEN unassessed > 0 THEN 'есть н/а'
                   WHEN n3 = 1 THEN 'одна тройка' WHEN n3 > 1 THEN 'с тройками' WHEN n4 > 0 THEN 'на «4» и «5»'
                   WHEN n5 > 0 THEN 'на «5»' WHEN passed > 0 THEN 'зачтено' END AS standing
    FROM (SELECT is_now, class_id, pupil,
                 -- include: counts
          FROM cell GROUP BY period, class_id, pupil)),
