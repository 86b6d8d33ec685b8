-- Columns that add up those of counts.sql.
sum(n5) AS n5, sum(n4) AS n4, sum(n3) AS n3, sum(n2) AS n2, sum(unassessed) AS unassessed, sum(exempt) AS exempt,
sum(passed) AS passed, sum(failed) AS failed, sum(estimated) AS estimated, sum(empty) AS empty
