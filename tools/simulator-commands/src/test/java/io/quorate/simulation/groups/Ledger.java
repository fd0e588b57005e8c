package io.quorate.simulation.groups;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.FeedSource;
import io.quorate.api.NodeId;
import io.quorate.api.TypedStateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** What one life of a group has applied and acknowledged, which all its replicas must agree with. */
public final class Ledger {

    /** A command that changes nothing. */
    public static final Bytes BLANK = Bytes.EMPTY;

    private final String name;
    private final Consumer<String> violations;
    private final List<String> commands = new ArrayList<>();
    private final Set<String> applied = new HashSet<>();
    private int created;
    private int observed;

    public Ledger(String name, Consumer<String> violations) {
        this.name = name;
        this.violations = violations;
    }

    /** A command that no other life or request has. */
    public Bytes newCommand(int padding) {
        return Bytes.utf8(name + ": " + ++created + " ".repeat(padding));
    }

    /** The command with this number, from 1 up; empty if there is none. */
    Optional<Bytes> command(int number) {
        return number > commands.size() ? Optional.empty() : Optional.of(Bytes.utf8(commands.get(number - 1)));
    }

    public int size() {
        return commands.size();
    }

    /** The most commands that any client knows to be applied. */
    public int observed() {
        return observed;
    }

    public void onResult(Bytes command, long count) {
        if (count > commands.size() || !commands.get((int) count - 1).equals(command.toUtf8())) {
            violations.accept("'" + command.toUtf8().strip() + "' has the result of another command");
        }
        observed = Math.max(observed, (int) count);
    }

    /** @param floor what was {@link #observed} when the read began */
    public void onRead(NodeId node, int floor, int count) {
        if (count < floor) {
            violations.accept(
                    "node " + node + " reads " + count + " commands of " + name + ", after a client has seen " + floor);
        }
        observed = Math.max(observed, count);
    }

    /** @param mayBeOutdated whether the replica may be from an old copy of a disk, and so from an earlier life */
    public State newState(BooleanSupplier mayBeOutdated) {
        return new State(mayBeOutdated);
    }

    /** A replica's state: the number of commands, which is also the result of each. */
    public final class State extends TypedStateMachine<String, Long> implements FeedSource {
        private final BooleanSupplier mayBeOutdated;
        private int count;

        private State(BooleanSupplier mayBeOutdated) {
            super(Codec.STRING, Codec.LONG);
            this.mayBeOutdated = mayBeOutdated;
        }

        /** Small, so that slow readers lose their places. */
        @Override
        public long feedBytesMax() {
            return 8 << 10;
        }

        /** Whether the replica belongs to the life that its node takes it for. */
        boolean isCertain() {
            return !mayBeOutdated.getAsBoolean();
        }

        public int count() {
            return count;
        }

        @Override
        protected Long execute(String command) {
            if (command.isEmpty()) {
                return (long) count;
            }
            if (!command.startsWith(name + ":")) {
                onForeign("applies '" + command.strip() + "'");
            } else if (count < commands.size() && !commands.get(count).equals(command)) {
                violations.accept("replicas of " + name + " differ at command " + (count + 1));
            } else if (count == commands.size()) {
                commands.add(command);
                if (!applied.add(command)) {
                    violations.accept("'" + command.strip() + "' is applied twice");
                }
            }
            return (long) ++count;
        }

        private void onForeign(String what) {
            if (isCertain()) {
                violations.accept(name + " " + what);
            }
        }

        @Override
        protected void save(DataOutputStream out) throws IOException {
            out.writeUTF(name);
            out.writeInt(count);
        }

        @Override
        protected void load(DataInputStream in) throws IOException {
            String owner = in.readUTF();
            if (!owner.equals(name)) {
                onForeign("loads a snapshot of " + owner);
            }
            count = in.readInt();
        }
    }
}
