# What the launchers in Python share. Setup puts it before each of them, below a first line that starts Python without site
# packages, into `bin/` of the unpacked wheel. Whatever is imported here costs time in every run.
import posix
import sys

import _signal

# Python's own ways with signals would hide how the solver ends.
for number in (_signal.SIGINT, _signal.SIGPIPE, _signal.SIGXFSZ):
    _signal.signal(number, _signal.SIG_DFL)


def say(text, descriptor=1):
    """Writes at once: the library's own output is flushed after each command."""
    data = text.encode(errors="surrogateescape")
    while data:
        data = data[posix.write(descriptor, data):]


def end(code):
    """Ends as the command does, without tearing down what is still in memory."""
    posix._exit(code)


def fail(message):
    say('(error "' + message.replace('"', '""') + '")\n')
    end(1)


def fall(message):
    """What no handler of the command's would have caught."""
    say(message + "\n", 2)
    posix.abort()


def library(name):
    """The solver's module, from the wheel that the launcher lies in."""
    # A link to the launcher may lie anywhere.
    descriptor = posix.open(__file__, posix.O_RDONLY)
    folder = posix.readlink(f"/proc/self/fd/{descriptor}").rsplit("/", 2)[0]
    posix.close(descriptor)

    # Beside a copy lie the user's own files, which we must neither import nor advise to remove.
    if not folder.rpartition("/")[2].startswith(name + "-") or not posix.access(f"{folder}/bin/{name}.made-of", posix.F_OK):
        say(f"{name}: this command works only in the folder in which setup made it: link it instead of copying it\n", 2)
        end(1)

    sys.path.insert(0, folder)
    try:
        return __import__(name)
    except ImportError as error:
        say(f"{name}: expected a wheel for the Python that starts it, {sys.executable}: {error}; "
            f"remove the folder {folder} and run setup again\n", 2)
        end(1)


def run(main, refusal, message_of):
    """Runs `main` and ends. An exception of the type `refusal` is an error in the input; any other is a crash."""
    try:
        main()
    except refusal as error:
        fail(message_of(error))
    except MemoryError:
        fall("terminate called after throwing an instance of 'std::bad_alloc'")
    except BaseException as error:
        fall(f"terminate called after throwing an exception: {type(error).__name__}: {error}")
    end(0)
