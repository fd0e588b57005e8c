package io.quorate.support.tls;

import io.quorate.api.Bytes;
import io.quorate.fuzz.Parser;
import io.quorate.fuzz.Parts;
import io.quorate.fuzz.Scratch;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The parser of keys and certificates. */
public final class TlsParsers {

    private TlsParsers() {}

    /** Only the wrappers of keys and certificates are ours; the JDK parses what is in them. */
    public static Parser tlsFiles() {
        PublicKey wanted = Parser.unrefused(TlsParsers::publicKey);
        return Parser.of(TlsParsers::keysAndCertificates, input -> {
                    TlsFile file = new TlsFile(Scratch.file("tls", input));
                    return List.of(
                            file.insteadOfKey(), file.insteadOfCertificate(), file.certificates(), file.keys(wanted));
                })
                .refusingWith(IOException.class)
                .withExtremes(Bytes.utf8("-----BEGIN CERTIFICATE-----" + "A".repeat(100_000)))
                .withDamagedMax(1_000);
    }

    private static PublicKey publicKey() throws GeneralSecurityException {
        byte[] encoded = Parts.hex("302a300506032b656e032100" + "09".repeat(32)).toByteArray();
        return KeyFactory.getInstance("X25519").generatePublic(new X509EncodedKeySpec(encoded));
    }

    private static List<Bytes> keysAndCertificates() {
        Der one = Der.integer(1);
        Der octets = new Der(Der.OCTETS, new byte[130]);
        Map<String, Der> labelled = new TreeMap<>(Map.of(
                "PRIVATE KEY",
                Der.sequence(one, Der.sequence(), octets),
                "RSA PRIVATE KEY",
                Der.sequence(one, one, one),
                "EC PRIVATE KEY",
                Der.sequence(one, octets),
                "CERTIFICATE",
                Der.sequence(Der.sequence(), Der.sequence(), new Der(Der.BITS, new byte[1]))));
        List<Bytes> seeds = new ArrayList<>();
        labelled.forEach((label, der) -> {
            seeds.add(Bytes.wrap(der.encoded()));
            seeds.add(Bytes.utf8("-----BEGIN %s-----\n%s\n-----END %s-----\n"
                    .formatted(label, Base64.getEncoder().encodeToString(der.encoded()), label)));
        });
        return seeds;
    }
}
