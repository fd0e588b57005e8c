package io.quorate.support.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keys and certificates in the forms that OpenSSL writes. */
class KeyFormsTest {

    private static final Der NAME = der("300c310a300806035504030c0161");
    private static final Der SHA256_WITH_ECDSA = der("300a06082a8648ce3d040302");
    private static final Der TIME = new Der(0x17, "250101000000Z".getBytes(US_ASCII));
    private static final Der CURVE = der("06082a8648ce3d030107");

    @TempDir
    Path directory = Path.of("");

    private static Der der(String hex) {
        return Der.all(HexFormat.of().parseHex(hex)).get(0);
    }

    static KeyPair pair(String algorithm, int bits) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(bits);
        return generator.generateKeyPair();
    }

    /** Nobody has signed it, which only a handshake would notice. */
    static byte[] certificate(KeyPair pair) {
        Der key = Der.all(pair.getPublic().getEncoded()).get(0);
        Der validity = Der.sequence(TIME, TIME);
        Der body = Der.sequence(Der.integer(1), SHA256_WITH_ECDSA, NAME, validity, NAME, key);
        return Der.sequence(body, SHA256_WITH_ECDSA, new Der(Der.BITS, new byte[2]))
                .encoded();
    }

    /** PKCS #1 or SEC 1: what PKCS #8 wraps. */
    private static byte[] traditional(KeyPair pair) {
        Der wrapped = Der.all(pair.getPrivate().getEncoded()).get(0);
        return wrapped.parts().get(2).parts().get(0).encoded();
    }

    static String pem(String label, byte[] content) {
        return "-----BEGIN %s-----\n%s\n-----END %s-----\n"
                .formatted(label, Base64.getMimeEncoder().encodeToString(content), label);
    }

    private PrivateKey read(byte[] key, byte[] certificate) throws IOException {
        Path own = Files.write(directory.resolve("own.crt"), certificate);
        Path file = Files.write(directory.resolve("my key"), key);
        return PemFiles.key(file, PemFiles.certificates(own).get(0), own);
    }

    @ParameterizedTest
    @CsvSource({"RSA, 1024", "EC, 256", "EC, 521"})
    void everyFormGivesTheSameKey(String algorithm, int bits) throws Exception {
        KeyPair pair = pair(algorithm, bits);
        String key = pem(algorithm + " PRIVATE KEY", traditional(pair));
        String all = "0 s:CN = a\n"
                + pem("CERTIFICATE", certificate(pair))
                + pem("PRIVATE KEY", pair("EC", 256).getPrivate().getEncoded())
                + "Bag Attributes\n    friendlyName: node-1\n"
                + pem("EC PARAMETERS", CURVE.encoded())
                + key;
        for (byte[] form : List.of(
                key.getBytes(US_ASCII), traditional(pair), pair.getPrivate().getEncoded())) {
            assertThat(read(form, certificate(pair))).isEqualTo(pair.getPrivate());
        }
        assertThat(read(all.getBytes(US_ASCII), all.getBytes(US_ASCII))).isEqualTo(pair.getPrivate());
    }

    @Test
    void aTraditionalKeyOfAnotherCertificateIsRefused() throws Exception {
        List<KeyPair> pairs = List.of(pair("EC", 256), pair("EC", 521), pair("RSA", 1024));
        for (KeyPair own : List.of(pair("EC", 256), pair("RSA", 1024), pair("EdDSA", 255))) {
            for (KeyPair other : pairs) {
                assertThatThrownBy(() -> read(traditional(other), certificate(own)))
                        .hasMessageContaining("my key is not the key of");
            }
        }
    }

    @Test
    void aKeyThatIsCutShortIsRefused() throws Exception {
        KeyPair pair = pair("RSA", 1024);
        for (int length : new int[] {0, 1, 2, 3, 4, traditional(pair).length - 1}) {
            byte[] part = Arrays.copyOf(traditional(pair), length);
            assertThatThrownBy(() -> read(part, certificate(pair)))
                    .hasMessageContaining("my key holds no usable private key");
            byte[] text = pem("RSA PRIVATE KEY", part).getBytes(US_ASCII);
            assertThatThrownBy(() -> read(text, certificate(pair)))
                    .hasMessageContaining("its RSA PRIVATE KEY is damaged");
        }
    }

    @Test
    void whatNeedsAPasswordIsNamedWithTheCommandThatConvertsIt() throws Exception {
        byte[] own = certificate(pair("EC", 256));
        byte[] locked =
                Der.sequence(Der.sequence(), new Der(Der.OCTETS, new byte[8])).encoded();
        byte[] archive =
                Der.sequence(Der.integer(3), Der.sequence(), Der.sequence()).encoded();
        assertThatThrownBy(() -> read(pem("ENCRYPTED PRIVATE KEY", locked).getBytes(US_ASCII), own))
                .hasMessageContaining("with a password")
                .hasMessageContaining("-topk8 -nocrypt -in '" + directory.resolve("my key") + "'");
        assertThatThrownBy(() -> read(locked, own)).hasMessageContaining("pkcs8 -inform DER");
        assertThatThrownBy(() -> read(archive, own)).hasMessageContaining("pkcs12 -nocerts");
        assertThatThrownBy(() -> read(archive, archive)).hasMessageContaining("pkcs12 -nokeys");
        assertThatThrownBy(() -> read(own, own)).hasMessageEndingWith("but a certificate");
    }
}
