"""zhurnalctl import gives brothers and sisters the same parents, and joins no strangers."""
import collections
import pathlib
import random
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lib"))
from alone import Count, Node, append  # noqa: E402
from lists import BASE, School, today  # noqa: E402

HEADER = "ФИО;Класс;Мать;Отец;Телефон\n"
MOTHER, FATHER = "Рогова Анна Олеговна", "Рогов Илья Петрович"
LEV = f"Рогов Лев Ильич;6А;{MOTHER};{FATHER};89001234567\n"
ADA = f"Рогова Ада Ильинична;6Б;{MOTHER};{FATHER};\n"
ZOYA = f"Рогова Зоя Марковна;6Б;{MOTHER};Рогов Марк Львович;89007654321\n"


def adults(result):
    return sorted(note["name"] for note in result.json["new"] if "guardian" in note["text"])


def three_children(count, node):
    school, rows = School(node, BASE), HEADER + LEV + ADA + ZOYA
    result = school.load(rows, "--dry-run")
    count.expect("both parents agree: one family is proposed", len(adults(result)) == 4 and
                 result.names("families") == ["Рогова Ада Ильинична"] and result.has("families", "Рогов Лев"), result)
    count.expect("a name alone is one question, with both children", len(result.json["questions"]) == 1 and
                 result.has("questions", "Рогова Зоя Марковна 6Б", "Рогов Лев Ильич 6А", FATHER), result)
    family, namesake = result.key("Ада", "families"), result.key(MOTHER)
    said = school.run(school.write(rows), "--dry-run").stderr
    count.expect("the command offers both answers", f"{family}=new" in said and f"{namesake}=same" in said, said)
    for what, answers, number in (("one answer parts both parents", {family: "new"}, 6),
                                  ("an answer joins the half-sister's mother", {namesake: "same"}, 3),
                                  ("and so does namesakes=same", {"namesakes": "same"}, 3),
                                  ("namesakes=likely leaves another father's apart", {"namesakes": "likely"}, 4)):
        result = school.load(rows, "--dry-run", **answers)
        count.expect(what, len(adults(result)) == number, result)
    school.load(rows)
    count.expect("a second load asks and records nothing", not school.load(rows).json["questions"] and
                 not school.load(rows).json["families"] and school.load(rows).recorded == 0)


def telephones(count, node):
    school = School(node, BASE)
    for what, header, first, second, number in (
            ("in another form", "Мать;Телефон", "{};8 (900) 123-45-67", "{};+79001234567", 1),
            ("in her cell", "Мать", "{} 8-900-123-45-67", "{}, тел. 9001234567", 1),
            ("one of two", "Мать;Тел.", "{};89007654321 89001234567", "{};89001234567", 1),
            ("another one", "Мать;Телефон", "{};89001234567", "{};89001234568", 2),
            ("that fills a form", "Мать;Телефон", "{};80000000000", "{};80000000000", 2),
            ("of their work", "Мать;Рабочий телефон", "{};89001234567", "{};89001234567", 2),
            ("but another name", "Мать;Телефон", "{};89001234567", "Рогова Ия Львовна;89001234567", 2)):
        rows = f"ФИО;Класс;{header}\nРогов Лев;6А;{first}\nРогова Ада;6Б;{second}\n"
        result = school.load(rows.replace("{}", MOTHER), "--dry-run")
        count.expect(f"a name and a telephone {what}", len(adults(result)) == number, result)
    result = school.load(HEADER + "".join(f"Рогов {name};6А;Рогова А. О.;Рогов И. П.;\n" for name in ("Лев", "Ян")),
                         "--dry-run")
    count.expect("initials of both parents are one question",
                 len(adults(result)) == 4 and len(result.json["questions"]) == 1, result)


def a_later_child(count, node):
    school = School(node, BASE)
    school.load(HEADER + LEV)
    for what, rows, new in (("alone", ADA, []), ("above her brother", ADA + LEV, []),
                            ("by a telephone", f"Рогова Ада;6Б;{MOTHER};;89001234567\n" + LEV, []),
                            ("but not by a name", f"Рогова Ада;6Б;{MOTHER};;\n", [MOTHER])):
        result = school.load(HEADER + rows, "--dry-run")
        count.expect(f"a newcomer gets the parents of the journal {what}", result.code == 0 and adults(result) == new,
                     result)
    count.expect("  an answer about one parent holds as before",
                 adults(school.load(HEADER + f"Рогова Ада;6Б;{MOTHER};{FATHER};\n", "--dry-run",
                                    **{result.key(MOTHER): "journal"})) == [FATHER])
    ids = {person.given_name: number for number, person in school.roster()[0].items()}
    school.as_head({"day": today(), "guardian_unlinked": {"guardian": ids["Илья"], "pupil": ids["Лев"]}})
    for rows in ADA, ADA + LEV:
        result = school.load(HEADER + rows, "--dry-run")
        count.expect("who has lost a diary is not proposed for another", FATHER in adults(result), result)


def leave_to_acting_head(school):
    request = school.node.request(0, 0)
    request.draft.school = school.number
    request.draft.ClearField("actor")
    request.draft.events.add(
        day=today(), role_revoked={"person": school.person("Орлова"), "role": "ROLE_HEAD", "last_day": 20250930})
    request.draft.events.add(
        day=today(),
        acting_head_appointed={"person": school.person("Нечаева"), "from_day": 20251001, "to_day": 20991231})
    with school.node.channel("founder") as channel:
        append(channel, request)


def under_the_protection(count, node):
    def renamed(surname, other, child):
        users = BASE["users"].replace("Громов,Фёдор", f"{surname},Фёдор").replace("Ершова", other)
        return {**BASE, "users": users.replace(f"{child},\n", f"{child},office\n")}

    school = School(node, BASE)
    school.give_mark("Громов")
    school.as_head({"day": today(), "card_issued": {"person": school.person("Орлова"), "nonce": 1}},
                   {"day": today(), "protection_set": {"on": True}})
    result = school.load(renamed("Громовой", "Ершова", "2013-12-25"))
    count.expect("the head records a marked pupil's name and the secretary's child", result.recorded == 2, result)
    leave_to_acting_head(school)
    result = school.undo("--dry-run")
    count.expect("  nobody else takes them back",
                 result.json.get("events") == 0 and result.has("deputy", "with two-factor sign-in"), result)
    result = school.load(renamed("Громовых", "Ершовская", "2014-11-02"))
    count.expect("  or records such, but the rest of the list goes in",
                 result.json.get("recorded") == 1 and result.has("deputy", "Громовых", "only the head can rename") and
                 result.has("deputy", "Зуева", "only the head can link"), result)


def generated(seed, size):
    """Rows, and for each pupil the true parents. A fifth have an elder sibling, and names are few enough to repeat."""
    rng = random.Random(seed)
    surnames = [a + b for a in "Бел Вол Гром Дуб Ерш Жук Зим Кот Лис Мак Нос Орл Пан Рог Сом".split()
                for b in ("ов", "ков", "анов", "ичев")]
    men = "Иван Олег Глеб Марк Роман Денис Антон Борис Егор Тимур Артур Максим".split()
    women = "Анна Вера Инна Нина Ольга Елена Ирина Мария Дарья Юлия Зоя Яна".split()
    families, couples, rows, truth = [], set(), [], {}
    while len(rows) < size:
        if families and rng.random() < 0.2:
            family = rng.choice(families)
        else:
            surname = rng.choice(surnames)
            family = (f"{surname}а {rng.choice(women)} {rng.choice(men)}овна",
                      f"{surname} {rng.choice(men)} {rng.choice(men)}ович" if rng.random() < 0.85 else "",
                      f"89{100000123 + 1009 * len(families)}", len(families))
            if family[1] and family[:2] in couples:
                continue
            couples.add(family[:2])
            families.append(family)
        born = f"{2012 + len(rows) // 336}-{1 + len(rows) // 28 % 12:02}-{1 + len(rows) % 28:02}"
        rows.append(f"{family[0].split()[0]} {rng.choice(women)} {rng.choice(men)}овна;{born};6{rng.choice('АБ')};"
                    f"{family[0]};{family[1]};{family[2] if rng.random() < 0.8 else ''}\n")
        truth[born] = family
    return "ФИО;Дата рождения;Класс;Мать;Отец;Телефон\n" + "".join(rows), truth


def a_whole_school(count, node):
    for seed in 1, 2:
        (rows, truth), school = generated(seed, 1000), School(node, BASE)
        result = school.load(rows)
        persons, families_of = school.roster()[0], collections.defaultdict(set)
        for link in school.events("guardian_linked"):
            if persons[link.pupil].surname != "Громов" or persons[link.pupil].given_name != "Фёдор":
                families_of[link.guardian].add(truth[persons[link.pupil].birth_date])
        real = sum(1 + bool(family[1]) for family in set(truth.values()))
        questions = [note for note in result.json["questions"] if "guardian" in note["text"]]
        print(f"seed {seed}: {len(questions)} questions, {len(families_of)} accounts for {real} adults")
        count.expect("no account has children of two families",
                     families_of and all(len(own) == 1 for own in families_of.values()), result)
        count.expect("  few adults have two accounts, and few questions are asked",
                     len(families_of) <= real + 25 and len(questions) <= 110)


def main():
    count = Count()
    with tempfile.TemporaryDirectory() as temporary, Node(pathlib.Path(temporary) / "node", empty=True) as node:
        for check in three_children, telephones, a_later_child, under_the_protection, a_whole_school:
            check(count, node)
    return count.end()


if __name__ == "__main__":
    sys.exit(main())
