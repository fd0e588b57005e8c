package io.quorate.support.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class SequenceWindowTest {

    @Property(tries = 200, seed = "1")
    void behavesLikeASortedMap(@ForAll List<@IntRange(min = -40, max = 100) Integer> steps) {
        SequenceWindow<Integer> window = new SequenceWindow<>(0);
        TreeMap<Long, Integer> model = new TreeMap<>();
        for (int step : steps) {
            long sequence = window.floor() + Math.abs(step);
            if (step <= 0) {
                List<Long> removed = new ArrayList<>();
                window.raiseFloor(sequence, removed::add);
                assertThat(removed)
                        .containsExactlyElementsOf(model.headMap(sequence, true).keySet());
                model.headMap(sequence, true).clear();
            } else if (step % 3 == 0) {
                window.remove(sequence);
                model.remove(sequence);
            } else {
                window.put(sequence, step);
                model.put(sequence, step);
            }
            Map<Long, Integer> contents = new LinkedHashMap<>();
            window.forEach((value, number) -> contents.put(number, value));
            assertThat(contents).containsExactlyEntriesOf(model);
        }
    }

    @Test
    void theFloorMayJumpToTheLargestNumber() {
        SequenceWindow<String> window = new SequenceWindow<>(0);
        window.put(1, "a");
        window.raiseFloor(Long.MAX_VALUE - 1, sequence -> {});
        window.put(Long.MAX_VALUE, "b");
        List<String> values = new ArrayList<>();
        window.forEach((value, sequence) -> values.add(value));
        assertThat(values).containsExactly("b");
    }

    @Test
    void theFloorTakesNoValue() {
        assertThatThrownBy(() -> new SequenceWindow<String>(5).put(5, "a")).hasMessage("5 is not above 5");
    }
}
