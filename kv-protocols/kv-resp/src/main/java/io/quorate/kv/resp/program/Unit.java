package io.quorate.kv.resp.program;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Databases;
import io.quorate.kv.resp.program.data.Fix;
import io.quorate.kv.resp.program.wire.Request;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ObjIntConsumer;

/**
 * A single command or a transaction, which the program executes atomically. It is not executed if a watched key has
 * changed.
 */
public record Unit(boolean resp3, List<Watch> watches, List<Step> steps) {

    private static final int PERMIT_DATABASE = 2;
    private static final Bytes PERMIT_VERSION = Bytes.wrap(new byte[] {(byte) Fix.RIGHTS.firstVersion()});

    /** A watched key, with the stamp (change token) that WATCH read and that EXEC compares. */
    public record Watch(int database, Bytes key, Bytes stamp) {

        public static final int STAMP_BYTES = 2 * Long.BYTES;

        /** Whether this watch is the version marker that {@link Unit#needing} adds. */
        boolean isVersion() {
            return stamp.size() == 1;
        }

        /** Whether this watch is the marker that {@link Unit#restrictedTo} adds. */
        boolean isPermit() {
            return database == PERMIT_DATABASE && isVersion();
        }

        public int bytes() {
            return 1 + 2 * Integer.BYTES + key.size() + stamp.size();
        }
    }

    /** A command, with the database that was selected for it. */
    public record Step(int database, Request request) {

        public int bytes() {
            return 1 + Integer.BYTES + request.bytes();
        }
    }

    /**
     * Returns this unit with a marker that keeps earlier versions of the program from running any part of it. The
     * marker is an extra first watch, whose stamp is the version as one byte. Versions 1 and 2 treat it as a failed
     * watch.
     */
    public Unit needing(int version) {
        if (version == 1) {
            return this;
        }
        return markedWith(new Watch(0, Bytes.EMPTY, Bytes.wrap(new byte[] {(byte) version})));
    }

    /**
     * Returns this unit with a {@link PermitFormat permit}. That is the key of a version marker with the database 2, so
     * a version that would ignore the permit does not run the unit.
     */
    public Unit restrictedTo(Bytes permit) {
        return markedWith(new Watch(PERMIT_DATABASE, permit, PERMIT_VERSION));
    }

    private Unit markedWith(Watch marker) {
        List<Watch> marked = new ArrayList<>(1 + watches.size());
        marked.add(marker);
        marked.addAll(watches);
        return new Unit(resp3, marked, steps);
    }

    /**
     * Whether {@link #needing} has marked this unit with a minimum version of the program. If so, a result
     * {@code WATCH_FAILED} without replies means that the program's version is too old, and one with an empty reply
     * means that a watched key has changed.
     */
    public boolean needsVersion() {
        return !watches.isEmpty() && watches.get(0).isVersion();
    }

    public boolean hasScript() {
        for (Step step : steps) {
            if (step.request().size() > 0 && step.request().word(0).startsWith("eval")) {
                return true;
            }
        }
        return false;
    }

    /** A unit of one command. */
    public static Unit of(boolean resp3, int database, Request request) {
        return new Unit(resp3, List.of(), List.of(new Step(database, request)));
    }

    public byte[] encode() {
        int size = 1 + 2 * Integer.BYTES;
        for (Watch watch : watches) {
            size += watch.bytes();
        }
        for (Step step : steps) {
            size += step.bytes();
        }
        byte[] encoded = new byte[size];
        ByteBuffer out = ByteBuffer.wrap(encoded).put((byte) (resp3 ? 3 : 2)).putInt(watches.size());
        for (Watch watch : watches) {
            out.put((byte) watch.database());
            Fields.put(out, watch.key());
            Fields.put(out, watch.stamp());
        }
        out.putInt(steps.size());
        for (Step step : steps) {
            out.put((byte) step.database()).putInt(step.request().size());
            step.request().parts().forEach(part -> Fields.put(out, part));
        }
        return encoded;
    }

    /**
     * The unit at an index in a sequence of encoded units. Of a {@link LargeUnit}, it is the request if that is one
     * piece.
     */
    public static Optional<Unit> decode(Bytes units, int index) {
        Fields in = new Fields(units);
        for (int i = 0; i < index; i++) {
            decode(in);
        }
        Unit unit = decode(in);
        LargeUnit large = LargeUnit.in(unit);
        if (large == null) {
            return Optional.of(unit);
        }
        return large.piece().size() == large.size() ? Optional.of(decode(new Fields(large.piece()))) : Optional.empty();
    }

    static Unit decode(Fields in) {
        boolean resp3 = in.small(2, 3) == 3;
        List<Watch> watches = new ArrayList<>();
        for (int left = in.count(); left > 0; left--) {
            watches.add(new Watch(in.small(0, Databases.COUNT - 1), in.string(), in.string()));
        }
        List<Step> steps = new ArrayList<>(1);
        for (int left = in.count(); left > 0; left--) {
            steps.add(new Step(in.small(0, Databases.COUNT - 1), new Request(in.strings())));
        }

        return new Unit(resp3, watches, steps);
    }

    /**
     * Visits the steps in the first bytes of an encoded unit, each with its number of parts. The last step may lack
     * parts.
     */
    static void decodeStart(Bytes start, ObjIntConsumer<Step> visitor) {
        ByteBuffer in = start.asByteBuffer();
        try {
            in.get();
            for (int left = in.getInt(); left > 0; left--) {
                in.get();
                string(in, start);
                string(in, start);
            }
            for (int left = in.getInt(); left > 0; left--) {
                int database = in.get();
                int size = in.getInt();
                List<Bytes> parts = new ArrayList<>();
                while (parts.size() < size && in.remaining() >= Integer.BYTES) {
                    parts.add(string(in, start));
                }
                visitor.accept(new Step(database, new Request(parts)), size);
            }
        } catch (BufferUnderflowException ended) {
            // The further steps are not here.
        }
    }

    /** Reads as much of a string as there is. */
    private static Bytes string(ByteBuffer in, Bytes all) {
        int size = Math.min(in.getInt(), in.remaining());
        int from = all.size() - in.remaining();
        in.position(in.position() + size);
        return all.slice(from, from + size);
    }
}
