package io.quorate.it;

import io.quorate.api.BackgroundSave;
import io.quorate.api.Bytes;
import io.quorate.api.CanonicalState;
import io.quorate.api.Codec;
import io.quorate.api.Decision;
import io.quorate.api.DurableStateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.api.TypedStateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.InputStream;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** An application's code that throws where a test wants it to. */
final class FaultyCode {

    private FaultyCode() {}

    /** One throwable, and the site that throws it. */
    static final class Fault {
        private final Throwable thrown;
        private final Set<ClassLoader> loaders = ConcurrentHashMap.newKeySet();
        private volatile String site = "";
        private volatile boolean isOnce;

        Fault(Throwable thrown) {
            this.thrown = thrown;
            // Each line that throws is logged only once a minute.
            thrown.setStackTrace(new StackTraceElement[] {new StackTraceElement("Faulty", text(), null, 1)});
        }

        Throwable thrown() {
            return thrown;
        }

        String text() {
            return String.valueOf(thrown.getMessage());
        }

        /** The context class loaders at all sites so far. */
        Set<ClassLoader> loaders() {
            return loaders;
        }

        void arm(String at) {
            site = at;
        }

        /** The earlier commands then succeed again, when the replica undoes the failed one. */
        void armOnce(String at) {
            isOnce = true;
            arm(at);
        }

        void disarm() {
            site = "";
        }

        boolean at(String here) {
            loaders.add(Thread.currentThread().getContextClassLoader());
            if (!site.equals(here)) {
                return true;
            }
            if (isOnce) {
                disarm();
            }
            return throwUndeclared(thrown);
        }
    }

    /** Throws as Kotlin does. */
    @SuppressWarnings("unchecked")
    static <E extends Throwable> boolean throwUndeclared(Throwable thrown) throws E {
        throw (E) thrown;
    }

    private record FaultyCodec(Fault fault, String of) implements Codec<String> {
        @Override
        public Bytes encode(String value) {
            fault.at("encode " + of);
            return Bytes.utf8(value);
        }

        @Override
        public String decode(Bytes bytes) {
            boolean isApplied = Thread.currentThread().getName().endsWith("-apply");
            fault.at((isApplied ? "decode applied " : "decode ") + of);
            return bytes.toUtf8();
        }
    }

    static class Typed extends TypedStateMachine<String, String> {
        final Fault fault;

        Typed(Fault fault) {
            super(new FaultyCodec(fault, "command"), new FaultyCodec(fault, "result"));
            this.fault = fault;
        }

        @Override
        public int stateMachineVersion() {
            return 1;
        }

        @Override
        protected int versionRequiredBy(String command) {
            fault.at("versionRequiredBy");
            return 1;
        }

        @Override
        protected String execute(String command) {
            fault.at("execute");
            if (command.equals("timer")) {
                groupContext().setTimer(command, Duration.ZERO);
            }
            return command;
        }

        @Override
        protected void onGroupTimer(String name) {
            fault.at("onGroupTimer");
        }

        @Override
        protected void save(DataOutputStream out) {
            fault.at("save");
        }

        @Override
        protected void load(DataInputStream in) {
            fault.at("load");
        }
    }

    static final class SavedInBackground extends Typed implements BackgroundSave {
        SavedInBackground(Fault fault) {
            super(fault);
        }

        @Override
        public View captureState() {
            return this::save;
        }
    }

    static final class Canonical extends Typed implements CanonicalState {
        Canonical(Fault fault) {
            super(fault);
        }

        @Override
        public void writeCanonical(DataOutputStream out) {
            save(out);
        }
    }

    /** A state on disk, for a replica that is started once and takes no snapshot. */
    static final class Store implements DurableStateMachine {
        private final Fault fault;
        private volatile long position;

        Store(Fault fault) {
            this.fault = fault;
        }

        @Override
        public Bytes execute(Decision decision) {
            fault.at("execute");
            return Bytes.EMPTY;
        }

        @Override
        public void commit(long to, Map<Bytes, Optional<Bytes>> sessionRows) {
            fault.at("commit");
            position = to;
        }

        @Override
        public Map<Bytes, Bytes> sessionRows() {
            return Map.of();
        }

        @Override
        public long lastApplied() {
            return position;
        }

        @Override
        public StateSnapshot prepareSnapshot() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void restore(long to, InputStream in) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close() {}
    }
}
