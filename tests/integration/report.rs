//! Reports on whole recorded runs: every plot is there, the page loads nothing, and a browser shows
//! it.

mod browser;
mod page;
mod recorded;
