package io.quorate.kv.resp.program.list;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.resp.InlineClient;
import io.quorate.kv.resp.TestFrontEnd;
import io.quorate.kv.resp.Transcript;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ListCommandsTest {

    private static final Transcript TRANSCRIPT = Transcript.of(ListCommandsTest.class, "lists.txt");

    private final InlineClient client = new InlineClient();

    @Test
    void answersAsRedisDoes() {
        TRANSCRIPT.check(new TestFrontEnd().connect());
    }

    @Test
    void answersExtremeArgumentsWithoutFailing() {
        TRANSCRIPT.checkExtremeArguments(client.node);
    }

    @ParameterizedTest
    @ValueSource(strings = {"lpop l", "lpop l 2", "lmpop 1 l left", "lpos l a"})
    void answersNullInResp3(String request) {
        assertThat(client.askInResp3(request)).isEqualTo("_");
    }

    /** The larger elements spread the list over three levels of pages. */
    @ParameterizedTest
    @ValueSource(ints = {1, 300})
    void behavesLikeAList(int elementBytes) {
        Random random = new Random(elementBytes);
        List<String> model = new ArrayList<>();
        for (int step = 0; step < 400; step++) {
            List<String> pushed = random.ints(random.nextInt(30) + 1, 0, 9)
                    .mapToObj(digit -> Integer.toString(digit).repeat(elementBytes))
                    .toList();
            if (random.nextBoolean()) {
                model.addAll(pushed);
                client.ask("rpush l", pushed.stream());
            } else {
                pushed.forEach(element -> model.add(0, element));
                client.ask("lpush l", pushed.stream());
            }
            change(model, random, pushed.get(0));
            if (step % 10 == 9) {
                assertThat(client.strings("lrange l 0 -1")).isEqualTo(model);
            }
        }
    }

    private void change(List<String> model, Random random, String element) {
        int index = random.nextInt(model.size());
        int count = Math.min(random.nextInt(20) + 1, model.size());
        switch (random.nextInt(7)) {
            case 0 -> {
                assertThat(client.strings("lpop l " + count)).isEqualTo(model.subList(0, count));
                model.subList(0, count).clear();
            }
            case 1 -> {
                assertThat(client.strings("lindex l " + index)).containsExactly(model.get(index));
                client.ask("lset l " + (index - model.size()) + " changed");
                model.set(index, "changed");
            }
            case 2 -> {
                client.ask("linsert l after " + element + " inserted");
                model.add(model.indexOf(element) + 1, "inserted");
            }
            case 3 -> {
                client.ask("lrem l " + count + " " + element);
                IntStream.range(0, count).forEach(i -> model.remove(element));
            }
            case 4 -> {
                client.ask("lrem l " + -count + " " + element);
                Collections.reverse(model);
                IntStream.range(0, count).forEach(i -> model.remove(element));
                Collections.reverse(model);
            }
            case 5 -> {
                client.ask("ltrim l " + count + " -3");
                model.subList(0, count).clear();
                model.subList(Math.max(0, model.size() - 2), model.size()).clear();
            }
            default ->
                assertThat(client.ask("lpos l " + element + " rank -1")).isEqualTo(":" + model.lastIndexOf(element));
        }
    }

    @Test
    void wakesBlockedClientsWhenAListAppears() {
        Stream.of("rpush a 1 2", "rpush a 3", "lmove a b left left", "rename b c", "copy c d db 1")
                .forEach(client::ask);
        assertThat(client.node.takeEvents()).containsExactly("ready 0 a", "ready 0 b", "ready 0 c", "ready 1 d");
    }

    @Test
    void aCommandBeyondALimitLosesNoElement() {
        String largest = "x".repeat(1 << 20);
        IntStream.range(0, 9).forEach(i -> client.ask("rpush l", Stream.of(largest)));
        for (String start : List.of("rpush l a", "lset l 0")) {
            assertThat(client.ask(start, Stream.of(largest + "x"))).contains("kv.value_bytes_max");
        }
        assertThat(client.ask("rpoplpush l " + "k".repeat(4_097))).contains("kv.key_bytes_max");
        client.node.limitMemory(8 << 20);
        assertThat(client.ask("lrange l 0 -1")).contains("a reply needs more");
        assertThat(client.ask("lpop l 9")).contains("a reply needs more");
        assertThat(client.ask("llen l")).isEqualTo(":9");
    }

    @Test
    void keepsTheStoredFormatOfVersion3() {
        client.node.version = 3;
        client.ask("rpush small a b");
        client.ask("lpush l", IntStream.range(0, 5_000).boxed());
        client.ask("ltrim l 700 -700");
        assertThat(client.digest())
                .as("another state needs a new version")
                .isEqualTo("759e33026e4ed9d0f2d53be5690f31c34446b47c9c228367772e47fb1d04df00");
    }
}
