package io.quorate.admin.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds a JSON object field by field. Gson writes it, on one line. */
public final class Json {

    private final Map<String, @Nullable Object> fields = new LinkedHashMap<>();

    /**
     * Adds a field.
     *
     * @param value a text, number, boolean, list or {@link Json}; null for null
     */
    public Json put(String name, @Nullable Object value) {
        fields.put(name, value);
        return this;
    }

    @Override
    public String toString() {
        return toTree(this).toString();
    }

    /** Converts a value to Gson's tree. JSON has no NaN and no infinity, so these become null. */
    private static JsonElement toTree(@Nullable Object value) {
        if (value instanceof Json json) {
            JsonObject object = new JsonObject();
            json.fields.forEach((name, field) -> object.add(name, toTree(field)));
            return object;
        }
        if (value instanceof List<?> list) {
            JsonArray array = new JsonArray();
            list.forEach(element -> array.add(toTree(element)));
            return array;
        }
        if (value instanceof Number number) {
            return Double.isFinite(number.doubleValue()) ? new JsonPrimitive(number) : JsonNull.INSTANCE;
        }
        if (value instanceof Boolean truth) {
            return new JsonPrimitive(truth);
        }
        return value == null ? JsonNull.INSTANCE : new JsonPrimitive(value.toString());
    }
}
