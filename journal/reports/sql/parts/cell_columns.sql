-- The columns of a report that shows the cell c of the subject d.
d.name AS "Предмет", iif(typeof(c.mark) = 'text', mark_text(c.mark, 0), c.mark) AS "Отметка",
iif(c.is_open AND typeof(c.mark) = 'integer', 'да', NULL) AS "По средней",
(SELECT group_concat(name(h.teacher), ', ') FROM holder h WHERE h.period = c.period AND h.page = c.page) AS "Учитель"
