package io.quorate.admin.port;

import io.quorate.api.Codec;
import io.quorate.api.FeedSource;
import io.quorate.api.NamedQuery;
import io.quorate.api.TypedStateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.Semaphore;

/** Adds up numbers. {@code pad N} adds 1, and returns N bytes. Other words make its codec misbehave. */
class Tally extends TypedStateMachine<String, String> implements FeedSource {

    static final NamedQuery<Void, Long> SUM = NamedQuery.of("sum", Codec.LONG);

    /** The codec hangs on {@code hang} until this has a permit, whatever interrupts it. */
    final Semaphore release;

    private long sum;

    Tally() {
        this(new Semaphore(0));
    }

    private Tally(Semaphore release) {
        super(Codec.text(text -> checked(text, release)), Codec.STRING);
        this.release = release;
        declareQuery(SUM, none -> sum);
        declareQuery(NamedQuery.of("pad", Codec.LONG, Codec.STRING), size -> "x".repeat(size.intValue()));
        declareQuery(NamedQuery.of("broken", Codec.LONG), none -> {
            throw new AssertionError("no answer");
        });
    }

    private static String checked(String text, Semaphore release) {
        switch (text) {
            case "hang" -> release.acquireUninterruptibly();
            case "error" -> throw new LinkageError("no class");
            case "huge" -> fill(Integer.MAX_VALUE);
            case "large" -> fill(5 << 20);
            case "deep" -> depth(Integer.MAX_VALUE);
            default -> Long.parseLong(text.replace("pad ", ""));
        }
        return text;
    }

    private static int fill(int length) {
        return Arrays.hashCode(new long[length]);
    }

    private static int depth(int left) {
        return left == 0 ? 0 : 1 + depth(left - 1);
    }

    @Override
    protected String execute(String command) {
        if (command.startsWith("pad ")) {
            sum++;
            return "x".repeat(Integer.parseInt(command.substring(4)));
        }
        if (command.startsWith("-")) {
            throw new IllegalArgumentException("no debts");
        }
        sum += Long.parseLong(command);
        return Long.toString(sum);
    }

    @Override
    public long feedDiskBytesMax() {
        return feedBytesMax();
    }

    @Override
    public long feedBytesMax() {
        return 1 << 20;
    }

    @Override
    protected void save(DataOutputStream out) throws IOException {
        out.writeLong(sum);
    }

    @Override
    protected void load(DataInputStream in) throws IOException {
        sum = in.readLong();
    }
}
