package io.quorate.cli.kv;

import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.MalformedJsonException;
import io.quorate.admin.json.Json;
import io.quorate.api.Bytes;
import io.quorate.cli.command.ByteText;
import io.quorate.cli.command.UsageException;
import io.quorate.kv.KvStore;
import io.quorate.kv.program.TimeToLive;
import java.io.EOFException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An entry as a line of JSON, as {@code quorate kv export} writes it. The fields are {@code key} and {@code value};
 * {@code keyHex} or {@code valueHex} for bytes that are not valid UTF-8; {@code cf} unless it is the default column
 * family; and {@code expiresAt} if the key has a deadline.
 */
record EntryLine(String family, Bytes key, Bytes value, Optional<Instant> expiresAt) {
    private static final String FAMILY = "cf";
    private static final String KEY = "key";
    private static final String VALUE = "value";
    private static final String HEX = "Hex";
    private static final String EXPIRES_AT = "expiresAt";
    private static final Set<String> FIELDS = Set.of(FAMILY, KEY, KEY + HEX, VALUE, VALUE + HEX, EXPIRES_AT);

    EntryLine in(String other) {
        return new EntryLine(other, key, value, expiresAt);
    }

    /**
     * This entry as JSON.
     *
     * @param hex whether to use hexadecimal digits even for valid UTF-8
     */
    Json json(boolean hex) {
        Json object = new Json();
        if (!family.equals(KvStore.DEFAULT_COLUMN_FAMILY)) {
            object.put(FAMILY, family);
        }
        put(object, KEY, key, hex);
        put(object, VALUE, value, hex);
        expiresAt.ifPresent(at -> object.put(EXPIRES_AT, at.toString()));
        return object;
    }

    private static void put(Json object, String name, Bytes bytes, boolean hex) {
        String text = ByteText.of(bytes.toByteArray());
        if (!hex && ByteText.isText(text)) {
            object.put(name, text);
        } else {
            object.put(name + HEX, bytes.toHex());
        }
    }

    /**
     * Parses a line. A field that is null counts as absent.
     *
     * @param onUnknown receives the name of each field that an entry does not have
     * @throws UsageException if it is not a JSON object with a key and a value, or is ambiguous
     */
    static EntryLine parse(String line, Consumer<String> onUnknown) {
        Map<String, String> fields = new HashMap<>();
        try (JsonReader reader = new JsonReader(new StringReader(line))) {
            reader.setStrictness(Strictness.STRICT);
            reader.beginObject();
            while (reader.hasNext()) {
                readField(reader, fields, onUnknown);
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
                bytes(fields, VALUE),
                Optional.ofNullable(fields.get(EXPIRES_AT)).map(EntryLine::deadline));
    }

    private static void readField(JsonReader reader, Map<String, String> fields, Consumer<String> onUnknown)
            throws IOException {
        String name = reader.nextName();
        if (reader.peek() == JsonToken.NULL) {
            reader.nextNull();
        } else if (!FIELDS.contains(name)) {
            onUnknown.accept(name);
            reader.skipValue();
        } else if (reader.peek() != JsonToken.STRING) {
            throw new UsageException(name + " is not text: put it in quotation marks");
        } else {
            String text = reader.nextString();
            if (!text.equals(fields.computeIfAbsent(name, absent -> text))) {
                throw new UsageException(name + " occurs twice, with different values");
            }
        }
    }

    private static Bytes bytes(Map<String, String> fields, String name) {
        @Nullable String text = fields.get(name);
        @Nullable String hex = fields.get(name + HEX);
        if (text == null) {
            if (hex == null) {
                throw new UsageException("the line has no " + name + " that is text");
            }
            return fromHex(name + HEX, hex);
        }
        if (!StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
            throw new UsageException("an unpaired surrogate is in the " + name);
        }
        Bytes bytes = Bytes.utf8(text);
        if (hex != null && !fromHex(name + HEX, hex).equals(bytes)) {
            throw new UsageException(name + " and " + name + HEX + " differ: remove one of them");
        }
        return bytes;
    }

    private static Bytes fromHex(String name, String digits) {
        try {
            return Bytes.wrap(HexFormat.of().parseHex(digits));
        } catch (IllegalArgumentException e) {
            throw new UsageException(name + " does not consist of pairs of hexadecimal digits");
        }
    }

    private static Instant deadline(String text) {
        Instant deadline;
        try {
            deadline = Instant.parse(text);
        } catch (DateTimeParseException e) {
            throw new UsageException(EXPIRES_AT + " is not a time with its zone, such as 2030-01-31T12:00:00Z");
        }
        if (deadline.isAfter(Instant.now().plus(TimeToLive.LONGEST))) {
            throw new UsageException(EXPIRES_AT + " is more than 100 years from now");
        }
        return deadline;
    }
}
