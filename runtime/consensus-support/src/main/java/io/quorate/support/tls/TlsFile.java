package io.quorate.support.tls;

import static io.quorate.support.tls.Der.BITS;
import static io.quorate.support.tls.Der.INTEGER;
import static io.quorate.support.tls.Der.OCTETS;
import static io.quorate.support.tls.Der.SEQUENCE;

import io.quorate.support.SavedText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file with keys or certificates, in DER or PEM. A PEM file may hold several of them, with other text in between. Key
 * formats are recognized by their structure, since DER has no labels.
 */
final class TlsFile {

    private static final Pattern KEY = block("(?:RSA |EC )?PRIVATE KEY");
    private static final Pattern CERTIFICATE = block("(?:X509 |TRUSTED )?CERTIFICATE");
    private static final Pattern BUNDLE = block("PKCS7");
    private static final Pattern END = Pattern.compile("-----END [^-]+-----");

    private final Path path;
    private final String text;

    /** The elements of a DER file; empty for a PEM file. */
    private final List<Der> binary;

    TlsFile(Path path) throws IOException {
        byte[] content = Files.readAllBytes(path);
        this.path = path;
        this.text = text(content);
        this.binary = text.contains("-----BEGIN ") ? List.of() : Der.all(content);
    }

    private static Pattern block(String label) {
        return Pattern.compile("-----BEGIN (" + label + ")-----([^-]*)-----END \\1-----");
    }

    private static String text(byte[] content) {
        try {
            return SavedText.decode(content);
        } catch (CharacterCodingException e) {
            return new String(content, StandardCharsets.ISO_8859_1);
        }
    }

    /** The certificates, or a bundle of them in PKCS #7, in DER; empty if there are none. */
    byte[] certificates() throws IOException {
        int last = text.lastIndexOf("-----BEGIN");
        if (last >= 0 && !END.matcher(text).find(last)) {
            // Reject a file whose last PEM block is truncated. Otherwise the complete blocks before
            // it would be mistaken for the whole chain or bundle.
            throw new IOException("its last block is cut short; copy the file again");
        }
        List<Der> found = blocks(CERTIFICATE.matcher(text).find() ? CERTIFICATE : BUNDLE);
        binary.stream()
                .filter(each -> isCertificate(each) || each.beginsWith(Der.IDENTIFIER))
                .forEach(found::add);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        found.forEach(each -> out.writeBytes(each.encoded()));
        return out.toByteArray();
    }

    /**
     * The private keys in PKCS #8, the only format that the JDK reads. Keys in PKCS #1 and SEC 1 do not name their
     * algorithm, so they are wrapped with the algorithm of {@code wanted}.
     */
    List<PKCS8EncodedKeySpec> keys(PublicKey wanted) throws IOException {
        Der algorithm = Der.all(wanted.getEncoded()).get(0).parts().get(0);
        List<PKCS8EncodedKeySpec> keys = new ArrayList<>();
        for (Der each : binary.isEmpty() ? blocks(KEY) : binary) {
            if (isPkcs8(each)) {
                keys.add(new PKCS8EncodedKeySpec(each.encoded()));
            } else if (isPkcs1(each) || isSec1(each)) {
                Der wrapped = Der.sequence(Der.integer(0), algorithm, new Der(OCTETS, each.encoded()));
                keys.add(new PKCS8EncodedKeySpec(wrapped.encoded()));
            }
        }
        return keys;
    }

    private List<Der> blocks(Pattern pattern) throws IOException {
        List<Der> found = new ArrayList<>();
        Matcher block = pattern.matcher(text);
        while (block.find()) {
            List<Der> elements = decoded(block.group(2));
            if (elements.isEmpty()) {
                throw new IOException("its " + block.group(1) + " is damaged; copy the file again");
            }
            // Skips a certificate with OpenSSL trust settings attached, since they may forbid its
            // use.
            if (elements.size() == 1 || !block.group(1).startsWith("TRUSTED")) {
                found.add(elements.get(0));
            }
        }
        return found;
    }

    private static List<Der> decoded(String base64) {
        try {
            return Der.all(Base64.getMimeDecoder().decode(base64));
        } catch (IllegalArgumentException e) {
            return List.of();
        }
    }

    /** The end of an error message: what the file contains instead of a key, and how to convert it. */
    String insteadOfKey() {
        if (text.contains("-----BEGIN ENCRYPTED PRIVATE KEY-----") || text.contains("Proc-Type: 4,ENCRYPTED")) {
            return converted("one with a password", "pkcs8 -topk8 -nocrypt", "key");
        }
        if (binary.stream().anyMatch(each -> each.beginsWith(SEQUENCE, OCTETS))) {
            return converted("one with a password", "pkcs8 -inform DER", "key");
        }
        if (isArchive()) {
            return converted("a PKCS #12 archive", "pkcs12 -nocerts -nodes", "key");
        }
        if (CERTIFICATE.matcher(text).find() || binary.stream().anyMatch(TlsFile::isCertificate)) {
            return ", but a certificate";
        }
        return text.contains("PUBLIC KEY-----")
                ? ", but a public one"
                : ": it must be PKCS #8, PKCS #1 or SEC 1, in PEM or DER";
    }

    /**
     * The end of an error message: what the file contains instead of a certificate, and how to convert it. Empty if the
     * content is not recognized.
     */
    String insteadOfCertificate() {
        if (isArchive()) {
            return converted("a PKCS #12 archive", "pkcs12 -nokeys", "crt");
        }
        if (text.contains("-----BEGIN TRUSTED CERTIFICATE-----")) {
            return converted("one with OpenSSL's own settings of trust", "x509", "crt");
        }
        if (text.contains("CERTIFICATE REQUEST-----")) {
            return ", but a request for one, which an authority has yet to sign";
        }
        return text.contains("PRIVATE KEY-----") ? ", but a private key" : "";
    }

    private String converted(String what, String command, String suffix) {
        String name = path.toString();
        String word = name.matches("[\\w./-]+") ? name : "'" + name.replace("'", "'\\''") + "'";
        return ", but %s; convert it: openssl %s -in %s -out NEW.%s".formatted(what, command, word, suffix);
    }

    private boolean isArchive() {
        return binary.stream().anyMatch(each -> each.beginsWith(INTEGER, SEQUENCE) && !isPkcs8(each));
    }

    private static boolean isCertificate(Der element) {
        return element.beginsWith(SEQUENCE, SEQUENCE, BITS);
    }

    private static boolean isPkcs8(Der element) {
        return element.beginsWith(INTEGER, SEQUENCE, OCTETS);
    }

    private static boolean isPkcs1(Der element) {
        return element.beginsWith(INTEGER, INTEGER, INTEGER);
    }

    private static boolean isSec1(Der element) {
        return element.beginsWith(INTEGER, OCTETS);
    }
}
