package io.quorate.store.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.hibernate.community.dialect.SQLiteDialect;
import org.jdbi.v3.core.Jdbi;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The usual libraries on a command's connection. Each keeps a, takes b back, and adds c. */
class LibrariesTest {

    private static final String NAMES = "SELECT group_concat(name, '') FROM users";

    @TempDir
    private Path folder;

    private SqliteStore store;
    private Script script;

    /** A row of the table. */
    @Entity(name = "users")
    static class User {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;

        String name;

        static User named(String name) {
            User user = new User();
            user.name = name;
            return user;
        }
    }

    @BeforeEach
    void open() throws IOException {
        store = SqliteStore.open(folder.resolve("a.db"));
        script = Script.upgraded(store);
        script.run("CREATE TABLE users (id INTEGER PRIMARY KEY, name TEXT UNIQUE)");
    }

    @AfterEach
    void close() {
        script.close();
    }

    private void assertKeepsAAndC(Script.Code command, Script.Code query) {
        assertThat(script.call(db -> {
                    command.run(db);
                    throw new SQLException("after its commits");
                }))
                .startsWith("rejected")
                .contains("after its commits");
        assertThat(script.ask(NAMES)).isEqualTo("null");

        assertThat(script.call(command)).doesNotStartWith("rejected");
        assertThat(script.ask(NAMES)).isEqualTo("ac");
        assertThat(script.<Object>query(query::run)).isEqualTo("ac");
    }

    @Test
    void theDataSourceHasNoConnectionOutsideOfCommandsAndQueries() {
        DataSource source = store.dataSource();
        boolean keepsOuter = script.query(outer -> script.query(inner -> !inner.equals(outer))
                && source.getConnection().equals(outer));

        assertThat(keepsOuter).isTrue();
        assertThatThrownBy(source::getConnection).hasMessageContaining("only within a command or a query");
    }

    @Test
    void jdbi() {
        assertKeepsAAndC(
                db -> {
                    Jdbi jdbi = Jdbi.create(store.dataSource());
                    jdbi.useHandle(handle -> handle.createScript("INSERT INTO users (name) VALUES ('a');")
                            .execute());
                    assertThatThrownBy(() -> jdbi.useTransaction(handle -> {
                                handle.execute("INSERT INTO users (name) VALUES ('b')");
                                handle.execute("INSERT INTO users (name) VALUES ('a')");
                            }))
                            .hasMessageContaining("UNIQUE");
                    return jdbi.inTransaction(handle -> handle.execute("INSERT INTO users (name) VALUES (?)", "c"));
                },
                db -> Jdbi.create(db)
                        .inTransaction(handle ->
                                handle.select(NAMES).mapTo(String.class).one()));
    }

    @Test
    void jooq() {
        assertKeepsAAndC(
                db -> {
                    DSLContext sql = DSL.using(store.dataSource(), SQLDialect.SQLITE);
                    sql.batch("INSERT INTO users (name) VALUES ('a')").execute();
                    assertThatThrownBy(() -> sql.transaction(inner -> insert(inner.dsl(), "b", "a")))
                            .hasMessageContaining("UNIQUE");
                    sql.transaction(outer -> {
                        insert(outer.dsl(), "c");
                        assertThatThrownBy(() -> outer.dsl().transaction(inner -> insert(inner.dsl(), "d", "a")))
                                .hasMessageContaining("UNIQUE");
                    });
                    return true;
                },
                db -> DSL.using(db, SQLDialect.SQLITE)
                        .transactionResult(inner -> inner.dsl().fetchValue(NAMES)));
    }

    private static void insert(DSLContext sql, String... names) {
        for (String name : names) {
            sql.insertInto(DSL.table("users")).set(DSL.field("name"), name).execute();
        }
    }

    @Test
    void jdbcTemplate() {
        assertKeepsAAndC(
                db -> {
                    DataSource source = store.dataSource();
                    JdbcTemplate sql = new JdbcTemplate(source);
                    TransactionTemplate transactions =
                            new TransactionTemplate(new DataSourceTransactionManager(source));
                    sql.batchUpdate("INSERT INTO users (name) VALUES ('a')");
                    transactions.executeWithoutResult(status -> {
                        sql.update("INSERT INTO users (name) VALUES ('b')");
                        status.setRollbackOnly();
                    });
                    return transactions.execute(status -> sql.update("INSERT INTO users (name) VALUES (?)", "c"));
                },
                db -> new JdbcTemplate(store.dataSource()).queryForObject(NAMES, String.class));
    }

    @Test
    void hibernate() {
        Configuration configuration = new Configuration();
        configuration.getProperties().put("hibernate.connection.datasource", store.dataSource());
        try (SessionFactory sessions = configuration
                .addAnnotatedClass(User.class)
                .setProperty("hibernate.dialect", SQLiteDialect.class.getName())
                .setProperty("hibernate.boot.allow_jdbc_metadata_access", "false")
                .buildSessionFactory()) {
            assertKeepsAAndC(
                    db -> {
                        try (Session session = sessions.openSession()) {
                            User first = User.named("draft");
                            session.beginTransaction();
                            session.persist(first);
                            first.name = "a";
                            session.getTransaction().commit();
                            session.beginTransaction();
                            session.persist(User.named("b"));
                            session.getTransaction().rollback();
                            session.clear();
                            session.beginTransaction();
                            session.persist(User.named("c"));
                            session.getTransaction().commit();
                            return first.id;
                        }
                    },
                    db -> {
                        try (Session session =
                                sessions.withOptions().connection(db).openSession()) {
                            return session.find(User.class, 1L).name + session.find(User.class, 2L).name;
                        }
                    });
        }
    }
}
