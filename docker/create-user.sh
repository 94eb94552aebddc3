#!/bin/sh
# Runs once, when the database is created. Creates an unprivileged user for the application and disables remote superuser login.
set -eu
psql -v ON_ERROR_STOP=1 -v password="$POSTGRES_PASSWORD" -U postgres <<'SQL'
create role bandeng login password :'password';
create database bandeng owner bandeng;
alter role postgres password null;
SQL
