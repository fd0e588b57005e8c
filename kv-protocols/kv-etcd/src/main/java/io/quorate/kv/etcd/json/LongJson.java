package io.quorate.kv.etcd.json;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.quorate.kv.etcd.store.SpooledList;
import io.quorate.kv.etcd.store.SpooledReply;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The JSON text of a reply with lists in the spool, in pieces. */
final class LongJson {
    private static final int PIECE_CHARS = 64 << 10;

    /** A part of the text, which is printed only when its turn comes. */
    private interface Part {
        /** Appends more of the part, and returns false once it has ended. */
        boolean appendTo(StringBuilder text) throws IOException;
    }

    private final SpooledReply spooled;
    private final Deque<Part> parts = new ArrayDeque<>();

    LongJson(String before, Message reply, SpooledReply spooled, String after) {
        this.spooled = spooled;
        add(() -> before);
        add(reply);
        add(() -> after);
    }

    private void add(Supplier<String> part) {
        parts.add(text -> {
            text.append(part.get());
            return false;
        });
    }

    private void add(Message message) {
        SpooledReply.Split split = spooled.split(message).orElse(null);
        if (split == null) {
            add(() -> JsonMessages.print(message));
            return;
        }
        FieldDescriptor field = split.field();
        add(() -> opening(split.rest(), field));
        split.list().ifPresent(list -> parts.add(new Items(message, field, list)));
        for (int i = 0; i < split.nested().size(); i++) {
            if (i > 0) {
                add(() -> ",");
            }
            add(split.nested().get(i));
        }
        add(() -> field.isRepeated() ? "]}" : "}");
    }

    /** A message up to the value of a further field. */
    private static String opening(Message rest, FieldDescriptor field) {
        String whole = JsonMessages.print(rest);
        return whole.substring(0, whole.length() - 1)
                + (whole.equals("{}") ? "\"" : ",\"")
                + field.getName()
                + (field.isRepeated() ? "\":[" : "\":");
    }

    private static final class Items implements Part {
        private final Message parent;
        private final FieldDescriptor field;
        private final SpooledList list;
        private SpooledList.@Nullable Reader reader;

        Items(Message parent, FieldDescriptor field, SpooledList list) {
            this.parent = parent;
            this.field = field;
            this.list = list;
        }

        @Override
        public boolean appendTo(StringBuilder text) throws IOException {
            String separator = reader == null ? "" : ",";
            if (reader == null) {
                reader = list.items();
            }
            Optional<ByteString> item = reader.next();
            if (item.isPresent()) {
                text.append(separator).append(print(item.get()));
            }
            return item.isPresent();
        }

        private String print(ByteString item) throws IOException {
            if (field.getType() == FieldDescriptor.Type.BYTES) {
                return '"' + Base64.getEncoder().encodeToString(item.toByteArray()) + '"';
            }
            return JsonMessages.print(parent.newBuilderForType()
                    .newBuilderForField(field)
                    .mergeFrom(item)
                    .build());
        }
    }

    boolean hasNext() {
        return !parts.isEmpty();
    }

    String next() throws IOException {
        StringBuilder text = new StringBuilder();
        while (hasNext() && text.length() < PIECE_CHARS) {
            if (!parts.getFirst().appendTo(text)) {
                parts.removeFirst();
            }
        }
        return text.toString();
    }
}
