package io.quorate.support.tls;

import static io.quorate.support.tls.KeyFormsTest.certificate;
import static io.quorate.support.tls.KeyFormsTest.pair;
import static io.quorate.support.tls.KeyFormsTest.pem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.support.SavedText;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PemFilesTest {

    private static final Map<String, Integer> BITS = Map.of("EC", 256, "RSA", 1024, "Ed25519", 255);

    @TempDir
    Path directory = Path.of("");

    /** Makes {@code NAME.crt} and {@code NAME.key}. */
    private void make(String name, String algorithm) throws Exception {
        KeyPair pair = pair(algorithm, BITS.get(algorithm));
        Files.writeString(file(name + ".crt"), pem("CERTIFICATE", certificate(pair)));
        Files.writeString(
                file(name + ".key"), pem("PRIVATE KEY", pair.getPrivate().getEncoded()));
    }

    private Path file(String name) {
        return directory.resolve(name);
    }

    private PrivateKey key(String name) {
        return PemFiles.key(file(name), PemFiles.certificates(file("one.crt")).get(0), file("one.crt"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"EC", "RSA", "Ed25519"})
    void aKeyIsTakenIfItIsThatOfTheCertificate(String algorithm) throws Exception {
        make("one", algorithm);
        make("two", algorithm);
        assertThat(PemFiles.certificates(file("one.crt"))).hasSize(1);
        assertThat(key("one.key").getEncoded()).isNotEmpty();
        assertThatThrownBy(() -> key("two.key"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("TLS file " + file("two.key") + " is not the key of " + file("one.crt"));
    }

    @Test
    void aKeyOfAnotherKindIsNotThatOfTheCertificate() throws Exception {
        make("one", "EC");
        make("two", "RSA");
        assertThatThrownBy(() -> key("two.key")).hasMessageContaining(file("two.key") + " is not the key of");
    }

    @Test
    void filesMayHaveMarksRemarksAndWindowsLines() throws Exception {
        make("one", "EC");
        for (String name : List.of("one.crt", "one.key")) {
            String text = "\uFEFFBag Attributes\r\n" + Files.readString(file(name));
            Files.write(file(name), text.getBytes(StandardCharsets.UTF_16LE));
        }
        assertThat(PemFiles.certificates(file("one.crt"))).hasSize(1);
        assertThat(key("one.key").getEncoded()).isNotEmpty();
        Files.write(
                file("latin.crt"),
                ("# Beh\u00f6rde\n" + SavedText.read(file("one.crt"))).getBytes(StandardCharsets.ISO_8859_1));
        assertThat(PemFiles.certificates(file("latin.crt"))).hasSize(1);
        Path both = file("both.pem");
        Files.writeString(
                both,
                SavedText.read(file("one.key"))
                        + SavedText.read(file("one.crt")).substring(14));
        assertThat(PemFiles.certificates(both)).hasSize(1);
        assertThat(key("both.pem").getEncoded()).isNotEmpty();
    }

    @Test
    void anUnreadableFileIsNamed() throws Exception {
        make("one", "EC");
        Files.writeString(file("empty"), "");
        Files.writeString(file("broken"), "-----BEGIN PRIVATE KEY-----\nA\n-----END PRIVATE KEY-----\n");
        assertThatThrownBy(() -> PemFiles.certificates(file("empty")))
                .hasMessage("TLS file " + file("empty") + " holds no certificate");
        assertThatThrownBy(() -> PemFiles.certificates(file("one.key")))
                .hasMessageStartingWith("TLS file " + file("one.key") + " ");
        assertThatThrownBy(() -> PemFiles.certificates(file("missing")))
                .hasMessageContaining(file("missing") + " cannot be read");
        assertThatThrownBy(() -> key("empty")).hasMessageContaining(file("empty") + " holds no usable private key");
        assertThatThrownBy(() -> key("broken")).hasMessageContaining(file("broken") + " ");
        assertThatThrownBy(() -> key("missing")).hasMessageContaining(file("missing") + " cannot be read");
    }
}
