/** An engine for tests and comparisons. */
module io.quorate.mock {
    requires transitive io.quorate.api;
    requires io.quorate.runtime;
    requires static transitive org.jspecify;

    exports io.quorate.mock;

    provides io.quorate.api.EngineProvider with
            io.quorate.mock.MockEngineProvider;
}
