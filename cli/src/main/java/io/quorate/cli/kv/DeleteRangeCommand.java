package io.quorate.cli.kv;

import io.quorate.api.Bytes;
import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.command.Uses;
import io.quorate.kv.Mutation;
import io.quorate.kv.Transaction;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvTransaction;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate kv delete-range}. */
@Command(
        name = "delete-range",
        description = {
            "Removes the keys from BEGIN (included) to END (excluded), all at once; no more than"
                    + " 10,000, or any number with --in-parts. Without END, to the last key.",
            "Neither may be empty, so that an unset shell variable deletes nothing."
        },
        footer = {"  quorate kv delete-range user-a user-b", "  quorate kv delete-range --all --in-parts"})
@Uses({Uses.CONNECTION, Uses.JSON, KvSubcommand.FAMILY, KvSubcommand.HEX})
final class DeleteRangeCommand extends KvSubcommand {

    @Parameters(index = "0", paramLabel = "BEGIN", arity = "0..1")
    private @Nullable String begin;

    @Parameters(index = "1", paramLabel = "END", arity = "0..1")
    private @Nullable String end;

    @Option(names = "--all", description = "Removes all keys, in place of BEGIN and END.")
    private boolean all;

    @Option(names = "--in-parts", description = "Deletes in batches of up to 10,000 keys, and so not atomically.")
    private boolean inParts;

    /** Rejects an empty bound, since an unset shell variable could otherwise delete all keys. */
    static void requireKey(String word) {
        if (word.isEmpty()) {
            throw new UsageException("an empty argument is not a valid bound of a range to delete; leave out END"
                    + " for the last key, and use 'quorate kv delete-range --all' for all keys");
        }
    }

    /** The first key of the range; empty with {@code --all}. */
    private String begin() {
        if (all == (begin != null)) {
            throw new UsageException("name the first key to delete, or --all");
        }
        return begin == null ? "" : begin;
    }

    @Override
    public Integer call() {
        Stream.of(begin, end).filter(Objects::nonNull).forEach(DeleteRangeCommand::requireKey);
        Bytes first = kv.bytes(begin());
        Optional<Bytes> last = Optional.ofNullable(end).map(kv::bytes);
        Mutation.DeleteRange range =
                UsageException.ifInvalid(() -> new Mutation.DeleteRange(kv.columnFamily(), first, last));
        Optional<KvTransaction> transaction = kv.transaction();
        if (transaction.isPresent()) {
            if (inParts) {
                throw new UsageException("--in-parts is not possible in a transaction");
            }
            transaction.get().deleteRange(range.columnFamily(), range.key(), range.end());
            return ExitCode.DONE;
        }
        long version = inParts
                ? kv.writeInParts(client -> new DeletionInParts(client, range).run())
                : kv.write(client -> remove(client, range));
        return SingleWrite.done(kv, version);
    }

    private static long remove(KvClient client, Mutation.DeleteRange range) {
        try {
            return client.commit(Transaction.blind(range)).join();
        } catch (CompletionException e) {
            if (DeletionInParts.isTooLarge(e)) {
                throw new IllegalStateException(CommandRunner.message(e) + "; --in-parts removes any number", e);
            }
            throw e;
        }
    }
}
