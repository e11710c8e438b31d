/* A stand-in for a solver, so that a run shows what our own side costs. It says unsat to all but the start-up check. It answers
 * at once, or `stand-in TIMES SCRIPT` sleeps for one of the 32-bit counts of microseconds in the file TIMES. */

#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

/* Equal scripts get equal times. */
static void sleep_for(const char *script, const char *times) {
  uint64_t hash = 0;
  for (const char *letter = script; *letter; letter++) hash = hash * 1000003 + (unsigned char)*letter;

  FILE *file = fopen(times, "r");
  if (!file) return;
  uint32_t microseconds = 0;
  uint64_t count = fseek(file, 0, SEEK_END) ? 0 : (uint64_t)ftell(file) / sizeof microseconds;
  if (count && !fseek(file, (long)((hash >> 16) % count * sizeof microseconds), SEEK_SET) &&
      fread(&microseconds, sizeof microseconds, 1, file))
    usleep(microseconds);
  fclose(file);
}

int main(int count, char **words) {
  static char script[1 << 16];
  if (count > 1 && !strcmp(words[count - 1], "--version")) return puts("Stand-in 1.0") < 0;
  FILE *file = count > 1 ? fopen(words[count - 1], "r") : NULL;
  if (!file || !fread(script, 1, sizeof script - 1, file)) return 1;
  if (count == 3) sleep_for(script, words[1]);
  if (!strstr(script, "(assert (= x \"a\"))") || strstr(script, "(distinct x x)")) return puts("unsat") < 0;
  return puts(strstr(script, "(get-model)") ? "sat\n((define-fun x () String \"a\"))" : "sat") < 0;
}
