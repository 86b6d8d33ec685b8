-- title: Пробелы и расхождения
-- parameters: from day, to day
-- roles: head, deputy
-- columns: day, slot, class, subject, teacher, gap, pupil
WITH span (from_day, to_day) AS (SELECT :from, :to),
-- include: found_gaps
SELECT date_text(f.day) AS "День", f.slot AS "Урок", ifnull(p.owner, name(p.pupil)) AS "Класс",
       p.subject_name AS "Предмет", name(f.teacher) AS "Учитель", f.what AS "Расхождение", name(f.pupil) AS "Ученик"
FROM gap f JOIN page p USING (page)
ORDER BY f.day, iif(f.slot IS NULL, NULL, lesson_time(f.page, f.day, f.slot)), CAST(p.owner AS INTEGER),
         3 COLLATE ru, 4 COLLATE ru, 7 COLLATE ru;
