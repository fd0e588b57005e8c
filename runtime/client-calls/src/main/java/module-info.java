/** The routes, retries and callback threads that Quorate's clients share. It has no API. */
// The modules that it exports to are compiled later.
@SuppressWarnings("module")
module io.quorate.calls {
    requires transitive io.quorate.api;
    requires io.quorate.support;
    requires static transitive org.jspecify;

    exports io.quorate.calls to
            io.quorate.client,
            io.quorate.kv.client,
            io.quorate.kv.protocol;
}
