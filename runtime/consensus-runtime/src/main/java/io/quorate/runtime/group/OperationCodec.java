package io.quorate.runtime.group;

import io.quorate.api.Bytes;
import io.quorate.api.EngineStatus;
import io.quorate.api.Membership;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.runtime.generation.EngineChange;
import io.quorate.runtime.generation.Generation;
import io.quorate.runtime.support.Fields;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The requests and answers of {@link ForwardedOperations}. */
final class OperationCodec {

    /** How one type is written and read. */
    record Form<T>(Writer<T> writer, Fields.Reader<T> reader) {

        Bytes encode(T value) {
            return Fields.write(out -> writer.write(out, value));
        }

        T decode(Bytes bytes) {
            return Fields.read(bytes, reader);
        }
    }

    interface Writer<T> {
        void write(DataOutputStream out, T value) throws IOException;
    }

    static final Form<Bytes> NOTHING = new Form<>((out, none) -> {}, in -> Bytes.EMPTY);

    static final Form<Optional<NodeId>> NODE = new Form<>(
            (out, node) -> Fields.nodes(out, node.stream().toList()),
            in -> Fields.nodes(in).stream().findFirst());

    static final Form<Membership> MEMBERSHIP = new Form<>(
            (out, membership) -> {
                out.writeLong(membership.version());
                Fields.members(out, membership.members());
            },
            in -> new Membership(in.readLong(), Fields.members(in)));

    static final Form<MembershipChange> MEMBERSHIP_CHANGE = new Form<>(
            (out, change) -> {
                out.writeLong(change.expectedVersion());
                Fields.members(out, change.members());
                out.writeBoolean(change.forced());
            },
            in -> new MembershipChange(in.readLong(), Fields.members(in), in.readBoolean()));

    static final Form<Generation> GENERATION =
            new Form<>((out, generation) -> generation.writeTo(out), Generation::readFrom);

    static final Form<EngineChange> ENGINE_CHANGE = new Form<>(
            (out, change) -> {
                out.writeUTF(change.engine());
                Fields.settings(out, change.settings());
                Fields.nodes(out, change.without().stream().sorted().toList());
                out.writeInt(change.from().orElse(-1));
            },
            OperationCodec::readEngineChange);

    static final Form<GroupView> VIEW = new Form<>(OperationCodec::writeView, OperationCodec::readView);

    private OperationCodec() {}

    private static EngineChange readEngineChange(DataInputStream in) throws IOException {
        EngineChange change =
                EngineChange.to(in.readUTF()).with(Fields.settings(in)).without(Set.copyOf(Fields.nodes(in)));
        int from = in.readInt();
        return from < 0 ? change : change.from(from);
    }

    private static void writeView(DataOutputStream out, GroupView view) throws IOException {
        out.writeInt(view.node().value());
        NODE.writer.write(out, view.leader());
        out.writeLong(view.epoch());
        out.writeLong(view.decided());
        MEMBERSHIP.writer.write(out, view.membership());
        out.writeInt(view.peers().size());
        for (EngineStatus.Peer peer : view.peers()) {
            out.writeInt(peer.id().value());
            out.writeLong(peer.matched());
            out.writeLong(peer.sinceContactMillis());
        }
        out.writeBoolean(view.generation().isPresent());
        if (view.generation().isPresent()) {
            view.generation().get().writeTo(out);
        }
    }

    private static GroupView readView(DataInputStream in) throws IOException {
        return new GroupView(
                NodeId.of(in.readInt()),
                NODE.reader.readFrom(in),
                in.readLong(),
                in.readLong(),
                MEMBERSHIP.reader.readFrom(in),
                readPeers(in),
                in.readBoolean() ? Optional.of(Generation.readFrom(in)) : Optional.empty());
    }

    private static List<EngineStatus.Peer> readPeers(DataInputStream in) throws IOException {
        List<EngineStatus.Peer> peers = new ArrayList<>();
        for (int left = Fields.count(in); left > 0; left--) {
            peers.add(new EngineStatus.Peer(NodeId.of(in.readInt()), in.readLong(), in.readLong()));
        }
        return peers;
    }
}
