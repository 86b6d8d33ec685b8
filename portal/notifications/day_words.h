/* The phrases for one changed day, without its date and its child. Each describes the day as it is
 * now, so a family needs only the last message. Each appends to out. Pure; any thread. */
#ifndef PORTAL_NOTIFICATIONS_DAY_WORDS_H
#define PORTAL_NOTIFICATIONS_DAY_WORDS_H

#include "portal/notifications/notification_text.h"

/* Adds the shortest form, such as «уроков нет», «в школу к 9:20» or «геометрия, а не история». */
void day_words_add_headline(const Zhurnal__V1__DayChange *change, char out[NOTIFICATION_TEXT_SIZE]);
/* Adds the advice that follows a push's headline, if any, such as «В школу идти не нужно.» */
void day_words_add_advice(const Zhurnal__V1__DayChange *change, char out[NOTIFICATION_TEXT_SIZE]);
/* Adds SMS text such as «приходить к 9:20, а не к 8:30», or nothing if only lessons changed. */
void day_words_add_frame(const Zhurnal__V1__DayChange *change, char out[NOTIFICATION_TEXT_SIZE]);
/* Adds the sentence for an e-mail, such as «уроков нет. В школу идти не нужно.» */
void day_words_add_sentence(const Zhurnal__V1__DayChange *change, char out[NOTIFICATION_TEXT_SIZE]);
/* The calendar's reason, if the day has become a day off or a distance day. Otherwise "". */
const char *day_words_reason(const Zhurnal__V1__DayChange *change);

/* Adds `before` and a sentence for each changed lesson, such as «1-й урок (алгебра) отменён.» Adds
 * nothing if the state of the whole day has changed. */
void day_words_add_lesson_changes(
    const Zhurnal__V1__DayChange *change, const char *before, char out[NOTIFICATION_TEXT_SIZE]);
size_t day_words_count_lesson_changes(const Zhurnal__V1__DayChange *change);
/* Adds the day's lessons, if any: «Уроки: 9:20 геометрия, 10:15 история. Конец в 11:00.» */
void day_words_add_lessons(const Zhurnal__V1__PupilDay *day, char out[NOTIFICATION_TEXT_SIZE]);
/* Adds the day and the time to come, such as «четверг, 17 декабря, к 8:30.» */
void day_words_add_next_day(const Zhurnal__V1__PupilDay *day, char out[NOTIFICATION_TEXT_SIZE]);

#endif
