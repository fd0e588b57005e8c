package io.quorate.cli.kv;

import io.quorate.api.Bytes;
import io.quorate.cli.command.OptionValues;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.command.Uses;
import io.quorate.kv.KvOperation;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate kv put}. */
@Command(
        name = "put",
        description = "Sets a key to a value: an argument, a file, or standard input.",
        footer = {
            "  quorate kv put greeting hello",
            "  quorate kv put session-7 alice --ttl 30m",
            "  quorate kv put logo --from-file logo.png",
            "  date | quorate kv put now --stdin"
        })
@Uses({Uses.CONNECTION, Uses.JSON, KvSubcommand.FAMILY, KvSubcommand.HEX})
final class PutCommand extends KvSubcommand {

    /** The limit for reading a value: larger than any request that a server accepts. */
    private static final int BYTES_MAX = 64 << 20;

    @Parameters(index = "0", paramLabel = "KEY")
    private String key = "";

    @Parameters(index = "1", paramLabel = "VALUE", arity = "0..1")
    private @Nullable String value;

    @Option(names = "--from-file", paramLabel = "FILE", description = "Takes the bytes of this file for the value.")
    private @Nullable Path file;

    @Option(names = "--stdin", description = "Takes the bytes of standard input for the value.")
    private boolean stdin;

    @Option(
            names = "--ttl",
            paramLabel = "TIME",
            description =
                    "Deletes the key after this time, such as 500ms, 30s, 5m, 2h or 7d, unless it is written again. A number alone is seconds.")
    private @Nullable String ttl;

    @Override
    public Integer call() throws IOException {
        if (ttl == null) {
            return SingleWrite.run(kv, new KvOperation.Put(kv.columnFamily(), kv.bytes(key), value()));
        }
        kv.requireNoTransaction("--ttl");
        Duration time = OptionValues.time("--ttl", ttl);
        Bytes bytes = value();
        return SingleWrite.done(
                kv,
                kv.write(client -> client.put(kv.columnFamily(), kv.bytes(key), bytes, time)
                        .join()));
    }

    /** Whether exactly one source of the value was given. */
    boolean isComplete() {
        return (value == null ? 0 : 1) + (file == null ? 0 : 1) + (stdin ? 1 : 0) == 1;
    }

    private Bytes value() throws IOException {
        if (!isComplete()) {
            throw new UsageException("give one value: a word, --from-file or --stdin");
        }
        if (value != null) {
            return kv.bytes(value);
        }
        if (file != null) {
            try (InputStream in = Files.newInputStream(file)) {
                return read(in, file.toString());
            }
        }
        Bytes read = read(kv.input(), "standard input");
        if (read.isEmpty()) {
            // Empty input is an error, since the previous command in the pipeline may have failed.
            throw new UsageException("standard input is empty; an empty value is written as ''");
        }
        return read;
    }

    /** Reads a whole stream, unless it is larger than any request that a server accepts. */
    static Bytes read(InputStream in, String name) throws IOException {
        byte[] bytes = in.readNBytes(BYTES_MAX + 1);
        if (bytes.length > BYTES_MAX) {
            throw new UsageException(name + " exceeds the limit of " + BYTES_MAX + " bytes");
        }
        return Bytes.wrap(bytes);
    }
}
