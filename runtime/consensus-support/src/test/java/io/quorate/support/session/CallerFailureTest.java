package io.quorate.support.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class CallerFailureTest {

    @Test
    void unexpectedExceptionLeavesTheOutcomeUnknown() {
        CallerFailure failure = CallerFailure.of(new IllegalStateException("on purpose"));
        assertThat(failure.code()).isEqualTo(CallerFailure.Code.INTERNAL);
        assertThat(failure.isOutcomeUnknown()).isTrue();
    }

    @Test
    void lackingVersionIsARefusalWithItsOwnCode() {
        CallerFailure failure =
                CallerFailure.of(new ConsensusError.VersionLacking(2, List.of(NodeId.of(3))).asException());
        assertThat(failure.code()).isEqualTo(CallerFailure.Code.VERSION_LACKING);
        assertThat(failure.isOutcomeUnknown()).isFalse();
    }
}
