package io.quorate.kv.resp.program.list;

import io.quorate.kv.resp.DecodingClient;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The commands that search by value, in a list of many pages that repeats its elements. */
class ListSearchTest {
    private final DecodingClient client = new DecodingClient();
    private final Random random = new Random(1);
    private final List<String> model = new ArrayList<>();

    @BeforeEach
    void fill() {
        while (model.size() < 600) {
            model.addAll(Collections.nCopies(random.nextInt(20) == 0 ? 40 : 1, element()));
        }
        client.expect(model.size(), "rpush k", model);
    }

    @Test
    void positionsFollowRankCountAndMaxlenFromBothEnds() {
        for (int round = 0; round < 300; round++) {
            String element = element();
            int skipped = random.nextInt(6);
            boolean isBackward = random.nextBoolean();
            int count = random.nextInt(5);
            int compared = random.nextBoolean() ? 0 : random.nextInt(200);
            String options = "maxlen " + compared + " rank " + (isBackward ? -1 - skipped : 1 + skipped);
            List<Long> matches = matches(element, isBackward, compared == 0 ? model.size() : compared).stream()
                    .skip(skipped)
                    .toList();

            client.expect(
                    matches.stream().limit(count == 0 ? model.size() : count).toList(),
                    "lpos k",
                    element,
                    options,
                    "count",
                    count);
            client.expect(matches.isEmpty() ? DecodingClient.NIL : matches.get(0), "lpos k", element, options);
        }
    }

    @Test
    void removesRunsThatSpanPagesFromBothEndsUntilTheKeyIsGone() {
        while (!model.isEmpty()) {
            String element = element();
            int count = random.nextInt(121) - 60;
            List<Long> removed = matches(element, count < 0, model.size()).stream()
                    .limit(count == 0 ? model.size() : Math.abs(count))
                    .sorted(Comparator.reverseOrder())
                    .toList();
            removed.forEach(index -> model.remove(index.intValue()));

            client.expect(removed.size(), "lrem k", count, element);
            client.expect(model, "lrange k 0 -1");
        }
        client.expect(0, "exists k");
    }

    @Test
    void aListOfManyPagesRotatesOntoItself() {
        for (int i = 0; i < 150; i++) {
            client.expect(model.get(i), "lmove k k left right");
        }
        Collections.rotate(model, -150);
        client.expect(model, "lrange k 0 -1");

        client.expect(model.get(0), "lmove k k left left");
        for (int i = 1; i <= 200; i++) {
            client.expect(model.get(model.size() - i), "rpoplpush k k");
        }
        Collections.rotate(model, 200);
        client.expect(model, "lrange k 0 -1");
    }

    private List<Long> matches(String element, boolean isBackward, int compared) {
        return IntStream.range(0, model.size())
                .limit(compared)
                .map(i -> isBackward ? model.size() - 1 - i : i)
                .filter(i -> model.get(i).equals(element))
                .asLongStream()
                .boxed()
                .toList();
    }

    /** Each element is a prefix of the longer ones. */
    private String element() {
        return "x".repeat(50 + random.nextInt(8));
    }
}
