/* The library of a build of Z3 with faults. A script that has the text of a fault gets that fault,
   and Z3 answers all others. The tests define Z3 and FAULTS. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#ifndef Z3
#define Z3 "z3"
#define FAULTS
#endif

enum harm { NONE, CRASH, LATE_CRASH, UNSAT, LOOP, LATE };

static const struct {
    const char *text;
    enum harm harm;
} faults[] = {FAULTS{"", NONE}};

static enum harm find_harm(const char *path) {
    static char script[1 << 20];
    FILE *file = fopen(path, "r");
    if (file) {
        script[fread(script, 1, sizeof script - 1, file)] = 0;
        fclose(file);
    }

    size_t place = 0;
    while (!strstr(script, faults[place].text)) place++;
    return faults[place].harm;
}

int main(int count, char **arguments) {
    enum harm harm = find_harm(arguments[count - 1]);
    int is_late = harm == LATE_CRASH || harm == LATE;

    while (harm == LOOP || (is_late && clock() < CLOCKS_PER_SEC / 3)) continue;
    if (harm == UNSAT) return puts("unsat") < 0;
    if (harm == CRASH || harm == LATE_CRASH) {
        fputs("ASSERTION VIOLATION\nFile: vector.h\nLine: 1\nindex < size\n", stderr);
        abort();
    }
    return execv(Z3, arguments);
}
