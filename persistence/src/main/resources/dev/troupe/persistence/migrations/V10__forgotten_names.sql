-- Deletions up to "revision" count as gone, whether their rows are removed yet or not (ADR 69). Versions before this one cannot
-- create objects then. So it stays 0 until their upgrade is finished, unless they have never used this database.
CREATE TABLE troupe_forgotten (
  one BOOLEAN PRIMARY KEY DEFAULT TRUE CHECK (one),
  revision BIGINT NOT NULL,
  without_upgrade BOOLEAN NOT NULL
);

INSERT INTO troupe_forgotten (revision, without_upgrade) SELECT 0, NOT EXISTS (SELECT FROM event_journal);

-- The rows of forgotten deletions are removed up to here.
ALTER TABLE troupe_history ADD COLUMN forgotten_swept BIGINT NOT NULL DEFAULT 0;

-- As in V8 while nothing is forgotten. NameEnd makes the same decision in Java.
CREATE OR REPLACE FUNCTION troupe_keep_live_objects() RETURNS trigger LANGUAGE plpgsql
  SET enable_seqscan = off SET enable_hashjoin = off SET enable_mergejoin = off SET enable_sort = off
AS $$
DECLARE
  forgotten bigint := (SELECT revision FROM troupe_forgotten WHERE one);
  refused record;
BEGIN
  SELECT written.persistence_id, written.sequence_number INTO refused FROM written
    LEFT JOIN LATERAL (
      SELECT earlier.sequence_number, earlier.ordering, earlier.event_payload FROM event_journal earlier
       WHERE earlier.persistence_id = written.persistence_id AND earlier.ordering + 0 < written.ordering
       ORDER BY earlier.sequence_number DESC LIMIT 1) last ON true
   WHERE written.event_ser_id = 7401 AND NOT CASE
     WHEN forgotten = 0 THEN written.sequence_number = 1 + coalesce(last.sequence_number, 0)
     WHEN last.ordering IS NULL OR (last.ordering <= forgotten AND last.sequence_number <= forgotten
                                    AND substring(last.event_payload FROM 1 FOR 1) = 'D'::bytea)
       THEN written.sequence_number > forgotten AND substring(written.event_payload FROM 1 FOR 1) = 'C'::bytea
     ELSE written.sequence_number = 1 + last.sequence_number
      AND (substring(written.event_payload FROM 1 FOR 1) <> 'C'::bytea
           OR substring(last.event_payload FROM 1 FOR 1) = 'D'::bytea) END;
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
