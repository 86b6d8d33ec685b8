#include "journal/reports/totals/school_name.h"

#include <assert.h>
#include <string.h>

static const struct {
    const char *words, *letters;
} ABBREVIATIONS[] = {
    {"Муниципальное автономное общеобразовательное учреждение", "МАОУ"},
    {"Муниципальное бюджетное общеобразовательное учреждение", "МБОУ"},
    {"Муниципальное казённое общеобразовательное учреждение", "МКОУ"},
    {"Муниципальное казенное общеобразовательное учреждение", "МКОУ"},
    {"Муниципальное общеобразовательное учреждение", "МОУ"},
    {"Государственное автономное общеобразовательное учреждение", "ГАОУ"},
    {"Государственное бюджетное общеобразовательное учреждение", "ГБОУ"},
    {"Начальная общеобразовательная школа", "НОШ"},
    {"начальная общеобразовательная школа", "НОШ"},
    {"Основная общеобразовательная школа", "ООШ"},
    {"основная общеобразовательная школа", "ООШ"},
    {"Средняя общеобразовательная школа", "СОШ"},
    {"средняя общеобразовательная школа", "СОШ"},
};

void school_name_abbreviate(char *name)
{
    for (size_t i = 0; i < sizeof ABBREVIATIONS / sizeof *ABBREVIATIONS; i++) {
        const size_t long_size = strlen(ABBREVIATIONS[i].words);
        const size_t short_size = strlen(ABBREVIATIONS[i].letters);
        char *at = strstr(name, ABBREVIATIONS[i].words);
        assert(short_size < long_size);
        if (at != NULL) {
            memmove(at + short_size, at + long_size, strlen(at + long_size) + 1);
            memcpy(at, ABBREVIATIONS[i].letters, short_size);
        }
    }
}
