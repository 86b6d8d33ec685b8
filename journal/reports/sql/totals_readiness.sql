-- parameters: day day
-- columns: rests_on, ready_on_time, ready_late, not_ready, readiness_note
WITH line (section, total, missing, filled_at, state) AS (
-- include: ../readiness
)
SELECT NULL, sum(state = 'в срок'), sum(state = 'с опозданием'), sum(state = 'не готово'),
       iif(min(state = 'не готово'), 'Учебный год не открыт', group_concat(iif(state = 'не готово', section, NULL), ', '))
FROM line;
