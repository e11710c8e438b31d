# Bitwuzla's command on top of its Python library: reads one script with the library's own parser, as `bitwuzla` does.
#
# It differs from the command in one thing: what is wrong is said as SMT-LIB has it, `(error "…")` on standard output, so
# that it stands behind the answers that came before it.

bitwuzla = library("bitwuzla")

# Options of the command itself; 1: with a value. All others are the library's.
OWN = {"--print-model": 0, "--parse-only": 0, "--bv-output-format": 1, "--time-limit": 1, "--lang": 1}
SHORT = {"-P": "--parse-only", "-t": "--time-limit"}
# These print things that the library does not hand out, or not as the command prints them.
MISSING = {"--help", "-h", "--print-formula", "-p", "--print-unsat-core", "--print-no-letify", "--stats", "--pp-only",
           "--output-lang"}


def takes_value(options, name):
    """Whether an option of the library that was given without `=` is followed by its value."""
    bare = name[1:].removeprefix("-")
    if not options.is_valid(bare):
        return None
    option = options.option(bare)
    if options.is_mode(option):
        return True
    if not options.is_numeric(option):
        return False
    # `-v -v` counts.
    return None if option in (bitwuzla.Option.VERBOSITY, bitwuzla.Option.LOGLEVEL) else True


def number(name, value):
    if not (value.isascii() and value.isdigit()):
        fail(f"expected numeric value for option `{name}` but got `{value}`")
    return int(value)


def read_arguments(options):
    """The command's own options, those of the library, and the script's file."""
    own, library, file = {}, [], None
    rest = sys.argv[1:]
    while rest:
        word = rest.pop(0)
        name, equals, value = word.partition("=")
        name = SHORT.get(name, name)
        if word in ("--version", "-V"):
            say(bitwuzla.version() + "\n")
            end(0)
        elif word in ("--copyright", "-c"):
            say(bitwuzla.copyright() + "\n")
            end(0)
        elif name in MISSING:
            fail(f"option `{name}` is not available: it belongs to Bitwuzla's command, and this is its library")
        elif name in OWN:
            if OWN[name] and not equals and rest:
                value = rest.pop(0)
            if OWN[name] and not value:
                fail(f"expected value for option `{name}`")
            own[name] = value
        elif word.startswith("-"):
            library.append(word)
            if not equals and rest:
                takes = takes_value(options, word)
                if takes or (takes is None and rest[0].isdigit()):
                    library.append(rest.pop(0))
        elif file is None:
            file = word
        elif file != word:
            fail(f"multiple input files detected: `{word}`, already got `{file}`.")
    return own, library, file


def main():
    options = bitwuzla.Options()
    own, library, file = read_arguments(options)
    if file is None:
        fail("expected a file: this does not read standard input")
    base = number("--bv-output-format", own.get("--bv-output-format", "2"))
    if base not in (2, 10, 16):
        fail("invalid bit-vector output number format, expected '2', '10', or '16'")
    language = own.get("--lang", "btor2" if file.endswith(".btor2") else "smt2")
    if language not in ("smt2", "btor2"):
        fail(f"invalid input language given `{language}`, expected 'smt2' or 'btor2'")
    options.set_args(*library)
    if "--print-model" in own:
        options.set(bitwuzla.Option.PRODUCE_MODELS, True)
    parser = bitwuzla.Parser(bitwuzla.TermManager(), options, language, base)
    parser.configure_auto_print_model("--print-model" in own)
    limit = number("--time-limit", own.get("--time-limit", "0"))
    if limit:
        import time

        last = time.monotonic() + limit / 1000
        parser.configure_terminator(lambda: time.monotonic() > last)
    parser.parse(file, "--parse-only" in own)


def message_of(error):
    message = str(error)
    return message.partition("', ")[2] or message if message.startswith("invalid call") else message


run(main, bitwuzla.BitwuzlaException, message_of)
