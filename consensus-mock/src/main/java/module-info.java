/** An engine for tests and comparisons. */
module io.quorate.mock {
    requires transitive io.quorate.api;
    requires io.quorate.host;
    requires static transitive org.jspecify;

    provides io.quorate.api.EngineProvider with
            io.quorate.mock.MockEngineProvider;
}
