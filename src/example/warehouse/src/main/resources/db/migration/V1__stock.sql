CREATE TABLE stock (item text PRIMARY KEY, available integer NOT NULL CHECK (available >= 0));
CREATE TABLE reservation (id text PRIMARY KEY, item text NOT NULL REFERENCES stock, count integer NOT NULL);

SELECT rowlock.publish('stock', 'stock');
INSERT INTO stock VALUES ('bread', 40), ('cheese', 10), ('milk', 25);
