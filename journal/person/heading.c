#include "journal/person/heading.h"

#include "journal/model/quote.h"
#include "journal/person/item.h"
#include "journal/rules/retention.h"
#include "proto/short_names.h"

#include <stdio.h>

#define COUNT(array) (sizeof(array) / sizeof *(array))

enum { TERMS_SIZE = 2048 };

/* A text that is NULL here is generated for each export. */
static const struct {
    const char *label, *text;
} STATEMENTS[] = {
    {"Зачем",
        "Чтобы вести учёт успеваемости и посещаемости и сообщать о них ученику и его родителям."},
    {"На каком основании",
        "Школа обязана вести этот учёт по статье 28 закона № 273-ФЗ «Об образовании в Российской "
        "Федерации». Согласие для этого не требуется (статья 6 закона № 152-ФЗ). Адрес почты и "
        "номер телефона для уведомлений школа хранит с согласия того, кто их указал."},
    {"Откуда данные",
        "Их вносят в журнал сотрудники школы, а сообщения и подписки – также родители и ученики. У "
        "каждой записи ниже указано, когда и в какой роли её внесли."},
    {"Как они обрабатываются",
        "В электронном журнале: запись, хранение, исправление, показ, печать, уведомления, "
        "резервное копирование, удаление текстов. Отметки ставит учитель, а не программа."},
    {"У кого есть доступ",
        "У директора и завучей – ко всему журналу. У классного руководителя – к своему классу, у "
        "учителя – к своим страницам. У секретаря – к спискам и приказам, а к дневнику – чтобы "
        "распечатать его по просьбе семьи. У ученика и родителей – к своему дневнику. Весь журнал "
        "доступен также администраторам серверов и проверяющим, которых они допустили. Серверы "
        "записывают, кто читал данные. Этот список можно запросить у директора."},
    {"Сколько они хранятся", NULL},
    {"Ваши права",
        "Вы можете потребовать исправить неточные данные, а также скрыть или уничтожить те, "
        "которые получены незаконно или больше не нужны. Вы можете отозвать своё согласие. Для "
        "этого обратитесь к директору. Ответ школы можно обжаловать в Роскомнадзоре или в суде."},
    {"Что ещё сообщит школа",
        "Свой адрес, кто по её поручению обслуживает серверы и доставляет уведомления, передаются "
        "ли данные за границу и как школа их защищает. В журнале этих сведений нет."},
};

static const char *const OMISSIONS[] = {
    "Данных других детей и других родителей. Из общих записей, например из переклички, взята "
    "только "
    "часть об этом человеке. Тексты приведены так, как их написали авторы.",
    "Паролей, кодов для входа и адресов календаря.",
    "Того, что относится ко всему классу: тем уроков, общих домашних заданий, расписания. Уроки, "
    "на "
    "которых ученик был, не перечислены: журнал отмечает только пропуски и опоздания.",
};

static const char OMISSION_OF_LETTERS[] =
    "Той вашей переписки со школой, которая может касаться другого вашего ребёнка. Она есть в "
    "выписке о вас самих. Её выдаёт директор.";

static const char *terms(char out[TERMS_SIZE])
{
    char words[RETENTION_TERMS][RETENTION_WORDS_SIZE];
    for (enum retention_term term = RETENTION_NAME; term < RETENTION_TERMS; term++) {
        (void)retention_words(term, words[term]);
    }
    (void)snprintf(out, TERMS_SIZE,
        "Имя и дата рождения ученика или сотрудника – %s, а родителя – %s. Замечания, сообщения и "
        "пояснения – %s. Телефон, адреса и пароли – до отзыва согласия или %s. Затем их "
        "уничтожают по решению директора. Отметки, пропуски и приказы остаются в журнале под "
        "номером, без имени. Школа может установить другие сроки своим актом.",
        words[RETENTION_NAME], words[RETENTION_GUARDIAN_NAME], words[RETENTION_NOTE],
        words[RETENTION_CONTACT]);
    return out;
}

static bool add_omission(struct source *source, Zhurnal__V1__PersonHeading *out, const char *text)
{
    char *copy = source_copy(source, text);
    return SOURCE_ADD(source, out, omissions, copy);
}

Zhurnal__V1__PersonHeading *heading_of(struct source *source, const struct whom *whom)
{
    char text[TERMS_SIZE];
    Zhurnal__V1__PersonHeading *out = source_new(source, &zhurnal__v1__person_heading__descriptor);
    if (out == NULL) {
        return NULL;
    }
    out->name = source_person_name(source, whom->person.at[0]);
    out->school_name = quote_school_name(source, 0);
    out->made_at = item_moment(source, source->reader->now_ms);
    if (whom->guardian.count > 0) {
        out->guardian_name = source_person_name(source, whom->guardian.at[0]);
    }
    bool ok = out->name != NULL && out->made_at != NULL && out->guardian_name != NULL &&
        item_add_detail(source, &out->statements, &out->n_statements,
            "Кто обрабатывает данные (оператор)", out->school_name);
    for (size_t i = 0; ok && i < COUNT(STATEMENTS); i++) {
        ok = item_add_detail(source, &out->statements, &out->n_statements, STATEMENTS[i].label,
            STATEMENTS[i].text != NULL ? STATEMENTS[i].text : terms(text));
    }
    for (size_t i = 0; ok && i < COUNT(OMISSIONS); i++) {
        ok = add_omission(source, out, OMISSIONS[i]);
    }
    return ok && (whom->siblings.count == 0 || add_omission(source, out, OMISSION_OF_LETTERS))
        ? out
        : NULL;
}
