/** Traces of commands and queries, for the API of OpenTelemetry. */
module io.quorate.opentelemetry {
    requires transitive io.quorate.api;
    requires transitive io.opentelemetry.api;
    requires io.opentelemetry.context;
    requires io.quorate.support;
    requires org.slf4j;
    requires static io.quorate.client;
    requires static transitive org.jspecify;

    exports io.quorate.opentelemetry;
}
