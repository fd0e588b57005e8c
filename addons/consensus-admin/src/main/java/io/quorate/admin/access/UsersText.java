package io.quorate.admin.access;

import io.quorate.admin.wire.Role;
import io.quorate.api.internal.TypedText;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.auth.x500.X500Principal;

/**
 * The text of a file of users, one line for each:
 *
 * <pre>
 * # comment
 * NAME ROLE token sha256:HEX [until 2027-01-31]
 * NAME ROLE uri quorate://my-cluster/node/*
 * NAME ROLE subject CN=backup, O=example
 * NAME ROLE namespace shop token sha256:HEX
 * </pre>
 *
 * <p>Messages name a wrong line by its number, and never repeat its text: that may be a token in the wrong place.
 */
public final class UsersText {

    private static final Pattern BLANKS = Pattern.compile("\\s+");
    private static final Pattern AFTER_SUBJECT = Pattern.compile("(?iu)\\s(#|until\\s+\\d)");
    private static final Pattern NAMESPACE = Pattern.compile("(?iu)^(\\S+\\s+\\S+)\\s+namespace\\s+(\\S+)");
    private static final Pattern LABEL = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");
    private static final String HASH = "sha256:";
    private static final int HASH_BYTES = 32;
    private static final String FORMS =
            "is not NAME ROLE token sha256:HEX [until DATE], NAME ROLE uri URI, or NAME ROLE" + " subject SUBJECT";

    /** The character that decoding substitutes for invalid UTF-8. */
    private static final String UNKNOWN = "\uFFFD";

    private UsersText() {}

    /**
     * Reads the users from a text.
     *
     * @throws IllegalArgumentException if lines are wrong; the message names them all
     */
    public static Users read(String text) {
        List<Credential> credentials = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        String[] lines = text.split("\\R", -1);
        for (int i = 0; i < lines.length; i++) {
            String line = plain(lines[i]);
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            try {
                credentials.add(credential(line));
            } catch (IllegalArgumentException e) {
                problems.add("line " + (i + 1) + " " + e.getMessage());
            }
        }
        if (!problems.isEmpty()) {
            throw new IllegalArgumentException(String.join("; ", problems));
        }
        return new Users(credentials);
    }

    /** A warning for each line of a valid users file that probably does not have the intended effect. */
    static List<String> warnings(String text) {
        List<String> warnings = new ArrayList<>();
        Map<String, Integer> hashes = new HashMap<>();
        String[] lines = text.split("\\R", -1);
        for (int i = 0; i < lines.length; i++) {
            String[] words = words(plain(lines[i]));
            if (words.length < 4 || words[0].startsWith("#")) {
                continue;
            }
            if (words[2].equals("subject") && AFTER_SUBJECT.matcher(words[3]).find()) {
                warnings.add(
                        "line "
                                + (i + 1)
                                + ": what follows the subject counts as a part of it; only tokens take 'until', and a comment needs its own line");
            } else if (words[2].equals("token")) {
                String hash = BLANKS.split(words[3], 2)[0].toLowerCase(Locale.ROOT);
                Integer first = hashes.putIfAbsent(hash, i + 1);
                if (first != null) {
                    warnings.add("line "
                            + (i + 1)
                            + " repeats the token of line "
                            + first
                            + ", which counts as long as it has not expired");
                }
            }
        }
        return warnings;
    }

    /** The line of a users file that grants {@code role} to the holder of {@code token}. */
    public static String line(String token, Role role, Optional<Instant> until) {
        return line(token, role, Optional.empty(), until);
    }

    /** The same for a user of a further namespace, if one is given. */
    public static String line(String token, Role role, Optional<String> namespace, Optional<Instant> until) {
        String name = TokenText.name(token).orElseThrow(() -> new IllegalArgumentException("it is not a token"));
        return name
                + " "
                + role.word()
                + namespace.map(own -> " namespace " + own).orElse("")
                + " token "
                + HASH
                + HexFormat.of().formatHex(TokenText.hash(token))
                + until.map(end -> " until " + end).orElse("");
    }

    private static Credential credential(String line) {
        if (line.contains(UNKNOWN)) {
            throw new IllegalArgumentException("is not UTF-8: save the file as UTF-8");
        }
        String[] words = words(line);
        if (words.length < 4) {
            throw new IllegalArgumentException(FORMS);
        }
        try {
            TokenText.requireName(words[0]);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("does not begin with a name: " + e.getMessage(), e);
        }
        User user = new User(words[0], role(words[1]), namespace(line));
        return switch (words[2]) {
            case "token" -> token(user, words[3]);
            case "uri" -> uri(user, words[3]);
            case "subject" -> new Credential.BySubject(user, subject(words[3]));
            default -> throw new IllegalArgumentException(FORMS);
        };
    }

    /** A line without what was pasted with it. Within a subject, invisible characters count. */
    private static String plain(String line) {
        int subject = line.contains("=") ? line.indexOf('=') : line.length();
        String rest = line.substring(subject).replaceAll("\\p{Z}", " ").replaceFirst("\\p{Cf}+ *$", "");
        return (TypedText.plain(line.substring(0, subject)) + rest).strip();
    }

    /** The name, the role, the kind of credential in lower case, and the rest. */
    private static String[] words(String line) {
        String[] words = BLANKS.split(NAMESPACE.matcher(line).replaceFirst("$1"), 4);
        if (words.length > 2) {
            words[2] = TypedText.word(words[2]);
        }
        return words;
    }

    private static Optional<String> namespace(String line) {
        Matcher option = NAMESPACE.matcher(line);
        if (!option.find()) {
            return Optional.empty();
        }
        String name = option.group(2);
        if (name.equals("default")) {
            throw new IllegalArgumentException("names the namespace default: leave that out");
        }
        if (!LABEL.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "has a namespace whose name is not 1 to 63 lower case letters, digits and -");
        }
        return Optional.of(name);
    }

    private static Role role(String word) {
        List<String> words = new ArrayList<>();
        for (Role role : Role.values()) {
            if (role.word().equals(TypedText.word(word))) {
                return role;
            }
            words.add(role.word());
        }
        throw new IllegalArgumentException("has a role that is none of " + String.join(", ", words));
    }

    private static Credential token(User user, String rest) {
        String[] words = BLANKS.split(TypedText.word(rest), -1);
        boolean ends = words.length == 3 && words[1].equals("until");
        if ((words.length != 1 && !ends) || !words[0].startsWith(HASH)) {
            throw new IllegalArgumentException(FORMS);
        }
        byte[] hash;
        try {
            String hex = words[0].substring(HASH.length());
            hash = HexFormat.of().parseHex(hex);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("has a hash that is not hexadecimal", e);
        }
        if (hash.length != HASH_BYTES) {
            throw new IllegalArgumentException("has a hash that does not have 64 digits");
        }
        return new Credential.ByToken(
                user, new Credential.Hash(hash), ends ? Optional.of(until(words[2])) : Optional.empty());
    }

    /** Parses an instant, or a date that stands for the end of that day; both in UTC. */
    private static Instant until(String word) {
        try {
            return word.indexOf('t') < 0
                    ? LocalDate.parse(word)
                            .plusDays(1)
                            .atStartOfDay(ZoneOffset.UTC)
                            .toInstant()
                    : Instant.parse(word);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(
                    "has an expiry that is not a date, such as 2027-01-31 or" + " 2027-01-31T12:00:00Z", e);
        }
    }

    private static Credential uri(User user, String uri) {
        int star = uri.indexOf('*');
        boolean isLastPart = star < 0 || (star == uri.length() - 1 && uri.endsWith("/*"));
        if (!isLastPart || BLANKS.matcher(uri).find() || uri.indexOf(':') < 1) {
            throw new IllegalArgumentException(
                    "has no URI, such as quorate://my-cluster/client/backup; * can only be all of" + " its last part");
        }
        return new Credential.ByUri(user, uri);
    }

    private static X500Principal subject(String name) {
        try {
            return new X500Principal(name);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("has no subject, such as CN=backup, O=example", e);
        }
    }
}
