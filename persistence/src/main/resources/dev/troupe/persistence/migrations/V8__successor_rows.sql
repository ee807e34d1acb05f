-- The primary key does not refuse a sequence number whose row compaction has deleted. So an entry is accepted only as the
-- successor of its name's highest row. The check is part of the trigger that every version knows: it holds for nodes of an
-- earlier version too, and their restoration turns it off. The error is that of the key, after which an entity reads its
-- last row. "ordering + 0" keeps the plan on the primary key.
CREATE OR REPLACE FUNCTION troupe_keep_live_objects() RETURNS trigger LANGUAGE plpgsql
  SET enable_seqscan = off SET enable_hashjoin = off SET enable_mergejoin = off SET enable_sort = off
AS $$
DECLARE
  refused record;
BEGIN
  SELECT persistence_id, sequence_number INTO refused FROM written
   WHERE event_ser_id = 7401 AND sequence_number <> 1 + coalesce(
     (SELECT earlier.sequence_number FROM event_journal earlier
       WHERE earlier.persistence_id = written.persistence_id AND earlier.ordering + 0 < written.ordering
       ORDER BY earlier.sequence_number DESC LIMIT 1), 0);
  IF FOUND THEN
    RAISE unique_violation USING MESSAGE =
      format('number %s of %s does not follow its highest row', refused.sequence_number, refused.persistence_id);
  END IF;
  INSERT INTO live_object SELECT persistence_id FROM written
    WHERE event_ser_id = 7401 AND substring(event_payload FROM 1 FOR 1) <> 'D'::bytea
    ON CONFLICT DO NOTHING;
  DELETE FROM live_object live USING written
    WHERE live.persistence_id = written.persistence_id
      AND written.event_ser_id = 7401 AND substring(written.event_payload FROM 1 FOR 1) = 'D'::bytea
      AND NOT EXISTS (SELECT FROM written later WHERE later.persistence_id = written.persistence_id
                        AND later.sequence_number > written.sequence_number);
  RETURN NULL;
END $$;

-- Has a row while the journal may contain entries that were stored without this check. The next node that starts repairs them.
CREATE TABLE troupe_unchecked (one BOOLEAN PRIMARY KEY DEFAULT TRUE CHECK (one));

INSERT INTO troupe_unchecked DEFAULT VALUES;

-- Every version's restoration of a backup begins with TRUNCATE.
CREATE OR REPLACE FUNCTION troupe_forget_live_objects() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  TRUNCATE live_object;
  INSERT INTO troupe_unchecked DEFAULT VALUES ON CONFLICT DO NOTHING;
  RETURN NULL;
END $$;

-- The lock of the journal's writers: no write without the check may commit after this migration.
SELECT pg_advisory_xact_lock(x'54524F555045'::bigint);
