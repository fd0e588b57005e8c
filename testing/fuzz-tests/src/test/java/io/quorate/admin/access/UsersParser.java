package io.quorate.admin.access;

import io.quorate.admin.wire.Role;
import io.quorate.fuzz.Parser;
import io.quorate.fuzz.Parts;
import io.quorate.support.SavedText;
import java.nio.charset.CharacterCodingException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The file of users. */
public final class UsersParser {

    private UsersParser() {}

    public static Parser files() {
        String token = UsersText.line("ann." + "a".repeat(43), Role.READ, Optional.of(Instant.EPOCH));
        String role = Role.ADMIN.word();
        return Parser.of(
                        () -> Parts.texts(
                                "# comment\n" + token + "\r\n" + token.replace("T00:00:00Z", ""),
                                "bob " + role + " uri quorate://c/node/*",
                                "eve " + role + " subject CN=backup, O=example # x"),
                        input -> {
                            String text = SavedText.decode(input.toByteArray());
                            return List.of(UsersText.read(text), Parser.unrefused(() -> UsersText.warnings(text)));
                        })
                .orWith(CharacterCodingException.class)
                .withDamagedMax(1_000);
    }
}
