package io.quorate.cli.kv;

import io.quorate.api.Bytes;
import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.UsageException;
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
            "Neither may be empty, as a variable that is not set would be."
        },
        footer = {
            "  quorate kv delete-range user-a user-b",
            "  quorate kv delete-range --all --in-parts"
        })
final class DeleteRangeCommand extends KvCommand {

    @Parameters(index = "0", paramLabel = "BEGIN", arity = "0..1")
    private @Nullable String begin;

    @Parameters(index = "1", paramLabel = "END", arity = "0..1")
    private @Nullable String end;

    @Option(names = "--all", description = "Removes all keys, in place of BEGIN and END.")
    private boolean all;

    @Option(
            names = "--in-parts",
            description = "Removes 10,000 keys after the others, and so not all at once.")
    private boolean inParts;

    /**
     * Checks that a word of a range to delete is not empty.
     *
     * @throws UsageException if it is
     */
    static void requireKey(String word) {
        if (word.isEmpty()) {
            throw new UsageException(
                    "an empty word is no key of a range to delete; leave out END for the last key,"
                            + " and use 'quorate kv delete-range --all' for all keys");
        }
    }

    /** Where the range begins; empty with {@code --all}. */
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
                UsageException.ifInvalid(
                        () -> new Mutation.DeleteRange(kv.columnFamily(), first, last));
        Optional<KvTransaction> transaction = kv.transaction();
        if (transaction.isPresent()) {
            if (inParts) {
                throw new UsageException("a transaction is done at once, not --in-parts");
            }
            transaction.get().deleteRange(range.columnFamily(), range.key(), range.end());
            return ExitCode.DONE;
        }
        long version =
                inParts
                        ? kv.changeInParts(client -> new DeletionInParts(client, range).run())
                        : kv.change(client -> remove(client, range));
        return SingleWrite.done(kv, version);
    }

    private static long remove(KvClient client, Mutation.DeleteRange range) {
        try {
            return client.commit(Transaction.blind(range)).join();
        } catch (CompletionException e) {
            if (DeletionInParts.isTooLarge(e)) {
                throw new IllegalStateException(
                        CommandRunner.message(e) + "; --in-parts removes any number", e);
            }
            throw e;
        }
    }
}
