package io.quorate.cli.kv;

import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.MalformedJsonException;
import io.quorate.api.Bytes;
import io.quorate.cli.command.ByteText;
import io.quorate.cli.command.UsageException;
import io.quorate.kv.KvStore;
import io.quorate.server.json.Json;
import java.io.EOFException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An entry as a line of JSON, as {@code quorate kv export} writes it. The fields are {@code key}
 * and {@code value}; {@code keyHex} or {@code valueHex} for bytes that are not valid UTF-8; and
 * {@code cf} unless it is the default column family.
 */
record EntryLine(String family, Bytes key, Bytes value) {

    private static final String FAMILY = "cf";
    private static final String KEY = "key";
    private static final String VALUE = "value";
    private static final String HEX = "Hex";

    @Override
    public String toString() {
        Json object = new Json();
        if (!family.equals(KvStore.DEFAULT_COLUMN_FAMILY)) {
            object.put(FAMILY, family);
        }
        put(object, KEY, key);
        put(object, VALUE, value);
        return object.toString();
    }

    private static void put(Json object, String name, Bytes bytes) {
        String text = ByteText.of(bytes.toByteArray());
        if (ByteText.isText(text)) {
            object.put(name, text);
        } else {
            object.put(name + HEX, bytes.toHex());
        }
    }

    /**
     * Parses a line. Unknown fields are ignored.
     *
     * @throws UsageException if it is not a JSON object with a key and a value
     */
    static EntryLine parse(String line) {
        Map<String, String> fields = new HashMap<>();
        try (JsonReader reader = new JsonReader(new StringReader(line))) {
            reader.setStrictness(Strictness.STRICT);
            reader.beginObject();
            while (reader.hasNext()) {
                String name = reader.nextName();
                if (reader.peek() == JsonToken.STRING) {
                    fields.put(name, reader.nextString());
                } else {
                    reader.skipValue();
                }
            }
            reader.endObject();
            if (reader.peek() != JsonToken.END_DOCUMENT) {
                throw new UsageException("more than one JSON object is in the line");
            }
        } catch (MalformedJsonException | EOFException | IllegalStateException e) {
            throw new UsageException("the line is not a JSON object with key and value");
        } catch (IOException e) {
            throw new IllegalStateException("a string cannot be read", e);
        }
        return new EntryLine(
                fields.getOrDefault(FAMILY, KvStore.DEFAULT_COLUMN_FAMILY),
                bytes(fields, KEY),
                bytes(fields, VALUE));
    }

    private static Bytes bytes(Map<String, String> fields, String name) {
        @Nullable String text = fields.get(name);
        @Nullable String hex = fields.get(name + HEX);
        if (text != null && !StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
            throw new UsageException("an unpaired surrogate is in the " + name);
        }
        if (text != null) {
            return Bytes.utf8(text);
        }
        if (hex == null) {
            throw new UsageException("the line has no " + name + " that is text");
        }
        try {
            return Bytes.wrap(HexFormat.of().parseHex(hex));
        } catch (IllegalArgumentException e) {
            throw new UsageException(
                    name + HEX + " does not consist of pairs of hexadecimal digits");
        }
    }
}
