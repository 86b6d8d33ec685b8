-- The last columns of a report of figures.sql. n is a figure of this period, and b the same one of the period before.
n.success / 10.0 AS "Успеваемость, %", b.success / 10.0 AS "Успеваемость: было",
(n.success - b.success) / 10.0 AS "Успеваемость: разница",
n.quality / 10.0 AS "Качество, %", b.quality / 10.0 AS "Качество: было", (n.quality - b.quality) / 10.0 AS "Качество: разница",
n.learning / 10.0 AS "СОУ, %", b.learning / 10.0 AS "СОУ: было", (n.learning - b.learning) / 10.0 AS "СОУ: разница",
n.average / 100.0 AS "Средний балл", b.average / 100.0 AS "Средний балл: было",
(n.average - b.average) / 100.0 AS "Средний балл: разница",
n.estimated AS "Отметок по средней", n.empty AS "Пустых клеток"
