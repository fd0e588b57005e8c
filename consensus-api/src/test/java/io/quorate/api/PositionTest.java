package io.quorate.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PositionTest {

    @Test
    void theLongestTextsAreAsShortAsPromised() {
        FeedPlace last = new FeedPlace(new Position(-1, Long.MAX_VALUE), 999_999_999);

        assertThat(last.position().toString()).hasSize(36);
        assertThat(last.toString()).hasSize(46);
        assertThat(FeedPlace.parse(last.toString())).isEqualTo(last);
    }

    @Test
    void theTimersOfAPositionLieBeforeItsEnd() {
        List<FeedPlace> places = List.of("6", "7.1", "7.2", "7.10", "7", "10.1").stream()
                .map(end -> FeedPlace.parse("5f3a9c0e12ab77d1-" + end))
                .toList();
        for (int i = 0; i < places.size(); i++) {
            for (int j = 0; j < places.size(); j++) {
                assertThat(places.get(i).isAfter(places.get(j))).isEqualTo(i > j);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "1042",
                "5f3a9c0e12ab77d1-",
                "5f3a9c0e12ab77d1--1",
                "5f3a9c0e12ab77d1-01",
                "5f3a9c0e12ab77d1-1\nforged",
                "5f3a9c0e12ab77d1-1.0",
                "5f3a9c0e12ab77d1-9223372036854775808"
            })
    void otherTextsAreRefusedOnOneLine(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Position.parse(text))
                .withMessageMatching("'.*' is not a position, .*");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> FeedPlace.parse(text))
                .withMessageMatching("'.*' is not a .*");
    }
}
