package io.quorate.cli.kv;

import io.quorate.admin.json.Json;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.UsageException;
import io.quorate.kv.KvOperation;
import io.quorate.kv.client.KvTransaction;
import java.util.Optional;

/** Performs one write: immediately, or as a part of the shell's open transaction. */
final class SingleWrite {

    private SingleWrite() {}

    static int run(KvCommandGroup kv, KvOperation operation) {
        Optional<KvTransaction> transaction = kv.transaction();
        if (transaction.isPresent()) {
            add(transaction.get(), operation);
            return ExitCode.DONE;
        }
        return done(kv, kv.write(client -> client.write(operation).join()));
    }

    private static void add(KvTransaction transaction, KvOperation operation) {
        if (operation instanceof KvOperation.Put put) {
            transaction.put(put.columnFamily(), put.key(), put.value());
        } else if (operation instanceof KvOperation.Delete delete) {
            transaction.delete(delete.columnFamily(), delete.key());
        } else {
            throw new UsageException("column families cannot be created or dropped in a transaction");
        }
    }

    /** Prints the version of a completed write, and returns the exit code. */
    static int done(KvCommandGroup kv, long version) {
        kv.printDone(new Json().put("version", version), "version " + version);
        return ExitCode.DONE;
    }
}
