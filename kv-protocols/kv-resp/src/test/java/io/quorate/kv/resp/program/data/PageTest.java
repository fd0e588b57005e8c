package io.quorate.kv.resp.program.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PageTest {
    private final Random random = new Random(1);

    @Test
    void editsInPlaceAsAListDoesAndSurvivesItsStoredForm() {
        List<Tree.Cell> model = new ArrayList<>();
        Page page = Page.empty(true);
        for (int step = 0; step < 1_000; step++) {
            int at = random.nextInt(model.size() + 1);
            if (random.nextInt(4) > 0) {
                Tree.Cell cell = new Tree.Cell(any(random.nextInt(4)), any(random.nextInt(200)));
                model.add(at, cell);
                page.insert(at, cell.key(), cell.value());
            } else {
                int end = Math.min(model.size(), at + random.nextInt(6));
                model.subList(at, end).clear();
                page.remove(at, end);
            }
            if (step % 10 == 0) {
                assertThat(cells(page)).isEqualTo(model);
                page = Page.decode(page.encode());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 00", "127, 7f", "128, 8001", "16383, ff7f", "16384, 808001", "2097152, 80808001"})
    void storesLengthsInGroupsOfSevenBits(int length, String varint) {
        Bytes text = any(length);
        Page page = Page.empty(true);
        page.insert(0, text, text);

        Bytes stored = Bytes.wrap(HexFormat.of().parseHex("00" + varint + varint))
                .concat(text)
                .concat(text);
        assertThat(page.encode()).isEqualTo(stored);
        assertThat(cells(Page.decode(stored))).containsExactly(new Tree.Cell(text, text));
    }

    @Test
    void anInnerCellHoldsTheLargestNumberAndCount() {
        long number = (1L << 48) - 1;
        long count = (1L << 40) - 1;
        Page page = Page.empty(false);
        page.insertChild(0, Text.bytes("m"), number, count);
        page.insertChild(0, Bytes.EMPTY, 7, 1);
        page.setCount(0, 1L << 32);

        Page stored = Page.decode(page.encode());
        assertThat(stored.isLeaf()).isFalse();
        assertThat(List.of(stored.child(0), stored.child(1))).containsExactly(7L, number);
        assertThat(stored.countBefore(1)).isEqualTo(1L << 32);
        assertThat(stored.total()).isEqualTo(count + (1L << 32));
    }

    @Test
    void editsChangeNeitherTheDecodedNorAnEncodedForm() {
        Bytes stored = Bytes.wrap(new byte[] {0, 0, 1, 'a'});
        Page page = Page.decode(stored);

        page.overwrite(0, 0, Text.bytes("b"));
        Bytes first = page.encode();
        page.replace(0, 1, Bytes.EMPTY, Text.bytes("c"));
        Bytes second = page.encode();
        page.overwrite(0, 0, Text.bytes("d"));

        assertThat(List.of(stored, first, second, page.encode()))
                .map(Bytes::toHex)
                .containsExactly("00000161", "00000162", "00000163", "00000164");
    }

    @Test
    void correctionsPrecedeTheNumberAndTheCountOfAChild() {
        Page page = Page.empty(false);
        page.insertChild(0, Text.bytes("m"), 7, 9);

        page.setCorrections(0, Corrections.with(Corrections.with(Bytes.EMPTY, 150, -2), 3, 1));

        assertThat(page.encode().toHex()).isEqualTo("01" + "010f6d" + "96fe0301" + "000000000007" + "0000000009");
    }

    @Test
    void searchCountsTheSmallerUnsignedKeys() {
        TreeSet<String> keys = new TreeSet<>();
        while (keys.size() < 100) {
            keys.add(Text.of(anyKey()));
        }
        Page page = leaf(keys);
        for (int i = 0; i < 500; i++) {
            Bytes key = anyKey();
            assertThat(page.search(0, key, true))
                    .isEqualTo(keys.headSet(Text.of(key), false).size());
            assertThat(page.search(0, key, false))
                    .isEqualTo(keys.headSet(Text.of(key), true).size());
        }
    }

    @ParameterizedTest
    @CsvSource({"true, 2, 0", "true, 2, 1", "true, 9, 8", "false, 4, 0", "false, 4, 3", "false, 9, 8"})
    void aSplitLeavesCellsOnBothSidesOfAHugeOne(boolean isLeaf, int size, int huge) {
        Page left = Page.empty(isLeaf);
        for (int i = 0; i < size; i++) {
            left.insertChild(i, any(i == huge ? 5_000 : 3), i, 1);
        }
        List<Tree.Cell> before = cells(left);
        assertThat(left.needsSplit()).isTrue();

        Page right = left.split();

        assertThat(Math.min(left.cells(), right.cells())).isGreaterThanOrEqualTo(isLeaf ? 1 : 2);
        assertThat(right.isLeaf()).isEqualTo(isLeaf);
        left.append(right, right.key(0));
        assertThat(cells(left)).isEqualTo(before);
    }

    @Test
    void aSplitHalvesTheBytesAndNotTheCells() {
        Page left = Page.empty(true);
        for (int i = 0; i < 60; i++) {
            left.insert(i, Bytes.EMPTY, any(i < 10 ? 58 : 10));
        }
        Page right = left.split();
        assertThat(List.of(left.cells(), right.cells())).containsExactly(10, 50);
    }

    @ParameterizedTest
    @CsvSource({"apple, banana, b", "job:1099, job:1100, job:11", "ab, abcd, abc", "'', xyz, x", "'', '', ''"})
    void theSeparatorOfLeavesIsAsShortAsPossible(String last, String next, String separator) {
        assertThat(Text.of(leaf(List.of(last)).separatorFrom(leaf(List.of(next)))))
                .isEqualTo(separator);
    }

    @Test
    void mergedInnerPagesTakeTheirBoundFromTheParent() {
        Page left = Page.empty(false);
        left.insertChild(0, Bytes.EMPTY, 1, 10);
        Page right = Page.empty(false);
        right.insertChild(0, Text.bytes("outdated"), 2, 20);
        right.insertChild(1, Text.bytes("t"), 3, 30);

        left.append(right, Text.bytes("m"));

        assertThat(cells(left)).map(cell -> Text.of(cell.key())).containsExactly("", "m", "t");
        assertThat(left.total()).isEqualTo(60);
    }

    private static Page leaf(Collection<String> keys) {
        Page page = Page.empty(true);
        keys.forEach(key -> page.insert(page.cells(), Text.bytes(key), Bytes.EMPTY));
        return page;
    }

    private static List<Tree.Cell> cells(Page page) {
        return IntStream.range(0, page.cells())
                .mapToObj(i -> new Tree.Cell(page.key(i), page.value(i)))
                .toList();
    }

    private Bytes anyKey() {
        return Bytes.wrap(new byte[random.nextInt(20)]).concat(any(random.nextInt(3)));
    }

    private Bytes any(int size) {
        byte[] bytes = new byte[size];
        random.nextBytes(bytes);
        return Bytes.wrap(bytes);
    }
}
