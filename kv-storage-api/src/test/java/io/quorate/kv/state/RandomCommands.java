package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvOperation;
import io.quorate.kv.Mutation;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.SessionCall;
import io.quorate.kv.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;

/**
 * Random commands that touch few keys, overlap in ranges, and leave a small window often. The same seed gives the same
 * commands for ever, since digests of what they lead to are written down.
 */
final class RandomCommands {

    private static final List<String> FAMILIES = List.of("default", "default", "default", "b", "c");
    private static final byte[] ALPHABET = {0, 'a', 'b', (byte) 0xFF};

    private final Random random;
    private final List<Long> sessions = new ArrayList<>();
    private long position;
    private long timeMillis = 1_000;

    RandomCommands(long seed) {
        random = new Random(seed);
    }

    /** Up to {@code most} commands. */
    List<PositionedCommand> next(int most) {
        List<PositionedCommand> commands = new ArrayList<>();
        for (int count = 1 + random.nextInt(most); count > 0; count--) {
            position += random.nextInt(12) == 0 ? 2 : 1;
            timeMillis += random.nextInt(60) - 10;
            KvCommand.Action action = action();
            commands.add(new PositionedCommand(position, new KvCommand(action, session(), timeMillis)));
        }
        return commands;
    }

    /** An action at the next position. */
    PositionedCommand next(KvCommand.Action action) {
        return new PositionedCommand(++position, new KvCommand(action, Optional.empty(), timeMillis));
    }

    /** Whether something happens that does so once in {@code times}. */
    boolean once(int times) {
        return random.nextInt(times) == 0;
    }

    private Optional<SessionCall> session() {
        if (sessions.isEmpty() || random.nextInt(3) > 0) {
            return Optional.empty();
        }
        long session = sessions.get(Math.max(0, sessions.size() - 1 - random.nextInt(4)));
        long sequence = 1L + random.nextInt(20);
        return Optional.of(new SessionCall(session, sequence, random.nextInt((int) sequence)));
    }

    private KvCommand.Action action() {
        int choice = random.nextInt(100);
        if (choice < 2) {
            return new KvCommand.Write(new KvOperation.CreateColumnFamily(family()));
        } else if (choice == 2) {
            return new KvCommand.Write(new KvOperation.DropColumnFamily(family()));
        } else if (choice < 5) {
            sessions.add(position);
            return new KvCommand.OpenSession(1_000 + random.nextInt(500));
        } else if (choice == 5) {
            return new KvCommand.EndSession(sessions.isEmpty() ? 1 : sessions.get(0));
        } else if (choice < 45) {
            return new KvCommand.Write(new KvOperation.Put(family(), key(), value()));
        } else if (choice < 55) {
            return new KvCommand.Write(new KvOperation.Delete(family(), key()));
        }
        return new KvCommand.Commit(transaction());
    }

    private Transaction transaction() {
        OptionalLong readVersion = random.nextInt(5) == 0
                ? OptionalLong.empty()
                : OptionalLong.of(Math.max(0, position - random.nextInt(45)));
        List<KeyRange> reads = new ArrayList<>();
        for (int count = readVersion.isPresent() ? random.nextInt(3) : 0; count > 0; count--) {
            reads.add(random.nextBoolean() ? KeyRange.point(family(), key()) : range());
        }
        List<KeyRange> conflicts = random.nextInt(6) == 0 ? List.of(range()) : List.of();
        List<Mutation> mutations = new ArrayList<>();
        for (int count = random.nextInt(5); count > 0; count--) {
            mutations.add(mutation());
        }
        return new Transaction(readVersion, reads, conflicts, mutations);
    }

    private Mutation mutation() {
        switch (random.nextInt(8)) {
            case 0:
                KeyRange range = range();
                return new Mutation.DeleteRange(range.columnFamily(), range.begin(), range.end());
            case 1:
                return new Mutation.Delete(family(), key());
            case 2:
                Bytes room = Bytes.wrap(new byte[Mutation.STAMP_BYTES]);
                return new Mutation.PutStampedKey(family(), key().concat(room), value());
            default:
                return new Mutation.Put(family(), key(), value());
        }
    }

    KeyRange range() {
        Bytes one = key();
        Bytes other = key();
        boolean ordered = one.compareTo(other) <= 0;
        return new KeyRange(
                family(),
                ordered ? one : other,
                random.nextInt(5) == 0 ? Optional.empty() : Optional.of(ordered ? other : one));
    }

    String family() {
        return FAMILIES.get(random.nextInt(FAMILIES.size()));
    }

    Bytes key() {
        byte[] key = new byte[random.nextInt(80) == 0 ? 0 : 1 + random.nextInt(3)];
        for (int i = 0; i < key.length; i++) {
            key[i] = ALPHABET[random.nextInt(ALPHABET.length)];
        }
        return Bytes.wrap(key);
    }

    /** Mostly small. A large one pushes many others out of the window at once. */
    private Bytes value() {
        byte[] value = new byte[random.nextInt(30) == 0 ? 9_000 : random.nextInt(3)];
        return Bytes.wrap(value);
    }
}
