package io.quorate.server.config;

import io.quorate.api.Settings;
import io.quorate.config.reader.Schema;
import io.quorate.kv.protocol.KvFrontEndProvider;
import io.quorate.kv.protocol.KvProtocol;
import java.util.List;
import java.util.Map;

/** The protocols over which a node can serve clients, and the keys of their addresses. */
public final class ClientProtocols {

    /** The protocol that every node serves, and over which nodes call each other. */
    public static final String MAIN = KvProtocol.DEFAULT;

    private ClientProtocols() {}

    /**
     * All protocols on the class path except {@link #MAIN}. A node serves those for which its config has an address.
     */
    public static List<KvFrontEndProvider> further() {
        return KvFrontEndProvider.all().all().stream()
                .filter(protocol -> !protocol.name().equals(MAIN))
                .toList();
    }

    /** The config key for the address at which a node listens for clients of {@code protocol}. */
    public static String listenKey(String protocol) {
        return protocol.equals(MAIN) ? ConfigSchema.LISTEN : "server." + protocol + "_listen";
    }

    /** The key of one of a protocol's own settings. */
    static String settingKey(KvFrontEndProvider protocol, String setting) {
        return protocol.name() + "." + setting;
    }

    /** A protocol's own settings, from the values of a config. */
    public static Settings settings(KvFrontEndProvider protocol, Map<String, String> values) {
        return Settings.of(protocol, Schema.below(settingKey(protocol, ""), protocol, values));
    }

    /**
     * The key for a member's address of this protocol, within the member's {@code [[cluster.members]]} table in the
     * config.
     */
    public static String addressKey(String protocol) {
        return protocol.equals(MAIN) ? "client_address" : protocol + "_address";
    }
}
