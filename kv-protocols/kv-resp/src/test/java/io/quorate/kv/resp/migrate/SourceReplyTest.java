package io.quorate.kv.resp.migrate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.Text;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SourceReplyTest {
    @Test
    void readsPipelinedRepliesOfEveryKind() throws IOException {
        InputStream in = input("+OK\r\n-ERR no\r\n:-2\r\n$-1\r\n*-1\r\n*2\r\n$4\r\na\r\nb\r\n*1\r\n$0\r\n\r\n");

        assertThat(SourceReply.read(in).text()).isEqualTo("OK");
        assertThat(SourceReply.read(in).isError()).isTrue();
        assertThat(SourceReply.read(in).integer(0)).isEqualTo(-2);
        assertThat(SourceReply.read(in).isNil()).isTrue();
        assertThat(SourceReply.read(in).isNil()).isTrue();
        List<SourceReply> array = SourceReply.read(in).elements();
        assertThat(array.get(0).text()).isEqualTo("a\r\nb");
        assertThat(array.get(1).elements()).map(SourceReply::text).containsExactly("");
        assertThat(in.available()).isZero();
    }

    @Test
    void aReplyThatIsCutOffIsNeverTakenForAShorterOne() {
        String whole = "*2\r\n:12\r\n$5\r\nvalue\r\n";
        for (int size = 0; size < whole.length(); size++) {
            InputStream part = input(whole.substring(0, size));
            assertThatThrownBy(() -> SourceReply.read(part)).isInstanceOf(EOFException.class);
        }
    }

    @ParameterizedTest
    @CsvSource({"1048576, false", "1048577, true"})
    void aLargeStringStaysOffTheHeapAndEndsBeforeTheNextReply(int size, boolean isMapped) throws IOException {
        byte[] value = new byte[size];
        new Random(1).nextBytes(value);
        String encoded = "$" + size + "\r\n" + Text.of(Bytes.wrap(value)) + "\r\n";
        InputStream in = input(encoded + ":7\r\n");

        SourceReply reply = SourceReply.read(in);

        assertThat(reply.content().isDirect()).isEqualTo(isMapped);
        assertThat(reply.bytes()).isEqualTo(Bytes.wrap(value));
        assertThat(SourceReply.read(in).integer(0)).isEqualTo(7);
        assertThatThrownBy(() -> SourceReply.read(input(encoded.substring(0, size))))
                .isInstanceOf(EOFException.class);
    }

    @Test
    void refusesOtherProtocolsAndEndlessReplies() {
        for (String other : List.of("HTTP/1.1 400\r\n", "$x\r\n", "*1\r\n".repeat(100), "+" + "x".repeat(100_000))) {
            assertThatThrownBy(() -> SourceReply.read(input(other))).isExactlyInstanceOf(IOException.class);
        }
    }

    private static InputStream input(String text) {
        return new ByteArrayInputStream(Text.bytes(text).toByteArray());
    }
}
