package io.quorate.runtime.generation;

import io.quorate.api.Membership;
import io.quorate.runtime.support.Fields;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/**
 * The part of a group's history that one engine serves.
 *
 * @param number the generation's number, starting at 0
 * @param engine the name of the engine's provider
 * @param settings the engine's settings that are equal on all nodes; each node supplies the others
 * @param members the initial membership of this generation
 * @param start the position after which this generation's decisions begin; 0 for the first generation
 * @param lastCommand a state at this position or later contains all commands of earlier generations
 * @param versions the offset that is added to the engine's membership versions, so that they keep growing across
 *     generations
 * @param epochs the offset that is added to the engine's epochs: the last epoch of the previous generation
 * @param origin the engine of the first generation. Transport handshakes always use this name, whichever engine serves
 *     the group
 */
public record Generation(
        int number,
        String engine,
        Map<String, String> settings,
        Membership members,
        long start,
        long lastCommand,
        long versions,
        long epochs,
        String origin) {

    public Generation {
        settings = Map.copyOf(new TreeMap<>(settings));
    }

    static Generation first(String engine, Membership members) {
        return new Generation(0, engine, Map.of(), members, 0, 0, 0, 0, engine);
    }

    /** Whether this is a {@link RestoredGeneration}. Any other begins after its predecessor. */
    boolean isRestored() {
        return number == 1 && start == 0;
    }

    /**
     * Whether both values describe the same generation. Fields such as {@code lastCommand}, which depend on the local
     * node, are ignored.
     */
    boolean isSameAs(Generation other) {
        return number == other.number
                && engine.equals(other.engine)
                && settings.equals(other.settings)
                && members.equals(other.members)
                && start == other.start;
    }

    /**
     * Internal.
     *
     * @hidden
     */
    public void writeTo(DataOutputStream out) throws IOException {
        out.writeInt(number);
        out.writeUTF(engine);
        Fields.settings(out, settings);
        out.writeLong(members.version());
        Fields.members(out, members.members());
        out.writeLong(start);
        out.writeLong(lastCommand);
        out.writeLong(versions);
        out.writeLong(epochs);
        out.writeUTF(origin);
    }

    /**
     * Internal.
     *
     * @hidden
     */
    public static Generation readFrom(DataInputStream in) throws IOException {
        return new Generation(
                in.readInt(),
                in.readUTF(),
                Fields.settings(in),
                new Membership(in.readLong(), Fields.members(in)),
                in.readLong(),
                in.readLong(),
                in.readLong(),
                in.readLong(),
                in.readUTF());
    }

    @Override
    public String toString() {
        return "generation " + number + " (" + engine + ", after position " + start + ")";
    }
}
