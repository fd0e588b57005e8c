package io.quorate.kv.resp.migrate;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Type;
import io.quorate.kv.resp.program.dump.ValueReader;
import io.quorate.kv.resp.program.dump.ValueVisitor;
import io.quorate.kv.resp.program.wire.RespError;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Optional;

/** Opens the parsers of a migration to the targets of other packages. */
public final class MigrationParsers {

    private MigrationParsers() {}

    /** Reads replies up to the first that is refused, and returns whether there was any. */
    public static boolean readReplies(byte[] input) {
        ByteArrayInputStream in = new ByteArrayInputStream(input);
        boolean hasReply = false;
        try {
            while (in.available() > 0) {
                SourceReply.read(in).integer(0);
                hasReply = true;
            }
            return hasReply;
        } catch (IOException refused) {
            return hasReply;
        }
    }

    /** Reads a dumped value as if it were too large for one request. */
    public static boolean readInPieces(Bytes value) {
        try {
            if (!value.isEmpty() && ValueReader.typeOf(value.get(0)).equals(Optional.of(Type.STREAM))) {
                StreamPieces.send(value.asByteBuffer(), Bytes.EMPTY, command -> {});
            } else {
                ValueCommands.read(value.asByteBuffer(), new ValueVisitor() {});
            }
            return true;
        } catch (RespError refused) {
            return false;
        }
    }
}
