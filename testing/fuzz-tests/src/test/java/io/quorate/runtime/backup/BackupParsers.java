package io.quorate.runtime.backup;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.fuzz.Parser;
import io.quorate.fuzz.Parts;
import io.quorate.fuzz.Samples;
import io.quorate.fuzz.Scratch;
import io.quorate.runtime.support.Fields;
import io.quorate.runtime.support.StateWithCommands;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;

/** Backup files, and the state in those of applications. */
public final class BackupParsers {

    private BackupParsers() {}

    /** The first byte says whether the hash is appended to the input. */
    public static Parser files() {
        byte[] header =
                new BackupInfo("c", 1, "raft", 7, Samples.VALUE.size(), 9, "0.4.0", true, 2, "one,two").encode();
        Bytes unhashed = Fields.write(out -> {
            out.writeLong(BackupFormat.MAGIC);
            out.writeInt(BackupFormat.VERSION);
            Fields.bytes(out, Bytes.wrap(header));
            Samples.VALUE.writeTo(out);
        });
        Bytes name = Fields.write(out -> out.writeUTF("default"));
        Bytes bundle = Fields.write(out -> {
            out.writeLong(BackupFormat.MAGIC);
            out.writeInt(BackupFormat.BUNDLE_VERSION);
            name.concat(hashed(unhashed)).writeTo(out);
            out.writeShort(0);
            out.write(BackupFormat.newHash().digest(name.toByteArray()));
        });
        return Parser.of(
                        () -> List.of(
                                Parts.prefixed(0, hashed(unhashed)),
                                Parts.prefixed(0, bundle),
                                Parts.prefixed(1, unhashed)),
                        BackupParsers::read)
                .refusingWith(IOException.class);
    }

    private static Bytes hashed(Bytes content) {
        return content.concat(Bytes.wrap(BackupFormat.newHash().digest(content.toByteArray())));
    }

    private static BackupInfo read(Bytes input) throws IOException {
        Bytes content = Parts.kind(input) == 0 ? Parts.body(input) : hashed(Parts.body(input));
        Path file = Scratch.file("backup", content);
        BufferedInputStream in = new BufferedInputStream(Parts.stream(content));
        BackupFile backup = BackupBundle.isIn(in)
                ? BackupBundle.unpack(in, "backup", file.resolveSibling(""), bytes -> {})
                        .values()
                        .iterator()
                        .next()
                : BackupFile.open(file, bytes -> {});
        try (InputStream state = backup.state(bytes -> {})) {
            if (Parser.unrefused(state::readAllBytes).length != backup.info().size()) {
                throw new AssertionError("the state does not have the size of " + backup.info());
            }
        }
        return Parser.checkSurvives(
                backup.info(), info -> Bytes.wrap(info.encode()), bytes -> BackupInfo.decode(bytes.toByteArray()));
    }

    public static Parser statesWithCommands() {
        Bytes seed = Fields.write(out -> {
            StateWithCommands.Writer writer = new StateWithCommands.Writer(out);
            writer.restore(7, Parts.stream(Samples.VALUE));
            writer.apply(List.of(new Decision(8, 1, Samples.KEY), new Decision(9, 1, Samples.VALUE)));
            writer.finish();
        });
        return Parser.ofRewriter(BackupParsers::rewrite, seed).refusingWith(IOException.class);
    }

    private static Bytes rewrite(Bytes content) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        StateWithCommands.Writer writer = new StateWithCommands.Writer(out);
        StateWithCommands.load(Parts.stream(content), writer);
        writer.finish();
        return Bytes.wrap(out.toByteArray());
    }
}
