/** The deterministic simulator, the exhaustive search, and the checkers of client histories. */
module io.quorate.simulator {
    requires transitive io.quorate.api;
    requires transitive io.quorate.runtime;
    requires java.instrument;
    requires java.management;
    requires static transitive org.jspecify;

    exports io.quorate.testkit.race;
    exports io.quorate.testkit.search;
    exports io.quorate.testkit.sim;
    exports io.quorate.testkit.submit;

    // For Quorate's jars that are no modules, such as the server. Only at run time.
    opens io.quorate.testkit.history;
}
