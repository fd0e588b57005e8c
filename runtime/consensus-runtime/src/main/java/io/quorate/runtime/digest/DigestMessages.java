package io.quorate.runtime.digest;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.OperationProgress;
import io.quorate.api.StateComparison;
import io.quorate.runtime.support.Fields;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The calls between the replicas of a comparison. Enums travel by their names. */
final class DigestMessages {

    /** The topic of a {@link Request}, which gets an {@link Answer}. */
    static final String SAMPLE = "digest.sample";

    /** The topic of a {@link Report}. */
    static final String REPORT = "digest.report";

    /** The topic of an empty request for what a member that is {@link Stage#WORKING} does. */
    static final String PROGRESS = "digest.progress";

    /** The topic of a digest, which gets the checksums of that state's tables, if they are known. */
    static final String TABLES = "digest.tables";

    private DigestMessages() {}

    static Bytes encode(OperationProgress progress) {
        return Fields.write(out -> {
            Fields.bytes(out, Bytes.utf8(progress.step()));
            out.writeLong(progress.bytes());
            out.writeLong(progress.ticks());
        });
    }

    static OperationProgress decodeProgress(Bytes bytes) {
        return Fields.read(
                bytes,
                in -> new OperationProgress(
                        OperationProgress.Kind.DIGEST, Fields.bytes(in).toUtf8(), in.readLong(), in.readLong()));
    }

    /**
     * Asks for a {@link Sample}. It is repeated until the answer is final.
     *
     * @param round tells requests for one position apart, since a state can change without a command
     * @param compared the rejections up to this position were compared before
     */
    record Request(long round, long position, boolean withState, long compared) {
        Bytes encode() {
            return Fields.write(out -> {
                out.writeLong(round);
                out.writeLong(position);
                out.writeBoolean(withState);
                out.writeLong(compared);
            });
        }

        static Request decode(Bytes bytes) {
            return Fields.read(bytes, in -> new Request(in.readLong(), in.readLong(), in.readBoolean(), in.readLong()));
        }
    }

    /** How far a replica is with a request. */
    enum Stage {
        /** Its state is still below the position. */
        BEHIND,
        /** Its state is at the position, or being hashed. */
        WORKING,
        /** Its state has gone past the position without a digest. */
        MISSED,
        DONE
    }

    /**
     * The answer to a request.
     *
     * @param position where the replica's state is now
     * @param sample present at {@link Stage#DONE}
     */
    record Answer(Stage stage, long position, Optional<Sample> sample) {
        Answer(Stage stage, long position) {
            this(stage, position, Optional.empty());
        }

        Bytes encode() {
            return Fields.write(out -> {
                out.writeUTF(stage.name());
                out.writeLong(position);
                if (sample.isPresent()) {
                    write(sample.get(), out);
                }
            });
        }

        static Answer decode(Bytes bytes) {
            return Fields.read(bytes, in -> {
                Stage stage = Stage.valueOf(in.readUTF());
                return new Answer(
                        stage, in.readLong(), stage == Stage.DONE ? Optional.of(readSample(in)) : Optional.empty());
            });
        }
    }

    /** Tells the members what a round has found. */
    record Report(long round, StateComparison comparison) {
        Bytes encode() {
            return Fields.write(out -> {
                out.writeLong(round);
                out.writeLong(comparison.position());
                out.writeInt(comparison.members().size());
                for (StateComparison.Result member : comparison.members()) {
                    out.writeInt(member.node().value());
                    out.writeUTF(member.verdict().name());
                    Fields.bytes(out, member.digest());
                    Fields.bytes(out, Bytes.utf8(member.detail()));
                }
            });
        }

        static Report decode(Bytes bytes) {
            return Fields.read(
                    bytes, in -> new Report(in.readLong(), new StateComparison(in.readLong(), readResults(in))));
        }
    }

    private static List<StateComparison.Result> readResults(DataInputStream in) throws IOException {
        List<StateComparison.Result> results = new ArrayList<>();
        for (int left = Fields.count(in); left > 0; left--) {
            results.add(new StateComparison.Result(
                    NodeId.of(in.readInt()),
                    StateComparison.Verdict.valueOf(in.readUTF()),
                    Fields.bytes(in),
                    Fields.bytes(in).toUtf8()));
        }
        return results;
    }

    private static void write(Sample sample, DataOutputStream out) throws IOException {
        out.writeInt(sample.version());
        out.writeLong(sample.rejected().since());
        out.writeInt(sample.rejected().words().size());
        for (Map.Entry<Long, Long> word : sample.rejected().words().entrySet()) {
            out.writeLong(word.getKey());
            out.writeLong(word.getValue());
        }
        out.writeBoolean(sample.state().isPresent());
        if (sample.state().isPresent()) {
            Fingerprint state = sample.state().get();
            out.writeBoolean(state.isCanonical());
            Fields.bytes(out, state.digest());
            Fields.bytes(out, state.exact());
        }
        Fields.bytes(out, Bytes.utf8(sample.problem()));
    }

    private static Sample readSample(DataInputStream in) throws IOException {
        int version = in.readInt();
        long since = in.readLong();
        SortedMap<Long, Long> words = new TreeMap<>();
        for (int left = Fields.count(in); left > 0; left--) {
            words.put(in.readLong(), in.readLong());
        }
        Optional<Fingerprint> state = in.readBoolean()
                ? Optional.of(new Fingerprint(in.readBoolean(), Fields.bytes(in), Fields.bytes(in)))
                : Optional.empty();
        return new Sample(
                version,
                new RejectedPositions(since, words),
                state,
                Fields.bytes(in).toUtf8());
    }
}
