package io.quorate.runtime.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.support.ReservedGroups;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BundleTest {

    private static final GroupMessage OF_ENGINE = new GroupMessage(
            ReservedGroups.HOSTED_ENGINES, 2, 3, new GroupFrame(7, new Lineage(5, 1), 9, Bytes.utf8("ab")));
    private static final GroupMessage OF_SUBMIT = new GroupMessage(
            ReservedGroups.HOSTED_SUBMIT, 0, 255, new GroupFrame(0xf001, new Lineage(-1, 4), 256, Bytes.EMPTY));
    private static final String FIRST = "00 03 00000002 00000018 0007 0000000000000005 00000001 0000000000000009 6162";
    private static final String SECOND = "01 ff 00000000 00000016 f001 ffffffffffffffff 00000004 0000000000000100";

    private final List<GroupMessage> received = new ArrayList<>();

    private static Bytes hex(String digits) {
        return Bytes.wrap(HexFormat.of().parseHex(digits.replace(" ", "")));
    }

    @Test
    void theLayoutStays() {
        assertThat(Bundle.encode(List.of(OF_ENGINE, OF_SUBMIT))).isEqualTo(hex(FIRST + SECOND));
        assertThat(Bundle.sizeOf(OF_ENGINE)).isEqualTo(hex(FIRST).size());
        Bundle.decode(hex(FIRST + SECOND), received::add);
        assertThat(received).containsExactly(OF_ENGINE, OF_SUBMIT);
    }

    @Test
    void aBundleMayBeAPartOfALargerBuffer() {
        Bytes batch = hex("eeeeee" + FIRST + SECOND + "ee");
        Bundle.decode(batch.slice(3, batch.size() - 1), received::add);
        assertThat(received).containsExactly(OF_ENGINE, OF_SUBMIT);
    }

    @Test
    void aMessageForAnUnknownTargetIsSkipped() {
        Bundle.decode(hex("02" + FIRST.substring(2) + SECOND), received::add);
        assertThat(received).containsExactly(OF_SUBMIT);
    }

    @Test
    void aMessageThatIsCutShortIsRefusedAfterThoseBeforeIt() {
        Bytes whole = hex(FIRST + SECOND);
        for (int size = hex(FIRST).size() + 1; size < whole.size(); size++) {
            assertRefusedAfterTheFirst(whole.slice(0, size));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ffffffff 00000016", "00000000 00000015", "00000000 ffffffff", "00000000 7fffffff"})
    void anImpossibleGenerationOrSizeIsRefused(String fields) {
        assertRefusedAfterTheFirst(hex(FIRST + SECOND.replace("00000000 00000016", fields)));
    }

    private void assertRefusedAfterTheFirst(Bytes payload) {
        received.clear();
        assertThatThrownBy(() -> Bundle.decode(payload, received::add))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("a bundle");
        assertThat(received).containsExactly(OF_ENGINE);
    }
}
