-- The school year that has begun last by :day. It lasts through its summer.
this_year AS (SELECT year, first_day FROM school_year_opened WHERE first_day <= :day ORDER BY first_day DESC LIMIT 1),
