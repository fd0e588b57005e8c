package io.quorate.cli;

import io.quorate.cli.command.BackgroundTasks;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvProtocol;
import java.util.Set;

/**
 * Shortens the start of commands that are clients of a cluster. Initializing the classes of the client protocol takes
 * about as long as parsing the arguments and reading the config, so a second thread does it at the same time. No
 * command depends on that thread.
 */
final class ClientPreload {
    private static final Set<String> CLIENT_COMMANDS = Set.of("kv", "status", "cluster", "namespace", "user", "policy");

    private ClientPreload() {}

    static boolean isClientCommand(String... args) {
        return args.length > 0 && CLIENT_COMMANDS.contains(args[0]);
    }

    static void start() {
        BackgroundTasks.named("preload").execute(ClientPreload::load);
    }

    private static void load() {
        // This only loads the classes: a connection opens no socket until its first call.
        KvProtocol.named(KvProtocol.DEFAULT).connect("localhost:1").close();
        // This initializes the message classes.
        KvMethod.all();
    }
}
