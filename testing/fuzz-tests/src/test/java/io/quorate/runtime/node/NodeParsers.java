package io.quorate.runtime.node;

import static io.quorate.fuzz.Samples.MEMBERS;
import static io.quorate.fuzz.Samples.SETTINGS;
import static io.quorate.fuzz.Samples.VALUE;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusException;
import io.quorate.api.Member;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.fuzz.Parser;
import io.quorate.fuzz.Parts;
import io.quorate.runtime.support.Fields;
import io.quorate.support.ReservedGroups;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The messages and the catalog of a node with many groups. */
public final class NodeParsers {

    private static final Lineage LINEAGE = new Lineage(5, 1);
    private static final Founding FOUNDING = new Founding("raft", SETTINGS, MEMBERS);

    private NodeParsers() {}

    public static Parser messages() {
        return Parser.<NodeMessage>ofCodec(
                input -> NodeMessage.decode(Parts.kind(input), Parts.body(input)),
                message -> Parts.prefixed(message.kind(), Fields.write(message::writeTo)),
                List.of(
                        new NodeMessage.Heartbeat(1, 2, List.of(3), List.of(4)),
                        new NodeMessage.Join(1, 2, LINEAGE, MEMBERS.get(1)),
                        new NodeMessage.Granted(2, LINEAGE, FOUNDING, 9),
                        new NodeMessage.Refused(2, "why"),
                        new NodeMessage.Change(1, 2, LINEAGE, new MembershipChange(3, MEMBERS)),
                        new NodeMessage.Stale(2, 3, 4),
                        new NodeMessage.Absent(2),
                        new NodeMessage.Added(List.of(new NodeMessage.Added.Entry(7, LINEAGE, true)), true),
                        new NodeMessage.Clock(1_800_000_000_000L),
                        new NodeMessage.Restoring(List.of(1, 2))));
    }

    public static Parser frames() {
        return Parser.ofCodec(
                payload -> Parser.required(Optional.ofNullable(GroupFrame.decode(payload))),
                GroupFrame::encode,
                List.of(new GroupFrame(1, LINEAGE, 9, VALUE)));
    }

    public static Parser bundles() {
        GroupFrame frame = new GroupFrame(1, LINEAGE, 9, VALUE);
        return Parser.ofCodec(
                NodeParsers::unbundle,
                Bundle::encode,
                List.of(List.of(
                        new GroupMessage(ReservedGroups.HOSTED_ENGINES, 2, 0, frame),
                        new GroupMessage(ReservedGroups.HOSTED_SUBMIT, 0, 1, frame))));
    }

    private static List<GroupMessage> unbundle(Bytes payload) {
        List<GroupMessage> messages = new ArrayList<>();
        Bundle.decode(payload, messages::add);
        return messages;
    }

    public static Parser roles() {
        return Parser.ofCodec(
                note -> Fields.read(note, InheritedRoles::read),
                InheritedRoles::encode,
                List.of(Map.of(7, new InheritedRoles.Place(LINEAGE, NodeId.of(3), Member.Role.VOTER))));
    }

    public static Parser catalogs() {
        Bytes replica =
                CatalogContents.put(new StoredReplica(1, LINEAGE, true, 2, FOUNDING, Map.of(0, 16), Map.of(1, VALUE)));
        return Parser.ofCodec(
                        input -> rewrite(input),
                        Parts::join,
                        List.of(List.of(replica, CatalogContents.remove(2, LINEAGE))))
                .orWith(ConsensusException.class);
    }

    private static List<Bytes> rewrite(Bytes log) {
        CatalogContents contents = new CatalogContents();
        Parts.split(log).forEach(contents::apply);
        return contents.records();
    }
}
