-- parameters: day day
-- columns: rests_on, schools_ready, ready_on_time, ready_late, not_ready, readiness_note
WITH line (section, total, missing, filled_at, state) AS (
-- include: ../readiness
)
SELECT NULL, min(state = 'в срок'), sum(state = 'в срок'), sum(state = 'с опозданием'), sum(state = 'не готово'),
       iif(min(state = 'не готово'), 'Ничего не заполнено', group_concat(iif(state = 'не готово', section, NULL), ', '))
FROM line;
