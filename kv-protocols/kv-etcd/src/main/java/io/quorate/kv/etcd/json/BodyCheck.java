package io.quorate.kv.etcd.json;

import com.google.gson.JsonParseException;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.quorate.kv.etcd.store.EtcdException;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Checks a request body before protobuf's JSON parser gets it. That parser has two weaknesses: it builds a tree of the
 * whole body in memory, and when set to ignore unknown fields, it silently replaces an unknown enum constant by the
 * default.
 */
final class BodyCheck {

    /** A body may always have this many JSON values. */
    private static final int VALUES_MIN = 50_000;

    /** What a value takes in the parser's tree. */
    private static final int VALUE_BYTES = 100;

    /** The values of a comparison and of an operation in each branch. */
    private static final int VALUES_PER_OPERATION = 20;

    private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,9}");

    private final JsonReader reader;
    private final int valuesMax;
    private int values;

    private BodyCheck(String body, int valuesMax) {
        this.valuesMax = valuesMax;
        this.reader = new JsonReader(new StringReader(body));
        reader.setStrictness(Strictness.LENIENT);
    }

    /** The most values in a body: enough for the largest transaction, if the memory allows. */
    static int valuesMax(int txnOperationsMax, long bufferBytes) {
        long wanted = (long) VALUES_PER_OPERATION * txnOperationsMax;
        return (int) Math.max(VALUES_MIN, Math.min(wanted, bufferBytes / VALUE_BYTES));
    }

    /**
     * Checks all objects of a body.
     *
     * @throws IOException if the body is not JSON, or is nested too deeply
     * @throws JsonParseException if an enum has no such constant
     * @throws EtcdException if the body has too many values
     */
    static void run(String body, Descriptor type, int valuesMax) throws IOException {
        BodyCheck check = new BodyCheck(body, valuesMax);
        while (check.reader.peek() != JsonToken.END_DOCUMENT) {
            check.readValue(type, null);
        }
    }

    /**
     * Reads a value.
     *
     * @param type the message that is expected, if any
     * @param field null for a whole request, and within an unknown field
     */
    private void readValue(@Nullable Descriptor type, @Nullable FieldDescriptor field) throws IOException {
        if (++values > valuesMax) {
            throw new EtcdException(
                    EtcdException.Code.INVALID_ARGUMENT,
                    EtcdException.requestTooLarge().getMessage()
                            + ": it has more than "
                            + valuesMax
                            + " JSON values; split it, use gRPC, or raise etcd.txn_operations_max and server.buffer_bytes_max");
        }
        JsonToken token = reader.peek();
        if (token == JsonToken.BEGIN_ARRAY) {
            reader.beginArray();
            while (reader.hasNext()) {
                readValue(type, field);
            }
            reader.endArray();
        } else if (field != null && field.getType() == FieldDescriptor.Type.ENUM && token != JsonToken.NULL) {
            requireConstant(field, token == JsonToken.STRING || token == JsonToken.NUMBER ? reader.nextString() : "");
        } else if (token == JsonToken.BEGIN_OBJECT) {
            readObject(type);
        } else {
            reader.skipValue();
        }
    }

    private void readObject(@Nullable Descriptor type) throws IOException {
        reader.beginObject();
        while (reader.hasNext()) {
            String name = reader.nextName();
            FieldDescriptor field = type == null ? null : fieldOf(type, name);
            readValue(
                    field != null && field.getType() == FieldDescriptor.Type.MESSAGE ? field.getMessageType() : null,
                    field);
        }
        reader.endObject();
    }

    private static @Nullable FieldDescriptor fieldOf(Descriptor type, String name) {
        return type.getFields().stream()
                .filter(field ->
                        field.getName().equals(name) || field.getJsonName().equals(name))
                .findFirst()
                .orElse(null);
    }

    /**
     * Throws if the text names no constant of the field's enum. Any number passes, since methods must handle unknown
     * enum numbers from gRPC anyway.
     */
    private static void requireConstant(FieldDescriptor field, String text) {
        List<String> names = field.getEnumType().getValues().stream()
                .map(EnumValueDescriptor::getName)
                .toList();
        if (!names.contains(text) && !NUMBER.matcher(text).matches()) {
            throw new JsonParseException(field.getName() + " must be one of " + String.join(", ", names));
        }
    }
}
