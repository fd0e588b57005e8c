/** The metrics of a replica, for any registry of Micrometer. */
module io.quorate.micrometer {
    requires transitive io.quorate.api;
    requires transitive micrometer.core;
    requires io.quorate.support;
    requires static io.quorate.client;
    requires static transitive org.jspecify;

    exports io.quorate.micrometer;
}
