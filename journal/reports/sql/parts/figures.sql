-- The four figures of each row of the table `line`, which has the columns of sums.sql. Of its `counted` pupils or marks,
-- `successes` pass and `goods` are 4 or 5. Percents are in tenths and the mean is in hundredths, rounded half up, so a
-- difference is that of the numbers on the paper. SQLite gives NULL for a division by 0.
figure AS MATERIALIZED (
    SELECT *, (2000 * successes + counted) / (2 * counted) AS success, (2000 * goods + counted) / (2 * counted) AS quality,
           (20 * (100 * n5 + 64 * n4 + 36 * n3 + 16 * n2 + 7 * unassessed) + numbers + unassessed)
               / (2 * (numbers + unassessed)) AS learning,
           (200 * (5 * n5 + 4 * n4 + 3 * n3 + 2 * n2) + numbers) / (2 * numbers) AS average
    FROM (SELECT *, n5 + n4 + n3 + n2 AS numbers FROM line))
