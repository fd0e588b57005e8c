/** The codecs of commands, results and states that are records. */
module io.quorate.codec.records {
    requires transitive io.quorate.api;
    requires com.google.protobuf;
    requires static transitive org.jspecify;

    exports io.quorate.codec.records;
}
