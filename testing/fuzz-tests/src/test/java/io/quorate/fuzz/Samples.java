package io.quorate.fuzz;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Message;
import io.quorate.api.Bytes;
import io.quorate.api.ClusterId;
import io.quorate.api.Envelope;
import io.quorate.api.Handshake;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.runtime.generation.Generation;
import io.quorate.transport.net.Greeting;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;

/** Values from which seeds are made. */
public final class Samples {

    public static final ClusterId CLUSTER = new ClusterId("c");
    public static final NodeId SELF = NodeId.of(1);
    public static final NodeId PEER = NodeId.of(2);
    public static final UUID ID = new UUID(3, 4);
    public static final Bytes KEY = Bytes.utf8("key");
    public static final Bytes VALUE = Bytes.utf8("value");
    public static final Map<String, String> SETTINGS = Map.of("quorum", "majority");
    public static final List<Member> MEMBERS =
            List.of(Member.voter(SELF, "a:1"), new Member(PEER, "b:1", "b:2", Member.Role.LEARNER));
    public static final Membership MEMBERSHIP = new Membership(3, MEMBERS);
    public static final SnapshotInfo SNAPSHOT = new SnapshotInfo(7, KEY, 5, 9);

    private Samples() {}

    public static Generation generation(int number) {
        return new Generation(number, "raft", SETTINGS, MEMBERSHIP, 9, 8, 3, 2, "paxos");
    }

    public static List<Envelope> envelopes() {
        return List.of(
                new Envelope(CLUSTER, 1, 2, PEER, SELF, 3, VALUE),
                new Envelope(CLUSTER, 0, 0, PEER, SELF, 0, Bytes.EMPTY));
    }

    public static Greeting greeting() {
        return new Greeting(new Handshake(CLUSTER, PEER, ID, "raft", 1, 1024), Optional.of(SELF), 500);
    }

    /** Messages of a type with all fields set, one for each choice of its {@code oneof}s. */
    public static List<Message> messagesLike(Message type) {
        int choices = type.getDescriptorForType().getOneofs().stream()
                .mapToInt(OneofDescriptor::getFieldCount)
                .max()
                .orElse(1);
        return IntStream.range(0, choices)
                .mapToObj(choice -> filled(type.newBuilderForType(), choice, 3))
                .toList();
    }

    private static Message filled(Message.Builder message, int choice, int depth) {
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            OneofDescriptor oneof = field.getContainingOneof();
            if (depth == 0
                    || (oneof != null
                            && !oneof.getField(choice % oneof.getFieldCount()).equals(field))) {
                continue;
            }
            Object value = valueOf(message, field, choice, depth);
            if (field.isRepeated()) {
                message.addRepeatedField(field, value);
            } else {
                message.setField(field, value);
            }
        }
        return message.build();
    }

    private static Object valueOf(Message.Builder message, FieldDescriptor field, int choice, int depth) {
        return switch (field.getJavaType()) {
            case BOOLEAN -> true;
            case INT -> 1;
            case LONG -> field.getName().equals("acknowledged") ? 1L : 2L;
            case FLOAT -> 1f;
            case DOUBLE -> 1d;
            case STRING -> "s";
            case BYTE_STRING -> ByteString.copyFromUtf8("b");
            case ENUM -> field.getEnumType().getValues().get(1);
            case MESSAGE -> filled(message.newBuilderForField(field), choice, depth - 1);
        };
    }
}
