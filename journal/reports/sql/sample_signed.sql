-- For sample_fill.c: the last day that counts as signed.
SELECT max(last_day) FROM (
    -- include: signed_periods
);
