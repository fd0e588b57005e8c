package io.quorate.admin.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import com.google.gson.Strictness;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class JsonTest {

    @Test
    void everyCharacterComesBackAsItWas() {
        String text = IntStream.rangeClosed(0, Character.MAX_VALUE + 1)
                .filter(point -> Character.getType(point) != Character.SURROGATE)
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
        String json = new Json().put(text, text).toString();

        Gson strict = new GsonBuilder().setStrictness(Strictness.STRICT).create();
        assertThat(strict.fromJson(json, JsonObject.class).get(text).getAsString())
                .isEqualTo(text);
        assertThat(json.lines()).hasSize(1);
    }

    @Test
    void everyKindOfValueIsWritten() {
        assertThat(new Json()
                        .put("text", "a\"\\\n")
                        .put("number", 1L << 40)
                        .put("truth", true)
                        .put("nothing", null)
                        .put("list", List.of("x", new Json().put("y", 1)))
                        .toString())
                .isEqualTo("{\"text\":\"a\\\"\\\\\\n\",\"number\":1099511627776,\"truth\":true,"
                        + "\"nothing\":null,\"list\":[\"x\",{\"y\":1}]}");
    }

    @Test
    void numbersThatJsonLacksAreNull() {
        assertThat(new Json().put("rate", Double.NaN).toString()).isEqualTo("{\"rate\":null}");
    }
}
