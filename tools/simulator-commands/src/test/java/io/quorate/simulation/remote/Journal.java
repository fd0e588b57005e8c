package io.quorate.simulation.remote;

import io.quorate.api.Codec;
import io.quorate.api.FeedSource;
import io.quorate.api.NamedQuery;
import io.quorate.api.TypedStateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;

/**
 * Counts the commands of clients, and tells the world's {@link Applied} of every event of its feed. A command is the
 * number of its request.
 */
final class Journal extends TypedStateMachine<Long, Long> implements FeedSource {

    /** The command of the simulator's own workload, which is not counted. */
    static final long PROPOSED = 0;

    static final NamedQuery<Void, Long> COUNT = NamedQuery.of("count", Codec.LONG);
    static final NamedQuery<Void, Long> EVENTS = NamedQuery.of("events", Codec.LONG);

    /** Pads a count, so that results vary in size. */
    static final Codec<Long> RESULTS = Codec.of(
            count -> ByteBuffer.allocate(Long.BYTES + (1 << (count % 11)))
                    .putLong(count)
                    .array(),
            bytes -> ByteBuffer.wrap(bytes).getLong());

    private final Applied applied;
    private final long feedBytes;
    private long count;
    private long events;

    Journal(Applied applied, long feedBytes) {
        super(Codec.LONG, RESULTS);
        this.applied = applied;
        this.feedBytes = feedBytes;
        declareQuery(COUNT, none -> count);
        declareQuery(EVENTS, none -> events);
    }

    static boolean isRejected(long request) {
        return request % 13 == 1;
    }

    @Override
    public int stateMachineVersion() {
        return 1;
    }

    @Override
    public long feedBytesMax() {
        return feedBytes;
    }

    @Override
    protected Long execute(Long request) {
        if (isRejected(request)) {
            throw new IllegalArgumentException("rejected");
        }
        if (request != PROPOSED) {
            count++;
        }
        if (request % 10 == 3) {
            // These fire at one position.
            groupContext().setTimer("first", Duration.ofMillis(50));
            groupContext().setTimer("second", Duration.ofMillis(50));
        }
        applied.onCommand(events++, request, count);
        return count;
    }

    @Override
    protected void onGroupTimer(String name) {
        applied.onTimer(events++, name);
    }

    @Override
    protected void save(DataOutputStream out) throws IOException {
        out.writeLong(count);
        out.writeLong(events);
    }

    @Override
    protected void load(DataInputStream in) throws IOException {
        count = in.readLong();
        events = in.readLong();
    }
}
