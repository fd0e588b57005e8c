package io.quorate.cli;

import io.quorate.kv.protocol.KvFrontEndProvider;
import io.quorate.server.config.ClientProtocols;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/** Adds the option {@code --NAME-port} for each client protocol other than gRPC. */
@Command
final class FrontEndPorts {

    private final Map<String, OptionSpec> options = new TreeMap<>();

    @Spec
    void addTo(CommandSpec spec) {
        for (KvFrontEndProvider protocol : ClientProtocols.further()) {
            OptionSpec option = OptionSpec.builder(name(protocol))
                    .type(Integer.class)
                    .paramLabel("PORT")
                    .description("Like --client-port, for clients over %s, such as %s (default: not served)."
                            .formatted(protocol.title(), protocol.defaultPort()))
                    .build();
            options.put(protocol.name(), option);
            spec.addOption(option);
        }
    }

    private static String name(KvFrontEndProvider protocol) {
        return "--" + protocol.name() + "-port";
    }

    static String names() {
        return ClientProtocols.further().stream().map(FrontEndPorts::name).collect(Collectors.joining(", "));
    }

    /** The first node's port for each protocol to serve. A negative port disables a protocol. */
    Map<String, Integer> given() {
        Map<String, Integer> ports = new TreeMap<>();
        options.forEach((protocol, option) -> {
            Integer port = option.getValue();
            if (port != null && port >= 0) {
                ports.put(protocol, port);
            }
        });
        return ports;
    }
}
