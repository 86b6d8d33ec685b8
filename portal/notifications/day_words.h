/* The phrases for one changed day, without its date and its child. Each says what holds now, so a
 * family needs only the last message. Each adds to the text in out. Pure; any thread. */
#ifndef PORTAL_NOTIFICATIONS_DAY_WORDS_H
#define PORTAL_NOTIFICATIONS_DAY_WORDS_H

#include "portal/notifications/notification_text.h"

/* The shortest form: «уроков нет», «в школу к 9:20», «геометрия, а не история». */
void day_words_add_headline(const Zhurnal__V1__DayChange *change, char out[NOTIFICATION_TEXT_SIZE]);
/* What a push adds to the headline: «В школу идти не нужно.» It may be nothing. */
void day_words_add_advice(const Zhurnal__V1__DayChange *change, char out[NOTIFICATION_TEXT_SIZE]);
/* For an SMS: «приходить к 9:20, а не к 8:30». It is nothing if only the lessons have changed. */
void day_words_add_frame(const Zhurnal__V1__DayChange *change, char out[NOTIFICATION_TEXT_SIZE]);
/* For an e-mail: «уроков нет. В школу идти не нужно.» */
void day_words_add_sentence(const Zhurnal__V1__DayChange *change, char out[NOTIFICATION_TEXT_SIZE]);
/* The calendar's reason, if the day has become a day off or a distance day. Otherwise "". */
const char *day_words_reason(const Zhurnal__V1__DayChange *change);

/* «1-й урок (алгебра) отменён.», and so on, each behind `before`. A day that has another state has
 * none. */
void day_words_add_lesson_changes(
    const Zhurnal__V1__DayChange *change, const char *before, char out[NOTIFICATION_TEXT_SIZE]);
size_t day_words_count_lesson_changes(const Zhurnal__V1__DayChange *change);
/* «Уроки: 9:20 геометрия, 10:15 история. Конец в 11:00.» It is nothing if there are none. */
void day_words_add_lessons(const Zhurnal__V1__PupilDay *day, char out[NOTIFICATION_TEXT_SIZE]);
/* «четверг, 17 декабря, к 8:30.» */
void day_words_add_next_day(const Zhurnal__V1__PupilDay *day, char out[NOTIFICATION_TEXT_SIZE]);

#endif
