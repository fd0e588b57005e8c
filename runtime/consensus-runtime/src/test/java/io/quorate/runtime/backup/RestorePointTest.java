package io.quorate.runtime.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RestorePointTest {
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2027-01-31T14:05:09Z",
                "2027-01-31t14:05:09.000z",
                "2027-01-31 15:05:09",
                "2027-01-31 14:05:09 UTC",
                "2027-01-31 16:05:09 +0200",
                " 2027-01-31\u00a009:05:09-05:00 "
            })
    void aTimeIsReadAsPeopleAndLogsWriteIt(String text) {
        assertThat(RestorePoint.parse(text, BERLIN))
                .isEqualTo(new RestorePoint.Time(Instant.parse("2027-01-31T14:05:09Z")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "-1", "14:05", "2027-01-31", "2027-02-30T10:00Z", "99999999999999999999"})
    void anythingElseIsRefusedWithExamples(String text) {
        assertThatThrownBy(() -> RestorePoint.parse(text, BERLIN)).hasMessageContaining("such as 2027-01-31T14:05:09Z");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2027-10-31 02:30", "2027-03-28 02:30"})
    void aLocalTimeAtAChangeOfClocksNeedsAnOffset(String text) {
        assertThatThrownBy(() -> RestorePoint.parse(text, BERLIN)).hasMessageContaining("add an offset");
    }
}
