#include "documents/export/oneroster.h"

#include "base/civil_day.h"

#include <assert.h>
#include <inttypes.h>
#include <string.h>

enum { LAST_DAY = 99991231, PROPERTY_SIZE = 64 };

#define COMMON "sourcedId,status,dateLastModified,"

/* Each file begins with all columns of the standard, in the standard's order. */
static const struct {
    const char *name, *columns;
} FILES[ONEROSTER_FILES] = {
    [ONEROSTER_MANIFEST] = {"manifest.csv", "propertyName,value"},
    [ONEROSTER_ORGS] = {"orgs.csv",
        COMMON "name,type,identifier,parentSourcedId,metadata.utcOffsetMinutes"},
    [ONEROSTER_SESSIONS] = {"academicSessions.csv",
        COMMON "title,type,startDate,endDate,parentSourcedId,schoolYear,metadata.type,"
               "metadata.grades,metadata.weekDays,metadata.yearPeriod"},
    [ONEROSTER_COURSES] = {"courses.csv",
        COMMON "schoolYearSourcedId,title,courseCode,grades,orgSourcedId,subjects,subjectCodes,"
               "metadata.scale,metadata.homework,metadata.subjectKind"},
    [ONEROSTER_USERS] = {"users.csv",
        COMMON "enabledUser,orgSourcedIds,role,username,userIds,givenName,familyName,middleName,"
               "identifier,email,sms,phone,agentSourcedIds,grades,password,metadata.role,"
               "metadata.restrictedSourcedIds,metadata.trusteeSourcedIds"},
    [ONEROSTER_DEMOGRAPHICS] = {"demographics.csv",
        COMMON "birthDate,sex,americanIndianOrAlaskaNative,asian,blackOrAfricanAmerican,"
               "nativeHawaiianOrOtherPacificIslander,white,demographicRaceTwoOrMoreRaces,"
               "hispanicOrLatinoEthnicity,countryOfBirthCode,stateOfBirthAbbreviation,cityOfBirth,"
               "publicSchoolResidenceStatus"},
    [ONEROSTER_CLASSES] = {"classes.csv",
        COMMON "title,grades,courseSourcedId,classCode,classType,location,schoolSourcedId,"
               "termSourcedIds,subjects,subjectCodes,periods,metadata.shift,"
               "metadata.classSourcedId,metadata.groupSourcedId,metadata.userSourcedId,"
               "metadata.beginDate,metadata.endDate,metadata.halfYearCourseSourcedIds"},
    [ONEROSTER_ENROLLMENTS] = {"enrollments.csv",
        COMMON "classSourcedId,schoolSourcedId,userSourcedId,role,primary,beginDate,endDate"},
    [ONEROSTER_CATEGORIES] = {"categories.csv", COMMON "title"},
    [ONEROSTER_LINE_ITEMS] = {"lineItems.csv",
        COMMON "title,description,assignDate,dueDate,classSourcedId,categorySourcedId,"
               "gradingPeriodSourcedId,resultValueMin,resultValueMax,metadata.type,metadata.topic,"
               "metadata.slot,metadata.rollCall,metadata.lessonSourcedId,metadata.workKind,"
               "metadata.weight,metadata.marks"},
    [ONEROSTER_RESULTS] = {"results.csv",
        COMMON "lineItemSourcedId,studentSourcedId,scoreStatus,score,scoreDate,comment,"
               "metadata.markKind,metadata.position,metadata.weight"},
    [ONEROSTER_HOLIDAYS] = {"holidays.csv", "startDate,endDate,grades,classSourcedIds,asWeekday"},
    [ONEROSTER_BELLS] = {"bells.csv",
        "weekday,slot,startTime,endTime,shift,classSourcedIds,beginDate"},
    [ONEROSTER_TIMETABLE] = {"timetable.csv",
        "classSourcedId,weekday,slot,week,room,beginDate,ownStartTime,ownEndTime"},
    [ONEROSTER_ATTENDANCE] = {"attendance.csv",
        "lineItemSourcedId,studentSourcedId,code,lateMinutes"},
    [ONEROSTER_EXCUSES] = {"excuses.csv", "studentSourcedId,startDate,endDate,reason"},
    [ONEROSTER_HOMEWORK] = {"homework.csv", "lineItemSourcedId,dueDate,text,studentSourcedIds"},
};

/* ---- rows ---- */

/* People open these files in a spreadsheet too. So an apostrophe precedes each text that looks like
 * a formula, and our import removes it again. OneRoster forbids a carriage return in a field. */
static void put_text(const char *text, FILE *out)
{
    bool is_formula =
        text[strspn(text, "'")] != '\0' && strchr("=+-@\t\r", text[strspn(text, "'")]);
    if (!is_formula && strpbrk(text, "\",;\r\n") == NULL) {
        (void)fputs(text, out);
        return;
    }
    (void)fputs(is_formula ? "\"'" : "\"", out);
    for (; *text != '\0'; text++) {
        (void)fputs(*text == '"' ? "\"" : "", out);
        text += text[0] == '\r' && text[1] == '\n';
        (void)fputc(*text == '\r' ? '\n' : *text, out);
    }
    (void)fputc('"', out);
}

static void put_field(const struct oneroster_field *field, FILE *out)
{
    if (field->text != NULL) {
        put_text(field->text, out);
    } else if (field->number != 0) {
        (void)fprintf(out, "%" PRIu64, field->number);
    } else if (field->day != 0) {
        char date[CIVIL_DAY_TEXT_SIZE];
        (void)fputs(civil_day_text(field->day, date), out);
    }
}

static bool is_column(const char *name, const char *column, size_t size)
{
    static const char extension[] = "metadata.";
    size_t skipped = strncmp(column, extension, strlen(extension)) == 0 ? strlen(extension) : 0;
    return strncmp(name, column + skipped, size - skipped) == 0 && name[size - skipped] == '\0';
}

static FILE *open_file(struct oneroster *set, enum oneroster_file file)
{
    if (set->files[file] == NULL && !set->has_failed) {
        set->files[file] = tmpfile();
        /* Excel needs the byte order mark, and the standard allows it. */
        set->has_failed = set->files[file] == NULL ||
            fprintf(set->files[file], "\xEF\xBB\xBF%s\r\n", FILES[file].columns) < 0;
    }
    return set->files[file];
}

void oneroster_add(
    struct oneroster *set, enum oneroster_file file, const struct oneroster_field *fields)
{
    FILE *out = set->is_unwanted ? NULL : open_file(set, file);
    if (out == NULL) {
        return;
    }
    for (const char *column = FILES[file].columns; *column != '\0';) {
        size_t size = strcspn(column, ",");
        if (fields->column != NULL && is_column(fields->column, column, size)) {
            put_field(fields++, out);
        }
        (void)fputs(column[size] == ',' ? "," : "\r\n", out);
        column += size + (column[size] == ',');
    }
    assert(fields->column == NULL); /* The fields come in the order of the columns. */
}

uint32_t oneroster_end(uint32_t last_day)
{
    return civil_day_exists(last_day) && last_day < LAST_DAY ? civil_day_add(last_day, 1) : 0;
}

/* ---- the set ---- */

static void add_property(struct oneroster *set, const char *name, const char *value)
{
    ONEROSTER_ROW(
        set, ONEROSTER_MANIFEST, {"propertyName", .text = name}, {"value", .text = value});
}

static void write_manifest(struct oneroster *set)
{
    static const char *const never[] = {
        "file.classResources", "file.courseResources", "file.resources"};
    char name[PROPERTY_SIZE];
    add_property(set, "manifest.version", "1.0");
    add_property(set, "oneroster.version", "1.1");
    for (size_t i = ONEROSTER_ORGS; i <= ONEROSTER_RESULTS; i++) {
        snprintf(name, sizeof name, "file.%.*s", (int)strcspn(FILES[i].name, "."), FILES[i].name);
        add_property(set, name, set->files[i] != NULL ? "bulk" : "absent");
    }
    for (size_t i = 0; i < sizeof never / sizeof *never; i++) {
        add_property(set, never[i], "absent");
    }
    add_property(set, "source.systemName", "zhurnal");
}

int oneroster_finish(struct oneroster *set, struct zip_member members[ONEROSTER_FILES],
    size_t *count, struct error *err)
{
    write_manifest(set);
    *count = 0;
    for (size_t i = 0; i < ONEROSTER_FILES; i++) {
        if (set->files[i] != NULL) {
            set->has_failed |= fflush(set->files[i]) != 0 || ferror(set->files[i]);
            members[(*count)++] = (struct zip_member){.name = FILES[i].name, .file = set->files[i]};
        }
    }
    return set->has_failed
        ? error_set(err, STATUS_IO, "a temporary file cannot be written: is %s full?", P_tmpdir)
        : STATUS_OK;
}

void oneroster_deinit(struct oneroster *set)
{
    for (size_t i = 0; i < ONEROSTER_FILES; i++) {
        if (set->files[i] != NULL) {
            (void)fclose(set->files[i]);
        }
    }
    *set = (struct oneroster){0};
}
