package io.quorate.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.KvErrorCode;
import io.quorate.kv.client.KvClientException;
import io.quorate.kv.protocol.KvFailure;
import org.junit.jupiter.api.Test;

class FailureTest {

    @Test
    void aMissingAnswerIsRecognizedByItsFlagAndNotByItsText() {
        String code = KvErrorCode.UNAVAILABLE;
        String text = KvFailure.NO_ANSWER + " (UNAVAILABLE)";
        assertThat(Failure.of(new KvClientException(code, "any text", true)).unanswered())
                .isTrue();
        assertThat(Failure.of(new KvClientException(code, text, false)).unanswered())
                .isFalse();
    }
}
