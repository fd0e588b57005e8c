package io.quorate.backup.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.backup.archive.Archive;
import io.quorate.backup.archive.ArchiveId;
import io.quorate.backup.archive.Identities;
import io.quorate.backup.archive.Recipients;
import io.quorate.backup.archive.SnapshotIndex;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SettingsTest {
    private static final Identities.NewKey KEY = Identities.generate();
    private static final String SECRET = KEY.identityFile().lines().toList().get(1);

    @TempDir
    Path folder;

    private void open(Map<String, String> given) {
        Settings settings = Settings.of(new SchedulerProvider(), given);
        SettingProblem.refuse(new SchedulerProvider().problems(settings));
        new SchedulerProvider().open(NodeId.of(1), folder, settings).close();
    }

    @Test
    void mistakesAreRefusedWithTheWayOutAndWithoutASecret() {
        String key = KEY.recipient();
        Map.of(
                        Map.of("folder", "b"), "keygen",
                        Map.of("recipients", key), "must say where",
                        Map.of("folder", "b", "url", "s3://b", "recipients", key), "not both",
                        Map.of("folder", "s3://b/c", "recipients", key), "set url instead",
                        Map.of("url", "s3://b", "recipients", key), "backup-s3",
                        Map.of("url", "/b", "recipients", key), "must look like",
                        Map.of("folder", "b", "recipients", key.substring(0, 50)), "cut or mistyped",
                        Map.of("folder", "b", "recipients", key + "," + SECRET), "has a secret key",
                        Map.of("folder", folder.resolve("b").toString(), "recipients", key), "lost with it")
                .forEach((given, advice) -> assertThatThrownBy(() -> open(given))
                        .hasMessageContaining(advice)
                        .hasMessageNotContaining(SECRET));

        open(Map.of(
                "folder",
                "b",
                "keep",
                "30d",
                "recipients",
                key + ",\u00a0" + Identities.generate().recipient() + "\n"));
        assertThat(folder).isEmptyDirectory();
    }

    static Stream<byte[]> savedKeys() {
        String text = KEY.identityFile();
        return Stream.of(
                text.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_8),
                ("\ufeff" + SECRET).getBytes(StandardCharsets.UTF_8),
                ("# AGE-SECRET-KEY-1OLD\n" + text).getBytes(StandardCharsets.UTF_16));
    }

    @ParameterizedTest
    @MethodSource("savedKeys")
    void aKeyFileIsReadAsEditorsSaveIt(byte[] saved) throws IOException {
        Archive archive = new Archive(new MemoryStore(), new ArchiveId("a", "b"));
        SnapshotIndex.Part part = archive.putPart(1, Bytes.utf8("state"), Recipients.parse(KEY.recipient()));

        Identities keys = Identities.read(List.of(Files.write(folder.resolve("key"), saved)));
        assertThat(archive.read(part, keys)).asString().isEqualTo("state");
    }

    @Test
    void aPublicOrCutKeyIsNoIdentity() throws IOException {
        Path file = Files.writeString(folder.resolve("key"), KEY.recipient());
        assertThatThrownBy(() -> Identities.read(List.of(file))).hasMessageContaining("has no secret key");
        Files.writeString(file, SECRET.substring(0, 60));
        assertThatThrownBy(() -> Identities.read(List.of(file))).hasMessageContaining("cut or mistyped");
    }
}
