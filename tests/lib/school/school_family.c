/* What only a school in good order has: a family with two children, and the letters of the class
 * teachers. No letter is sent twice, and in the holidays one comes each week. */
#include "tests/lib/school/school_writing.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

enum { YOUNGER_GRADE = 3, ELDER_GRADE = 7, PRIMARY_GRADES = 4 };
enum { SUMMER_FROM = 527, SET_UP_DATE = 828, LETTER_MINUTE = 12 * 60, READ_AFTER_DAYS = 8 };

/* The families of the primary grades; those of the other grades, without or with the pupils. */
enum readers { PRIMARY, PARENTS, PUPILS_TOO };

struct letter {
    uint32_t date; /* 1230 is 30 December. */
    enum readers readers;
    const char *text;
};

// clang-format off
static const struct letter letters[] = {
    {903, PRIMARY, "Уважаемые родители! Подпишите, пожалуйста, сменную обувь и спортивную форму."},
    {909, PARENTS, "Уважаемые родители! Собрание будет 16 сентября в 17:30 в нашем кабинете."},
    {922, PRIMARY, "Готовим выставку поделок «Дары осени». Работы принимаем до конца месяца."},
    {1006, PUPILS_TOO, "Начинается школьный этап олимпиады. Записаться можно у учителя-предметника."},
    {1020, PARENTS, "Четверть подходит к концу. Посмотрите, пожалуйста, отметки вместе с детьми."},
    {1027, PRIMARY, "Хороших каникул! Советую почитать «Денискины рассказы» Виктора Драгунского."},
    {1102, PRIMARY, "Каникулы заканчиваются. Проверьте, пожалуйста, тетради и пеналы."},
    {1112, PUPILS_TOO, "Едем на экскурсию «Башни Аргуна». Согласие нужно сдать до 20 ноября."},
    {1124, PRIMARY, "Темнеет рано. Прикрепите, пожалуйста, к рюкзакам светоотражатели."},
    {1208, PARENTS, "Собрание об итогах полугодия будет 15 декабря в 17:30."},
    {1216, PRIMARY, "Готовимся к новогоднему утреннику. Стихи дети получили сегодня."},
    {1227, PARENTS, "С наступающим Новым годом! Желаю вам и детям хорошо отдохнуть."},
    {102, PRIMARY, "С Новым годом! На каникулах советую почитать «Серебряное копытце» Павла Бажова."},
    {108, PRIMARY, "Скоро в школу. Помогите, пожалуйста, детям вернуться к раннему подъёму."},
    {127, PARENTS, "Начался сезон гриппа. Если ребёнок заболел, оставьте его дома и напишите мне."},
    {210, PRIMARY, "Проводим конкурс чтецов. Выберите с ребёнком стихотворение о родном крае."},
    {303, PUPILS_TOO, "Приглашаем вас на школьный концерт к 8 Марта."},
    {330, PRIMARY, "Хороших каникул! Советую почитать рассказы Виталия Бианки о весне."},
    {414, PARENTS, "Выходим на уборку школьного двора. Детям понадобятся перчатки."},
    {428, PRIMARY, "Сажаем цветы у школы. Будем рады семенам и рассаде."},
    {518, PUPILS_TOO, "Учебники нужно сдать в библиотеку до конца учебного года."},
    {527, PRIMARY, "Поздравляю с окончанием года! Летом я буду советовать по книге в неделю."},
    {603, PRIMARY, "Книга недели: «Фантазёры» Николая Носова."},
    {610, PRIMARY, "Книга недели: «Малыш и Карлсон» Астрид Линдгрен."},
    {617, PRIMARY, "Книга недели: «Лесная газета» Виталия Бианки."},
    {624, PRIMARY, "Книга недели: «Дядя Фёдор, пёс и кот» Эдуарда Успенского."},
    {701, PRIMARY, "Книга недели: «Волшебник Изумрудного города» Александра Волкова."},
    {708, PRIMARY, "Книга недели: чеченские народные сказки."},
    {715, PRIMARY, "Книга недели: «Золотой ключик» Алексея Толстого."},
    {722, PRIMARY, "Книга недели: «Лисичкин хлеб» Михаила Пришвина."},
    {729, PRIMARY, "Книга недели: «Приключения Незнайки» Николая Носова."},
    {805, PRIMARY, "Книга недели: «Алёнушкины сказки» Дмитрия Мамина-Сибиряка."},
    {812, PRIMARY, "Книга недели: «Маугли» Редьярда Киплинга."},
    {819, PRIMARY, "Книга недели: «Цветик-семицветик» Валентина Катаева."},
    {826, PRIMARY, "Скоро в школу! Учебники выдадим в первый день, расписание уже в дневнике."},
};
// clang-format on

/* ---- the family ---- */

static unsigned first_class_of(const struct school *school, unsigned grade)
{
    assert(school->options.grade_from == 1 && school->options.grade_to >= grade);
    return (grade - 1) * school->options.parallels;
}

void school_form_family(struct school *school)
{
    const struct school_class *classes = school->classes;
    const struct school_pupil *younger =
        &school->pupils[classes[first_class_of(school, YOUNGER_GRADE)].list[0]];
    struct school_pupil *elder =
        &school->pupils[classes[first_class_of(school, ELDER_GRADE)].list[0]];
    struct random_stream stream = draw_stream(elder->id, STREAM_PEOPLE);
    elder->sibling = younger->id;
    elder->name = name_draw_sibling(&stream, &younger->name);
}

size_t school_family_page(const struct school *school)
{
    size_t p = 0;
    while (school->pages[p].class_number != first_class_of(school, ELDER_GRADE) ||
        school->pages[p].subject != SUBJECT_ALGEBRA) {
        p++;
    }
    return p;
}

/* The guardian, if one of the two children is in this class. Otherwise 0. */
static uint64_t guardian_in(const struct school *school, int class_number)
{
    struct school_guardian guardians[GUARDIANS_MAX];
    const struct school_pupil *elder = school->pupils;
    while (elder->sibling == 0) {
        elder++;
    }
    (void)school_guardians(elder, guardians);
    for (unsigned i = 0; i < school->pupil_count; i++) {
        const struct school_pupil *pupil = &school->pupils[i];
        if ((pupil == elder || pupil->id == elder->sibling) &&
            pupil->class_number == class_number) {
            return guardians[0].id;
        }
    }
    return 0;
}

void school_subscribe(
    struct school *school, const struct school_subscription *wish, struct school_entry *entry)
{
    static Zhurnal__V1__NoticeTopic topics[] = {ZHURNAL__V1__NOTICE_TOPIC__NOTICE_TOPIC_MARK,
        ZHURNAL__V1__NOTICE_TOPIC__NOTICE_TOPIC_ABSENCE,
        ZHURNAL__V1__NOTICE_TOPIC__NOTICE_TOPIC_HOMEWORK,
        ZHURNAL__V1__NOTICE_TOPIC__NOTICE_TOPIC_MESSAGE,
        ZHURNAL__V1__NOTICE_TOPIC__NOTICE_TOPIC_TIMETABLE};
    struct school_draft *draft = &school->draft;
    uint64_t guardian = school_people(school, school_family_page(school)).guardian;
    *entry = (struct school_entry){0};
    draft->day = school_day_at(school, wish->at_ms);
    draft_begin(draft, school->id, wish->at_ms, guardian);
    draft_set_actor(draft, guardian, ZHURNAL__V1__ROLE__ROLE_GUARDIAN);
    Zhurnal__V1__SubscriptionSet *e = DRAFT_ADD(draft, subscription_set, SUBSCRIPTION_SET);
    e->channel = ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_EMAIL;
    e->address_part = draft_part(draft, guardian, ZHURNAL__V1__BASIS__BASIS_CONSENT, wish->address);
    e->code = draft_text(draft, wish->code);
    e->digest_topics = topics;
    e->n_digest_topics = sizeof topics / sizeof *topics;
    e->digest_hour = wish->hour;
    draft_end(draft, entry);
}

/* ---- letters ---- */

static uint32_t day_of(const struct school *school, uint32_t date)
{
    return (school->year + (date < 901)) * 10000 + date;
}

/* The letters from today up to the next school day. The summer's come from last year's classes,
 * and all others from this year's, so that a family never has a text twice. */
void school_plan_letters(struct school *school, struct random_stream *stream)
{
    unsigned week_days = school->options.week_days;
    for (unsigned i = 0; i < sizeof letters / sizeof *letters; i++) {
        uint32_t day = day_of(school, letters[i].date);
        bool is_summer = letters[i].date >= SUMMER_FROM && letters[i].date < SET_UP_DATE;
        if (is_summer != school->options.is_last_year ||
            school_day_on_or_before(day, week_days) != school->today) {
            continue;
        }
        for (unsigned c = 0; c < school->class_count; c++) {
            const int64_t after_ms = draw_below(stream, 120 * MINUTE);
            const struct school_action letter = {.kind = ACTION_LETTER,
                .at_ms = school_local_ms(school, day, LETTER_MINUTE) + after_ms,
                .day = day,
                .page = c,
                .number = i,
                .seed = random_next(stream)};
            if ((letters[i].readers == PRIMARY) == (school->classes[c].grade <= PRIMARY_GRADES)) {
                queue_add(&school->queue, &letter);
            }
        }
    }
}

/* The guardian is slow to read, so in the holidays a letter is always unread. The next year's
 * entries begin with its set-up, and none of this year may come after that. */
static void plan_reading(struct school *school, const struct school_action *letter)
{
    const int64_t last_ms = school_local_ms(school, day_of(school, SET_UP_DATE), 0);
    struct school_action reading = *letter;
    reading.kind = ACTION_READ_LETTER;
    reading.at_ms += (int64_t)READ_AFTER_DAYS * CALENDAR_DAY_MS;
    reading.at_ms = reading.at_ms < last_ms ? reading.at_ms : last_ms;
    reading.day = school_day_at(school, reading.at_ms);
    reading.seed++;
    memcpy(reading.ref_entry, school->draft.entry_id, sizeof reading.ref_entry);
    queue_add(&school->queue, &reading);
}

void school_write_letter(struct school *school, const struct school_action *action, char *label)
{
    struct school_draft *draft = &school->draft;
    const struct school_class *class = &school->classes[action->page];
    uint64_t teacher = school->teachers[class->teacher].id;
    uint64_t guardian = guardian_in(school, (int)action->page);
    if (action->kind == ACTION_READ_LETTER) {
        draft_set_actor(draft, guardian, ZHURNAL__V1__ROLE__ROLE_GUARDIAN);
        Zhurnal__V1__MessageRead *read = DRAFT_ADD(draft, message_read, MESSAGE_READ);
        read->ref = draft_ref(draft, action->ref_entry, 1);
        (void)snprintf(label, SCHOOL_LABEL_SIZE, "сообщение прочитано");
        return;
    }
    draft_set_actor(draft, teacher, ZHURNAL__V1__ROLE__ROLE_CLASS_TEACHER);
    Zhurnal__V1__MessageSent *sent = DRAFT_ADD(draft, message_sent, MESSAGE_SENT);
    sent->class_id = class->id;
    sent->for_pupils = letters[action->number].readers == PUPILS_TOO;
    sent->text_part =
        draft_part(draft, teacher, ZHURNAL__V1__BASIS__BASIS_SERVICE, letters[action->number].text);
    (void)snprintf(label, SCHOOL_LABEL_SIZE, "сообщение родителям");
    if (guardian != 0) {
        plan_reading(school, action);
    }
}
