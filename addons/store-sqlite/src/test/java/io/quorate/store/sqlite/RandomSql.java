package io.quorate.store.sqlite;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Schemas and statements that nobody has chosen. Many of them fail, as they do in plain SQLite. */
final class RandomSql {

    private final Random random;

    RandomSql(Random random) {
        this.random = random;
    }

    private String any(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private String table() {
        return any("a", "b", "c");
    }

    private String column() {
        return any("x", "y", "z");
    }

    private String value() {
        String number = Integer.toString(random.nextInt(8));
        return any(
                number,
                number,
                number,
                number,
                "NULL",
                "''",
                "'red fox'",
                "'Red; dog'",
                "1.5",
                "x'00ff'",
                "'{\"k\":" + number + "}'",
                "'2024-03-31 02:30:00.000'",
                "printf('%.3000c', 'w')");
    }

    private static String numbers(int count) {
        return "(WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < "
                + count
                + ") SELECT i FROM n)";
    }

    private String createTable(String name) {
        String key = " REFERENCES "
                + table()
                + any("", " ON DELETE CASCADE", " ON DELETE SET NULL", " ON UPDATE CASCADE")
                + any("", "", " DEFERRABLE INITIALLY DEFERRED");
        boolean hasRowIds = random.nextInt(4) > 0;
        return "CREATE TABLE "
                + name
                + (hasRowIds
                        ? any(" (id INTEGER PRIMARY KEY", " (id INTEGER PRIMARY KEY AUTOINCREMENT", " (id UNIQUE")
                        : " (id PRIMARY KEY")
                + ", x"
                + any("", " INTEGER", key, key)
                + ", y"
                + any("", " TEXT COLLATE NOCASE", " UNIQUE", " UNIQUE ON CONFLICT REPLACE")
                + ", z"
                + any("", " DEFAULT 3", " CHECK (z IS NOT 7)", " NOT NULL DEFAULT 0")
                + any("", "", "", ", s AS (x + 1) STORED", ", v TEXT AS (upper(y))")
                + (hasRowIds ? ")" : ") WITHOUT ROWID");
    }

    private String createIndex() {
        String table = table();
        return "CREATE "
                + any("", "", "UNIQUE ")
                + "INDEX "
                + table
                + any("_i", "_j")
                + " ON "
                + table
                + any(" (x)", " (x)", " (y DESC, z)", " (lower(y))", " (date(y))", " (z) WHERE x > 2");
    }

    private String createVirtual() {
        return any(
                "CREATE VIRTUAL TABLE f USING fts5 (y)",
                "CREATE VIRTUAL TABLE f USING fts4 (y)",
                "CREATE VIRTUAL TABLE f USING fts4 (y, content='a')",
                "CREATE VIRTUAL TABLE r USING rtree (id, low, high)");
    }

    /** What an application has done to its database before it had a store. */
    List<String> history() {
        List<String> statements = new ArrayList<>();
        statements.add(
                any("PRAGMA page_size = 512", "PRAGMA encoding = 'UTF-16be'", "PRAGMA auto_vacuum = FULL", "SELECT 1"));
        for (String table : List.of("a", "b", "c")) {
            statements.add(createTable(table));
            statements.add("INSERT OR IGNORE INTO "
                    + table
                    + " (id, x, y, z) SELECT i, 1 + i % 3, 'w' || i, i % 5 FROM "
                    + numbers(5 + random.nextInt(3) * random.nextInt(150)));
        }
        for (int i = 0; i < 4; i++) {
            statements.add(createIndex());
        }
        statements.add(createVirtual());
        statements.add(any("ANALYZE", "SELECT 1"));
        return statements;
    }

    String statement() {
        int kind = random.nextInt(10);
        return kind < 2 ? definition() : kind < 4 ? query() : change();
    }

    private String definition() {
        String table = table();
        return switch (random.nextInt(12)) {
            case 0, 1 -> createTable(table);
            case 2 -> createIndex();
            case 3, 4 -> "DROP INDEX " + table + any("_i", "_j");
            case 5 -> createVirtual();
            case 6 ->
                any(
                        "DROP TABLE " + table,
                        "DROP TABLE IF EXISTS main.\"" + table + "\"",
                        "DROP TABLE f",
                        "DROP TRIGGER t");
            case 7 ->
                "CREATE TRIGGER t "
                        + any("AFTER INSERT", "BEFORE UPDATE", "AFTER DELETE")
                        + " ON "
                        + table
                        + " BEGIN "
                        + any(
                                "UPDATE " + table() + " SET z = z + 1 WHERE x = 1",
                                "INSERT INTO f (y) VALUES ('red hen')",
                                "SELECT RAISE("
                                        + any("ABORT", "FAIL")
                                        + ", 'no') WHERE (SELECT count(*) % 3 = 0 FROM "
                                        + table
                                        + ")")
                        + "; END";
            case 8 -> any("CREATE VIEW w AS SELECT x, count(*) AS z FROM " + table + " GROUP BY x", "DROP VIEW w");
            case 9 ->
                "ALTER TABLE "
                        + table
                        + any(
                                " ADD COLUMN j TEXT AS (json_extract(y, '$.k'))",
                                " DROP COLUMN j",
                                " ADD COLUMN n DEFAULT 4",
                                " DROP COLUMN n");
            case 10 ->
                any("ALTER TABLE " + table + " RENAME TO old", "ALTER TABLE old RENAME TO " + table, "DROP TABLE old");
            default -> any("REINDEX", "PRAGMA user_version = " + random.nextInt(9), "-- only a comment", "");
        };
    }

    private String query() {
        return any(
                "SELECT * FROM " + table(),
                "SELECT p.id, q.id FROM "
                        + table()
                        + " AS p JOIN "
                        + table()
                        + " AS q ON p."
                        + column()
                        + " = q."
                        + column()
                        + " LIMIT 9",
                "SELECT id FROM " + table() + " WHERE " + column() + " > " + value(),
                "SELECT rowid FROM f WHERE f MATCH '" + any("red", "fox OR hen", "w*") + "'",
                "SELECT id FROM r WHERE low < " + random.nextInt(9),
                "SELECT date(y), julianday(y) FROM " + table() + " WHERE y LIKE '2%'",
                "SELECT * FROM w");
    }

    private String change() {
        String table = table();
        String row = " INTO "
                + table
                + " (id, x, y, z) VALUES ("
                + any("NULL", value(), "" + random.nextInt(400))
                + ", "
                + value()
                + ", "
                + value()
                + ", "
                + value()
                + ")";
        String where = " WHERE " + any("id", column()) + any(" = ", " = ", " > ") + value();
        return any(
                "INSERT" + any("", " OR IGNORE", " OR REPLACE", " OR FAIL") + row + any("", "", " RETURNING id, y"),
                "REPLACE" + row,
                "INSERT" + row + " ON CONFLICT DO UPDATE SET z = excluded.x",
                "INSERT OR IGNORE INTO "
                        + table
                        + " (x, y, z) SELECT p.x, p.id || '-' || q.id, 1 FROM "
                        + table()
                        + " AS p JOIN "
                        + table()
                        + " AS q ON p.x = q.x LIMIT 12",
                "UPDATE"
                        + any("", " OR REPLACE", " OR IGNORE")
                        + " "
                        + table
                        + " SET "
                        + any("id", column(), column())
                        + " = "
                        + value()
                        + where,
                "DELETE FROM " + table + where,
                any(
                        "INSERT INTO f (y) VALUES (" + value() + ")",
                        "INSERT INTO f (f) VALUES ('rebuild')",
                        "DELETE FROM f WHERE rowid % 3 = 0"),
                "REPLACE INTO r VALUES ("
                        + random.nextInt(60)
                        + ", "
                        + random.nextInt(6)
                        + ", "
                        + (3 + random.nextInt(6))
                        + ")");
    }
}
