package io.quorate.admin.port;

import io.quorate.admin.access.TokenText;
import io.quorate.admin.access.UsersFile;
import io.quorate.admin.wire.TlsFiles;
import io.quorate.api.HostPort;
import io.quorate.api.Setting;
import io.quorate.api.SettingProblem;
import io.quorate.runtime.replica.AdminPortProvider;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The address, the TLS files and the users of a port. The names and rules of their settings are those of the server's
 * client port.
 *
 * @param kind {@code admin} or {@code client}
 */
record PortSettings(String kind, AdminPortProvider.Plan plan) {

    static final String TLS_CERTIFICATE = "tls_certificate";
    static final String USERS = "users";
    static final String INSECURE = "insecure";

    private static final String TLS_KEY = "tls_key";
    private static final String TLS_TRUST = "tls_trust";
    private static final String TLS_CLIENTS = "tls_clients";
    private static final String OPTIONAL = "optional";

    /** All but {@link #INSECURE}, which each port describes itself. */
    static final List<Setting> SHARED = List.of(
            Setting.path(
                    TLS_CERTIFICATE,
                    "",
                    "The port's certificate, PEM or DER; {node} stands for the node's number. With it, the port speaks only TLS."),
            Setting.path(TLS_KEY, "", "The private key of the certificate, PEM or DER, without a password."),
            Setting.path(
                    TLS_TRUST,
                    "",
                    "The authorities that sign the certificates of callers, PEM or DER; if empty, callers need no certificates."),
            Setting.choice(
                    TLS_CLIENTS,
                    "Whether callers' certificates are required or optional, if tls_trust is set.",
                    "required",
                    OPTIONAL),
            Setting.path(
                    USERS,
                    "",
                    "The file with the users and their roles; it may change while the port is open. If empty, every caller is admitted."));

    /** What messages call the port. */
    String name() {
        return "the " + kind + " port";
    }

    /**
     * Contradictions, and access that is more open than it looks.
     *
     * @param access what every caller may do, as a phrase such as "submit commands"
     */
    List<SettingProblem> problems(String access) {
        List<SettingProblem> problems = new ArrayList<>();
        listenProblem(addressKey(), plan.address(), isGiven(TLS_CERTIFICATE), TLS_CERTIFICATE)
                .ifPresent(problems::add);
        require(problems, TLS_CERTIFICATE, isGiven(TLS_CERTIFICATE), TLS_KEY);
        require(problems, TLS_KEY, isGiven(TLS_KEY), TLS_CERTIFICATE);
        require(problems, TLS_TRUST, isGiven(TLS_TRUST), TLS_CERTIFICATE);
        require(problems, TLS_CLIENTS, !needsCertificates(), TLS_TRUST);
        if (TokenText.isToken(plan.settings().text(USERS))) {
            problems.add(new SettingProblem(USERS, "takes the name of a file, and not a token"));
        }
        if (problems.isEmpty() && !authenticates() && isExposed(plan.address())) {
            problems.add(new SettingProblem(
                    addressKey(),
                    "'%s' lets everybody who reaches it %s; name users, require certificates, or set insecure = true if that is meant"
                            .formatted(address(), access)));
        }
        return problems;
    }

    /** The files that cannot be used. */
    List<SettingProblem> fileProblems() {
        List<SettingProblem> problems = new ArrayList<>();
        for (String key : List.of(TLS_CERTIFICATE, TLS_KEY, TLS_TRUST, USERS)) {
            file(key).flatMap(file -> SettingProblem.ofUnreadable(key, file)).ifPresent(problems::add);
        }
        if (problems.isEmpty()) {
            tryFile(problems, TLS_CERTIFICATE, () -> tls().ifPresent(TlsFiles::load));
            tryFile(problems, USERS, () -> users().ifPresent(UsersFile::check));
        }
        return problems;
    }

    private static void tryFile(List<SettingProblem> problems, String key, Runnable reading) {
        try {
            reading.run();
        } catch (IllegalArgumentException e) {
            problems.add(new SettingProblem(key, "cannot be used: " + e.getMessage()));
        }
    }

    /** What problems call the address, which is no setting. */
    String addressKey() {
        return name() + "'s address";
    }

    void require(List<SettingProblem> problems, String key, boolean isSet, String needed) {
        if (isSet && !isGiven(needed)) {
            problems.add(new SettingProblem(key, "of " + name() + " needs " + needed + " too"));
        }
    }

    Optional<SettingProblem> listenProblem(String key, String text, boolean hasTls, String tlsKey) {
        Optional<HostPort> found = HostPort.findLenient(text).filter(given -> given.port() > 0);
        if (found.isEmpty()) {
            return Optional.of(
                    new SettingProblem(key, "must be host:port, such as 127.0.0.1:7200, not '" + text + "'"));
        }
        if (hasTls || !isExposed(text)) {
            return Optional.empty();
        }
        return Optional.of(new SettingProblem(
                key,
                "'%s' can be reached from other machines, without encryption; set %s, or insecure = true if that is meant"
                        .formatted(text, tlsKey)));
    }

    /** Whether other machines can reach an address, although {@code insecure} is not set. */
    boolean isExposed(String address) {
        return !isInsecure()
                && HostPort.findLenient(address)
                        .filter(found -> !HostPort.isLoopback(found.host()))
                        .isPresent();
    }

    boolean isGiven(String key) {
        return !plan.settings().text(key).isEmpty();
    }

    boolean isInsecure() {
        return plan.settings().bool(INSECURE);
    }

    private Optional<Path> file(String key) {
        return Optional.of(plan.settings().text(key))
                .filter(text -> !text.isEmpty())
                .map(text -> Path.of(text.replace("{node}", plan.self().toString())));
    }

    HostPort address() {
        return HostPort.findLenient(plan.address()).orElseThrow();
    }

    Optional<TlsFiles> tls() {
        return file(TLS_CERTIFICATE)
                .map(certificate -> new TlsFiles(Optional.of(certificate), file(TLS_KEY), file(TLS_TRUST)));
    }

    /** Whether callers must have certificates, if there are authorities to trust. */
    boolean needsCertificates() {
        return !plan.settings().text(TLS_CLIENTS).equals(OPTIONAL);
    }

    /** Whether a caller needs a user, or a trusted certificate. */
    boolean authenticates() {
        return isGiven(USERS) || (isGiven(TLS_TRUST) && needsCertificates());
    }

    Optional<Path> users() {
        return file(USERS);
    }

    /** Whether callers on other machines would send their tokens as plain text. */
    boolean exposesTokens() {
        return isGiven(USERS)
                && !isGiven(TLS_CERTIFICATE)
                && !HostPort.isLoopback(address().host());
    }
}
