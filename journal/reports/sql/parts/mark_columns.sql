-- The columns of a report of mark_lines.sql that count the marks of each kind.
n.n5 AS "«5»", n.n4 AS "«4»", n.n3 AS "«3»", n.n2 AS "«2»", n.unassessed AS "Н/а", n.exempt AS "Освобождены",
n.passed AS "Зачёт", n.failed AS "Незачёт",
