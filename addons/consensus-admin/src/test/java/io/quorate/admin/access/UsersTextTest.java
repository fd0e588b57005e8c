package io.quorate.admin.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.admin.wire.CertificateOwner;
import io.quorate.admin.wire.Role;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UsersTextTest {

    private static final Instant NOW = Instant.parse("2027-01-31T12:00:00Z");

    private static Caller showing(String token) {
        return new Caller(Optional.empty(), Optional.empty(), Optional.of(token));
    }

    private static Caller certified(String subject, String... uris) {
        return new Caller(
                Optional.empty(),
                Optional.of(new CertificateOwner(new X500Principal(subject), List.of(uris))),
                Optional.empty());
    }

    private static Optional<User> found(String text, Caller caller) {
        return UsersText.read(text).find(caller, NOW).user();
    }

    @Test
    void tokensAreKnownByTheLinesMadeForThem() {
        String alice = TokenText.make("alice");
        String next = TokenText.make("alice");
        String bob = TokenText.make("bob");
        String text = "# users\n\n"
                + UsersText.line(alice, Role.WRITE, Optional.empty())
                + "\n"
                + UsersText.line(next, Role.READ, Optional.empty())
                + "\r\n  ";
        assertThat(found(text, showing(alice))).contains(new User("alice", Role.WRITE));
        assertThat(found(text, showing(next))).contains(new User("alice", Role.READ));
        assertThat(found(text, showing(bob))).isEmpty();
        String wrong = alice.substring(0, alice.length() - 1);
        for (String other : List.of(wrong + "~", wrong, "alice.", "", "alice", "x".repeat(2000))) {
            assertThat(found(text, showing(other))).as(other).isEmpty();
        }
        String borrowed = "alice" + bob.substring("bob".length());
        assertThat(found(text, showing(borrowed))).isEmpty();
    }

    @Test
    void keywordsHaveAnyLetterCaseAndPastedSpacesDoNoHarm() {
        String token = TokenText.make("Ann");
        String line = UsersText.line(token, Role.ADMIN, Optional.of(NOW.plusSeconds(1)));
        String text = "\uFEFFAnn"
                + line.substring(3).toUpperCase(Locale.forLanguageTag("tr")).replace(" ", "\u00A0")
                + "\u200B\n\u00A0\nb Read Subject\u00A0CN=b,\u00A0O=c\u200B\nc read subject CN=c\u200Cd";

        assertThat(found(text, showing(token))).contains(new User("Ann", Role.ADMIN));
        assertThat(found(text, certified("CN=b, O=c"))).contains(new User("b", Role.READ));
        assertThat(found(text, certified("CN=cd"))).isEmpty();
    }

    @Test
    void tokensEndAtTheTimeInTheirLine() {
        String token = TokenText.make("a");
        String line = UsersText.line(token, Role.READ, Optional.empty());
        assertThat(found(line + " until 2027-01-31", showing(token))).isPresent();
        assertThat(found(line + " until 2027-01-30", showing(token))).isEmpty();
        assertThat(found(line + " until 2027-01-31T12:00:00Z", showing(token))).isEmpty();
        assertThat(found(line + " until 2027-01-31T12:00:01Z", showing(token))).isPresent();
        assertThat(UsersText.read(line + " until 2027-01-30")
                        .find(showing(token), NOW)
                        .problem())
                .isEqualTo("the token has expired");
        assertThat(UsersText.line(token, Role.READ, Optional.of(NOW))).isEqualTo(line + " until 2027-01-31T12:00:00Z");
    }

    @Test
    void certificatesAreKnownByAllOfTheirName() {
        String text = """
                nodes node uri quorate://one/node/*
                backup admin uri quorate://one/client/backup
                web read subject CN=web, O=Example
                """;
        assertThat(found(text, certified("CN=x", "quorate://one/node/3"))
                        .orElseThrow()
                        .role())
                .isEqualTo(Role.NODE);
        assertThat(found(text, certified("CN=x", "quorate://one/client/backup")))
                .contains(new User("backup", Role.ADMIN));
        assertThat(found(text, certified("cn=web,o=example"))).isPresent();
        for (String other : List.of(
                "quorate://one/node/",
                "quorate://one/node",
                "quorate://one/node/3/4",
                "quorate://one/nodes/3",
                "quorate://one2/node/3",
                "quorate://one/client/backup2",
                "quorate://one/client/back",
                "QUORATE://one/client/backup")) {
            assertThat(found(text, certified("CN=x", other))).as(other).isEmpty();
        }
        assertThat(found(text, certified("CN=web"))).isEmpty();
        assertThat(found(text, certified("CN=web, O=Example, C=CH"))).isEmpty();
    }

    @Test
    void highestRoleAmongTheNamesOfACertificateCounts() {
        String text = "a read uri x:a\nb admin uri x:b\nc write uri x:c\n";
        assertThat(found(text, certified("CN=x", "x:c", "x:b", "x:a"))
                        .orElseThrow()
                        .role())
                .isEqualTo(Role.ADMIN);
    }

    @Test
    void tokenCountsAndNotTheCertificateBesideIt() {
        String token = TokenText.make("a");
        String text = UsersText.line(token, Role.READ, Optional.empty()) + "\nb admin uri x:b\n";
        Caller certified = certified("CN=x", "x:b");
        Caller both = new Caller(Optional.empty(), certified.certificate(), Optional.of(token));
        assertThat(found(text, both)).contains(new User("a", Role.READ));
        Caller wrong = new Caller(Optional.empty(), certified.certificate(), Optional.of("a.wrong"));
        assertThat(found(text, wrong)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a.SECRET",
                "a read",
                "a read token",
                "a.SECRET read token sha256:00",
                "a chief token sha256:SECRET",
                "a read password SECRET",
                "a read token SECRET",
                "a read token sha256:SECRET",
                "a read token sha256:00",
                "a read token sha256:00 SECRET",
                "a read uri SECRET",
                "a read uri x://SECRET/*/b",
                "a read uri x://SECRET*",
                "a read subject SECRET"
            })
    void mistakeIsNamedByItsLineAndNotRepeated(String line) {
        assertThatThrownBy(() -> UsersText.read("# first\n" + line + "\n"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("line 2 ")
                .message()
                .doesNotContain("SECRET");
    }

    @Test
    void allMistakesAreReportedAtOnce() {
        assertThatThrownBy(() -> UsersText.read("a\n#\nb\n"))
                .message()
                .contains("line 1 ")
                .contains("line 3 ");
        String hash = UsersText.line(TokenText.make("a"), Role.READ, Optional.empty());
        assertThatThrownBy(() -> UsersText.read(hash + " until tomorrow"))
                .hasMessageContaining("has an expiry that is not a date");
    }

    @Test
    void noTextOfATokenOrAUserHasASecret() {
        String token = TokenText.make("alice");
        String line = UsersText.line(token, Role.READ, Optional.empty());
        assertThat(showing(token).toString()).doesNotContain(token);
        assertThat(line).doesNotContain(token.substring("alice.".length()));
        assertThat(TokenText.isToken(" " + token + "\n")).isTrue();
        assertThat(TokenText.isToken("users.txt")).isFalse();
    }

    @Test
    void rolesIncludeOthersAsDescribed() {
        for (Role role : Role.values()) {
            assertThat(role.includes(role)).isTrue();
            assertThat(role.includes(Role.MONITOR)).isTrue();
            assertThat(role.includes(Role.READ)).isEqualTo(role != Role.MONITOR);
            assertThat(Role.ADMIN.includes(role)).isTrue();
        }
        assertThat(Role.READ.includes(Role.WRITE)).isFalse();
        assertThat(Role.READ.includes(Role.NODE)).isFalse();
        assertThat(Role.WRITE.includes(Role.NODE)).isFalse();
        assertThat(Role.WRITE.includes(Role.ADMIN)).isFalse();
        assertThat(Role.NODE.includes(Role.WRITE)).isTrue();
        assertThat(Role.NODE.includes(Role.ADMIN)).isFalse();
    }

    @Test
    void linesThatDoNotDoWhatTheySayAreReported() {
        String token = " token sha256:" + "ab".repeat(32);
        assertThat(UsersText.warnings("a admin" + token + "\n# a b token c\nb read subject CN=b"))
                .isEmpty();
        assertThat(UsersText.warnings("a admin" + token + "\na read" + token))
                .singleElement()
                .asString()
                .startsWith("line 2 repeats the token of line 1");
        assertThat(UsersText.warnings("b read subject CN=b until 2030-01-01\nc read subject CN=c # backup"))
                .hasSize(2);
    }
}
