package io.quorate.fuzz;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Several parsers that share one search. The first byte of an input is the letter of one. */
abstract class CombinedTarget extends FuzzTarget {

    private final SortedMap<Character, Parser> parsers;

    /** Kept inputs name their parser by its letter, so a parser keeps its letter. */
    CombinedTarget(Map<Character, Parser> parsers) {
        this.parsers = new TreeMap<>(parsers);
    }

    @Override
    protected final List<byte[]> seeds() throws Exception {
        List<byte[]> seeds = new ArrayList<>();
        for (Map.Entry<Character, Parser> parser : parsers.entrySet()) {
            seeds.addAll(lettered(parser.getKey(), parser.getValue().seeds().call()));
        }
        return seeds;
    }

    @Override
    protected final boolean parse(byte[] input) throws Exception {
        Parser parser = input.length == 0 ? null : parsers.get((char) input[0]);
        return parser != null && parser.accepts(Bytes.wrap(Arrays.copyOfRange(input, 1, input.length)));
    }

    @Test
    final void damagedSeedsAndExtremesGiveResultsOrCleanRefusals() throws Exception {
        List<byte[]> inputs = new ArrayList<>();
        for (Map.Entry<Character, Parser> each : parsers.entrySet()) {
            Parser parser = each.getValue();
            inputs.addAll(lettered(each.getKey(), Damage.to(parser.seeds().call(), parser.damagedMax())));
            inputs.addAll(lettered(each.getKey(), parser.extremes()));
        }
        new Replay(this).refusedOf(inputs);
    }

    private static List<byte[]> lettered(char letter, List<Bytes> inputs) {
        return inputs.stream()
                .map(input -> Parts.prefixed(letter, input).toByteArray())
                .toList();
    }
}
