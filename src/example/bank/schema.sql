CREATE SCHEMA IF NOT EXISTS bank;
CREATE TABLE IF NOT EXISTS bank.account (name text PRIMARY KEY, balance numeric NOT NULL);
