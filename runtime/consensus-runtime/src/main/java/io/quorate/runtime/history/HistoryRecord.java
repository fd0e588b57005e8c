package io.quorate.runtime.history;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.runtime.support.Fields;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * The metadata record in which a storage keeps its history.
 *
 * @param history empty until the node has founded or joined one
 * @param isWarned whether the node has heard of a history that it could not join. It may then have lost its data, or
 *     have a wrong list, so only all voters together may found with it
 * @param awaited the ID of the only history that the node may join, since it has a state of it
 * @param lostIn the ID of a history that knows the node by another storage. Not every node of that history need know
 *     so, and the one that does may be down at the next boot
 * @param lists the voters, and the members, of the latest memberships that the node has seen
 */
record HistoryRecord(
        Optional<History> history,
        boolean isWarned,
        Optional<String> awaited,
        Optional<String> lostIn,
        List<List<NodeId>> lists) {

    /** The key of the record, above those of generations and sessions. */
    static final int KEY = (1 << 30) + (3 << 16);

    private static final HistoryRecord NONE =
            new HistoryRecord(Optional.empty(), false, Optional.empty(), Optional.empty(), List.of());
    private static final int VERSION = 1;
    private static final int LISTS_MAX = 64;

    HistoryRecord with(History newHistory) {
        return new HistoryRecord(Optional.of(newHistory), false, Optional.empty(), Optional.empty(), lists);
    }

    HistoryRecord warned() {
        return new HistoryRecord(history, true, awaited, lostIn, lists);
    }

    HistoryRecord withDataLostIn(History accuser) {
        return new HistoryRecord(
                history, isWarned, awaited, Optional.of(accuser.id().toString()), lists);
    }

    HistoryRecord awaiting(String id) {
        return new HistoryRecord(history, isWarned, Optional.of(id), lostIn, lists);
    }

    HistoryRecord withList(List<NodeId> list) {
        if (lists.contains(list)) {
            return this;
        }
        List<List<NodeId>> latest = new ArrayList<>(lists);
        latest.add(list);
        int first = Math.max(0, latest.size() - LISTS_MAX);
        return new HistoryRecord(history, isWarned, awaited, lostIn, List.copyOf(latest.subList(first, latest.size())));
    }

    Bytes encode() {
        return Fields.write(out -> {
            out.writeByte(VERSION);
            out.writeBoolean(history.isPresent());
            if (history.isPresent()) {
                history.get().writeTo(out);
            }
            out.writeBoolean(isWarned);
            out.writeUTF(awaited.orElse(""));
            out.writeUTF(lostIn.orElse(""));
            out.writeInt(lists.size());
            for (List<NodeId> list : lists) {
                Fields.nodes(out, list);
            }
        });
    }

    /**
     * Reads the record from a storage's metadata records.
     *
     * @throws io.quorate.api.ConsensusException with {@link ConsensusError.Invalid} if it is malformed, or of a later
     *     build
     */
    static HistoryRecord read(IntFunction<Optional<Bytes>> notes) {
        try {
            return notes.apply(KEY)
                    .map(note -> Fields.read(note, HistoryRecord::readFrom))
                    .orElse(NONE);
        } catch (IllegalArgumentException e) {
            throw new ConsensusError.Invalid(
                            "the metadata record of this node's history cannot be read: " + e.getMessage())
                    .asException();
        }
    }

    private static HistoryRecord readFrom(DataInputStream in) throws IOException {
        int version = in.readByte();
        if (version != VERSION) {
            throw new IllegalArgumentException("it has version " + version + ", not " + VERSION);
        }
        Optional<History> history = in.readBoolean() ? Optional.of(History.readFrom(in)) : Optional.empty();
        boolean isWarned = in.readBoolean();
        Optional<String> awaited = readId(in);
        Optional<String> lostIn = readId(in);
        List<List<NodeId>> lists = new ArrayList<>();
        for (int left = Fields.count(in); left > 0; left--) {
            lists.add(Fields.nodes(in));
        }
        return new HistoryRecord(history, isWarned, awaited, lostIn, List.copyOf(lists));
    }

    private static Optional<String> readId(DataInputStream in) throws IOException {
        return Optional.of(in.readUTF()).filter(id -> !id.isEmpty());
    }
}
