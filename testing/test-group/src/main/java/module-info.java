/** Real replicas in memory, for the unit tests of an application. */
module io.quorate.testgroup {
    requires transitive io.quorate.api;
    requires transitive org.junit.jupiter.api;
    requires io.quorate.runtime;
    requires io.quorate.support;
    requires io.quorate.transport.inmemory;
    requires org.slf4j;
    requires static transitive org.jspecify;

    exports io.quorate.testgroup;
}
