-- How far this database has applied the replicated log, and the state of the group there, as JSON. The row with the highest index
-- counts; the table is empty if the journal is not replicated. Each entry inserts a row, because updates of a single row become
-- slow while a backup holds an old snapshot.
CREATE TABLE troupe_log_position (
  log_index BIGINT PRIMARY KEY,
  term BIGINT NOT NULL,
  state TEXT NOT NULL
);
