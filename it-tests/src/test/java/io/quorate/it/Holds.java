package io.quorate.it;

import io.quorate.api.Codec;
import io.quorate.api.TypedStateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Holds that expire, in any version. Only version 2 knows the command {@code new}. */
class Holds extends TypedStateMachine<String, String> {

    /** The expired holds, each with its position and time, and the commands {@code new}. */
    final List<String> events = new CopyOnWriteArrayList<>();

    volatile int loadedVersion = -1;

    private final int version;

    Holds(int version) {
        super(Codec.STRING, Codec.STRING);
        this.version = version;
    }

    @Override
    public int stateMachineVersion() {
        return version;
    }

    @Override
    protected int versionRequiredBy(String command) {
        return version >= 2 && command.equals("new") ? 2 : 0;
    }

    @Override
    protected boolean timersRequiredBy(String command) {
        return !command.equals("old") && super.timersRequiredBy(command);
    }

    @Override
    protected String execute(String command) {
        String[] words = command.split(" ", -1);
        return switch (words[0]) {
            case "hold" -> "" + groupContext().setTimer(words[1], Duration.ofMillis(Long.parseLong(words[2])));
            case "release" -> "" + groupContext().cancelTimer(words[1]);
            case "now" -> groupContext().position() + " " + groupContext().now().toEpochMilli();
            case "new" -> {
                if (version < 2) {
                    throw new IllegalArgumentException("unknown command");
                }
                yield "" + events.add("new");
            }
            case "old" -> "old";
            default -> throw new IllegalArgumentException("unknown command");
        };
    }

    @Override
    protected void onGroupTimer(String name) {
        events.add(name + " " + groupContext().position() + " " + groupContext().now());
    }

    List<String> names() {
        return events.stream().map(event -> event.split(" ", -1)[0]).toList();
    }

    @Override
    protected void save(DataOutputStream out) throws IOException {
        out.writeInt(events.size());
        for (String event : events) {
            out.writeUTF(event);
        }
    }

    @Override
    protected void load(DataInputStream in) throws IOException {
        loadedVersion = version == 0 ? 0 : groupContext().snapshotVersion();
        events.clear();
        for (int left = in.readInt(); left > 0; left--) {
            events.add(in.readUTF());
        }
    }
}
