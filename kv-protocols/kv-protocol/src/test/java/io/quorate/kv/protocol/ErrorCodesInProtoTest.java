package io.quorate.kv.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.KvErrorCode;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Authors of clients in other languages read the codes in the file of the protocol. */
class ErrorCodesInProtoTest {

    private static final Pattern CODES =
            Pattern.compile("message ErrorDetail \\{\\n((\\s*//.*\\n)+)\\s*string code = 1;");

    /** Said by this client alone, and never sent. */
    private static final Set<String> OF_THE_CLIENT =
            Set.of(KvErrorCode.CLOSED, KvErrorCode.COMPACTED, KvErrorCode.DEADLINE_EXCEEDED, KvErrorCode.UNIMPLEMENTED);

    @Test
    void fileListsTheCodesThatNodesSend() throws IOException, IllegalAccessException {
        Matcher comment = CODES.matcher(
                Files.readString(Path.of("../../addons/admin-protocol/src/main/protobuf/quorate_kv.proto")));
        assertThat(comment.find()).isTrue();
        Set<String> listed = new TreeSet<>();
        Matcher word = Pattern.compile("\\b[A-Z_]{3,}\\b").matcher(comment.group(1));
        while (word.find()) {
            listed.add(word.group());
        }
        Set<String> known = new TreeSet<>();
        for (Field field : KvErrorCode.class.getFields()) {
            known.add((String) field.get(null));
            assertThat(field.get(null).toString()).startsWith(field.getName());
        }
        known.remove(KvErrorCode.INVALID);
        known.removeAll(OF_THE_CLIENT);
        assertThat(listed).isEqualTo(known);
    }
}
