package io.quorate.cli.tls;

import io.quorate.admin.access.CertificateRenewal;
import io.quorate.api.CertificateValidity;
import io.quorate.api.internal.DurableFiles;
import io.quorate.support.tls.PemFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.GeneralName;

/**
 * Replaces the certificates in the folder {@code tls} of a cluster. The private key of their certificate authority was
 * not kept, so a new authority signs the new ones. The files change in three steps: {@link #prepare}, {@link #install}
 * and {@link #finish}. Two nodes accept each other's certificates as long as the files that they have loaded are at
 * most one step apart.
 *
 * <p>The new files wait in {@code tls/next} until the end, so an interrupted renewal can be repeated with the same
 * authority.
 */
public final class Renewal {

    private static final String AUTHORITIES = "ca.crt";

    private final Path folder;
    private final Path next;

    /** The folder in which the new files are created. It is renamed to {@link #next} once they are complete. */
    private final Path draft;

    public Renewal(Path folder) {
        this.folder = folder;
        this.next = folder.resolve("next");
        this.draft = folder.resolve("next.tmp");
    }

    /** The file with the authorities that nodes and clients trust. */
    public Path authorities() {
        return folder.resolve(AUTHORITIES);
    }

    /** The certificates of nodes that an authority of Quorate has signed. */
    public List<Path> renewable() throws IOException {
        return certificatesIn(folder).stream()
                .filter(file -> isOwn(first(file)))
                .toList();
    }

    /** Whether an earlier renewal has left new certificates that are still valid, and match the hosts of every node. */
    public boolean isPrepared() throws IOException {
        if (!Files.isDirectory(next) || !notAfter().isAfter(Instant.now())) {
            return false;
        }
        for (Path file : renewable()) {
            Path successor = next.resolve(file.getFileName());
            if (!Files.exists(successor) || !hosts(first(successor)).equals(hosts(first(file)))) {
                return false;
            }
        }
        return true;
    }

    /** Whether {@link #install} has replaced every certificate. */
    public boolean isInstalled() throws IOException {
        return isPrepared()
                && renewable().stream().allMatch(file -> first(file).equals(first(next.resolve(file.getFileName()))));
    }

    /**
     * Creates a new certificate authority and new node certificates, unless they are already prepared, and adds that
     * authority to the trusted ones.
     */
    public void prepare(String cluster, Duration validity) throws IOException {
        if (!isPrepared()) {
            deleteNext();
            DurableFiles.createDirectories(draft);
            CertificateAuthority authority = new CertificateAuthority(
                    "quorate " + cluster + " " + Instant.now().getEpochSecond(), validity);
            authority.writeTo(draft.resolve(AUTHORITIES));
            for (Path file : renewable()) {
                X509Certificate old = first(file);
                Path copy = draft.resolve(file.getFileName());
                authority.issue(
                        copy,
                        keyOf(copy),
                        names(old, GeneralName.uniformResourceIdentifier).get(0),
                        hosts(old));
            }
            DurableFiles.move(draft, next);
        }
        trust(Stream.concat(Stream.of(newAuthority()), PemFiles.certificates(authorities()).stream()));
    }

    /** When the new certificates expire. */
    public Instant notAfter() {
        return newAuthority().getNotAfter().toInstant();
    }

    /** Replaces the certificates and keys of the nodes. */
    public void install() throws IOException {
        for (Path target : renewable()) {
            Path file = next.resolve(target.getFileName());
            replace(keyOf(target), Files.readString(keyOf(file)));
            replace(target, Files.readString(file));
        }
    }

    /** Replaces a file atomically. It keeps its owner and permissions, also under {@code sudo}. */
    private void replace(Path target, String text) throws IOException {
        Path copy = next.resolve("copy.tmp");
        Files.deleteIfExists(copy);
        SecretFiles.write(copy, text);
        PosixFileAttributeView access = Files.getFileAttributeView(copy, PosixFileAttributeView.class);
        if (access != null && Files.exists(target)) {
            PosixFileAttributes old = Files.readAttributes(target, PosixFileAttributes.class);
            access.setOwner(old.owner());
            access.setGroup(old.group());
            access.setPermissions(old.permissions());
        }
        DurableFiles.move(copy, target);
    }

    /** Removes Quorate's old certificate authorities from the trusted ones. Those that an operator has added stay. */
    public void finish() throws IOException {
        List<X509Certificate> inUse =
                certificatesIn(folder).stream().map(Renewal::first).toList();
        trust(PemFiles.certificates(authorities()).stream()
                .filter(each -> !isOwn(each) || inUse.stream().anyMatch(own -> CertificateValidity.signs(each, own))));
        deleteNext();
    }

    private void trust(Stream<X509Certificate> authorities) throws IOException {
        StringBuilder text = new StringBuilder();
        for (X509Certificate authority : authorities.distinct().toList()) {
            text.append(CertificateAuthority.pem(authority));
        }
        replace(authorities(), text.toString());
    }

    private void deleteNext() throws IOException {
        deleteDraft();
        if (Files.isDirectory(next)) {
            DurableFiles.move(next, draft);
            deleteDraft();
        }
    }

    private void deleteDraft() throws IOException {
        for (Path file : filesIn(draft)) {
            Files.delete(file);
        }
        Files.deleteIfExists(draft);
    }

    private X509Certificate newAuthority() {
        return first(next.resolve(AUTHORITIES));
    }

    private static List<Path> certificatesIn(Path directory) throws IOException {
        return filesIn(directory).stream()
                .filter(file -> file.getFileName().toString().matches("[0-9]+[.]crt"))
                .toList();
    }

    private static List<Path> filesIn(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }

    private static Path keyOf(Path certificate) {
        return certificate.resolveSibling(certificate.getFileName().toString().replace(".crt", ".key"));
    }

    private static X509Certificate first(Path file) {
        return PemFiles.certificates(file).get(0);
    }

    private static boolean isOwn(X509Certificate certificate) {
        return CertificateRenewal.isOwnIssuer(
                certificate.getIssuerX500Principal().getName());
    }

    private static List<String> hosts(X509Certificate certificate) throws IOException {
        return names(certificate, GeneralName.dNSName, GeneralName.iPAddress);
    }

    private static List<String> names(X509Certificate certificate, Integer... types) throws IOException {
        try {
            return certificate.getSubjectAlternativeNames().stream()
                    .filter(name -> List.of(types).contains(name.get(0)))
                    .map(name -> name.get(1).toString())
                    .toList();
        } catch (CertificateParsingException e) {
            throw new IOException("the names in a certificate cannot be read", e);
        }
    }
}
