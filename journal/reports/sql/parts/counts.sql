-- Columns that count the cells of a group.
sum(mark IS 5) AS n5, sum(mark IS 4) AS n4, sum(mark IS 3) AS n3, sum(mark IS 2) AS n2,
sum(mark IS 'NOT_ASSESSED') AS unassessed, sum(mark IS 'EXEMPT') AS exempt, sum(mark IS 'PASSED') AS passed,
sum(mark IS 'FAILED') AS failed, sum(is_open AND typeof(mark) = 'integer') AS estimated, sum(mark IS NULL) AS empty
