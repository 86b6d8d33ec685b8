-- For table_rows.c, after sample_needed.sql: the rows of `entry` that corrections.sql may read.
INSERT OR IGNORE INTO needed_entry
SELECT id >> 10 FROM event WHERE NOT is_sampled(kind)
UNION ALL SELECT gone >> 10 FROM found WHERE gone > 0
UNION ALL SELECT id >> 10 FROM found WHERE is_act;
