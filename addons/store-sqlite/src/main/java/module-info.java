/** The store of a transactional state machine on SQLite. */
module io.quorate.store.sqlite {
    requires transitive io.quorate.api;
    requires transitive java.sql;
    requires org.xerial.sqlitejdbc;
    requires io.quorate.support;
    requires static transitive org.jspecify;

    exports io.quorate.store.sqlite;
}
