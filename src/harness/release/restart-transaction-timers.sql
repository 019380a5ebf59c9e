-- Not part of the dump: the transactions start when this file is loaded, so that the open one has not timed out.
UPDATE rowlock.producer_transaction
SET started_at_ms = extract(epoch FROM now()) * 1000, updated_at_ms = extract(epoch FROM now()) * 1000;
