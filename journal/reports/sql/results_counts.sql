-- title: Сколько учеников не успевают или имеют одну тройку
-- parameters: period period
-- roles: head, deputy
-- columns: failing, one_three
-- It counts the pupils whom results_pupils names, and needs neither their names nor the period before.
WITH wanted AS (SELECT class_id FROM class),
with_before AS (SELECT false),
-- include: cells
-- include: standings
counted AS (
    SELECT count(*) FILTER (WHERE standing = 'не успевает') AS failing, count(*) FILTER (WHERE standing = 'одна тройка') AS one_three
    FROM standing)
SELECT failing AS "Не успевают", one_three AS "С одной тройкой" FROM counted;
