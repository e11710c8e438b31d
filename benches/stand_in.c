/* A solver that answers at once, so that a run shows what our own side costs. It says unsat to all but the start-up check. */

#include <stdio.h>
#include <string.h>

int main(int count, char **words) {
  static char script[1 << 16];
  if (count == 2 && !strcmp(words[1], "--version")) return puts("Stand-in 1.0") < 0;
  FILE *file = count == 2 ? fopen(words[1], "r") : NULL;
  if (!file || !fread(script, 1, sizeof script - 1, file)) return 1;
  if (!strstr(script, "(assert (= x \"a\"))") || strstr(script, "(distinct x x)")) return puts("unsat") < 0;
  return puts(strstr(script, "(get-model)") ? "sat\n((define-fun x () String \"a\"))" : "sat") < 0;
}
