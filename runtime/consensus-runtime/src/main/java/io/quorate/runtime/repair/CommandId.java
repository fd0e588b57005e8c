package io.quorate.runtime.repair;

import io.quorate.api.Bytes;
import io.quorate.api.LogFormat;
import java.util.SortedMap;
import java.util.TreeMap;

/** Identifies a command within one log. The same ID means the same command on all nodes. */
record CommandId(long position, long epoch) implements Comparable<CommandId> {

    /** The commands in a record, in order. */
    static SortedMap<CommandId, Bytes> commandsIn(Bytes record, LogFormat format) {
        SortedMap<CommandId, Bytes> commands = new TreeMap<>();
        format.substitute(record, (position, epoch, command) -> {
            commands.put(new CommandId(position, epoch), command);
            return Bytes.EMPTY;
        });
        return commands;
    }

    @Override
    public int compareTo(CommandId other) {
        return position == other.position ? Long.compare(epoch, other.epoch) : Long.compare(position, other.position);
    }
}
