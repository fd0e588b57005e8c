package io.quorate.server.config;

import io.quorate.admin.access.AdminAccess;
import io.quorate.api.internal.TypedText;
import io.quorate.config.reader.ReplicaKeys;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Checks the settings for the access of clients: for contradictions, and for access that is more open than it looks.
 */
final class SecurityChecks {

    private static final Pattern PROTECTION =
            Pattern.compile("(?i)(^|[._])(tls|ssl|certs?|certificates?|auth|password|token|encrypt"
                    + "|secret|secure|credential|api_?key|private_?key|ca_(file|cert|path))");

    private final UnaryOperator<String> text;
    private final BiConsumer<String, String> mistake;
    private final Consumer<String> warning;

    /**
     * Creates checks.
     *
     * @param text returns the value of a key
     * @param mistake takes a key and its problem
     * @param warning takes the text of a warning
     */
    SecurityChecks(UnaryOperator<String> text, BiConsumer<String, String> mistake, Consumer<String> warning) {
        this.text = text;
        this.mistake = mistake;
        this.warning = warning;
    }

    private boolean isGiven(String key) {
        return !text.apply(key).isEmpty();
    }

    void run(boolean standalone, boolean insecure) {
        checkTls();
        checkUsers(standalone, insecure);
        checkAdmin(insecure);
    }

    /**
     * Whether a setting from another product's config file looks as if it restricts access, as one for TLS or a
     * password does.
     */
    static boolean isProtection(String key, String value) {
        return PROTECTION.matcher(key).find() && !List.of("", "false", "none").contains(TypedText.word(value));
    }

    private void checkTls() {
        boolean certificate = isGiven(ConfigSchema.TLS_CERTIFICATE);
        if (certificate != isGiven(ConfigSchema.TLS_KEY)) {
            mistake.accept(
                    certificate ? ConfigSchema.TLS_CERTIFICATE : ConfigSchema.TLS_KEY,
                    "needs " + (certificate ? ConfigSchema.TLS_KEY : ConfigSchema.TLS_CERTIFICATE) + " too");
        } else if (!certificate && isGiven(ConfigSchema.TLS_TRUST)) {
            mistake.accept(ConfigSchema.TLS_TRUST, "has no effect without " + ConfigSchema.TLS_CERTIFICATE);
        }
        if (!certificate && text.apply(ConfigSchema.HTTP_TLS).equals("true")) {
            mistake.accept(ConfigSchema.HTTP_TLS, "needs " + ConfigSchema.TLS_CERTIFICATE);
        }
        if (text.apply(ConfigSchema.TLS_CLIENTS).equals(ConfigSchema.OPTIONAL) && !isGiven(ConfigSchema.TLS_TRUST)) {
            mistake.accept(ConfigSchema.TLS_CLIENTS, "has no effect without " + ConfigSchema.TLS_TRUST);
        }
    }

    private void checkUsers(boolean standalone, boolean insecure) {
        if (!isGiven(ReplicaKeys.USERS)) {

            return;
        }
        boolean isKnown = isGiven(ConfigSchema.NODE_TOKEN_FILE) || isGiven(ConfigSchema.TLS_TRUST);
        if (!standalone && !isKnown) {
            mistake.accept(
                    ReplicaKeys.USERS,
                    "lets no node call another one: give them certificates, with "
                            + ConfigSchema.TLS_TRUST
                            + ", or a token, with "
                            + ConfigSchema.NODE_TOKEN_FILE);
        }
        if (insecure && !isGiven(ConfigSchema.TLS_CERTIFICATE)) {
            warning.accept("tokens are sent as plain text, and can be read in transit: "
                    + ReplicaKeys.USERS
                    + " without "
                    + ConfigSchema.TLS_CERTIFICATE);
        }
    }

    private void checkAdmin(boolean insecure) {
        if (text.apply(ConfigSchema.ADMIN).equals(AdminAccess.OPEN.word())
                && !insecure
                && !isGiven(ReplicaKeys.USERS)) {
            mistake.accept(
                    ConfigSchema.ADMIN,
                    "lets everybody who reaches the node change its cluster; take \"local\", name "
                            + ReplicaKeys.USERS
                            + ", or set "
                            + ReplicaKeys.INSECURE
                            + " = true if that is meant");
        }
    }
}
