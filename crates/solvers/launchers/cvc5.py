# cvc5's command on top of its Python library, for 1.0.9 to 1.1.2, whose packages have a parser but no C interface.
#
# It differs from the command as cvc5.c does, and in two more things: it says nothing when a signal ends it, and Python's
# start adds to the time of every run.

cvc5 = library("cvc5")

SHORT = {"-i": "--incremental", "-m": "--produce-models", "-L": "--lang", "-o": "--output", "-q": "--verbosity=-1",
         "-v": "--verbosity=1", "-V": "--version", "-h": "--help"}
# They are the command's own work.
REFUSED = ("dump-", "stats", "help", "show-", "copyright", "interactive", "early-exit", "segv-spin")
# An option, the answer after which it prints, and the command that prints the same.
DUMPS = {"dump-models": ("sat\n", "(get-model)"), "dump-proofs": ("unsat\n", "(get-proof)"),
         "dump-unsat-cores": ("unsat\n", "(get-unsat-core)")}
# After an error in one of these the command reads on.
HARMLESS = ("get-", "block-", "set-info", "set-option")
# A script that is only parsed needs these, so that what follows can be read.
DECLARING = ("set-logic", "reset", "declare-", "define-")


def text(value):
    return value.decode(errors="surrogateescape") if isinstance(value, bytes) else value


def read_arguments(solver):
    """The options by name, and the script's file."""
    # The command's defaults for a script in a file, which differ from the library's.
    options, files = {"incremental": "false", "wf-checking": "false"}, []
    known = set(solver.getOptionNames())
    rest = sys.argv[1:]
    while rest:
        word = rest.pop(0)
        if not word.startswith("-"):
            files.append(word)
            continue
        name, equals, value = SHORT.get(word, word).removeprefix("--").partition("=")
        if name == "version":
            say("This is cvc5 version " + text(solver.getVersion()).partition("-")[0] + "\n")
            end(0)
        if name.startswith(REFUSED) and name not in DUMPS:
            fail("not available, because it is the work of cvc5's command, and this is its library: " + word)
        if name not in known and name.removeprefix("no-") in known:
            name, value = name.removeprefix("no-"), "false"
        elif name not in known:
            fail("can't understand option " + word)
        elif not equals and name not in ("output", "trace") and solver.getOption(name) in ("true", "false"):
            value = "true"
        elif not equals:
            value = rest.pop(0) if rest else fail("missing its required argument: option " + word)
        options[name] = value
    if len(files) != 1:
        fail("expected one file: this does not read standard input")
    return options, files[0]


def invoke(command, solver, symbols):
    """What a command of our own prints."""
    parser = cvc5.InputParser(solver, symbols)
    parser.setIncrementalStringInput(cvc5.InputLanguage.SMT_LIB_2_6, "dump")
    parser.appendIncrementalStringInput(command)
    return text(parser.nextCommand().invoke(solver, symbols))


def dump_after(printed, solver, symbols):
    """Prints what the options ask for after this answer."""
    # An incomplete search has a model too, unlike one that a limit has stopped.
    may_have_model = printed.startswith("unknown") and solver.getOption("dump-models") == "true"
    if may_have_model and "incomplete" in invoke("(get-info :reason-unknown)", solver, symbols):
        printed = "sat\n"

    for option, (answer, command) in DUMPS.items():
        if printed == answer and solver.getOption(option) == "true":
            say(invoke(command, solver, symbols))


def main():
    solver = cvc5.Solver()
    options, file = read_arguments(solver)
    for name, value in options.items():
        solver.setOption(name, value)
    # A handler of Python's would wait for the solver to return; the signal itself ends the process.
    _signal.setitimer(_signal.ITIMER_REAL, int(options.get("tlimit", 0)) / 1000)
    symbols = cvc5.SymbolManager(solver)
    parser = cvc5.InputParser(solver, symbols)
    parser.setFileInput(cvc5.InputLanguage.SMT_LIB_2_6, file)
    while True:
        try:
            command = parser.nextCommand()
        except RuntimeError as error:
            fail(f"Parse Error: {file}: {error}")
        name = "exit" if command.isNull() else text(command.getCommandName())
        if name == "exit":
            end(0)
        if options.get("parse-only") == "true" and not name.startswith(DECLARING):
            continue
        printed = text(command.invoke(solver, symbols))
        say(printed)
        if name.startswith("check-sat"):
            dump_after(printed, solver, symbols)
        if name == "reset":
            # The command returns to its command line, but the library to its own defaults.
            for option, value in options.items():
                solver.setOption(option, value)
        if printed.startswith("(error ") and (not name.startswith(HARMLESS) or "unless explicitly enabled" in printed):
            end(1)


run(main, RuntimeError, str)
