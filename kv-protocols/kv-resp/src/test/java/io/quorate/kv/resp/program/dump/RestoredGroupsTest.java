package io.quorate.kv.resp.program.dump;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.FakeNode;
import io.quorate.kv.resp.ProgramClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The parts of a stream's groups take up to twenty times as much heap as they do in a payload. */
class RestoredGroupsTest {

    private static final int PARTS = 400_000;

    private final ProgramClient client = new ProgramClient(new FakeNode());

    /** A stream with many parts of one kind. It ends early, which shows only after the last. */
    private static Bytes payloadWithMany(String kind) {
        RdbOutput out = zeros(new RdbOutput().unsignedByte(RdbType.STREAM.code()), 9);
        switch (kind) {
            case "groups" -> zeros(out.number(PARTS + 1), 6 * PARTS);
            case "consumers" -> zeros(zeros(out.number(1), 5).number(PARTS + 1), 10 * PARTS);
            default -> {
                zeros(out.number(1), 4).number(PARTS);
                for (int id = 0; id < PARTS; id++) {
                    zeros(out.bigEndian(id, Long.BYTES), 17);
                }
            }
        }
        return Footer.append(out.bytes());
    }

    private static RdbOutput zeros(RdbOutput out, int count) {
        return out.raw(Bytes.wrap(new byte[count]));
    }

    @ParameterizedTest
    @ValueSource(strings = {"groups", "consumers", "pending items"})
    void partsCountTowardsTheMemoryOfTheCommand(String kind) {
        client.node.limitMemory(16 << 20);

        assertThat(client.ask("restore", "k", 0, payloadWithMany(kind))).startsWith("-ERR the command needs more than");
    }

    @Test
    void versionThreeReadsThemAll() {
        client.node.version = 3;

        assertThat(client.ask("restore", "k", 0, payloadWithMany("groups"))).isEqualTo("-ERR Bad data format");
    }
}
