-- A row for each period that was ever signed. id: its first signing, on any page. The closing of a year signs all its periods.
-- The rules keep the days of a signed period. One that is added to a closed year counts as signed from then on.
SELECT last_day, max(defined, min(ifnull(first, closed), ifnull(closed, first))) AS id FROM (
    SELECT id AS defined, last_day,
           (SELECT min(id) FROM page_signed_off_all WHERE period = p.period) AS first,
           (SELECT min(id) FROM year_closed_all WHERE year = p.year) AS closed
    FROM period_defined_all p)
WHERE ifnull(first, closed) IS NOT NULL
