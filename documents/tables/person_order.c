/* Distinguishes a given name from a surname. Endings cannot: «Марина» ends as «Панина» does. */
#include "documents/tables/person_name.h"
#include "documents/tables/values.h"

#include <string.h>

/* A given name that is missing here only gives no evidence, so the list need not be complete. */
static const char *const given_names[] = {
    "ада|аделина|агата|аида|айгуль|айша|аиша|алевтина|александра|алёна|алина|алиса|алия|алла|алсу|"
    "альбина|амина|анастасия|ангелина|анжела|анжелика|анна|антонина|арина|ася|валентина|валерия|"
    "варвара|василиса|вера|вероника|виктория|галина|гульнара|дарина|дарья|диана|дина|динара|ева|"
    "евгения|екатерина|елена|елизавета|есения|жанна|залина|зарема|зарина|зинаида|злата|зоя|зульфия",
    "инна|ирина|ия|камила|камилла|карина|кира|кристина|ксения|лариса|лейла|лидия|лилия|луиза|"
    "любовь|людмила|мадина|майя|малика|маргарита|марина|мария|марьям|милана|милена|мирослава|"
    "надежда|наталия|наталья|нина|оксана|олеся|ольга|патимат|полина|раиса|регина|роза|сабина|"
    "светлана|софия|софья|таисия|тамара|татьяна|ульяна|фатима|хава|хеда|элина|эльвира|юлия|яна",
    "адам|айдар|александр|алексей|али|амир|анатолий|андрей|антон|арсений|артём|артемий|артур|аслан|"
    "ахмад|ахмед|богдан|борис|вадим|валентин|валерий|василий|виктор|виталий|владимир|владислав|"
    "вячеслав|геннадий|георгий|глеб|григорий|давид|дамир|даниил|данил|данила|денис|дмитрий|евгений|"
    "егор|захар|ибрагим|иван|игорь|ильдар|илья|иса|ислам|кирилл|константин|лев|леонид",
    "магомед|макар|максим|марат|марк|матвей|мирон|михаил|муса|никита|николай|олег|павел|пётр|"
    "платон|рамзан|ринат|родион|роман|руслан|рустам|савелий|семён|сергей|станислав|степан|тимофей|"
    "тимур|умар|фёдор|эдуард|эльдар|юрий|яков|ян|ярослав",
};

bool person_name_is_given(const char *text)
{
    for (size_t i = 0; i < sizeof given_names / sizeof *given_names; i++) {
        if (value_is(text, given_names[i])) {
            return true;
        }
    }
    return false;
}

/* Returns 2 for a certain surname, 1 for a possible one, 0 if unknown, and -2 for a given name. */
static int weigh_surname(const char *word)
{
    static const char *const endings[] = {
        "ин", "ина", "ын", "ына", "ский", "цкий", "ук", "юк", "ян", "дзе", "швили", "ых", NULL};
    return person_name_is_given(word)                   ? -2
        : person_name_is_surname(word)                  ? 2
        : person_name_ends(word, endings, strlen("Па")) ? 1
                                                        : 0;
}

int person_name_order(const char *first, const char *second)
{
    const int of_first = weigh_surname(first);
    const int of_second = weigh_surname(second);
    if (of_second == 2 && of_first < 2) {
        return 2;
    }
    /* Endings can mislead. So from here on, only a known given name is taken to come first. */
    return of_second > of_first ? (of_first < 0) + (of_first < 0 && of_second > 0)
                                : -2 * (of_second < of_first);
}

bool person_name_can_turn(const struct person_name *name)
{
    return name->given[0] != '\0' && strchr(name->given, '.') == NULL &&
        !person_name_is_patronymic(name->patronymic) && !value_has(name->surname, "уулу|uulu");
}

struct person_name person_name_turned(struct notes *notes, struct person_name name)
{
    return name.patronymic[0] == '\0'
        ? (struct person_name){name.given, name.surname, ""}
        : (struct person_name){
              name.patronymic, notes_format(notes, "%s %s", name.surname, name.given), ""};
}
