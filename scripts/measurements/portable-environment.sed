# Removes from a run's environment.json what holds on one machine only. Run it with `sed -E`.
s|"/[^"]*/([^"/]*)"|"\1"|
s|("modified_at": )[0-9]+|\1null|
/"command"/{n; s/".*"/"mulstringfuzz"/}
