package io.quorate.cli.kv;

import io.quorate.api.Bytes;
import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.UsageException;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvException;
import io.quorate.kv.Mutation;
import io.quorate.kv.Transaction;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/** Reads the file of {@code quorate kv commit}, whose help describes the format. */
final class TransactionFile {

    private final Function<String, Bytes> bytes;
    private OptionalLong readVersion = OptionalLong.empty();
    private String family;
    private boolean hasNamedFamily;
    private boolean usesFirstFamily;
    private final List<KeyRange> reads = new ArrayList<>();
    private final List<KeyRange> writeConflicts = new ArrayList<>();
    private final List<Mutation> mutations = new ArrayList<>();

    private TransactionFile(String family, Function<String, Bytes> bytes) {
        this.family = family;
        this.bytes = bytes;
    }

    /**
     * Parses a transaction file.
     *
     * @param family the column family until a line names another
     * @param bytes converts a key or value to its bytes
     * @throws UsageException that names the file and the line of a mistake
     */
    static TransactionFile read(Path file, String family, Function<String, Bytes> bytes) {
        TransactionFile parsed = new TransactionFile(family, bytes);
        try (InputStream in = Files.newInputStream(file)) {
            byte[] content = PutCommand.read(in, file.toString()).toByteArray();
            parsed.parse(file, TextLines.of(new ByteArrayInputStream(content)));
            // Validate the whole transaction here, so that an error can name the file.
            parsed.transaction();
            return parsed;
        } catch (IOException e) {
            throw new UsageException("cannot read " + CommandRunner.message(e));
        } catch (KvException e) {
            throw new UsageException(file + ": " + e.getMessage());
        }
    }

    private void parse(Path file, TextLines lines) throws IOException {
        int number = 1;
        try {
            for (String line = lines.next(); line != null; line = lines.next()) {
                parse(LineTokenizer.of(line));
                number++;
            }
        } catch (UsageException | KvException e) {
            throw new UsageException(file + ":" + number + ": " + e.getMessage());
        }
        if (reads.isEmpty() && writeConflicts.isEmpty() && mutations.isEmpty()) {
            throw new UsageException(file + " has no transaction: it reads and changes nothing");
        }
    }

    /** Whether the file has a read or a write before its first {@code cf} line. */
    boolean usesFirstFamily() {
        return usesFirstFamily;
    }

    Transaction transaction() {
        return new Transaction(readVersion, reads, writeConflicts, mutations);
    }

    private void parse(List<String> words) {
        if (words.isEmpty()) {
            return;
        }
        String verb = words.get(0);
        hasNamedFamily |= verb.equals("cf");
        usesFirstFamily |= !hasNamedFamily && !verb.equals("read-version");
        switch (verb) {
            case "read-version" -> setReadVersion(version(only(words)));
            case "cf" -> family = only(words);
            case "read" -> reads.add(KeyRange.point(family, bytes.apply(only(words))));
            case "read-range" -> reads.add(range(words));
            case "write-conflict" -> writeConflicts.add(range(words));
            case "put" -> mutations.add(new Mutation.Put(family, first(words), second(words)));
            case "delete" -> mutations.add(new Mutation.Delete(family, bytes.apply(only(words))));
            case "delete-range" -> {
                words.forEach(DeleteRangeCommand::requireKey);
                KeyRange range = range(words);
                mutations.add(new Mutation.DeleteRange(family, range.begin(), range.end()));
            }
            case "put-stamped-key" ->
                mutations.add(new Mutation.PutStampedKey(family, withStampPlaceholder(first(words)), second(words)));
            case "put-stamped-value" ->
                mutations.add(new Mutation.PutStampedValue(family, first(words), withStampPlaceholder(second(words))));
            default ->
                throw new UsageException("'"
                        + verb
                        + "' is none of read-version, cf, read, read-range,"
                        + " write-conflict, put, delete, delete-range, put-stamped-key,"
                        + " put-stamped-value");
        }
    }

    private void setReadVersion(long version) {
        if (readVersion.orElse(version) != version) {
            throw new UsageException(
                    "a transaction has one read-version, and an earlier line gave " + readVersion.getAsLong());
        }
        readVersion = OptionalLong.of(version);
    }

    private static String only(List<String> words) {
        requireWords(words, 2, 2);
        return words.get(1);
    }

    private Bytes first(List<String> words) {
        requireWords(words, 3, 3);
        return bytes.apply(words.get(1));
    }

    private Bytes second(List<String> words) {
        return bytes.apply(words.get(2));
    }

    private KeyRange range(List<String> words) {
        requireWords(words, 2, 3);
        Optional<Bytes> end = words.size() == 3 ? Optional.of(second(words)) : Optional.empty();
        return new KeyRange(family, bytes.apply(words.get(1)), end);
    }

    private static void requireWords(List<String> words, int least, int most) {
        if (words.size() < least || words.size() > most) {
            String wanted = least == most ? "" + (least - 1) : (least - 1) + " or " + (most - 1);
            throw new UsageException("'" + words.get(0) + "' takes " + wanted + " words, not " + (words.size() - 1));
        }
    }

    private static long version(String text) {
        try {
            long version = Long.parseLong(text);
            if (version >= 0) {
                return version;
            }
        } catch (NumberFormatException e) {
            // Reported below, like a negative number.
        }
        throw new UsageException("'" + text + "' is not a version");
    }

    private static Bytes withStampPlaceholder(Bytes prefix) {
        byte[] padded = new byte[prefix.size() + Mutation.STAMP_BYTES];
        prefix.copyTo(padded, 0);
        return Bytes.wrap(padded);
    }
}
