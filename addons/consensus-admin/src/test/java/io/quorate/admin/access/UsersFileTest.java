package io.quorate.admin.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.admin.wire.Role;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UsersFileTest {

    private final String alice = TokenText.make("alice");
    private final String bob = TokenText.make("bob");

    @TempDir
    private Path directory;

    private Path file() {
        return directory.resolve("users");
    }

    private void write(String... tokens) throws IOException {
        StringBuilder text = new StringBuilder();
        for (String token : tokens) {
            text.append(UsersText.line(token, Role.READ, Optional.empty())).append('\n');
        }
        Files.writeString(file(), text);
    }

    private static boolean knows(UsersFile users, String token) {
        Caller caller = new Caller(Optional.empty(), Optional.empty(), Optional.of(token));
        return users.get().find(caller, Instant.now()).user().isPresent();
    }

    @Test
    void changesOfTheFileAreTakenOver() throws IOException {
        write(alice);
        UsersFile users = UsersFile.open(file());
        assertThat(knows(users, alice)).isTrue();
        write(bob);
        users.reload();
        assertThat(knows(users, alice)).isFalse();
        assertThat(knows(users, bob)).isTrue();
    }

    @Test
    void aFileMayBeSavedAsWindowsDoes() throws IOException {
        write(alice);
        String text = "\uFEFF" + Files.readString(file()).replace("\n", "\r\n\r\n");
        for (Charset encoding : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            Files.write(file(), text.getBytes(encoding));
            UsersFile users = UsersFile.open(file());
            assertThat(knows(users, alice)).isTrue();
        }
    }

    @Test
    void fileThatBecomesWrongChangesNothing() throws IOException {
        write(alice);
        UsersFile users = UsersFile.open(file());
        Files.writeString(file(), "alice chief\n");
        users.reload();
        assertThat(knows(users, alice)).isTrue();
        for (String cutShort : List.of("", "\n")) {
            Files.writeString(file(), cutShort);
            users.reload();
            assertThat(knows(users, alice)).isTrue();
        }
        Files.delete(file());
        users.reload();
        assertThat(knows(users, alice)).isTrue();
        write(bob);
        users.reload();
        assertThat(knows(users, alice)).isFalse();
    }

    @Test
    void unusableFileIsRefusedAtOnce() throws IOException {
        assertThatThrownBy(() -> UsersFile.open(file())).hasMessageContaining(file().toString());
        Files.writeString(file(), "alice chief token x\n");
        assertThatThrownBy(() -> UsersFile.open(file()))
                .hasMessageContaining(file().toString())
                .hasMessageContaining("line 1");
        Files.writeString(file(), "");
        assertThatThrownBy(() -> UsersFile.open(file())).hasMessageContaining("is empty");
        String subject = "# M\u00fcller\nbackup read subject CN=M\u00fcller\n";
        Files.write(file(), subject.getBytes(StandardCharsets.ISO_8859_1));
        assertThatThrownBy(() -> UsersFile.open(file())).hasMessageContaining("line 2 is not UTF-8");
        write(alice);
        Files.setPosixFilePermissions(file(), PosixFilePermissions.fromString("rw-rw-rw-"));
        assertThatThrownBy(() -> UsersFile.open(file())).hasMessageContaining("may write it");
        Files.setPosixFilePermissions(file(), PosixFilePermissions.fromString("rw-r--r--"));
        Files.writeString(file(), "#".repeat((1 << 20) + 1));
        assertThatThrownBy(() -> UsersFile.open(file())).hasMessageContaining("more than");
    }
}
