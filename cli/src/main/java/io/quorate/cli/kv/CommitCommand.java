package io.quorate.cli.kv;

import io.quorate.cli.command.UsageException;
import io.quorate.cli.command.Uses;
import io.quorate.kv.Transaction;
import io.quorate.kv.client.Committed;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvSession;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code quorate kv commit}. */
@Command(
        name = "commit",
        description = {
            "Commits a transaction atomically; exit code 3 if a key that it read was " + "written since.",
            "",
            "FILE has one of these on each line. Writes are applied in their order:",
            "  read-version N                   the version at which the reads were made",
            "  read KEY                         depends on this key",
            "  read-range BEGIN [END]           depends on the keys from BEGIN up to END",
            "  write-conflict BEGIN [END]       counts as written for other transactions",
            "  put KEY VALUE                    sets a key",
            "  delete KEY                       removes a key",
            "  delete-range BEGIN [END]         removes the keys from BEGIN up to END",
            "  put-stamped-key PREFIX VALUE     sets PREFIX + 10 bytes of versionstamp",
            "  put-stamped-value KEY PREFIX     sets a key to PREFIX + versionstamp",
            "  cf NAME                          the column family of the lines below",
            "Keys and values with versionstamps are shown in hexadecimal digits.",
            "Words are separated by blanks, or enclosed in quotation marks, which allow the"
                    + " escapes \\n, \\t, \\\" and \\\\, and \\xHH for any byte. # begins a comment."
        },
        footer = "  quorate kv commit transfer.txt --json")
@Uses({Uses.CONNECTION, Uses.JSON, KvSubcommand.FAMILY, KvSubcommand.HEX})
final class CommitCommand extends KvSubcommand {

    @Parameters(index = "0", paramLabel = "FILE")
    private Path file = Path.of("");

    @Override
    public Integer call() {
        TransactionFile parsed = TransactionFile.read(file, kv.columnFamily(), kv::bytes);
        Transaction transaction = parsed.transaction();
        if (kv.transaction().isPresent()) {
            throw new UsageException("a transaction has begun; 'commit' alone ends it");
        }
        if (!parsed.usesFirstFamily()) {
            kv.given().ignore("on " + file + ", which names its column families", FAMILY);
        }
        if (transaction.readVersion().isPresent() && transaction.reads().isEmpty()) {
            kv.warn(file + ": read-version has no effect without read or read-range");
        }
        CommitPrinter printer = new CommitPrinter(kv.json(), kv.out(), kv.err());
        return printer.run(() -> kv.write(client -> commit(client, transaction)));
    }

    private static Committed<Boolean> commit(KvClient client, Transaction transaction) {
        try (KvSession session = client.session()) {
            long version = session.commit(transaction).join();
            return new Committed<>(
                    true, version, transaction.generatedKeys(version), transaction.generatedValues(version));
        }
    }
}
