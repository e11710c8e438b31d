//! The executor that forks: one server for each command line and header of scripts that is used
//! often.

use std::ffi::OsString;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, LazyLock};
use std::time::{Duration, Instant};

use parking_lot::Mutex;

use super::preamble::{WarmUp, header};
use super::{Executor, NewProcess, Task, Watching};
use crate::solver::process::{
    Command, Fork, Interrupt, Limits, Mode, NotServed, ProcessError, Run, Server,
};

/// A server costs about two runs to start, so it is started for the third run of its kind.
const RUNS_BEFORE_SERVER: u32 = 2;
/// A persistent child reads a header in a millisecond or two, so few headers are worth a server.
const RUNS_BEFORE_HEADER_SERVER: u32 = 40;
/// Kinds of run with a server for each lane, and as many without. The least recently used one goes
/// first, but never a server for a kind without: scripts with random options would leave no server
/// alive. Kinds with breakpoints have as many again.
const MOST_KINDS: usize = 8;
/// Servers of all solvers together, for each lane, beyond which none without breakpoints is
/// started. Each holds a copy of its solver's code, up to some 70 MB.
const MOST_SERVERS: usize = 16;
/// Threads that share a server. A fork takes it for about a tenth of a short run.
const THREADS_PER_LANE: usize = 8;
/// How often the servers are searched for children that nobody uses.
const CLEANING_INTERVAL: Duration = Duration::from_secs(1);

/// Runs scripts in children of servers. A run that no server can make is a new process, so nothing
/// is lost.
#[derive(Debug)]
pub(super) struct Forking {
    warm_up: Option<WarmUp>,
    mode: Mode,
    /// The most recently used last.
    kinds: Mutex<Vec<(ServerKey, Arc<Mutex<State>>)>>,
    cleaned_at: Mutex<Instant>,
}

/// What the runs of one server have in common.
#[derive(Clone, Debug, PartialEq, Eq)]
struct ServerKey {
    arguments: Vec<OsString>,
    environment: Vec<(OsString, OsString)>,
    /// The beginning of the scripts, which the server has read; `None` if it forks before it reads
    /// anything.
    header: Option<String>,
    has_breakpoints: bool,
    lane: usize,
}

#[derive(Debug)]
enum State {
    /// So many runs were new processes.
    Waiting(u32),
    Serving(Arc<Server>),
    /// No server can be had for it.
    Refused,
}

impl Forking {
    pub(super) fn new(warm_up: Option<WarmUp>, mode: Mode) -> Self {
        Forking { warm_up, mode, kinds: Mutex::default(), cleaned_at: Mutex::new(Instant::now()) }
    }

    /// Runs a task in a child, and starts its server at once if there is none: for the check at the
    /// start.
    pub(super) fn fork_now(
        &self,
        task: &Task<'_>,
        limits: &Limits,
        interrupt: &Interrupt,
    ) -> Result<Run, NotServed> {
        self.fork(task, self.header_of(task), 0, limits, interrupt)?.ok_or(NotServed::Ended)
    }

    /// Whether a persistent child has outlived its script.
    pub(super) fn has_waiting_child(&self) -> bool {
        self.servers().iter().any(|server| server.has_waiting_child())
    }

    fn end_unused_children(&self) {
        if let Some(mut cleaned_at) = self.cleaned_at.try_lock()
            && cleaned_at.elapsed() >= CLEANING_INTERVAL
        {
            *cleaned_at = Instant::now();
            for server in self.servers() {
                server.end_unused_children();
            }
        }
    }

    /// Those that no thread is starting or looking up.
    fn servers(&self) -> Vec<Arc<Server>> {
        let server = |(_, state): &(ServerKey, Arc<Mutex<State>>)| match &*state.try_lock()? {
            State::Serving(server) => Some(Arc::clone(server)),
            _ => None,
        };
        self.kinds.lock().iter().filter_map(server).collect()
    }

    fn header_of<'a>(&self, task: &Task<'a>) -> Option<&'a str> {
        self.warm_up.and_then(|_| header(task.script))
    }

    /// A header without a server is read by a child of the server that has read nothing. That still
    /// saves the solver's loading.
    fn fork_if_served(
        &self,
        task: &Task<'_>,
        limits: &Limits,
        interrupt: &Interrupt,
    ) -> Result<Option<Run>, NotServed> {
        let header = self.header_of(task);
        // A new process has no breakpoints.
        let last_patience = if task.watching.covering.is_some() { 0 } else { RUNS_BEFORE_SERVER };
        let patience = match (header, self.mode) {
            (None, _) => last_patience,
            (Some(_), Mode::SingleScript) => RUNS_BEFORE_SERVER,
            (Some(_), Mode::Persistent) => RUNS_BEFORE_HEADER_SERVER,
        };
        match self.fork(task, header, patience, limits, interrupt)? {
            None if header.is_some() => self.fork(task, None, last_patience, limits, interrupt),
            run => Ok(run),
        }
    }

    /// Runs a task in a child; `None` if its kind has had fewer than `patience` runs, or can have
    /// no server.
    fn fork(
        &self,
        task: &Task<'_>,
        header: Option<&str>,
        patience: u32,
        limits: &Limits,
        interrupt: &Interrupt,
    ) -> Result<Option<Run>, NotServed> {
        let Watching { pause, covering, sampling } = task.watching;
        let kind = ServerKey {
            arguments: task.command.arguments.clone(),
            environment: task.command.environment.clone(),
            header: header.map(str::to_owned),
            has_breakpoints: covering.is_some(),
            lane: lane(),
        };
        let shared = self.state_of(&kind);
        let state = || shared.lock();
        let Some(server) = self.server(&mut state(), &kind, task, patience, interrupt)? else {
            return Ok(None);
        };
        let give_up_server = || {
            let mut state = state();
            // Another thread may have replaced it already.
            if matches!(&*state, State::Serving(current) if Arc::ptr_eq(current, &server)) {
                *state = State::Waiting(RUNS_BEFORE_SERVER);
            }
        };

        let scratch = server.make_folder(task.script).inspect_err(|_| give_up_server())?;
        let fork = Fork {
            folder: scratch.path(),
            skipped: kind.header.as_ref().map_or(0, String::len),
            blanks: kind.header.as_ref().and(self.warm_up).map_or(0, |warm_up| warm_up.blanks),
            pause,
            covering,
            sampling,
        };
        server.run(fork, limits, interrupt).map(Some).inspect_err(|_| give_up_server())
    }

    fn state_of(&self, kind: &ServerKey) -> Arc<Mutex<State>> {
        let mut kinds = self.kinds.lock();
        let known =
            kinds.iter().rposition(|(other, _)| other == kind).map(|place| kinds.remove(place));
        let entry =
            known.unwrap_or_else(|| (kind.clone(), Arc::new(Mutex::new(State::Waiting(0)))));
        make_room(&mut kinds, kind, false);
        let state = Arc::clone(&entry.1);
        kinds.push(entry);
        state
    }

    fn server(
        &self,
        state: &mut State,
        kind: &ServerKey,
        task: &Task<'_>,
        patience: u32,
        interrupt: &Interrupt,
    ) -> Result<Option<Arc<Server>>, NotServed> {
        match state {
            State::Serving(server) => return Ok(Some(Arc::clone(server))),
            State::Refused => return Ok(None),
            State::Waiting(runs) if *runs < patience => {
                *runs += 1;
                return Ok(None);
            }
            State::Waiting(_) => {}
        }
        make_room(&mut self.kinds.lock(), kind, true);
        if patience > 0 && !kind.has_breakpoints && Server::living() >= MOST_SERVERS * *LANES {
            return Ok(None);
        }
        let warm_up = kind.header.as_deref().zip(self.warm_up);
        let preamble = warm_up.map_or_default(|(header, warm_up)| warm_up.preamble(header));
        let command = Command {
            arguments: kind.arguments.clone(),
            environment: kind.environment.clone(),
            clear_environment: task.command.clear_environment,
            permissions: task.command.permissions.clone(),
            ..Command::new(&task.command.program)
        };
        let started = Server::start(
            command,
            self.mode,
            task.watching.covering.map(|it| it.breakpoints),
            &preamble,
            interrupt,
        );
        // What a header prints, such as an error, belongs to the output of each script.
        let expected = warm_up.map_or("", |(_, warm_up)| warm_up.prints).as_bytes();
        *state = match &started {
            Err(NotServed::Interrupted | NotServed::System(_)) => State::Waiting(0),
            _ => State::Refused,
        };
        let server = Some(started?).filter(|server| server.printed() == expected).map(Arc::new);
        if let Some(server) = &server {
            *state = State::Serving(Arc::clone(server));
        }
        Ok(server)
    }
}

impl Executor for Forking {
    fn execute(
        &self,
        task: Task<'_>,
        limits: &Limits,
        interrupt: &Interrupt,
    ) -> Result<Run, ProcessError> {
        self.end_unused_children();

        let Command { inherited, graceful, observer, .. } = &task.command;
        if inherited.is_empty() && graceful.is_none() && observer.is_none() {
            match self.fork_if_served(&task, limits, interrupt) {
                Ok(Some(run)) => return Ok(run),
                Ok(None) => {}
                Err(why) => tracing::info!(%why, "a fork server failed: this run is a new process"),
            }
        }
        NewProcess.execute(task, limits, interrupt)
    }

    fn forks(&self) -> bool {
        true
    }
}

/// Drops the oldest of the kinds with a server, or of those without, if there is no room for
/// another.
fn make_room(kinds: &mut Vec<(ServerKey, Arc<Mutex<State>>)>, like: &ServerKey, has_server: bool) {
    // One that is locked is in use.
    let is_such = |(kind, state): &(ServerKey, Arc<Mutex<State>>)| {
        kind.has_breakpoints == like.has_breakpoints
            && state.try_lock().is_some_and(|it| matches!(*it, State::Serving(_)) == has_server)
    };
    let places: Vec<usize> = (0..kinds.len()).filter(|&place| is_such(&kinds[place])).collect();
    if places.len() >= MOST_KINDS * *LANES {
        kinds.remove(places[0]);
    }
}

static LANES: LazyLock<usize> =
    LazyLock::new(|| msf_support::threads::cores().get().div_ceil(THREADS_PER_LANE));

/// Which of the servers of one kind this thread uses.
fn lane() -> usize {
    static THREADS: AtomicUsize = AtomicUsize::new(0);
    thread_local!(static NUMBER: usize = THREADS.fetch_add(1, Ordering::Relaxed));
    NUMBER.with(|number| number % *LANES)
}
